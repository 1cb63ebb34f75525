// The bar at the top: what is open, how it is played, where we are; the switches for language, theme, text size
// and fencing.
#include <algorithm>

#include "gui/homework/homework.h"
#include "gui/model/commands/classroom.h"
#include "gui/model/commands/display.h"
#include "gui/model/commands/export.h"
#include "gui/model/commands/faults.h"
#include "gui/model/commands/live.h"
#include "gui/model/commands/navigation.h"
#include "gui/model/home.h"
#include "gui/model/interventions.h"
#include "gui/panels/panel.h"
#include "gui/panels/stage_input.h"
#include "gui/path/titles.h"
#include "gui/sandbox/sandbox_commands.h"
#include "gui/stop/toolbar.h"
#include "gui/turns/turn_commands.h"
#include "gui/widgets/controls.h"
#include "gui/widgets/pane.h"
#include "i18n/messages.h"

namespace lockstep::gui {
namespace {

using scene::Rect;

std::string step_text(const Frame& frame) {
  const int64_t position = frame.document.tape().position();
  if (position == trace::kNoEvent) return frame.words("gui.start");
  return frame.say("gui.step", {std::to_string(position + 1), std::to_string(frame.document.trace().size())});
}

i18n::Key world_word(World world) {
  switch (world) {
    case World::kSimulated: return "gui.simulated";
    case World::kExplored: return "gui.explored";
    case World::kLive: return "gui.live_world";
    case World::kRecorded: return "gui.recorded";
  }
  return "gui.simulated";
}

/// The run's controls would act on something that the user cannot see.
bool run_is_covered(const View& view) {
  return view.page == kHomePage || (view.interactive && view.page != Page::kNone);
}

/// A button and what it asks for.
struct BarButton {
  ButtonSpec spec;
  AnyCommand command;
};

std::vector<BarButton> left_buttons(const Frame& frame) {
  std::vector<BarButton> buttons;
  const World world = frame.document.world();
  const bool is_class = frame.view.class_run != nullptr && !frame.view.class_waits;
  buttons.push_back({{.id = "top/world",
                      .text = frame.words(world_word(world)),
                      .tooltip = frame.words("gui.world_tip"),
                      .enabled = !is_class && (world == World::kSimulated || world == World::kLive),
                      .on = world == World::kLive},
                     cmd::ToggleLive{}});
  if (frame.view.class_waits)
    buttons.push_back(
        {{.id = "top/class", .text = frame.words("gui.class_back"), .primary = true}, cmd::ReturnToClass{}});
  if (const auto& sandbox = frame.model<SandboxStatus>(); sandbox.unsaved && !sandbox.shown)
    buttons.push_back({{.id = "top/sandbox", .text = frame.words("sandbox.return")}, cmd::OpenSandbox{}});
  return buttons;
}

std::vector<BarButton> right_buttons(const Frame& frame) {
  const bool checks = other_rule({frame.document.snapshot(), frame.document.scenario(), frame.possible}) == "none";
  return {
      {{.id = "top/search", .key = "/", .tooltip = frame.words("gui.search_hint"), .icon = Icon::kSearch},
       cmd::ToggleSearch{}},
      {{.id = "top/take",
        .text = frame.taking.is_under_way() ? std::to_string(frame.taking.share()) + " %" : "",
        .key = "E",
        .tooltip = frame.words("gui.take_tip"),
        .icon = Icon::kTake,
        .on = frame.view.taking},
       cmd::ToggleExportPanel{}},
      {{.id = "top/fencing",
        .text = frame.words(checks ? "gui.fencing_on" : "gui.fencing_off"),
        .key = "F",
        .tooltip = frame.words("gui.fencing_tip"),
        .enabled = frame.document.attempt() == nullptr,  // A challenge has the rule that it has.
        .on = checks},
       cmd::ToggleFencing{}},
      {{.id = "top/language",
        .text = frame.words("gui.language_button"),
        .key = "L",
        .tooltip = frame.words("gui.language_tip")},
       cmd::ToggleLanguage{}},
      {{.id = "top/theme", .tooltip = frame.words("gui.theme_tip"), .icon = Icon::kTheme}, cmd::ToggleTheme{}},
      {{.id = "top/smaller", .tooltip = frame.words("gui.smaller"), .icon = Icon::kMinus}, cmd::FontSmaller{}},
      {{.id = "top/larger", .tooltip = frame.words("gui.larger"), .icon = Icon::kPlus}, cmd::FontLarger{}},
      {{.id = "top/keys", .text = "?", .tooltip = frame.words("gui.keys_tip")}, cmd::ToggleHelp{}},
      {stop::details_switch(frame), cmd::ReturnToPicture{}},
  };
}

class TopBar final : public Panel {
 public:
  const char* id() const override { return "top"; }
  Place place() const override { return Place::kTop; }

  void draw(const Frame& frame, Rect rect) override {
    const Pane pane(frame.ui, {.id = "top", .rect = rect});
    draw_edge(frame.ui, rect, Edge::kBottom);
    const float right = draw_right(frame, rect);
    draw_left(frame, {rect.x, rect.y, right - rect.x, rect.h});
  }

 private:
  static Rect placed(const Frame& frame, const Rect& bar, float x, scene::Size size) {
    static_cast<void>(frame);
    return {x, std::round(bar.y + (bar.h - size.h) / 2), size.w, size.h};
  }

  static bool is_needed(const Frame& frame, const AnyCommand& command) {
    const bool covered = run_is_covered(frame.view);
    const bool secondary = command.is<cmd::ToggleFencing>() || command.is<cmd::FontSmaller>() ||
                           command.is<cmd::FontLarger>() || command.is<cmd::ToggleHelp>();
    if (frame.view.narrow && secondary) return false;
    if (command.is<cmd::ReturnToPicture>())
      return !covered && frame.view.screen.can_leave_details && (!frame.view.narrow || switches().one_screen);
    if (command.is<cmd::ToggleFencing>()) return !covered && !hidden_parts(frame.document, frame.view).tokens;
    if (command.is<cmd::ToggleExportPanel>()) return !covered || frame.taking.is_under_way();
    return !covered || !command.is<cmd::ToggleLive>();
  }

  /// Returns its width.
  static float draw_home_button(const Frame& frame, const Rect& bar, float x) {
    auto [spec, home] = home_button(frame);
    spec.frame = false;
    const scene::Size size = button_size(frame.ui, spec);
    if (button(frame.ui, spec, placed(frame, bar, x, size))) frame.ask(home);
    return size.w;
  }

  /// Returns where the free room to the left of the buttons ends.
  static float draw_right(const Frame& frame, const Rect& bar) {
    const Ui& ui = frame.ui;
    std::vector<BarButton> buttons = right_buttons(frame);
    std::erase_if(buttons, [&](const BarButton& one) { return !is_needed(frame, one.command); });
    for (BarButton& one : buttons) {
      if (frame.view.narrow) one.spec.key = {};
      one.spec.frame = false;
    }
    float x = bar.right() - ui.em(0.8f);
    for (auto it = buttons.rbegin(); it != buttons.rend(); ++it) {
      const scene::Size size = button_size(ui, it->spec);
      x -= size.w;
      if (button(ui, it->spec, placed(frame, bar, x, size))) frame.ask(it->command);
      x -= ui.em(0.4f);
    }
    return x;
  }

  static void draw_left(const Frame& frame, const Rect& bar) {
    const Ui& ui = frame.ui;
    float x = bar.x + ui.em(0.6f);
    if (frame.view.page == kHomePage) return ui.text("Lockstep", {x + ui.em(0.6f), bar.y, ui.em(6), bar.h}, kTitleText);
    const ButtonSpec fold = {
        .id = "top/course", .tooltip = frame.words("gui.course_tip"), .icon = Icon::kMenu, .frame = false};
    const scene::Size fold_size = button_size(ui, fold);
    if (button(ui, fold, placed(frame, bar, x, fold_size))) frame.ask(cmd::ToggleSidebar{});
    x += fold_size.w + ui.em(0.4f);
    const auto write = [&](const std::string& text, Style style, float after) {
      const float room = bar.right() - x;
      const float wide = std::min(ui.width(text, style) + 1, room);
      if (text.empty() || room < ui.em(1.5f)) return;
      ui.text(text, {x, bar.y, wide, bar.h}, style);
      x += wide + ui.em(after);
    };
    if (frame.view.interactive) {
      x += draw_home_button(frame, bar, x) + ui.em(1.1f);
    } else {
      write("Lockstep", kTitleText, 1.1f);
    }
    if (frame.view.follows_routes && frame.view.page != Page::kNone) {
      if (!frame.view.narrow) write(page_title(frame.view, frame.shelf.chapters), {}, 1.1f);
    } else {
      if (frame.view.narrow) return;
      write(document_label(frame.document, frame.learner, ui.numbers), kDimText, 0.6f);
      write(frame.document.title(ui.chinese()), {}, 1.1f);
    }
    for (const BarButton& one : left_buttons(frame)) {
      if (!is_needed(frame, one.command)) continue;
      const scene::Size size = button_size(ui, one.spec);
      if (x + size.w > bar.right()) return;
      if (button(ui, one.spec, placed(frame, bar, x, size))) frame.ask(one.command);
      x += size.w + ui.em(0.8f);
    }
    if (!run_is_covered(frame.view) && !frame.view.portrait) write(step_text(frame), kDimText, 0);
  }
};

}  // namespace

std::unique_ptr<Panel> top_bar() { return std::make_unique<TopBar>(); }

}  // namespace lockstep::gui
