// Draws a route's comparison: two stages with their outcomes, above the lesson's summary.
#include <algorithm>
#include <cmath>
#include <string>

#include "gui/calm/calm_screen.h"
#include "gui/model/commands/lesson.h"
#include "gui/model/commands/presenter.h"
#include "gui/model/commands/study.h"
#include "gui/model/home.h"
#include "gui/panels/stage_input.h"
#include "gui/route/comparison_layout.h"
#include "gui/route/lesson_position.h"
#include "gui/route/route_commands.h"
#include "gui/route/route_comparison.h"
#include "gui/route/route_view.h"
#include "gui/scaling/scaling.h"
#include "gui/side_by_side/pair_commands.h"
#include "gui/widgets/button_row.h"
#include "gui/widgets/pane.h"
#include "gui/widgets/prose_view.h"
#include "gui/widgets/scene_view.h"
#include "storyboard/board.h"
#include "storyboard/labels.h"
#include "storyboard/overview.h"

namespace lockstep::gui {
namespace {

scene::StageInput compared_stage(const ComparedSide& side, const View& view, const Ui& ui, scene::Rect rect, float px) {
  scene::StageInput input = stage_input(*side.run, view, ui.fonts, {rect.w, rect.h}, px);
  input.now_us = scene::StageInput::kSnapshotTime;
  input.unfolded = false;
  input.chosen.clear();
  input.focus = side.focus;
  if (!view.show_everything) input.hidden = scene::hidden_parts(side.stage_hide);
  return input;
}

i18n::Key comparison_next_label(const Frame& frame) {
  if (shows_one_side(frame.view) && frame.model<RouteState>().shown_side == 0) return "route.show_after";
  return frame.document.lesson()->review ? i18n::Key("review.back") : i18n::Key("gui.go_on");
}

class ComparisonPanel final : public Panel {
 public:
  const char* id() const override { return "comparison"; }
  Place place() const override { return Place::kOver; }

  void draw(const Frame& frame, scene::Rect rect) override {
    if (!comparison_is_open(*frame.models)) return;
    const auto& state = frame.model<RouteState>();
    const course::Lesson& lesson = *frame.document.lesson();
    const Pane pane(frame.ui, {.id = "comparison", .rect = rect, .role = scene::Role::kBackground});
    const ComparisonLayout layout = comparison_layout(frame.ui, *frame.models, lesson, {rect.w, rect.h}, frame.view);
    const Ui& ui = layout.ui;
    ImDrawList& list = *ImGui::GetWindowDrawList();
    list.AddRectFilled(top_left(rect), {rect.w, layout.heading.bottom()}, ui.color(scene::Role::kPanel));
    if (layout.offset.y > 0)
      list.AddRectFilled({0, layout.offset.y}, {rect.w, layout.offset.y + layout.heading.h},
                         ui.color(scene::Role::kPanel));
    list.AddRectFilled(top_left(layout.summary), bottom_right(rect), ui.color(scene::Role::kPanel));
    const bool any_live = (*state.comparison)[0].live || (*state.comparison)[1].live;
    if (layout.tabs.h > 0) draw_tabs(frame, layout.tabs);
    for (size_t side = 0; side < 2; ++side) {
      if (layout.tabs.h == 0 || side == state.shown_side) draw_side(frame, ui, layout, side, any_live);
    }
    draw_edge(ui, {0, 0, layout.stage.w, layout.summary.y}, Edge::kRight);
    draw_edge(ui, {0, layout.summary.y, rect.w, 1}, Edge::kTop);
    {
      const Scroll scroll("comparison summary", layout.summary, scene::Size{ui.em(0.8F), ui.em(0.5F)});
      draw_prose(layout.summary_ui, lesson.summary.in(ui.chinese()));
      if (layout.buttons.h == 0) draw_buttons(frame, ui);
    }
    if (layout.buttons.h > 0) {
      const Scroll scroll("comparison buttons", layout.buttons, scene::Size{ui.em(0.8F), ui.em(0.2F)});
      draw_buttons(frame, ui);
    }
    if (frame.view.calm)
      calm::draw_navigation(frame, {.id = "comparison/back"}, cmd::CloseComparison{},
                            {.id = "lesson/go-on", .text = frame.words(comparison_next_label(frame))});
  }

 private:
  static void draw_tabs(const Frame& frame, scene::Rect rect) {
    const float margin = frame.ui.em(0.3F);
    for (size_t side = 0; side < 2; ++side) {
      const ButtonSpec tab = {.id = side == 0 ? "comparison/before" : "comparison/after",
                              .text = frame.words(side == 0 ? "route.before" : "route.after"),
                              .on = side == frame.model<RouteState>().shown_side};
      const scene::Rect half = {static_cast<float>(side) * rect.w / 2, rect.y, rect.w / 2, rect.h};
      if (button(frame.ui, tab, half.inset(margin))) frame.ask(cmd::ShowComparedSide{side});
    }
  }

  static void draw_side(const Frame& frame, const Ui& ui, ComparisonLayout layout, size_t index, bool any_live) {
    const ComparedSide& side = (*frame.model<RouteState>().comparison)[index];
    const std::string id = index == 0 ? "comparison/left" : "comparison/right";
    const scene::Point offset = index == 0 ? scene::Point{0, 0} : layout.offset;
    layout.heading.x = layout.stage.x = offset.x;
    layout.heading.y += offset.y;
    layout.stage.y += offset.y;
    const views::Look look = {&ui.fonts,  {layout.stage.w, layout.stage.h}, frame.stage_px, ui.language, false,
                              ui.least_px};
    const trace::Trace& run = side.run->trace();
    const int64_t at = side.run->tape().position();
    scene::Scene stage;
    if (frame.view.directed) {
      stage = views::flatten(storyboard::side_picture(*frame.document.lesson(), index, run, at, look));
    } else if (frame.view.overview) {
      stage = views::flatten(storyboard::legible_picture({run, at, side.run->snapshot()},
                                                         storyboard::overview_of(run, at, ui.language), look));
    } else {
      stage = scene::compose_stage(compared_stage(side, frame.view, ui, layout.stage, frame.stage_px));
    }
    ImGui::PushClipRect(top_left(layout.stage), bottom_right(layout.stage), true);
    const SceneTouch touched = show_scene(frame.ui, id.c_str(), stage, {layout.stage.x, layout.stage.y});
    ImGui::PopClipRect();
    if (touched.hovered && touched.region != nullptr) tooltip(frame.ui, touched.region->tooltip);

    const Scroll scroll(id.c_str(), layout.heading, scene::Size{ui.em(0.8F), ui.em(0.4F)});
    const std::string source = any_live ? "  ·  " + frame.words(side.live ? "route.live" : "gui.simulated") : "";
    const std::string& outcome = side.outcome.in(ui.chinese());
    paragraph(ui, side.run->title(ui.chinese()) + source, kDimText);
    paragraph(layout.outcome_ui, outcome, layout.outcome_style);
    if (ui.items.listening()) ui.items.add({.id = id, .rect = layout.heading, .text = outcome});
  }

  static void draw_buttons(const Frame& frame, const Ui& ui) {
    ButtonRow buttons(ui, {});
    const auto add = [&](const char* id, i18n::Key text, const AnyCommand& command) {
      if (frame.view.presenter.on() && !frame.view.presenter.shows_controls) return;
      const bool primary = command.is<cmd::NextStep>();
      if (buttons.add({.id = id, .text = frame.words(text), .key = frame.key_of(command), .primary = primary}))
        frame.ask(command);
    };
    const bool presenting = frame.view.presenter.on();
    if (!frame.view.calm) {
      if (!presenting) add("lesson/go-on", comparison_next_label(frame), cmd::NextStep{});
      add("comparison/back", presenting ? i18n::Key("gui.previous") : i18n::Key("route.back_to_variants"),
          cmd::CloseComparison{});
    }
    add("comparison/play", "route.play_both", cmd::OpenPair{});
    if (presenting) add("presenter/overview", "overview.title", cmd::ToggleOverview{});
    if (frame.view.calm) add("comparison/home", "home.title", cmd::ShowPage{kHomePage});
    if (!presenting) add_skipped_button(frame, buttons);
    const size_t total = step_counter(frame.document).total;
    buttons.say(i18n::tr(ui.language, "gui.beat", total, total), kDimText);
  }
};

}  // namespace

float comparison_stage_px(const Models& models, const Document& document, const View& view, const Ui& ui,
                          scene::Size window) {
  const auto& state = models.get<RouteState>();
  const scene::Rect stage = comparison_layout(ui, models, *document.lesson(), window, view).stage;
  if (view.overview)
    return views::fitting_px({}, {&ui.fonts, {stage.w, stage.h}, ui.px, ui.language, false, ui.least_px});
  if (view.directed)
    return storyboard::comparison_px(*document.lesson(),
                                     {&ui.fonts,
                                      {stage.w, stage.h},
                                      std::min(1.6F * ui.px, scaling::fitted_px_max(view, window)),
                                      ui.language,
                                      false,
                                      ui.least_px},
                                     view.presenter.on());
  constexpr float kStageWidthEm = 50;  // Larger text is cut off on the cards.
  float px = std::max(12.0F, std::floor(stage.w / kStageWidthEm));
  for (const ComparedSide& side : *state.comparison)
    px = std::min(px, scaled_stage_px(*side.run, view, ui.fonts, {stage.w, stage.h}, ui.px));
  return px;
}

std::unique_ptr<Panel> comparison_panel() { return std::make_unique<ComparisonPanel>(); }

}  // namespace lockstep::gui
