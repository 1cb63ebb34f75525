#include "gui/player/turns/time_handle.h"

#include <algorithm>
#include <cmath>

#include "gui/model/commands/turn_commands.h"
#include "gui/player/turns/turn_state.h"
#include "scene/thing.h"

namespace lockstep::turns {
namespace {

constexpr float kHandleEm = 0.32F;  // its radius
constexpr float kHalfBarEm = 0.09F;

/// Where the learner can drag, in the picture.
struct Grip {
  scene::Rect area;
  views::TimeScale scale;
  float y = 0;
};

/// It lies in the picture's lower margin, so that it takes no room from the picture.
Grip thin_bar_grip(const gui::Ui& ui, const views::Look& look, const storyboard::Past& past) {
  const float radius = ui.em(kHandleEm);
  const float side = std::max(look.margin().w, 2 * radius);
  const float y = look.size.h - std::max(radius + 1, look.margin().h / 2);
  const float high = std::max(ui.touch_px, 4 * radius);
  return {{0, look.size.h - high, look.size.w, high}, past.scale(side, look.size.w - 2 * side), y};
}

void draw_thin_bar(const gui::Ui& ui, const Grip& grip, const storyboard::Past& past, scene::Point at, float now_x) {
  const float half = std::max(1.0F, ui.em(kHalfBarEm));
  const scene::Rect bar = {at.x + grip.scale.left(), at.y + grip.y - half, grip.scale.right() - grip.scale.left(),
                           2 * half};
  ui.fill(bar, {scene::Role::kLine});
  ui.fill({bar.x, bar.y, now_x - grip.scale.left(), bar.h}, {.role = scene::Role::kTextDim, .opacity = 0.6F});
  // Notches divide it at the changes, unless they would be too close to tell apart.
  if (static_cast<float>(past.changes().size()) * ui.em(1) > bar.w) return;
  for (const TimeUs time_us : past.changes())
    ui.fill({at.x + grip.scale.x_of(time_us) - half, bar.y, 2 * half, bar.h}, {scene::Role::kBackground});
}

}  // namespace

void TimeHandle::draw(const gui::Frame& frame, const views::Look& look, scene::Point at, const gui::SceneTouch& touch) {
  const gui::Ui& ui = frame.ui;
  const auto& state = frame.model<TurnState>();
  const storyboard::Past* past = state.can_look_back() ? state.display.past() : nullptr;
  is_dragged_ = is_dragged_ && touch.held && past != nullptr;
  const bool is_quiet_slide = frame.view.presenter.on() && !frame.view.presenter.shows_controls && !is_dragged_;
  if (past == nullptr || is_quiet_slide) return;
  const float radius = ui.em(kHandleEm);
  const views::Picture& present = state.display.still(look);
  const Grip grip = present.time_scale
                        ? Grip{present.timeline.inset(-2 * radius), *present.time_scale, present.timeline.bottom()}
                        : thin_bar_grip(ui, look, *past);
  const bool is_on_button = touch.region != nullptr && stands_for(touch.region->id, scene::ThingKind::kTurnControl);
  const bool is_pointed_at = touch.hovered && grip.area.contains(touch.at) && !is_on_button;
  is_dragged_ = is_dragged_ || (touch.pressed && is_pointed_at);
  const TimeUs now_us = state.display.looked_at().value_or(past->end_us());
  if (is_dragged_ && grip.scale.time_at(touch.at.x) != now_us)
    frame.ask(gui::cmd::LookBack{grip.scale.time_at(touch.at.x)});

  const float x = grip.scale.x_of(now_us);
  if (!present.time_scale) draw_thin_bar(ui, grip, *past, at, x);
  const bool is_active = is_pointed_at || is_dragged_ || now_us < past->end_us();
  const scene::Rect knob = scene::Rect{at.x + x, at.y + grip.y, 0, 0}.inset(-radius);
  ui.fill(knob, {is_active ? scene::Role::kAccent : scene::Role::kTextDim}, radius);
  if (!ui.items.listening()) return;
  ui.items.add({.id = "time/past", .rect = {at.x + grip.area.x, at.y + grip.area.y, grip.area.w, grip.area.h}});
  if (is_pointed_at) ui.items.hover("time/past");
}

}  // namespace lockstep::turns
