#include "gui/stop/toolbar.h"

#include "gui/homework/homework.h"
#include "gui/model/commands/classroom.h"
#include "gui/model/commands/display.h"
#include "gui/model/commands/live.h"
#include "gui/model/commands/navigation.h"
#include "gui/pages/chapter_navigation.h"
#include "gui/review/review_commands.h"
#include "gui/review/review_stage.h"
#include "gui/sandbox/sandbox_commands.h"
#include "gui/turns/turn_commands.h"
#include "gui/widgets/pane.h"

namespace lockstep::stop {
namespace {

/// One dash for each step.
void draw_progress(const gui::Ui& ui, const Content& content, scene::Rect rect) {
  const auto total = static_cast<float>(std::max<size_t>(content.total, 1));
  const float pitch = std::min(ui.em(1.4F), std::max(0.0F, rect.w) / total);
  const float half = ui.em(0.18F);
  for (size_t step = 0; step < content.total; ++step) {
    const float x = rect.center().x + pitch * (static_cast<float>(step) - total / 2);
    ImGui::GetWindowDrawList()->AddRectFilled(
        {x, rect.center().y - half}, {x + 0.8F * pitch, rect.center().y + half},
        ui.color(step < content.number ? scene::Role::kAccent : scene::Role::kLine), half);
  }
}

/// From the right end.
std::vector<Control> right_controls(const gui::Frame& frame, const Content& content) {
  namespace cmd = gui::cmd;
  const screen::State& state = frame.view.screen;
  std::vector<Control> controls = {
      asks(frame, details_switch(frame),
           state.can_leave_details ? gui::AnyCommand(cmd::ReturnToPicture{}) : cmd::ToggleShowEverything{}),
      asks(frame, {"top/language", frame.words("gui.language_button"), "", frame.words("gui.language_tip")},
           cmd::ToggleLanguage{})};
  if (frame.view.class_waits)
    controls.push_back(
        asks(frame, {.id = "top/class", .text = frame.words("gui.class_back"), .primary = true}, cmd::ReturnToClass{}));
  if (frame.view.narrow) return controls;
  if (state.subject != screen::Subject::kPage && frame.document.has_steps() && frame.view.shown.id.empty()) {
    const bool is_live = frame.document.world() == gui::World::kLive;
    const std::string world = frame.words(is_live ? "gui.live_world" : "gui.simulated");
    controls.push_back(asks(frame,
                            {.id = "top/world", .text = world, .tooltip = frame.words("gui.world_tip"), .on = is_live},
                            cmd::ToggleLive{}));
  }
  controls.insert(controls.end(), content.exits.begin(), content.exits.end());
  if (frame.model<gui::SandboxStatus>().unsaved)
    controls.push_back(asks(frame, {"top/sandbox", frame.words("sandbox.return")}, cmd::OpenSandbox{}));
  return controls;
}

}  // namespace

gui::ButtonSpec details_switch(const gui::Frame& frame) {
  const screen::State& state = frame.view.screen;
  const bool has_run = state.subject != screen::Subject::kPage;
  const bool is_on = has_run && state.can_leave_details;
  return {.id = is_on && !gui::switches().one_screen ? "top/picture" : "tab/more",
          .text = frame.words("stop.details"),
          .tooltip = frame.words(is_on ? "turn.return_tip" : "stop.details_tip"),
          .icon = is_on ? gui::Icon::kSwitchOn : gui::Icon::kSwitchOff,
          .enabled = has_run,
          .on = is_on};
}

void draw_toolbar(const gui::Frame& frame, const Content& content, scene::Rect rect) {
  const gui::Ui& ui = frame.ui;
  const gui::Pane pane(ui, {.id = "top", .rect = rect});
  gui::draw_edge(ui, rect, gui::Edge::kBottom);
  const float space = frame.view.narrow ? 0 : ui.em(0.3F);
  float left = rect.x + space;
  float right = rect.right() - space;
  const auto draw = [&](Control control, bool at_right) {
    control.spec.frame = false;
    const scene::Size size = gui::button_size(ui, control.spec);
    if (size.w > right - left) return 0.0F;
    const scene::Rect place = {at_right ? right - size.w : left, std::round(rect.center().y - size.h / 2), size.w,
                               size.h};
    if (gui::button(ui, control.spec, place)) control.run();
    return size.w + space;
  };
  const gui::ButtonSpec contents = {
      .id = "top/course", .tooltip = frame.words("gui.course_tip"), .icon = gui::Icon::kMenu};
  left += draw(asks(frame, contents, gui::cmd::ToggleSidebar{}), false);
  const gui::cmd::ShowPage home = {gui::Page::kHome};
  left += draw(asks(frame, {"top/home", frame.words("home.title"), "", frame.key_of(home)}, home), false);
  if (frame.view.narrow && !content.exits.empty()) {
    const Control& exit = content.exits.front();
    left +=
        draw({{.id = exit.spec.id, .tooltip = exit.spec.text, .icon = gui::Icon::kFold, .on = true}, exit.run}, false);
  }
  for (const Control& control : right_controls(frame, content)) right -= draw(control, true);
  std::string title = content.label;
  if (!frame.view.narrow) title += (title.empty() ? "" : "  ") + content.title;
  const float width = std::min(ui.width(title, gui::kStrongText) + 1, right - left - ui.em(3));
  const scene::Rect place = {left + ui.em(0.4F), rect.y, width < ui.em(1) ? 0 : width, rect.h};
  if (place.w > 0) ui.text(title, place, gui::kStrongText);
  if (gui::touch(ui, {.id = "top/title", .rect = place, .enabled = false, .explained = true}).hovered)
    gui::tooltip(ui, title);
  draw_progress(ui, content, {place.right() + ui.em(0.6F), rect.y, right - place.right() - ui.em(0.8F), rect.h});
}

std::vector<Control> exits_of_run(const gui::Frame& frame) {
  std::vector<Control> exits;
  const auto add = [&](const char* id, const std::string& text, const gui::AnyCommand& command) {
    exits.push_back(asks(frame, {.id = id, .text = text, .icon = gui::Icon::kFold, .on = true}, command));
  };
  const auto add_page = [&](const char* id, gui::Page page) {
    add(id, frame.say("gui.back_to_page", {frame.word(gui::name_of(page))}), gui::cmd::ShowPage{page});
  };
  if (gui::does_homework(*frame.models))
    add("homework/return", frame.words("homework.return"), gui::cmd::ShowHomework{});
  if (frame.view.shown.page != gui::Page::kNone) add_page("page/back", frame.view.shown.page);
  if (gui::is_review(frame.document)) add_page("review/back", frame.model<gui::ReviewState>().origin);
  if (const course::Chapter* chapter = gui::linking_chapter(frame.view, frame.document, frame.shelf))
    add("chapter/back", frame.words("gui.back_to_chapter"), gui::open_chapter(chapter->id));
  return exits;
}

scene::Rect draw_exit(const gui::Frame& frame, std::string_view id, scene::Rect rect) {
  const float margin = frame.ui.em(0.5F);
  const scene::Rect place = {rect.x + margin, rect.y + margin, rect.w - 2 * margin, frame.ui.row_height()};
  for (const Control& exit : exits_of_run(frame)) {
    if (exit.spec.id != id) continue;
    if (gui::button(frame.ui, exit.spec, place)) exit.run();
    return {rect.x, place.bottom(), rect.w, rect.bottom() - place.bottom()};
  }
  return rect;
}

Block homework_note(const gui::Frame& frame) {
  const auto& homework = frame.model<gui::Homework>();
  if (!homework.on_stage || homework.checkpoints.contains(*homework.on_stage)) return note("");
  if (!homework.save_problem.empty()) return note(frame.words("homework.bar.not_saved"), false, scene::Role::kWarn);
  if (homework.is_finished(*homework.on_stage)) return note(frame.words("homework.bar.finished"), true);
  if (frame.document.attempt() != nullptr) return note(frame.words("homework.bar.challenge"));
  if (gui::counts_as_homework(frame.document)) return note(frame.words("homework.bar.lesson"), true);
  return note(frame.words("homework.bar.not_counted"), false, scene::Role::kWarn);
}

}  // namespace lockstep::stop
