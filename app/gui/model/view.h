// How somebody looks at a document: language, theme, what is chosen, folded, and played how. Nothing here
// changes what happened.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include <nlohmann/json.hpp>

#include "course/lesson/quiz.h"
#include "gui/model/command.h"
#include "gui/model/connect_screen.h"
#include "gui/model/event_search.h"
#include "gui/model/panel_sizes.h"
#include "gui/model/playback.h"
#include "gui/model/presenter.h"
#include "gui/model/reading_state.h"
#include "gui/model/screen/state.h"
#include "i18n/messages.h"
#include "scene/palette.h"
#include "scene/scene.h"
#include "scene/thing.h"
#include "scene/timeline/options.h"
#include "trace/formats/text.h"

namespace lockstep::storyboard {
struct PlayedOption;
}  // namespace lockstep::storyboard

namespace lockstep::live {
class ClassRun;
class Joined;
}  // namespace lockstep::live

namespace lockstep::gui {

enum class Tab : uint8_t {
#define LOCKSTEP_TAB(enumerator, number, ...) enumerator = (number),
#include "gui/model/tab_list.inc"
#undef LOCKSTEP_TAB
};

/// What lies over stage, timeline and tabs while it is read.
enum class Page : uint8_t {
  kNone = 0,
#define LOCKSTEP_PAGE(enumerator, number, ...) enumerator = (number),
#include "gui/model/page_list.inc"
#undef LOCKSTEP_PAGE
};

/// A moment of a run that was opened because a page names it.
struct Shown {
  std::string id = {};  ///< of the card or claim that names it; empty: none was
  Page page = Page::kNone;
  scenario::Text text = {};  ///< what one sees there
};

/// One thing on a page for which that was opened (landing.h).
struct Sought {
  std::string id = {};  ///< of a card, a claim or an entry of the glossary; empty: none
  bool fresh = false;   ///< it has not been shown yet
  bool overview = false;  ///< an address without an item was opened: the page should leave the item that it shows
};

/// The stretch of time that the timeline shows.
struct TimeRange {
  bool all = true;  ///< everything so far; `from_us` and `to_us` follow
  TimeUs from_us = 0;
  TimeUs to_us = kSecond;
};

/// What is looked for on the timeline, and what is left out there.
struct TimelineTools {
  bool open = false;
  bool typing = false;  ///< what is typed goes into the search
  bool fresh = false;   ///< it was opened by a key, which is not typed into it
  timeline::LeftOut left_out = {};
  EventSearch search = {};
  bool compress_idle = false;
};

/// A menu that is open for something on the stage.
struct OpenMenu {
  std::string region = {};  ///< id, as in scene.h; empty: none
  scene::Point at = {};
  bool fresh = false;    ///< it is to be opened in this frame
  bool closing = false;  ///< it is to be closed in this frame
};

/// How a notice is shown.
struct NoticeStyle {
  bool is_success = false;      ///< otherwise it is a warning or a hint
  i18n::Key action_label = {};  ///< of its button; empty: it has none
  AnyCommand action = {};
};

struct View {
  trace::Language language = trace::Language::kZh;
  scene::Theme theme = scene::Theme::kDark;
  float font_px = 16;
  bool course_open = true;
  Tab tab = Tab::kLesson;
  Page page = Page::kNone;
  Page below = Page::kNone;  ///< comes back when this one is closed
  Sought sought = {};
  ReadingState reading = {};
  ContentsState contents = {};
  bool searching = false;   ///< the search lies over everything
  bool commanding = false;  ///< it looks for what can be done only
  bool taking = false;      ///< so does what can be taken along
  bool typing = false;      ///< a field (text_field.h) takes what is typed: letters are no commands; anew in each frame
  bool practise = false;    ///< the interview page is to ask the day's cards at once
  double clock_s = -1;      ///< a page shows a clock, which changes in so many seconds; negative: none does
  Shown shown = {};
  std::string open_conditions = {};  ///< the file of the lesson whose recap shows its conditions
  uint64_t chance = 1;      ///< what is drawn by lot follows from it; a window that people use has another each time
  std::string chosen = {};  ///< id of the chosen client; empty: none
  std::optional<scene::Thing> inspected = {};  ///< nullopt: the inspector lists everything
  bool java = false;        ///< the listing in Java instead of pseudo-code
  bool help = false;
  bool more = false;  ///< the top bar's menu is open
  Presenter presenter = {};
  std::shared_ptr<live::Joined> joined = {};  ///< has the whole window, if there is one
  std::shared_ptr<live::ClassRun> class_run = {};  ///< a class plays one run
  bool class_waits = false;                        ///< something else is shown meanwhile
  bool welcome = false;                            ///< the next frame opens the home page
  /// The browser draws a frame before it opens a lesson. What needs a lesson is left out of it.
  bool is_starting = false;
  ConnectScreen connect = {};
  Playback playback = {};
  TimeRange range = {};
  TimelineTools tools = {};
  OpenMenu menu = {};
  std::vector<std::string> recent = {};         ///< files from outside the course that were opened, the last one first
  std::vector<std::string> file_problems = {};  ///< of the open lesson's file, which has been changed since
  std::string notice = {};                      ///< a message that goes away by itself
  double notice_s = 0;                          ///< for how long still
  NoticeStyle notice_style = {};
  bool show_everything = false;                 ///< also what the lesson step hides
  PanelSizes panels = {};
  std::optional<bool> timeline_open = {};  ///< the user's choice; nullopt: the lesson decides
  /// The item in each page's address. cmd::ShowPage sets it, and a page that moves between items updates it.
  std::map<Page, std::string> page_items = {};
  bool portrait = false;  ///< the side panel is below the stage
  bool narrow = false;    ///< portrait, and as narrow as a phone
  /// The parts of the resume file. A feature reads its part when it is first needed, and from then on keeps it current.
  nlohmann::json saved = nlohmann::json::object();
  double fade_left_ms = 0;  ///< until a stop's picture has replaced the one before
  bool picture_moves = false;
  float pixel_scale = 1;  ///< window pixels per pixel of a screen with the usual density
  screen::State screen = {};
  scene::Size font_fits = {};    ///< the window size, at the usual density, for which `font_px` was chosen
  bool has_text_below = false;  ///< the stop's text can scroll further, which Continue does before it advances
  std::shared_ptr<const storyboard::PlayedOption> tried = {};  ///< the option whose outcome is open
  bool is_new_screen = false;  ///< it has just appeared, so a click on Continue was meant for the one before

  bool chinese() const { return language == trace::Language::kZh; }
  bool shows_class() const { return class_run != nullptr && !class_waits; }
  /// Its overview or its text.
  bool shows_chapter() const { return page == Page::kOverview || page == Page::kChapter; }
  bool page_has_pictures() const { return page == Page::kChapter || page == Page::kCheckpoint; }
  /// A projector is limited by its height, so a step's picture gets all of it, and the slide goes beside it.
  bool presents_picture() const { return screen.kind == screen::Kind::kSlide; }
  /// See Ui::least_px.
  float least_px() const { return narrow ? std::min(font_px, 14 * pixel_scale) : 0; }
  bool presents_text_slide() const { return presenter.on() && presenter.text_slide.has_value(); }
  /// Then the votes on a question take the place of the picture's caption.
  bool votes_below_picture() const { return presents_picture() && presenter.vote_panel && presenter.vote_on_question; }
  /// For course::option_order().
  uint64_t quiz_seed() const { return presenter.on() || presenter.has_voters ? course::kPresentedSeed : chance; }
};

}  // namespace lockstep::gui
