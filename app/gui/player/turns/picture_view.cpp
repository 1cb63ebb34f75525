#include "gui/player/turns/picture_view.h"
#include "gui/model/commands/display.h"

#include <algorithm>
#include <cmath>
#include <string>

#include "gui/model/commands/turn_commands.h"
#include "gui/model/free_play.h"
#include "gui/player/turns/turn_state.h"
#include "gui/widgets/pane.h"
#include "scene/thing.h"

namespace lockstep::turns {
namespace {

/// A finger needs more room than the picture gives a button.
scene::Rect touch_area(const gui::Ui& ui, scene::Rect rect) {
  return rect.inset(std::min(0.0F, (rect.h - ui.touch_px) / 2));
}

void draw_ring(const gui::Frame& frame, scene::Rect region, scene::Point at) {
  const scene::Rect area = region.inset(-0.2F * frame.stage_px);
  ImGui::GetWindowDrawList()->AddRect({at.x + area.x, at.y + area.y}, {at.x + area.right(), at.y + area.bottom()},
                                      frame.ui.color(scene::Role::kText), 0.6F * frame.stage_px, 0, 2);
}

/// The button at this region, or the only button of a pick that belongs to the node there.
std::optional<size_t> control_at(const gui::Frame& frame, const script::Turn& turn, const std::string& region) {
  std::optional<size_t> found;
  size_t count = 0;
  for (size_t index = 0; index < turn.choices.size(); ++index) {
    if (region == scene::region_id(scene::ThingKind::kTurnControl, std::to_string(index + 1))) return index;
    for (const auto& [path, node] : frame.document.snapshot().znodes) {
      const std::string owner = node.owner.substr(0, node.owner.rfind('#'));
      if (region == scene::region_id(scene::ThingKind::kZnode, path) &&
          turn.choices[index].on == "/clients/" + owner + "/node") {
        found = index;
        ++count;
      }
    }
  }
  return count == 1 && turn.kind == script::TurnKind::kPick ? found : std::nullopt;
}

}  // namespace

void PictureView::draw(const gui::Frame& frame, scene::Rect rect) {
  const gui::Ui& ui = frame.ui;
  const gui::Pane pane(ui, {.id = "stage", .rect = rect, .role = scene::Role::kBackground});
  draw_in(frame, {&ui.fonts, {rect.w, rect.h}, frame.stage_px, ui.language, true, std::max(ui.least_px, ui.floor_px)},
          {rect.x, rect.y});
}

void PictureView::draw_in(const gui::Frame& frame, const views::Look& look, scene::Point at) {
  const auto& state = frame.model<TurnState>();
  const gui::Ui& ui = frame.ui;
  const scene::Scene& picture = state.display.scene(look, frame.view.fade_left_ms, state.reduces_motion);
  const gui::SceneTouch touch = gui::show_scene(ui, "stage scene", picture, at);
  drag(frame, picture, touch);
  time_handle_.draw(frame, look, at, touch);
  select_client(frame, touch);
  if (frame.document.attempt() != nullptr && frame.view.screen.shows_stop()) {
    free_play::offer_things(frame, picture, touch, at);
  } else {
    draw_selection(frame, picture, at);
  }
  if (state.turn == nullptr || frame.view.tried || !touch.hovered) return;
  const scene::Region* region = touch.region;
  for (const scene::Region& one : picture.regions) {
    const bool misses = region == nullptr || !scene::stands_for(region->id, scene::ThingKind::kTurnControl);
    if (misses && scene::stands_for(one.id, scene::ThingKind::kTurnControl) &&
        touch_area(ui, one.rect).contains(touch.at))
      region = &one;
  }
  const std::optional<size_t> control = region == nullptr ? std::nullopt : control_at(frame, *state.turn, region->id);
  if (!control) return;
  // A pointer that only rests on a slide must not seem to recommend an option.
  if (!frame.view.presenter.on() || frame.view.presenter.shows_controls) draw_ring(frame, region->rect, at);
  if (touch.clicked) frame.ask(gui::cmd::PressControl{*control});
}

/// The keys of faults act on the selected client.
void PictureView::select_client(const gui::Frame& frame, const gui::SceneTouch& touch) {
  if (frame.view.chosen != clicked_client_) clicked_client_.clear();
  if (gui::was_pressed(frame.presses, "tab")) clicked_client_ = frame.view.chosen;
  if (!touch.clicked) return;
  const bool is_client = touch.region != nullptr && scene::stands_for(touch.region->id, scene::ThingKind::kClient);
  clicked_client_ = is_client ? scene::thing_of(touch.region->id).id : "";
  if (is_client) frame.ask(gui::cmd::SelectClient{clicked_client_});
}

void PictureView::draw_selection(const gui::Frame& frame, const scene::Scene& picture, scene::Point at) const {
  if (clicked_client_.empty()) return;
  const scene::Region* card = scene::find_region(picture, scene::region_id(scene::ThingKind::kClient, clicked_client_));
  if (card == nullptr) return;
  draw_ring(frame, card->rect, at);
  const scene::Rect rect = {at.x + card->rect.x, at.y + card->rect.y, card->rect.w, card->rect.h};
  if (frame.ui.items.listening()) frame.ui.items.add({.id = "selected/" + clicked_client_, .rect = rect});
}

void PictureView::drag(const gui::Frame& frame, const scene::Scene& picture, const gui::SceneTouch& touch) {
  const std::optional<script::Experiment>& experiment = frame.model<TurnState>().experiment;
  if (!experiment || !touch.held) return dragged_.reset();
  for (size_t slider = 0; slider < experiment->positions().size(); ++slider) {
    const scene::Region* track =
        scene::find_region(picture, scene::region_id(scene::ThingKind::kSlider, std::to_string(slider + 1)));
    if (track == nullptr) continue;
    const scene::Rect grip = {track->rect.x - frame.stage_px, track->rect.y, track->rect.w + 2 * frame.stage_px,
                              track->rect.h};
    if (touch.pressed && touch_area(frame.ui, grip).contains(touch.at)) dragged_ = slider;
    if (dragged_ != slider) continue;
    const float share = std::clamp((touch.at.x - track->rect.x) / track->rect.w, 0.0F, 1.0F);
    const auto last = static_cast<float>(experiment->vary().sliders[slider].positions() - 1);
    frame.ask(gui::cmd::MoveSlider{slider, std::lround(share * last)});
  }
}

}  // namespace lockstep::turns
