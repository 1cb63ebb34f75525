// A panel: one part of the window. Panels are listed in shell/panels.cpp and know nothing of each other.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "gui/backend/input.h"
#include "gui/model/catalog.h"
#include "gui/model/command.h"
#include "gui/model/document.h"
#include "gui/model/exploration.h"
#include "gui/model/foresight.h"
#include "gui/model/keys.h"
#include "gui/model/layout.h"
#include "gui/model/learner.h"
#include "gui/model/models.h"
#include "gui/model/taking.h"
#include "gui/model/view.h"
#include "gui/widgets/ui.h"
#include "i18n/messages.h"
#include "trace/formats/text.h"

namespace lockstep::gui {

/// What a panel is given to draw one frame.
struct Frame {
  const Ui& ui;
  const Document& document;
  View& view;  ///< only to be read: see change()
  const Exploration& exploration;
  const Foresight& foresight;
  Commands& commands;
  const std::vector<std::string>& possible;  ///< interventions, by name
  const std::vector<CourseEntry>& course;
  const course::Shelf& shelf;
  const course::SearchIndex& index;  ///< of course and shelf
  const Learner& learner;
  const Taking& taking;
  const std::vector<BindingGroup>& keys;
  std::vector<KeyPress> presses;  ///< in this frame: for pages, which have keys of their own
  scene::Point mouse;
  float stage_px = 16;  ///< of the picture's text
  const Models* models = nullptr;
  std::vector<std::function<void(View&)>>* changes = nullptr;

  /// State that a controller has published.
  template <class T>
  const T& model() const {
    return models->get<T>();
  }
  std::string_view word(i18n::Key what) const { return i18n::message(ui.language, what); }
  std::string words(i18n::Key what) const { return std::string(word(what)); }
  std::string say(i18n::Key what, std::initializer_list<std::string_view> values) const {
    return i18n::format_strings(ui.language, what, values);
  }
  /// Queues a command, which runs after all panels are drawn.
  void ask(AnyCommand command) const { commands.push_back(std::move(command)); }
  /// Queues a change to the panel's own part of the view. It applies after all panels are drawn, before the commands.
  void change(std::function<void(View&)> apply) const;
  /// The lesson or challenge with this id; nullptr if the course has none.
  const CourseEntry* find_entry(const std::string& id) const;
  /// True if a dialog or the table of contents takes the keyboard from the page.
  bool is_page_covered() const;
  /// Opens the lesson or challenge with this id, if the course has it.
  void open_lesson(const std::string& id, size_t step = 0) const;
  /// Asks for another frame, even if nothing happens until then.
  void redraw_in(double seconds) const;
  /// The key of a command as people read it; empty if it has none.
  std::string key_of(const AnyCommand& command) const;
};

class Panel {
 public:
  virtual ~Panel() = default;
  virtual const char* id() const = 0;
  virtual Place place() const = 0;
  virtual void draw(const Frame& frame, scene::Rect rect) = 0;
};

/// A panel that a function draws.
std::unique_ptr<Panel> make_panel(const char* id, Place place, std::function<void(const Frame&, scene::Rect)> draw);
/// A panel that owns a `Content` and calls its draw().
template <class Content>
std::unique_ptr<Panel> make_panel(const char* id, Place place) {
  return make_panel(id, place, std::bind_front(&Content::draw, std::make_shared<Content>()));
}

/// A card over the window, at the top center of `room`. It is as high as its content, which scrolls if it must.
struct DialogSpec {
  const char* id = "";
  scene::Rect room;
  float width_em = 40;
  bool is_modal = false;  ///< dims the window and takes its clicks
};
/// Returns the card's rectangle.
scene::Rect draw_dialog(const Frame& frame, const DialogSpec& spec, const std::function<void()>& draw_content);
/// A click beside a card closes it. Above it is the button that does so, too.
bool was_clicked_beside(const Frame& frame, const scene::Rect& card);

/// Every panel, in the order in which they are drawn.
std::vector<std::unique_ptr<Panel>> all_panels();

/// The content of a tab at the right, drawn at Dear ImGui's cursor in a window that scrolls.
class TabContent {
 public:
  virtual ~TabContent() = default;
  virtual void draw(const Frame& frame) = 0;
  /// Called before each frame while a page is on the screen, with the time since the last one.
  virtual void update(double /*seconds*/) {}
  /// Of a page that needs another width than it is registered with.
  virtual std::optional<float> width_em() const { return std::nullopt; }
  /// Of a page that shows something that its name does not cover. Empty: its name.
  virtual i18n::Key heading_key() const { return {}; }
  /// True while a page shows a question with stop::show(), in place of its heading and its scrolling column.
  virtual bool shows_stop(const Models& /*models*/) const { return false; }
  /// What a page needs to look the same after a restart. Saved state refers to the course by id.
  virtual nlohmann::json save() const { return nlohmann::json::object(); }
  /// Called before the page is first drawn. The course may have changed, and `saved` may hold anything.
  virtual void restore(const Frame& /*frame*/, const nlohmann::json& /*saved*/) {}
};

#define LOCKSTEP_TAB(enumerator, number, factory, ...) std::unique_ptr<TabContent> factory();
#include "gui/model/tab_list.inc"
#undef LOCKSTEP_TAB
/// Published by the screen controller.
using PageContents = std::map<Page, std::unique_ptr<TabContent>>;

std::unique_ptr<TabContent> challenge_tab();  // in the place of the lesson's, while a challenge is open
std::unique_ptr<TabContent> class_tab();      // likewise, while a class takes part

#define LOCKSTEP_PAGE(enumerator, number, factory, ...) std::unique_ptr<TabContent> factory();
#include "gui/model/page_list.inc"
#undef LOCKSTEP_PAGE

/// A page's name: for its heading, and the way to it.
i18n::Key name_of(Page page);

std::unique_ptr<Panel> top_bar();
std::unique_ptr<Panel> course_panel();
std::unique_ptr<Panel> picture_panel();
std::unique_ptr<Panel> actions_panel();
std::unique_ptr<Panel> transport_panel();
std::unique_ptr<Panel> timeline_panel();
std::unique_ptr<Panel> side_panel();
std::unique_ptr<Panel> page_panel();
std::unique_ptr<Panel> search_panel();
std::unique_ptr<Panel> take_panel();
std::unique_ptr<Panel> keys_panel();
std::unique_ptr<Panel> notice_panel();
std::unique_ptr<Panel> live_panel();
std::unique_ptr<Panel> connect_panel();
std::unique_ptr<Panel> join_panel();
std::unique_ptr<Panel> caption_panel();
std::unique_ptr<Panel> curtain_panel();

}  // namespace lockstep::gui
