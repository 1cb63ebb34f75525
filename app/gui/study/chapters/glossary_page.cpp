// The words of the field: all of them in the order of the language, or those that one looks for, best first; each with
// the lessons in which one sees it.
#include <algorithm>
#include <cctype>

#include "gui/model/commands/navigation.h"
#include "gui/model/panel.h"
#include "gui/study/chapters/landing.h"
#include "gui/study/page/card.h"
#include "gui/widgets/controls.h"
#include "gui/widgets/flow.h"
#include "gui/widgets/pane.h"
#include "gui/widgets/prose_view.h"
#include "gui/widgets/terms.h"
#include "gui/widgets/text_field.h"

namespace lockstep::gui {
namespace {

using course::Entry;
using scene::Rect;

class GlossaryPage final : public TabContent {
 public:
  void draw(const Frame& frame) override {
    const Ui& ui = frame.ui;
    const ImVec2 at = ImGui::GetCursorScreenPos();
    const ImVec2 page = ImGui::GetWindowPos();
    const float bottom = page.y + ImGui::GetWindowHeight();
    const Rect field = {at.x, at.y + ui.em(0.9f), ImGui::GetContentRegionAvail().x, ui.em(2.2f)};
    if (frame.view.sought.fresh) typed_ = {};
    const FieldSpec spec = {
        .id = "glossary/field",
        .hint = frame.say("gui.glossary_hint", {std::to_string(frame.shelf.glossary.entries.size())}),
        .active = !frame.is_page_covered()};
    const bool changed = text_field(frame.ui, spec, field, typed_);
    if (typed_.text == "/") {  // The key of the top bar's search. No term starts with it.
      typed_ = {};
      frame.ask(cmd::ToggleSearch{});
    }
    choose(frame);
    // The field stays while the list scrolls.
    const float top = field.bottom() + ui.em(0.9f);
    draw_list(frame, {page.x, top, ImGui::GetWindowWidth(), bottom - top}, at.x - page.x, changed);
    ImGui::SetCursorScreenPos(at);
  }

 private:
  /// Which entries are shown, in which order.
  void choose(const Frame& frame) {
    const bool chinese = frame.ui.chinese();
    const std::string wanted = (chinese ? "zh " : "en ") + typed_.text;
    if (wanted == chosen_for_) return;
    chosen_for_ = wanted;
    shown_.clear();
    const std::vector<Entry>& entries = frame.shelf.glossary.entries;
    if (typed_.text.empty()) {
      for (const Entry& entry : entries) shown_.push_back(&entry);
      std::stable_sort(shown_.begin(), shown_.end(), [&](const Entry* one, const Entry* other) {
        return one->sorted_by(chinese) < other->sorted_by(chinese);
      });
    }
    for (const course::Hit& hit : frame.index.find(typed_.text, chinese)) {
      if (hit.source == course::Source::kEntry) shown_.push_back(&entries[course::index_of(entries, hit.id)]);
    }
    heights_.clear();
  }

  void draw_list(const Frame& frame, const Rect& rect, float margin, bool changed) {
    const Ui& ui = frame.ui;
    const Scroll scroll("glossary list", rect, scene::Size{margin, 0});
    if (changed) ImGui::SetScrollY(0);
    const std::pair look(ImGui::GetContentRegionAvail().x, ui.px);
    if (std::exchange(look_, look) != look) heights_.clear();
    heights_.resize(shown_.size(), 0);
    if (shown_.empty()) paragraph(ui, frame.word("gui.nothing_found"), kDimText);
    char letter = 0;
    for (size_t i = 0; i < shown_.size(); ++i) {
      const char own = shown_[i]->sorted_by(ui.chinese()).front();
      if (typed_.text.empty() && own != letter) draw_letter(ui, own);
      letter = own;
      draw_entry(frame, *shown_[i], heights_[i]);
    }
  }

  static void draw_letter(const Ui& ui, char letter) {
    paragraph(ui, std::string(1, static_cast<char>(std::toupper(static_cast<unsigned char>(letter)))), kHeadingText);
    gap(ui, 0.4f);
  }

  /// `height`: as it was in the last frame, 0 if there was none. What is out of sight only takes its room.
  static void draw_entry(const Frame& frame, const Entry& entry, float& height) {
    const ImVec2 at = ImGui::GetCursorScreenPos();
    const Landing landing(frame, entry.id);
    if (height > 0 && visible_part({at.x, at.y, ImGui::GetContentRegionAvail().x, height}).h <= 0) {
      ImGui::Dummy({1, height});
      return;
    }
    draw_definition(frame, entry);
    height = ImGui::GetCursorScreenPos().y - at.y;
  }

  static void draw_definition(const Frame& frame, const Entry& entry) {
    const Ui& ui = frame.ui;
    const page::Card card(ui);
    flow(ui, {{.text = entry.words(ui.chinese()).front() + "  ", .style = kStrongText},
              {.text = entry.beside(!ui.chinese()), .style = kSmallDim}});
    ui.terms->draw_within(&entry);
    draw_prose(ui, entry.text.in(ui.chinese()));
    ui.terms->draw_within(nullptr);
    draw_lessons(frame, entry);
  }

  static void draw_lessons(const Frame& frame, const Entry& entry) {
    std::vector<FlowRun> runs;
    for (const CourseEntry& lesson : frame.course) {
      if (std::find(entry.lessons.begin(), entry.lessons.end(), lesson.id) == entry.lessons.end()) continue;
      runs.push_back({.text = frame.ui.lesson_label(lesson.id) + " " + lesson.title.in(frame.ui.chinese()),
                      .style = small_text(scene::Role::kAccent),
                      .link = "see/" + entry.id + "/" + lesson.id});
      runs.push_back({.text = "    ", .style = kSmallDim});
    }
    const std::string clicked = flow(frame.ui, runs);
    if (!clicked.empty()) frame.open_lesson(clicked.substr(clicked.rfind('/') + 1));
  }

  Typed typed_;
  std::string chosen_for_;  ///< the language, and what was typed, for which `shown_` was chosen
  std::vector<const Entry*> shown_;
  std::pair<float, float> look_;  ///< the width and the font size, which decide how high entries are
  std::vector<float> heights_;
};

}  // namespace

std::unique_ptr<TabContent> glossary_page() { return std::make_unique<GlossaryPage>(); }

}  // namespace lockstep::gui
