// Draws a run that has no script: the three lights, the picture and the scrub bar.
#include <algorithm>
#include <array>
#include <optional>

#include "gui/model/commands/faults.h"
#include "gui/model/commands/playback.h"
#include "gui/model/free_play.h"
#include "gui/player/layout/bar.h"
#include "gui/player/light_view.h"
#include "gui/player/stop/stop_view.h"
#include "gui/player/turns/turn_state.h"
#include "gui/sandbox/free_play/free_content.h"
#include "gui/sandbox/free_play/state.h"
#include "gui/widgets/page_keys.h"
#include "scene/views/time_scale.h"

namespace lockstep::free_play {
namespace {

namespace cmd = gui::cmd;
using layout::Bar;

void draw_lights(const gui::Frame& frame, scene::Rect rect) {
  const gui::Document& document = frame.document;
  Bar bar(frame, frame.ui, rect);
  const size_t most = pictured_clients_max(document.trace());
  const bool is_full = document.snapshot().clients.size() >= most;
  const bool can_add = document.world() == gui::World::kSimulated || document.tape().runs_by_itself();
  if (can_add && !frame.view.shows_class()) {
    bar.add(Bar::kRight,
            {.id = "free/add",
             .text = frame.ui.touch_px > 0 ? "" : frame.words("free.add"),
             .tooltip = is_full ? frame.say("free.full", {std::to_string(most)}) : frame.words("free.add_tip"),
             .icon = gui::Icon::kPlus,
             .enabled = !is_full},
            cmd::AddClient{});
  }
  const std::vector<storyboard::Light>& lights = frame.model<State>().player.stop().lights;
  for (size_t index = 0; index < lights.size(); ++index) {
    const MenuId menu = {.kind = MenuKind::kLight, .light = index};
    const scene::Rect place = gui::light_place({rect.x, rect.y, bar.rest().w, rect.h}, index);
    if (gui::draw_light(frame.ui, lights[index], index, place).clicked) frame.ask(cmd::OpenActions{menu});
    if (lights[index].has_finding() || lights[index].was_violated()) frame.model<Anchors>().rects[menu] = place;
  }
}

/// Where the user can drag through the run.
struct ScrubArea {
  scene::Rect rect;
  views::TimeScale scale;
  float axis_y = 0;
  float knob_radius = 0;
};

/// Seeks to the pointer, or to the fault or result under it. Returns whether the user is dragging.
bool offer_seek(const gui::Frame& frame, const ScrubArea& area) {
  if (!gui::touch(frame.ui, {"free/scrub", area.rect}).held) return false;
  const storyboard::RunLog& log = frame.model<State>().player.log();
  gui::AnyCommand seek = cmd::SeekTime{area.scale.time_at(frame.mouse.x)};
  for (const storyboard::Mark& mark : log.marks()) {
    const bool is_near =
        std::abs(frame.mouse.x - area.scale.x_of(log.run().time_at(mark.event))) <= area.knob_radius / 2;
    if (is_near && (mark.kind == storyboard::MarkKind::kFault || mark.decides())) seek = cmd::Seek{mark.event};
  }
  frame.ask(seek);
  return true;
}

/// A click on a fault's bar goes to that moment, and selects the fault if it has a set length.
/// Returns the id of the bar under the pointer, if any.
std::string offer_faults(const gui::Frame& frame, const ScrubArea& area, const scene::Scene& picture, scene::Point at) {
  if (!has_timed_fault(frame.document, *frame.models)) return {};
  std::string pointed;
  for (const scene::Region& region : picture.regions) {
    if (!scene::stands_for(region.id, scene::ThingKind::kFaultBar)) continue;
    const scene::Thing bar = scene::thing_of(region.id);
    const scene::Rect rect = {at.x + region.rect.x, at.y + region.rect.y, region.rect.w, region.rect.h};
    const std::string id = "fault/" + bar.id + "/" + bar.part;
    const gui::Touched touched = gui::touch(frame.ui, {id, rect});
    if (touched.hovered) {
      pointed = id;
      const scene::Rect ring = rect.inset(-area.knob_radius / 2);
      ImGui::GetWindowDrawList()->AddRect(gui::top_left(ring), gui::bottom_right(ring),
                                          frame.ui.color(scene::Role::kText), area.knob_radius, 0, 2);
    }
    if (!touched.clicked) continue;
    frame.ask(cmd::SeekTime{area.scale.time_at(frame.mouse.x)});
    frame.ask(cmd::SelectFault{bar.id, area.scale.time_at(rect.center().x)});
  }
  return pointed;
}

/// Faults are triangles and their results are dots, so that color is not the only cue.
void draw_marks_and_knob(const gui::Frame& frame, const ScrubArea& area, TimeUs now_us) {
  const storyboard::RunLog& log = frame.model<State>().player.log();
  const float radius = 0.6F * area.knob_radius;
  const float y = area.axis_y;
  ImDrawList& list = *ImGui::GetWindowDrawList();
  for (const storyboard::Mark& mark : log.marks()) {
    const float x = area.scale.x_of(log.run().time_at(mark.event));
    if (mark.decides()) {
      list.AddCircleFilled({x, y}, radius, frame.ui.color(mark.role()));
    } else if (mark.kind == storyboard::MarkKind::kFault) {
      list.AddTriangleFilled({x, y - radius}, {x + radius, y + radius}, {x - radius, y + radius},
                             frame.ui.color(mark.role()));
    }
  }
  list.AddCircleFilled({area.scale.x_of(now_us), y}, area.knob_radius, frame.ui.color(scene::Role::kText));
}

/// The timeline of the picture at `at`; nullopt if it has none.
std::optional<ScrubArea> strip_area(const gui::Frame& frame, scene::Point at) {
  constexpr float kKnobRadiusEm = 0.36F;
  const RunPlayer& player = frame.model<State>().player;
  const views::Picture& picture = player.display().drawn();
  if (!picture.time_scale) return std::nullopt;
  const float knob = frame.ui.em(kKnobRadiusEm);
  const scene::Rect lanes = {at.x + picture.timeline.x, at.y + picture.timeline.y, picture.timeline.w,
                             picture.timeline.h};
  return ScrubArea{{lanes.x - 2 * knob, lanes.y, lanes.w + 4 * knob, lanes.h + 2 * knob},
                   views::TimeScale::scrubbed(player.scrub_range(), lanes.x, lanes.w),
                   lanes.bottom(),
                   knob};
}

/// For a picture without a timeline.
void draw_track(const gui::Frame& frame, scene::Rect rect) {
  constexpr float kKnobRadiusEm = 0.55F;
  constexpr float kHalfTrackEm = 0.2F;
  const gui::Ui& ui = frame.ui;
  const TimeUs now_us = frame.view.playback.now_us;
  const TimeUs end_us = std::max(now_us, frame.model<State>().player.scrub_range().end_us);
  const float knob = ui.em(kKnobRadiusEm);
  const scene::Rect track = {rect.x + knob, rect.center().y - ui.em(kHalfTrackEm), std::max(1.0F, rect.w - 2 * knob),
                             2 * ui.em(kHalfTrackEm)};
  const ScrubArea area = {rect, views::TimeScale::even(0, end_us, track.x, track.w), rect.center().y, knob};
  ui.fill(track, {scene::Role::kLine}, track.h / 2);
  ui.fill({track.x, track.y, area.scale.x_of(now_us) - track.x, track.h}, {scene::Role::kAccent}, track.h / 2);
  draw_marks_and_knob(frame, area, now_us);
  offer_seek(frame, area);
}

void add_step_and_speed(const gui::Frame& frame, Bar& bar, bool is_real_time) {
  const gui::Tape& tape = frame.document.tape();
  const gui::Playback& playback = frame.view.playback;
  const auto add = [&](const char* id, gui::Icon icon, i18n::Key tip, const gui::AnyCommand& command, bool is_enabled) {
    bar.add(Bar::kLeft, {.id = id, .tooltip = frame.words(tip), .icon = icon, .enabled = is_enabled}, command);
  };
  const bool is_over = tape.ended() && tape.position() + 1 == tape.trace().size();
  add("transport/step_back", gui::Icon::kBack, "free.step_back", cmd::StepBack{}, tape.position() != trace::kNoEvent);
  add("transport/step", gui::Icon::kForward, "free.step", cmd::StepForward{}, !is_real_time && !is_over);
  if (tape.runs_by_itself()) return;
  add("transport/slower", gui::Icon::kMinus, "gui.slower", cmd::Slower{}, playback.speed > gui::kSlowest);
  bar.say(playback.speed_text(), gui::kDimText);
  add("transport/faster", gui::Icon::kPlus, "gui.faster", cmd::Faster{}, playback.speed < gui::kFastest);
}

/// On a slide, a clicker's button counts too.
bool is_next_pressed(const gui::Frame& frame) {
  if (!frame.view.presenter.on()) return gui::was_pressed(frame.presses, "enter");
  const gui::Commands pressed = gui::commands_of(frame.keys, frame.presses);
  return std::any_of(pressed.begin(), pressed.end(), [](const auto& one) { return one.template is<cmd::NextStep>(); });
}

void draw_transport(const gui::Frame& frame, scene::Rect rect, bool has_track) {
  // A counterexample's clock has milliseconds.
  const float clock_em = frame.document.trace().header().source == trace::Source::kExplored ? 5.6F : 4.2F;
  const gui::Ui& ui = frame.ui;
  const gui::Tape& tape = frame.document.tape();
  const bool is_at_end = tape.position() + 1 == tape.trace().size();
  const bool is_real_time = tape.runs_by_itself() && is_at_end;
  const bool plays = frame.view.playback.playing || is_real_time;
  Bar bar(frame, ui, rect);
  const i18n::Key tip = plays ? "gui.pause_playing" : "gui.play";
  const gui::ButtonSpec play = {.id = "transport/play",
                                .tooltip = frame.words(is_real_time ? "free.real_time" : tip),
                                .icon = plays ? gui::Icon::kPause : gui::Icon::kPlay,
                                .enabled = !is_real_time,
                                .primary = !plays};
  const bool has_keys = !has_menu(*frame.models) && !frame.view.typing && !frame.view.shows_class() &&
                        !frame.model<gui::SandboxStatus>().dialog_open &&
                        gui::key_is_active(cmd::PlayPause{}, frame.view);
  bar.add(Bar::kLeft, play, cmd::PlayPause{});
  const bool is_crowded = frame.view.narrow || (has_track && ui.touch_px > 0);  // A phone on its side, too.
  if (!is_crowded) add_step_and_speed(frame, bar, is_real_time);
  if (has_keys && is_next_pressed(frame)) frame.ask(stop::free_enter_command(frame));
  const bool in_sandbox = frame.model<gui::SandboxStatus>().shown;
  if (in_sandbox) {
    bar.add(Bar::kRight, {.id = "free/more", .text = frame.words("free.more")}, cmd::OpenActions{{MenuKind::kMore}});
    frame.model<Anchors>().rects[{MenuKind::kMore}] = {bar.rest().right(), rect.y, 0, rect.h};
    frame.model<Anchors>().rects[{MenuKind::kSettings}] = frame.model<stop::StopView*>()->back_button();
  }
  const bool is_simulated = frame.document.world() == gui::World::kSimulated;
  const bool can_undo = tape.can_undo() || (in_sandbox && is_simulated && !frame.model<gui::Sandbox>().history.empty());
  if (is_simulated || (tape.runs_by_itself() && !frame.view.shows_class())) {
    bar.add(Bar::kRight,
            {.id = "free/undo",
             .text = frame.words("gui.undo"),
             .tooltip = frame.words(is_simulated ? "gui.undo_tip" : "free.real_time"),
             .enabled = can_undo},
            in_sandbox ? gui::AnyCommand(cmd::UndoInSandbox{}) : cmd::Undo{});
  }
  rect = {bar.rest().x, rect.y, has_track ? std::max(1.0F, bar.rest().w - ui.em(clock_em)) : 0, rect.h};
  // Whole seconds while it plays, but never less than the clock showed at the last event.
  const TimeUs now_us = frame.view.playback.now_us;
  const TimeUs shown_us =
      plays ? std::max(now_us - now_us % kSecond, std::min(now_us, tape.snapshot().time_us)) : now_us;
  ui.text(storyboard::clock_text(tape.trace(), shown_us, ui.language), {rect.right(), rect.y, ui.em(clock_em), rect.h},
          gui::kDimText, scene::Align::kCenter);
  if (has_track) draw_track(frame, rect);
}

/// A client must not move away while the user aims at it or reads its menu.
void hold_rows_under_pointer(const gui::Frame& frame, const scene::Scene& picture, const gui::SceneTouch& touch) {
  std::vector<std::string> clients;
  bool holds = frame.model<Menu>().is_open();
  for (const scene::Region& region : picture.regions) {
    if (!scene::stands_for(region.id, scene::ThingKind::kClient)) continue;
    clients.push_back(scene::thing_of(region.id).id);
    holds = holds || (touch.hovered && region.rect.contains(touch.at));
  }
  if (!holds) clients.clear();
  const ImVec2 moved = ImGui::GetIO().MouseDelta;
  const bool aims = holds && (moved.x != 0 || moved.y != 0);
  if (aims || clients.empty() == frame.model<State>().player.are_rows_held())
    frame.ask(cmd::HoldRows{std::move(clients)});
}

}  // namespace

float lights_height(const gui::Ui& ui) { return ui.em(ui.on_phone() ? 3.3F : 3); }

void draw_run(const gui::Frame& frame, views::Look look, scene::Rect rect) {
  const gui::Ui& ui = frame.ui;
  const RunPlayer& player = frame.model<State>().player;
  if (!player.has_run()) return;
  const float row = lights_height(ui);
  const float margin = ui.em(ui.on_phone() ? 0.3F : 1.2F);
  look.size.h = std::max(1.0F, rect.h - 2 * row);
  look.captioned = true;
  const scene::Scene& picture =
      player.display().scene(look, player.fade_left_ms(), frame.model<turns::TurnState>().reduces_motion);
  const scene::Point at = {rect.x, rect.y + row};
  const std::optional<ScrubArea> strip = strip_area(frame, at);
  // Of two items that overlap, the first gets the pointer.
  const std::string fault = strip ? offer_faults(frame, *strip, picture, at) : "";
  const bool is_dragging = strip && offer_seek(frame, *strip);
  if (!fault.empty()) ui.items.hover(fault);
  if (is_dragging != player.is_axis_held()) frame.ask(cmd::HoldTimeAxis{is_dragging});
  const gui::SceneTouch touch = gui::show_scene(ui, "stage scene", picture, at);
  offer_things(frame, picture, touch, at);
  hold_rows_under_pointer(frame, picture, touch);
  if (strip) draw_marks_and_knob(frame, *strip, player.drawn_us());
  draw_lights(frame, {rect.x + margin, rect.y, rect.w - 2 * margin, row});
  draw_transport(frame, {rect.x + margin, rect.bottom() - row, rect.w - 2 * margin, row}, !strip);
}

}  // namespace lockstep::free_play
