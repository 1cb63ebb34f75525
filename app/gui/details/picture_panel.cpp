// The picture of Details, below the three lights. A click inspects a thing, and a right click offers its faults.
#include <algorithm>
#include <cmath>
#include <memory>
#include <string>
#include <vector>

#include "gui/details/fault_menu.h"
#include "gui/details/inspector/things.h"
#include "gui/details/pictured_run.h"
#include "gui/interview/review/review_stage.h"
#include "gui/model/commands/display.h"
#include "gui/model/commands/faults.h"
#include "gui/model/commands/playback.h"
#include "gui/model/lesson_controls.h"
#include "gui/player/layout/bar.h"
#include "gui/player/light_view.h"
#include "gui/player/shown_log.h"
#include "gui/player/stop/stop_view.h"
#include "gui/player/turns/picture_view.h"
#include "gui/player/turns/turn_state.h"
#include "gui/widgets/pane.h"

namespace lockstep::gui {
namespace {

using inspector::PicturedThing;

void add_picture_buttons(const Frame& frame, layout::Bar& bar) {
  if (shows_all_faults(frame.document, frame.view)) {
    bar.add(layout::Bar::kRight,
            {.id = "action/add",
             .text = frame.words("free.add"),
             .tooltip = frame.words("gui.add_tip"),
             .icon = Icon::kPlus,
             .enabled = frame.document.world() == World::kSimulated},
            cmd::AddClient{});
  }
  if (!step_hides_parts(frame.document)) return;
  bar.add(layout::Bar::kRight,
          {.id = "stage/everything",
           .text = frame.words("stage.show_everything"),
           .tooltip = frame.words("stage.show_everything_tip"),
           .on = frame.view.show_everything,
           .tight = true},
          cmd::ToggleShowEverything{});
}

/// A click on a light goes to the event that it reports.
void draw_lights_row(const Frame& frame, scene::Rect rect) {
  layout::Bar bar(frame, frame.ui, rect);
  add_picture_buttons(frame, bar);
  const std::vector<storyboard::Light>& lights = frame.model<PicturedRun>().lights;
  for (size_t index = 0; index < lights.size(); ++index) {
    const storyboard::Light& light = lights[index];
    const Touched touched = draw_light(frame.ui, light, index, light_place(bar.rest(), index));
    if (!light.has_finding() && !light.was_violated()) continue;
    if (touched.hovered) tooltip(frame.ui, light.why);
    if (touched.clicked) frame.ask(cmd::Seek{light.has_finding() ? light.event : light.earlier_event});
  }
}

/// The smallest one at this point, since things lie inside each other. nullptr if there is none.
const PicturedThing* thing_at(const std::vector<PicturedThing>& things, scene::Point at) {
  const PicturedThing* found = nullptr;
  for (const PicturedThing& one : things) {
    const bool is_smaller = found == nullptr || one.rect.w * one.rect.h < found->rect.w * found->rect.h;
    if (one.rect.contains(at) && is_smaller) found = &one;
  }
  return found;
}

scene::Rect in_window(scene::Rect rect, scene::Point corner) {
  return {corner.x + rect.x, corner.y + rect.y, rect.w, rect.h};
}

void draw_thing_ring(const Ui& ui, scene::Rect rect, scene::Role role) {
  constexpr float kGapEm = 0.22F;
  constexpr float kRadiusEm = 0.7F;
  constexpr float kThicknessPx = 2;
  ui.outline(rect.inset(-ui.em(kGapEm)), role, ui.em(kRadiusEm), kThicknessPx);
}

/// The inspected thing has a ring, or else the client that the fault keys act on.
void draw_selected_thing(const Frame& frame, const std::vector<PicturedThing>& things, scene::Point corner) {
  scene::Thing selected = {scene::ThingKind::kClient, frame.view.chosen};
  if (frame.view.tab == Tab::kInspect && frame.view.inspected) selected = *frame.view.inspected;
  const auto found = std::find_if(things.begin(), things.end(), [&](const auto& one) { return one.thing == selected; });
  if (found == things.end() || frame.view.presenter.on()) return;
  const scene::Rect rect = in_window(found->rect, corner);
  draw_thing_ring(frame.ui, rect, scene::Role::kText);
  if (frame.ui.items.listening()) frame.ui.items.add({.id = "selected/" + selected.id, .rect = rect});
}

/// Drive scripts find a thing by its own id too, where its sprite has another.
void register_things(const Ui& ui, const std::vector<PicturedThing>& things, const scene::Scene& picture,
                     scene::Point corner) {
  for (const PicturedThing& one : things) {
    const std::string id = inspector::region_of(one.thing);
    if (ui.items.find(id) != nullptr) continue;
    ui.items.add({.id = id, .rect = in_window(one.rect, corner), .text = scene::text_in(picture, one.sprite)});
  }
}

void follow_pointer(const Frame& frame, const std::vector<PicturedThing>& things, const SceneTouch& touch,
                    scene::Point corner) {
  if (!touch.hovered) return;
  const PicturedThing* pointed = thing_at(things, touch.at);
  if (pointed == nullptr) {
    if (touch.clicked) frame.change([](View& next) { next.inspected.reset(); });
    return;
  }
  const std::string region = inspector::region_of(pointed->thing);
  frame.ui.items.hover(region);
  if (!frame.view.presenter.on()) draw_thing_ring(frame.ui, in_window(pointed->rect, corner), scene::Role::kTextDim);
  if (touch.clicked) frame.ask(cmd::Inspect{pointed->thing});
  if (touch.menu) frame.change([menu = OpenMenu{region, frame.mouse, true}](View& next) { next.menu = menu; });
}

void draw_detailed_picture(const Frame& frame, scene::Rect rect) {
  constexpr float kLightsEm = 2.6F;
  constexpr float kLightsMarginEm = 0.7F;
  const Ui& ui = frame.ui;
  const Pane pane(ui, {.id = "stage", .rect = rect, .role = scene::Role::kBackground});
  if (!ui.on_phone() && !frame.view.presenter.on()) {
    const float margin = ui.em(kLightsMarginEm);
    const float high = std::min(ui.em(kLightsEm), std::floor(rect.h / 2));
    draw_lights_row(frame, {rect.x + margin, rect.y, rect.w - 2 * margin, high});
    rect = {rect.x, rect.y + high, rect.w, rect.h - high};
  }
  if (frame.model<ShownLog>().is_behind()) return;
  const float least_px = frame.model<stop::StopView*>()->scale().least;
  const views::Look look = {&ui.fonts, {rect.w, rect.h}, frame.stage_px, ui.language, false, least_px};
  const turns::Display& display = frame.model<PicturedRun>().display;
  const scene::Scene& picture =
      display.scene(look, frame.view.fade_left_ms, frame.model<turns::TurnState>().reduces_motion);
  const scene::Point corner = {rect.x, rect.y};
  const SceneTouch touch = show_scene(ui, "stage scene", picture, corner);
  const std::vector<PicturedThing> things = inspector::things_in(display.still(look), frame.document.snapshot());
  if (ui.items.listening()) register_things(ui, things, picture, corner);
  follow_pointer(frame, things, touch, corner);
  draw_selected_thing(frame, things, corner);
  draw_fault_menu(frame);
}

/// Shows the run, a review's listing, or the picture of a stop that has its own.
class PicturePanel {
 public:
  void draw(const Frame& frame, scene::Rect rect) {
    switch (frame.view.screen.picture) {
      case screen::Picture::kDetailed: return draw_detailed_picture(frame, rect);
      case screen::Picture::kListing: return draw_listing_stage(frame, rect);
      default: return stop_picture_.draw(frame, rect);
    }
  }

 private:
  turns::PictureView stop_picture_;
};

}  // namespace

std::unique_ptr<Panel> picture_panel() { return make_panel<PicturePanel>("stage", Place::kStage); }

}  // namespace lockstep::gui
