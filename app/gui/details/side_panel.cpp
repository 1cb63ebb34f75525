// The tabs at the right.
#include <algorithm>
#include <cmath>
#include <map>
#include <span>
#include <utility>
#include <vector>

#include "gui/details/tabs/tabs.h"
#include "gui/interview/review/review_stage.h"
#include "gui/model/commands/display.h"
#include "gui/model/commands/navigation.h"
#include "gui/model/lesson_controls.h"
#include "gui/model/panel.h"
#include "gui/player/homework.h"
#include "gui/player/layout/bar.h"
#include "gui/player/places.h"
#include "gui/sandbox/sandbox_ui.h"
#include "gui/study/chapters/chapter_navigation.h"
#include "gui/widgets/controls.h"
#include "gui/widgets/pane.h"
#include "gui/widgets/splitter.h"

namespace lockstep::gui {
namespace {

using scene::Rect;

using Tabs = std::span<const TabSpec>;

class SidePanel {
 public:
  SidePanel() {
    for (const TabSpec& spec : all_tabs()) contents_[spec.tab] = spec.make();
  }

  void draw(const Frame& frame, Rect rect) {
    const Pane pane(frame.ui, {.id = "side", .rect = rect});
    draw_edge(frame.ui, rect, frame.view.portrait ? Edge::kTop : Edge::kLeft);
    if (!frame.view.portrait) rect = draw_width_splitter(frame, rect);
    rect = draw_review_return(frame, draw_chapter_return(frame, rect));
    rect = draw_homework_bar(frame, rect);
    std::vector<TabSpec> needed;
    for (const TabSpec& spec : all_tabs()) {
      if (spec.group == spec.tab && needs_group(frame, spec.group)) needed.push_back(spec);
    }
    const Tabs tabs = needed;
    const float strip_width = rect.w - 1 - draw_more(frame, rect);
    const size_t rows = rows_of(frame, tabs, strip_width);
    const size_t in_row = (tabs.size() + rows - 1) / rows;
    const float row = frame.ui.em(rows == 1 ? 2.5f : 2.1f);
    const float high = row * static_cast<float>(rows);
    for (size_t i = 0; i < rows; ++i)
      draw_strip(frame, tabs.subspan(i * in_row, std::min(in_row, tabs.size() - i * in_row)),
                 {rect.x + 1, rect.y + row * static_cast<float>(i), strip_width, row});
    draw_edge(frame.ui, {rect.x + 1, rect.y, rect.w - 1, high}, Edge::kBottom);
    Rect body = {rect.x + 1, rect.y + high, rect.w - 1, rect.h - high};
    if (keeps_narration(frame.document, frame.view)) body = draw_narration(frame, body);
    draw_content(frame, frame.view.tab, draw_group(frame, body));
  }

 private:
  static bool needs_group(const Frame& frame, Tab group) {
    return std::any_of(all_tabs().begin(), all_tabs().end(), [&](const TabSpec& spec) {
      return spec.group == group && needs_tab(frame.document, frame.view, spec.tab, spec.name);
    });
  }

  /// A button for each tab of the selected group, if it has several. Returns the rest of `body`.
  static Rect draw_group(const Frame& frame, Rect body) {
    constexpr float kHeightEm = 2.6F;
    constexpr float kMarginEm = 0.5F;
    const Tab group = spec_of(frame.view.tab).group;
    const auto is_member = [&](const TabSpec& spec) { return spec.group == group; };
    if (std::count_if(all_tabs().begin(), all_tabs().end(), is_member) < 2) return body;
    const float high = frame.ui.em(kHeightEm);
    const float margin = frame.ui.em(kMarginEm);
    layout::Bar bar(frame, frame.ui, {body.x + margin, body.y, body.w - 2 * margin, high});
    for (const TabSpec& spec : all_tabs()) {
      if (!is_member(spec)) continue;
      const std::string id = std::string(spec.id) + (spec.tab == group ? "/first" : "");
      bar.add(layout::Bar::kLeft,
              {.id = id, .text = frame.words(spec.name), .on = spec.tab == frame.view.tab, .tight = true},
              cmd::ShowTab{spec.tab});
    }
    return {body.x, body.y + high, body.w, body.h - high};
  }

  /// Returns the rest of `rect`.
  static Rect draw_width_splitter(const Frame& frame, Rect rect) {
    const float grip = frame.ui.em(kSplitterEm);
    if (const auto x = splitter(frame.ui, "side/width", {rect.x, rect.y, grip, rect.h}))
      frame.change([share = std::clamp(rect.right() - *x, 1.0f, rect.right()) / rect.right()](View& next) { next.panels.side_share = share; });
    return {rect.x + grip, rect.y, rect.w - grip, rect.h};
  }

  /// The switch for what the lesson leaves out. Returns the width that it takes from the tabs.
  static float draw_more(const Frame& frame, Rect rect) {
    if (!is_guided(frame.document)) return 0;
    const Ui& ui = frame.ui;
    const bool has_switch = frame.view.screen.can_leave_details;
    if (has_switch && frame.view.show_everything) return 0;
    const ButtonSpec spec = {.id = has_switch ? "tab/all" : "tab/more",
                             .text = frame.words(frame.view.show_everything ? "side.less" : "side.more"),
                             .tooltip = frame.words("side.more_tip"),
                             .tight = true};
    const float width = button_size(ui, spec).w;
    if (button(ui, spec, {rect.right() - width - ui.em(0.5f), rect.y + ui.em(0.4f), width, ui.em(1.6f)}))
      frame.ask(cmd::ToggleShowEverything{});
    return width + ui.em(0.7f);
  }

  /// The narration's share of `body` until the user drags the splitter. A prediction needs room for its answers.
  static float default_share(const Frame& frame, Rect body, bool beside) {
    constexpr float kShare = 0.45f;
    if (beside || !frame.document.has_steps() || !screen::shown_stop(frame.document, frame.view).question) return kShare;
    return std::clamp(frame.ui.em(36) / body.h, kShare, kNarrationShareMax);
  }

  /// Above the selected tab, or beside it in a wide panel. Returns the rest of `body`.
  Rect draw_narration(const Frame& frame, Rect body) {
    const bool beside = body.w >= frame.ui.em(kTwoColumnsEm);
    const auto slice = [&](float from, float to) {
      return beside ? Rect{body.x + from, body.y, to - from, body.h} : Rect{body.x, body.y + from, body.w, to - from};
    };
    const float length = beside ? body.w : body.h;
    float share = frame.view.panels.narration_share;
    const float split = std::round((share > 0 ? share : default_share(frame, body, beside)) * length);
    const float rest = split + frame.ui.em(kSplitterEm);
    if (const auto to = splitter(frame.ui, "side/split", slice(split, rest)))
      share = std::clamp((*to - (beside ? body.x : body.y)) / length, kNarrationShareMin, kNarrationShareMax);
    frame.change([share](View& next) { next.panels.narration_share = share; });
    draw_content(frame, Tab::kLesson, slice(0, split));
    return slice(rest, length);
  }

  void draw_content(const Frame& frame, Tab tab, Rect rect) {
    const std::string id = "tab content " + std::to_string(static_cast<int>(tab));
    const Scroll scroll(id.c_str(), rect, frame.ui.em(0.8f));
    if (tab == Tab::kLesson && is_guided(frame.document)) rewind_on_new_step(frame);
    content_of(frame, tab).draw(frame);
    gap(frame.ui, 1);
  }

  void rewind_on_new_step(const Frame& frame) {
    const std::string step = frame.document.id() + screen::shown_stop(frame.document, frame.view).id;
    if (std::exchange(step_, step) == step) return;
    ImGui::SetScrollY(0);
    frame.redraw_in(0);  // The scroll position applies in the next frame.
  }

  /// The first tab is about what one is doing.
  TabContent& content_of(const Frame& frame, Tab tab) const {
    if (tab == Tab::kLesson && frame.view.shows_class()) return *class_;
    if (tab == Tab::kLesson && frame.model<SandboxStatus>().shown) return *sandbox_;
    if (tab == Tab::kLesson && frame.document.attempt() != nullptr) return *challenge_;
    return *contents_.at(tab);
  }

  static std::string name_of(const Frame& frame, const TabSpec& tab) {
    if (tab.tab == Tab::kLesson && frame.model<SandboxStatus>().shown) return frame.words("sandbox.title");
    if (tab.tab == Tab::kLesson && frame.document.attempt() != nullptr) return frame.words("side.challenge");
    return frame.words(tab.tab == Tab::kLesson && frame.view.shows_class() ? "gui.class" : tab.name);
  }

  /// What these names leave of the strip, for each side of each.
  static float spare_of(const Frame& frame, Tabs tabs, float wide, Style style) {
    for (const TabSpec& tab : tabs) wide -= frame.ui.width(name_of(frame, tab), style);
    return wide / (2 * static_cast<float>(tabs.size()));
  }

  /// Two where one has no room for all names.
  static size_t rows_of(const Frame& frame, Tabs tabs, float wide) {
    return spare_of(frame, tabs, wide, {.level = Level::kSmall}) < frame.ui.em(0.2f) ? 2 : 1;
  }

  static void draw_strip(const Frame& frame, Tabs tabs, const Rect& strip) {
    const Ui& ui = frame.ui;
    Style style = kBodyText;
    if (spare_of(frame, tabs, strip.w, style) < ui.em(0.2f)) style.level = Level::kSmall;
    const float spare = spare_of(frame, tabs, strip.w, style);
    // Too narrow even so: each gets an equal share, and is cut.
    const bool narrow = spare < ui.em(0.1f);
    float x = strip.x;
    for (const TabSpec& tab : tabs) {
      const float own = ui.width(name_of(frame, tab), style) + 2 * std::min(spare, ui.em(0.95f));
      const float wide = narrow ? strip.w / static_cast<float>(tabs.size()) : own;
      draw_tab(frame, tab, {x, strip.y, wide, strip.h}, style.level, narrow);
      x += wide;
    }
  }

  static void draw_tab(const Frame& frame, const TabSpec& tab, Rect rect, Level level, bool narrow) {
    const Ui& ui = frame.ui;
    const bool on = spec_of(frame.view.tab).group == tab.tab;
    const std::string name = name_of(frame, tab);
    const Touched touched = touch(ui, {.id = tab.id, .rect = rect, .text = name, .explained = narrow});
    if (touched.hovered && narrow) tooltip(ui, name);
    if (touched.clicked) frame.ask(cmd::ShowTab{tab.tab});
    const scene::Role role = on || touched.hovered ? scene::Role::kText : scene::Role::kTextDim;
    ui.text(name, {rect.x + 1, rect.y, rect.w - 2, rect.h}, {.level = level, .ink = {.role = role}},
            scene::Align::kCenter);
    if (on) ui.fill({rect.x, rect.bottom() - ui.em(0.16f), rect.w, ui.em(0.16f)}, {scene::Role::kAccent});
  }

  std::map<Tab, std::unique_ptr<TabContent>> contents_;
  std::unique_ptr<TabContent> challenge_ = challenge_tab();
  std::unique_ptr<TabContent> class_ = class_tab();
  std::unique_ptr<TabContent> sandbox_ = sandbox_tab();
  std::string step_;  // the document and step whose narration was drawn last
};

}  // namespace

std::unique_ptr<Panel> side_panel() { return make_panel<SidePanel>("side", Place::kSide); }

}  // namespace lockstep::gui
