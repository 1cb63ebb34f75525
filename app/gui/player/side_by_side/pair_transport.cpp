#include "gui/player/side_by_side/pair_transport.h"

#include <algorithm>
#include <cmath>
#include <string>

#include "gui/player/layout/bar.h"
#include "trace/formats/sentences.h"

namespace lockstep::gui {
namespace {

float transport_row_height(const Ui& ui) {
  constexpr float kRowEm = 3;
  return ui.touch_px > 0 ? ui.touch_px : ui.em(kRowEm);
}

/// The upper run's key events are above the track, and the lower run's below it. A triangle marks the first difference.
void draw_pair_track(const Frame& frame, const RunPair& pair, scene::Rect rect) {
  constexpr float kKnobRadiusEm = 0.5F;
  constexpr float kHalfTrackEm = 0.15F;
  constexpr float kMarkEm = 0.45F;
  const Ui& ui = frame.ui;
  const float knob = ui.em(kKnobRadiusEm);
  const float half = ui.em(kHalfTrackEm);
  const float mark = ui.em(kMarkEm);
  const scene::Rect track = {rect.x + 2 * knob, std::round(rect.center().y) - half, std::max(1.0F, rect.w - 4 * knob),
                             2 * half};
  const double us_per_px = static_cast<double>(std::max<TimeUs>(1, pair.end_us())) / static_cast<double>(track.w);
  const auto x_of = [&](TimeUs time_us) {
    return track.x + static_cast<float>(std::round(static_cast<double>(time_us) / us_per_px));
  };
  for (size_t side = 0; side < 2; ++side) {
    for (const TimeUs time_us : pair.key_times(side))
      ui.fill({x_of(time_us), side == 0 ? track.y - mark : track.bottom(), 1, mark}, {scene::Role::kTextDim});
  }
  ui.fill(track, {scene::Role::kLine}, half);
  ui.fill({track.x, track.y, x_of(pair.now_us()) - track.x, track.h}, {scene::Role::kAccent}, half);
  ImDrawList& list = *ImGui::GetWindowDrawList();
  auto pointed_us =
      static_cast<TimeUs>(static_cast<double>(std::clamp(frame.mouse.x - track.x, 0.0F, rect.w)) * us_per_px);
  if (const auto& difference = pair.difference()) {
    const float x = x_of(difference->time_us);
    const float tip = track.y - mark;
    list.AddTriangleFilled({x - mark, tip - mark}, {x + mark, tip - mark}, {x, tip}, ui.color(scene::Role::kWarn));
    if (std::abs(frame.mouse.x - x) <= mark) pointed_us = difference->time_us;
  }
  list.AddCircleFilled({x_of(pair.now_us()), track.center().y}, knob, ui.color(scene::Role::kText));
  const Touched touched = touch(ui, {.id = "pair/scrubber", .rect = rect, .text = trace::time_text(pair.now_us())});
  if (touched.held || touched.clicked) frame.ask(cmd::SeekPair{pointed_us});
}

/// It keeps its width, so that the track does not move.
scene::Rect draw_pair_clock(const Frame& frame, const RunPair& pair, scene::Rect rect) {
  const Ui& ui = frame.ui;
  const std::string speed = frame.view.playback.speed == 0 ? "" : " " + frame.view.playback.speed_text();
  const float width = std::ceil(ui.width(trace::time_text(pair.end_us()) + speed, kDimText)) + ui.em(1);
  const std::string text = trace::time_text(pair.now_us()) + speed;
  const scene::Rect place = {rect.x, rect.y, width, rect.h};
  ui.text(text, place, kDimText, scene::Align::kRight);
  if (ui.items.listening()) ui.items.add({.id = "pair/clock", .rect = place, .text = text});
  return {place.right(), rect.y, std::max(1.0F, rect.w - width), rect.h};
}

}  // namespace

float pair_transport_height(const Frame& frame) {
  return transport_row_height(frame.ui) * (frame.view.narrow ? 2.0F : 1.0F);
}

void draw_pair_transport(const Frame& frame, const RunPair& pair, scene::Rect rect) {
  constexpr float kMarginEm = 0.7F;
  using Move = cmd::MovePair;
  const Ui& ui = frame.ui;
  const float row = transport_row_height(ui);
  const float margin = ui.em(kMarginEm);
  const scene::Rect buttons = {rect.x + margin, rect.bottom() - row, rect.w - 2 * margin, row};
  layout::Bar bar(frame, ui, buttons);
  const auto add = [&](const char* id, Icon icon, i18n::Key tip, const AnyCommand& command) {
    bar.add(layout::Bar::kLeft, {.id = id, .tooltip = frame.words(tip), .icon = icon, .frame = false}, command);
  };
  bar.add(layout::Bar::kLeft,
          {.id = "pair/play",
           .tooltip = frame.words(pair.playing() ? "gui.pause_playing" : "gui.play"),
           .icon = pair.playing() ? Icon::kPause : Icon::kPlay,
           .primary = true},
          cmd::PlayPair{});
  const auto& difference = pair.difference();
  bar.add(layout::Bar::kRight,
          {.id = "pair/difference",
           .text = frame.words(difference ? "pair.first_difference" : "pair.no_difference"),
           .tooltip = difference ? frame.say("pair.difference_at", {trace::time_text(difference->time_us)}) : "",
           .enabled = difference.has_value(),
           .on = pair.is_at_difference()},
          Move{Move::kDifference});
  const bool has_mouse = ui.touch_px == 0;
  add("pair/jump_back", Icon::kLastMark, "gui.jump_back", Move{Move::kKeyEvent, false});
  if (has_mouse) add("pair/step_back", Icon::kBack, "gui.step_back", Move{Move::kEvent, false});
  if (has_mouse) add("pair/step", Icon::kForward, "gui.step_forward", Move{Move::kEvent, true});
  add("pair/jump", Icon::kNextMark, "gui.jump_forward", Move{Move::kKeyEvent, true});
  const scene::Rect rest = frame.view.narrow ? scene::Rect{rect.x, rect.y, rect.w, row}
                                             : scene::Rect{bar.rest().x, buttons.y, bar.rest().w, row};
  draw_pair_track(frame, pair, draw_pair_clock(frame, pair, rest));
}

}  // namespace lockstep::gui
