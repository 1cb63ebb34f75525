#include "gui/turns/picture_view.h"

#include <algorithm>
#include <cmath>
#include <string>

#include "gui/turns/turn_commands.h"
#include "gui/turns/turn_state.h"
#include "gui/widgets/pane.h"

namespace lockstep::turns {
namespace {

/// The button at this region, or the only button of a pick that belongs to the node there.
std::optional<size_t> control_at(const gui::Frame& frame, const script::Turn& turn, const std::string& region) {
  std::optional<size_t> found;
  size_t count = 0;
  for (size_t index = 0; index < turn.choices.size(); ++index) {
    if (region == "turn/" + std::to_string(index + 1)) return index;
    for (const auto& [path, node] : frame.document.snapshot().znodes) {
      const std::string owner = node.owner.substr(0, node.owner.rfind('#'));
      if (region == "znode/" + path && turn.choices[index].on == "/clients/" + owner + "/node") found = index, ++count;
    }
  }
  return count == 1 && turn.kind == script::TurnKind::kPick ? found : std::nullopt;
}

}  // namespace

void PictureView::draw(const gui::Frame& frame, scene::Rect rect) {
  const auto& state = frame.model<TurnState>();
  const gui::Ui& ui = frame.ui;
  const views::Look look = {
      &ui.fonts, {rect.w, rect.h}, frame.stage_px, ui.language, !frame.view.votes_below_picture(), ui.least_px};
  const scene::Scene& picture =
      state.display.scene(look, ui.fonts.generation(), frame.view.fade_left_ms, state.reduces_motion);
  const gui::Pane pane(ui, {.id = "stage", .rect = rect, .role = scene::Role::kBackground});
  const gui::SceneTouch touch = gui::show_scene(ui, "stage scene", picture, {rect.x, rect.y});
  drag(frame, picture, touch);
  if (state.turn == nullptr || state.is_trying || touch.region == nullptr) return;
  const std::optional<size_t> control = control_at(frame, *state.turn, touch.region->id);
  if (!control) return;
  const scene::Rect area = touch.region->rect.inset(-0.2F * look.px);
  ImGui::GetWindowDrawList()->AddRect({rect.x + area.x, rect.y + area.y},
                                      {rect.x + area.right(), rect.y + area.bottom()}, ui.color(scene::Role::kText),
                                      0.6F * look.px, 0, 2);
  if (touch.clicked) frame.ask(gui::cmd::PressControl{*control});
}

void PictureView::drag(const gui::Frame& frame, const scene::Scene& picture, const gui::SceneTouch& touch) {
  const std::optional<script::Experiment>& experiment = frame.model<TurnState>().experiment;
  if (!experiment || !touch.held) return dragged_.reset();
  for (size_t slider = 0; slider < experiment->positions().size(); ++slider) {
    const scene::Region* track = scene::find_region(picture, "slider/" + std::to_string(slider + 1));
    if (track == nullptr) continue;
    const scene::Rect grip = {track->rect.x - frame.stage_px, track->rect.y, track->rect.w + 2 * frame.stage_px,
                              track->rect.h};
    if (touch.pressed && grip.contains(touch.at)) dragged_ = slider;
    if (dragged_ != slider) continue;
    const float share = std::clamp((touch.at.x - track->rect.x) / track->rect.w, 0.0F, 1.0F);
    const auto last = static_cast<float>(experiment->vary().sliders[slider].positions() - 1);
    frame.ask(gui::cmd::MoveSlider{slider, std::lround(share * last)});
  }
}

}  // namespace lockstep::turns
