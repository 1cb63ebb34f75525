// The strip between stage and timeline: playing, stepping, speed; what has just happened, in words.
#include <algorithm>

#include "gui/model/commands/display.h"
#include "gui/model/commands/faults.h"
#include "gui/model/commands/playback.h"
#include "gui/model/lesson_controls.h"
#include "gui/panels/panel.h"
#include "gui/panels/stage_input.h"
#include "gui/widgets/controls.h"
#include "gui/widgets/pane.h"
#include "i18n/messages.h"

namespace lockstep::gui {
namespace {

using scene::Rect;

std::string speed_text(int32_t speed) {
  if (speed == -2) return "×¼";
  if (speed == -1) return "×½";
  return "×" + std::to_string(1 << std::max(0, speed));
}

class TransportPanel {
 public:
  void draw(const Frame& frame, Rect rect) {
    const Pane pane(frame.ui, {.id = "transport", .rect = rect});
    draw_edge(frame.ui, rect, Edge::kTop);
    float x = draw_steps(frame, rect, rect.x + frame.ui.em(0.8f));
    x = draw_speed(frame, rect, x + frame.ui.em(0.5f));
    if (frame.view.interactive) rect.w -= draw_timeline_switch(frame, rect, x);
    const float right = draw_whole(frame, rect, x + frame.ui.em(0.4f));
    draw_event(frame, {x + frame.ui.em(0.6f), rect.y, right - x - frame.ui.em(1.2f), rect.h});
  }

 private:
  static float put(const Frame& frame, const Rect& bar, float x, const ButtonSpec& spec, const AnyCommand& command) {
    const scene::Size size = button_size(frame.ui, spec);
    const Rect at = {x, std::round(bar.y + (bar.h - size.h) / 2), size.w, size.h};
    if (button(frame.ui, spec, at)) frame.ask(command);
    return x + size.w + frame.ui.em(0.25f);
  }

  static float draw_steps(const Frame& frame, const Rect& bar, float x) {
    const bool playing = frame.view.playback.playing;
    const auto add = [&](const char* id, Icon icon, i18n::Key what, const AnyCommand& command) {
      const ButtonSpec spec = {.id = id,
                               .tooltip = frame.words(what) + "  " + frame.key_of(command),
                               .icon = icon,
                               .on = icon == Icon::kPause,
                               .primary = icon == Icon::kPlay};
      x = put(frame, bar, x, spec, command);
    };
    add("transport/jump_back", Icon::kLastMark, "gui.jump_back", cmd::JumpBack{});
    add("transport/step_back", Icon::kBack, "gui.step_back", cmd::StepBack{});
    add("transport/play", playing ? Icon::kPause : Icon::kPlay, playing ? "gui.pause_playing" : "gui.play",
        cmd::PlayPause{});
    add("transport/step", Icon::kForward, "gui.step_forward", cmd::StepForward{});
    add("transport/jump", Icon::kNextMark, "gui.jump_forward", cmd::JumpForward{});
    return x;
  }

  static float draw_speed(const Frame& frame, const Rect& bar, float x) {
    const Ui& ui = frame.ui;
    const int32_t speed = frame.view.playback.speed;
    x = put(frame, bar, x,
            {.id = "transport/slower",
             .tooltip = frame.words("gui.slower") + "  [",
             .icon = Icon::kMinus,
             .enabled = speed > kSlowest,
             .frame = false},
            cmd::Slower{});
    const float wide = ui.em(2.5f);
    ui.text(speed_text(speed), {x, bar.y, wide, bar.h}, kBodyText, scene::Align::kCenter);
    return put(frame, bar, x + wide,
               {.id = "transport/faster",
                .tooltip = frame.words("gui.faster") + "  ]",
                .icon = Icon::kPlus,
                .enabled = speed < kFastest,
                .frame = false},
               cmd::Faster{});
  }

  /// At the right end, if it fits after `left`. Returns the width that it takes.
  static float draw_timeline_switch(const Frame& frame, const Rect& bar, float left) {
    const ButtonSpec spec = {.id = "transport/timeline",
                             .text = frame.words("presenter.timeline"),
                             .tooltip = frame.words("timeline.toggle") + "  " + frame.key_of(cmd::ToggleTimeline{}),
                             .on = shows_timeline(frame.document, frame.view),
                             .tight = true};
    const float width = button_size(frame.ui, spec).w + frame.ui.em(0.3f);
    const float x = bar.right() - frame.ui.em(0.5f) - width;
    if (x < left) return 0;
    put(frame, bar, x, spec, cmd::ToggleTimeline{});
    return width;
  }

  /// What is done to the whole, at the right, as far as there is room behind `left`; returns where the room
  /// before it ends.
  static float draw_whole(const Frame& frame, const Rect& bar, float left) {
    const Ui& ui = frame.ui;
    const bool simulated = frame.document.world() == World::kSimulated;
    ButtonSpec buttons[] = {{.id = "action/undo",
                             .text = frame.words("gui.undo"),
                             .key = "Ctrl+Z",
                             .tooltip = frame.words("gui.undo_tip"),
                             .enabled = frame.document.tape().can_undo(),
                             .tight = true},
                            {.id = "action/add",
                             .text = frame.words("gui.add_client"),
                             .key = "N",
                             .tooltip = frame.words("gui.add_tip"),
                             .enabled = simulated,
                             .tight = true}};
    const AnyCommand commands[] = {cmd::Undo{}, cmd::AddClient{}};
    const bool tight = bar.right() - left < ui.em(22);
    float x = bar.right() - ui.em(0.5f);
    for (size_t i = 0; i < 2; ++i) {
      if (!shows_all_faults(frame.document, frame.view) && (i == 1 || !buttons[i].enabled)) continue;
      if (tight) buttons[i].key.clear();
      const float wide = button_size(ui, buttons[i]).w + ui.em(0.3f);
      if (x - wide < left) return x;
      x -= wide;
      static_cast<void>(put(frame, bar, x, buttons[i], commands[i]));
    }
    return x;
  }

  static void draw_event(const Frame& frame, Rect rect) {
    const auto& event = frame.document.event();
    if (!event || rect.w < frame.ui.em(4)) return;
    const std::string time = trace::time_text(event->time_us);
    const float wide = frame.ui.width(time, kDimText) + frame.ui.em(0.7f);
    frame.ui.text(time, {rect.x, rect.y, wide, rect.h}, kDimText);
    const std::string sentence = scene::visible_sentence(*event, hidden_parts(frame.document, frame.view), frame.ui.language);
    const Rect rest = {rect.x + wide, rect.y, rect.w - wide, rect.h};
    const Touched touched =
        touch(frame.ui, {.id = "transport/event", .rect = rest, .text = sentence, .explained = true});
    frame.ui.text(sentence, rest, kBodyText);
    if (touched.hovered) tooltip(frame.ui, sentence);
  }
};

}  // namespace

std::unique_ptr<Panel> transport_panel() { return make_panel<TransportPanel>("transport", Place::kTransport); }

}  // namespace lockstep::gui
