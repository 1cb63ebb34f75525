// Draws a run that has no script: the three lights, the picture and the scrub bar.
#include <algorithm>
#include <array>

#include "gui/model/commands/faults.h"
#include "gui/model/commands/playback.h"
#include "gui/player/layout/bar.h"
#include "gui/player/stop/stop_view.h"
#include "gui/player/turns/turn_state.h"
#include "gui/sandbox/free_play/free_content.h"
#include "gui/sandbox/free_play/state.h"
#include "gui/widgets/page_keys.h"

namespace lockstep::free_play {
namespace {

namespace cmd = gui::cmd;
using layout::Bar;

void draw_light(const gui::Frame& frame, const storyboard::Light& light, size_t index, scene::Rect rect) {
  constexpr float kDiscEm = 1.2F;
  constexpr float kIndentEm = 1.5F;
  constexpr float kLineEm = 1.15F;
  const MenuId menu = {.kind = MenuKind::kLight, .light = index};
  const gui::Ui& ui = frame.ui;
  const scene::Role role = light.role();
  const gui::Touched touched =
      gui::touch(ui, {"light/" + std::to_string(index + 1), rect, light.text, light.has_finding()});
  if (touched.clicked) frame.ask(cmd::OpenActions{menu});
  if (light.has_finding()) frame.model<Anchors>().rects[menu] = rect;
  ui.highlight(rect, false, touched.hovered && light.has_finding(), ui.em(0.4F));
  const scene::Rect disc = {rect.x, std::round(rect.center().y - ui.em(kDiscEm / 2)), ui.em(kDiscEm), ui.em(kDiscEm)};
  ui.fill(disc, {role}, disc.w / 2);
  ui.text(light.sign(), disc, {scene::Font::kBold, gui::Level::kSmall, {scene::Role::kBackground}},
          scene::Align::kCenter);
  const gui::Style style = {.ink = {light.has_finding() ? role : scene::Role::kTextDim}};
  const float indent = ui.em(kIndentEm);
  const std::vector<std::string> lines = gui::wrap_lines(ui, light.text, style, rect.w - indent - ui.em(0.3F));
  const float line = ui.em(kLineEm);
  gui::draw_text_lines(ui, lines,
                       {rect.x + indent, std::round(rect.center().y - line * static_cast<float>(lines.size()) / 2),
                        rect.w - indent, line},
                       style);
}

void draw_lights(const gui::Frame& frame, scene::Rect rect) {
  const gui::Document& document = frame.document;
  Bar bar(frame, frame.ui, rect);
  const bool is_full = document.snapshot().clients.size() >= storyboard::kPictureClientsMax;
  if (document.world() == gui::World::kSimulated || document.tape().runs_by_itself()) {
    bar.add(Bar::kRight,
            {.id = "free/add",
             .text = frame.view.narrow ? "" : frame.words("free.add"),
             .tooltip = frame.words(is_full ? "free.full" : "free.add_tip"),
             .icon = gui::Icon::kPlus,
             .enabled = !is_full},
            cmd::AddClient{});
  }
  const std::vector<storyboard::Light>& lights = frame.model<State>().player.stop().lights;
  constexpr std::array kShares = {0.38F, 0.31F, 0.31F};
  for (size_t index = 0; index < lights.size(); ++index) {
    rect.w = std::max(1.0F, std::floor(kShares.at(index) * bar.rest().w));
    draw_light(frame, lights[index], index, rect);
    rect.x += rect.w;
  }
}

void draw_track(const gui::Frame& frame, scene::Rect rect) {
  constexpr float kKnobRadiusEm = 0.55F;
  constexpr float kHalfTrackEm = 0.2F;
  constexpr float kMarkOffset = 1.7F;  // in radii of the knob
  const gui::Ui& ui = frame.ui;
  const storyboard::RunLog& log = frame.model<State>().player.log();
  const TimeUs now_us = frame.view.playback.now_us;
  const TimeUs end_us = std::max({now_us, log.run().last().time_us, frame.document.tape().ended() ? 1 : 10 * kSecond});
  const float knob = ui.em(kKnobRadiusEm);
  const scene::Rect track = {rect.x + knob, rect.center().y - ui.em(kHalfTrackEm), std::max(1.0F, rect.w - 2 * knob),
                             2 * ui.em(kHalfTrackEm)};
  const auto x_of = [&](TimeUs time_us) {
    return track.x + track.w * static_cast<float>(time_us) / static_cast<float>(end_us);
  };
  const float share = std::clamp((frame.mouse.x - track.x) / track.w, 0.0F, 1.0F);
  gui::AnyCommand seek = cmd::SeekTime{static_cast<TimeUs>(share * static_cast<float>(end_us))};
  ui.fill(track, {scene::Role::kLine}, track.h / 2);
  ui.fill({track.x, track.y, x_of(now_us) - track.x, track.h}, {scene::Role::kAccent}, track.h / 2);
  ImDrawList& list = *ImGui::GetWindowDrawList();
  for (const storyboard::Mark& mark : log.marks()) {
    if (mark.kind != storyboard::MarkKind::kFault && !mark.decides()) continue;
    const float x = x_of(log.run().time_at(mark.event));
    // Faults are below the track and their results above it, so that color is not the only cue.
    list.AddCircleFilled({x, rect.center().y + (mark.decides() ? -kMarkOffset : kMarkOffset) * knob}, knob / 2,
                         ui.color(mark.role()));
    if (std::abs(frame.mouse.x - x) <= knob / 2) seek = cmd::Seek{mark.event};
  }
  list.AddCircleFilled({x_of(now_us), rect.center().y}, knob, ui.color(scene::Role::kText));
  if (gui::touch(ui, {"free/scrub", rect}).held) frame.ask(seek);
}

void draw_scrub_bar(const gui::Frame& frame, scene::Rect rect) {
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
  const bool has_keys = !has_menu(*frame.models) && !frame.view.typing &&
                        !frame.model<gui::SandboxStatus>().dialog_open &&
                        gui::key_is_active(cmd::PlayPause{}, frame.view);
  bar.add(Bar::kLeft, play, cmd::PlayPause{});
  if (has_keys && gui::was_pressed(frame.presses, "enter")) frame.ask(stop::free_enter_command(frame));
  const bool in_sandbox = frame.model<gui::SandboxStatus>().shown;
  if (in_sandbox) {
    bar.add(Bar::kRight, {.id = "free/more", .text = frame.words("free.more")}, cmd::OpenActions{{MenuKind::kMore}});
    frame.model<Anchors>().rects[{MenuKind::kMore}] = {bar.rest().right(), rect.y, 0, rect.h};
    frame.model<Anchors>().rects[{MenuKind::kSettings}] = frame.model<stop::StopView*>()->back_button();
  }
  const bool is_simulated = frame.document.world() == gui::World::kSimulated;
  const bool can_undo = tape.can_undo() || (in_sandbox && is_simulated && !frame.model<gui::Sandbox>().history.empty());
  if (is_simulated || tape.runs_by_itself()) {
    bar.add(Bar::kRight,
            {.id = "free/undo",
             .text = frame.words("gui.undo"),
             .tooltip = frame.words(is_simulated ? "gui.undo_tip" : "free.real_time"),
             .enabled = can_undo},
            in_sandbox ? gui::AnyCommand(cmd::UndoInSandbox{}) : cmd::Undo{});
  }
  rect = {bar.rest().x, rect.y, std::max(1.0F, bar.rest().w - ui.em(clock_em)), rect.h};
  // Whole seconds while it plays, but never less than the clock showed at the last event.
  const TimeUs now_us = frame.view.playback.now_us;
  const TimeUs shown_us =
      plays ? std::max(now_us - now_us % kSecond, std::min(now_us, tape.snapshot().time_us)) : now_us;
  ui.text(storyboard::clock_text(tape.trace(), shown_us, ui.language), {rect.right(), rect.y, ui.em(clock_em), rect.h},
          gui::kDimText, scene::Align::kCenter);
  draw_track(frame, rect);
}

}  // namespace

float lights_height(const gui::Ui& ui) { return ui.em(ui.on_phone() ? 3.3F : 3); }

float draw_run(const gui::Frame& frame, storyboard::Room room, scene::Rect rect) {
  const gui::Ui& ui = frame.ui;
  const RunPlayer& player = frame.model<State>().player;
  const float row = lights_height(ui);
  const float margin = ui.em(ui.on_phone() ? 0.3F : 1.2F);
  room.size.h = std::max(1.0F, rect.h - 2 * row);
  room.captioned = true;
  room.may_crop = false;
  const scene::Scene& picture = player.display().scene_in(room, ui.fonts.generation(), player.fade_left_ms(),
                                                          frame.model<turns::TurnState>().reduces_motion);
  const scene::Point at = {rect.x, rect.y + row};
  offer_things(frame, picture, gui::show_scene(ui, "stage scene", picture, at), at);
  draw_lights(frame, {rect.x + margin, rect.y, rect.w - 2 * margin, row});
  draw_scrub_bar(frame, {rect.x + margin, rect.bottom() - row, rect.w - 2 * margin, row});
  return storyboard::usual_px(player.display().shown(), room);
}

}  // namespace lockstep::free_play
