#include <algorithm>
#include <cmath>
#include <string>

#include "gui/calm/calm_screen.h"
#include "gui/homework/homework.h"
#include "gui/model/commands/classroom.h"
#include "gui/model/commands/display.h"
#include "gui/model/commands/live.h"
#include "gui/model/commands/navigation.h"
#include "gui/path/titles.h"
#include "gui/route/lesson_position.h"
#include "gui/sandbox/sandbox_commands.h"
#include "gui/widgets/controls.h"
#include "gui/widgets/pane.h"

namespace lockstep::calm {
namespace {

/// One dash for each step of the lesson.
void draw_progress(const gui::Frame& frame, scene::Rect rect) {
  const gui::StepCounter counter = gui::step_counter(frame.document);
  const float pitch = std::min(frame.ui.em(1.6F), rect.w / static_cast<float>(counter.total));
  const float left = rect.center().x - pitch * static_cast<float>(counter.total) / 2;
  const float half = std::min(rect.h / 2, frame.ui.em(0.2F));
  for (size_t step = 0; step < counter.total; ++step) {
    const float x = left + pitch * static_cast<float>(step);
    ImGui::GetWindowDrawList()->AddRectFilled(
        {x, rect.center().y - half}, {x + 0.8F * pitch, rect.center().y + half},
        frame.ui.color(step < counter.number ? scene::Role::kAccent : scene::Role::kLine), half);
  }
}

}  // namespace

storyboard::Screen screen_of(const gui::View& view, scene::Size window, float sidebar) {
  const float scale = view.portrait ? view.pixel_scale : 1;
  const float fitting_px = scale * std::round(std::min(window.w / 90, window.h / 56) / scale);
  const float usual_px = std::max(14 * scale, std::min(fitting_px, 24 * view.pixel_scale));
  return storyboard::screen_of({sidebar, 0, window.w - sidebar, window.h}, view.portrait, view.font_px - usual_px,
                               scale);
}

void draw_bar(const gui::Frame& frame, scene::Rect rect) {
  namespace cmd = gui::cmd;
  const gui::Ui& ui = frame.ui;
  const gui::Pane pane(ui, {.id = "top", .rect = rect});
  gui::draw_edge(ui, rect, gui::Edge::kBottom);
  float left = rect.x + ui.em(0.5F);
  float right = rect.right() - ui.em(0.5F);
  const auto add = [&](gui::ButtonSpec spec, const gui::AnyCommand& command, bool at_right) {
    spec.frame = spec.on || spec.primary;
    if (spec.tooltip.empty()) spec.tooltip = frame.key_of(command);
    const scene::Size size = gui::button_size(ui, spec);
    const float x = at_right ? right - size.w : left;
    if (gui::button(ui, spec, {x, std::round(rect.center().y - size.h / 2), size.w, size.h})) frame.ask(command);
    (at_right ? right : left) += (at_right ? -1.0F : 1.0F) * (size.w + ui.em(0.2F));
  };
  add({.id = "top/course", .tooltip = frame.words("gui.course_tip"), .icon = gui::Icon::kMenu}, cmd::ToggleSidebar{},
      false);
  const auto [home, go_home] = gui::home_button(frame);
  add(home, go_home, false);
  if (frame.view.class_waits)
    add({.id = "top/class", .text = frame.words("gui.class_back"), .primary = true}, cmd::ReturnToClass{}, false);
  if (frame.model<gui::SandboxStatus>().unsaved && !frame.view.narrow)
    add({.id = "top/sandbox", .text = frame.words("sandbox.return")}, cmd::OpenSandbox{}, false);
  add({.id = "tab/more", .text = frame.words("side.more"), .tooltip = frame.words("side.more_tip")},
      cmd::ToggleShowEverything{}, true);
  add({.id = "top/language", .text = frame.words("gui.language_button"), .tooltip = frame.words("gui.language_tip")},
      cmd::ToggleLanguage{}, true);
  const std::string number = gui::document_label(frame.document, frame.learner, ui.numbers);
  if (!frame.view.narrow) {
    const bool is_live = frame.document.world() == gui::World::kLive;
    add({.id = "top/world",
         .text = frame.words(is_live ? "gui.live_world" : "gui.simulated"),
         .tooltip = frame.words("gui.world_tip"),
         .on = is_live},
        cmd::ToggleLive{}, true);
  }
  const std::string title = frame.view.narrow ? number : number + "  " + frame.document.title(ui.chinese());
  const float wide = std::max(0.0F, std::min(ui.width(title, gui::kTitleText) + 1, right - left - ui.em(3)));
  ui.text(title, {left + ui.em(0.5F), rect.y, wide, rect.h}, gui::kTitleText);
  left += wide + ui.em(1.2F);
  draw_progress(frame, {left, rect.y, std::max(0.0F, right - left - ui.em(0.5F)), rect.h});
}

}  // namespace lockstep::calm
