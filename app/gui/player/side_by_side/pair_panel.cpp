// Draws two runs, one above the other, between a title bar and their common clock.
#include <algorithm>
#include <cmath>
#include <string>

#include "gui/model/commands/export.h"
#include "gui/model/commands/navigation.h"
#include "gui/model/titles.h"
#include "gui/player/export_button.h"
#include "gui/player/layout/bar.h"
#include "gui/player/layout/compared_runs.h"
#include "gui/player/side_by_side/pair_heading.h"
#include "gui/player/side_by_side/pair_transport.h"
#include "gui/player/side_by_side/side_by_side.h"
#include "gui/player/stop/stop_view.h"
#include "gui/player/turns/turn_state.h"
#include "gui/widgets/button_row.h"
#include "gui/widgets/flow.h"
#include "gui/widgets/pane.h"
#include "gui/widgets/scene_view.h"

namespace lockstep::gui {
namespace {

i18n::Key pair_close_label(const Frame& frame) {
  return frame.view.presenter.on() ? i18n::Key("free.back_to_lecture") : i18n::Key("pair.close");
}

/// At the bottom of a heading beside the picture, or at the right of one above it. Returns the rest of `heading`.
scene::Rect draw_variant_buttons(const Frame& frame, size_t side, scene::Rect heading, bool is_beside, float margin) {
  const std::string tip = frame.words(side == 0 ? "pair.change_upper" : "pair.change_lower");
  const ButtonSpec previous = {.id = pair_side_id(side) + "/previous", .tooltip = tip, .icon = Icon::kFold};
  const ButtonSpec next = {.id = pair_side_id(side) + "/next", .tooltip = tip, .icon = Icon::kUnfold};
  const scene::Size size = button_size(frame.ui, next);
  const float gap = std::round(margin / 3);
  scene::Rect place = {heading.x + margin, heading.bottom() - size.h - 2 * gap, size.w, size.h};
  if (is_beside) {
    heading.h = place.y - heading.y;
  } else {
    place = {heading.right() - margin - 2 * size.w - gap, heading.y + gap, size.w, size.h};
    heading.w = place.x - heading.x;
  }
  if (button(frame.ui, previous, place)) frame.ask(cmd::CyclePairVariant{side, false});
  place.x += size.w + gap;
  if (button(frame.ui, next, place)) frame.ask(cmd::CyclePairVariant{side});
  return heading;
}

void draw_run_row(const Frame& frame, const PairState& state, size_t side, scene::Rect row) {
  constexpr float kHeadingEm = 9.5F;  // above the picture, whose room must not change while the run plays
  constexpr float kHeadingShareMax = 0.3F;
  constexpr scene::Size kPaddingEm = {0.9F, 0.55F};
  const Ui& ui = frame.ui;
  const layout::TypeScale& scale = frame.model<stop::StopView*>()->scale();
  const float heading = std::round(std::min(kHeadingEm * scale.narration, kHeadingShareMax * row.h));
  layout::RunSlots slots = layout::run_slots(row, heading, scale);
  const scene::Size padding = {ui.em(kPaddingEm.w), ui.em(kPaddingEm.h)};
  ImGui::PushID(static_cast<int>(side));
  if (state.has_variants)
    slots.heading =
        draw_variant_buttons(frame, side, slots.heading, layout::has_heading_beside(row.w, scale), padding.w);
  draw_pair_heading(frame, *state.pair, side, slots.heading, padding);
  const views::Look look = {.measure = &ui.fonts,
                            .size = {slots.picture.w, slots.picture.h},
                            .px = scale.picture,
                            .language = ui.language,
                            .least_px = scale.least,
                            .has_extras = false};
  const scene::Scene& picture = state.pair->run(side).scene(look, frame.model<turns::TurnState>().reduces_motion);
  show_scene(ui, "picture", picture, {slots.picture.x, slots.picture.y});
  if (ui.items.listening()) ui.items.add({.id = pair_side_id(side) + "/picture", .rect = slots.picture});
  ImGui::PopID();
}

void draw_pair_title_bar(const Frame& frame, const PairState& state, scene::Rect rect) {
  using layout::Bar;
  frame.ui.fill(rect, {scene::Role::kPanel});
  draw_edge(frame.ui, rect, Edge::kBottom);
  Bar bar(frame, frame.ui, rect);
  bar.add(Bar::kRight, export_button(frame, "pair/export"), cmd::ToggleExportPanel{});
  // In free play, it has the id of the button that has opened the runs.
  bar.add(Bar::kRight,
          {.id = state.has_variants ? "pair/close" : "free/both",
           .text = frame.words(state.has_variants && !frame.view.narrow ? pair_close_label(frame) : "stop.close"),
           .key = frame.view.narrow ? "" : "Esc"},
          cmd::ClosePair{});
  if (!layout::shows_one_run(frame.view)) {
    bar.add(Bar::kRight, {.id = "pair/keys", .text = frame.words("pair.keys"), .frame = false}, cmd::ToggleHelp{});
    bar.say(document_label(frame), kStrongText);
    bar.say(frame.document.title(frame.ui.chinese()), kStrongText, "pair/title");
    bar.say(frame.words("gui.simulated"), kDimText);
    return;
  }
  for (size_t side = 0; side < 2; ++side) {
    const bool is_shown = side == state.shown_side;
    const std::string text = state.has_variants ? i18n::tr(frame.ui.language, "route.run_number", side + 1)
                                                : frame.words(side == 0 ? "route.before" : "route.after");
    if (bar.add(Bar::kLeft, {.id = pair_side_id(side) + "/show", .text = text, .on = is_shown}) && !is_shown)
      frame.ask(cmd::SwitchPairSide{});
  }
}

void draw_prediction_warning(const Frame& frame, scene::Rect rect) {
  constexpr float kTextEm = 34;
  const Ui& ui = frame.ui;
  const float margin = std::max(ui.em(1), std::round((rect.w - ui.em(kTextEm)) / 2));
  const Scroll scroll("warning", rect, scene::Size{margin, std::round(rect.h / 4)});
  paragraph(ui, frame.word("pair.title"), kTitleText);
  paragraph(ui, frame.word("pair.open_prediction"));
  gap(ui, 1);
  ButtonRow buttons(ui, {});
  const auto add = [&](const char* id, i18n::Key text, const AnyCommand& command) {
    if (buttons.add({.id = id,
                     .text = frame.words(text),
                     .key = frame.key_of(command),
                     .primary = command.is<cmd::ClosePair>()}))
      frame.ask(command);
  };
  add("pair/close", pair_close_label(frame), cmd::ClosePair{});
  add("pair/reveal", "pair.reveal", cmd::RevealPair{});
}

void draw_pair_panel(const Frame& frame, scene::Rect rect) {
  constexpr float kTitleBarEm = 2.8F;
  const auto& state = frame.model<PairState>();
  if (!state.pair) return;
  const Ui& ui = frame.ui;
  const Pane pane(ui, {.id = "pair", .rect = rect, .role = scene::Role::kBackground});
  if (state.concealed) return draw_prediction_warning(frame, rect);
  const scene::Rect top = {rect.x, rect.y, rect.w, std::max(ui.em(kTitleBarEm), ui.touch_px)};
  const float transport = pair_transport_height(frame);
  const scene::Rect runs = {rect.x, top.bottom(), rect.w, std::max(1.0F, rect.h - top.h - transport)};
  draw_pair_title_bar(frame, state, top);
  if (layout::shows_one_run(frame.view)) {
    draw_run_row(frame, state, state.shown_side, runs);
  } else {
    for (size_t side = 0; side < 2; ++side) draw_run_row(frame, state, side, layout::run_row(runs, side));
    draw_edge(ui, layout::run_row(runs, 1), Edge::kTop);
  }
  const scene::Rect bottom = {rect.x, runs.bottom(), rect.w, transport};
  draw_edge(ui, bottom, Edge::kTop);
  draw_pair_transport(frame, *state.pair, bottom);
}

}  // namespace

std::unique_ptr<Panel> pair_panel() { return make_panel("pair", Place::kOver, draw_pair_panel); }

}  // namespace lockstep::gui
