// The bar at the top: the four places, what is open, how it is played, and the tools.
#include <algorithm>

#include "gui/model/commands/classroom.h"
#include "gui/model/commands/display.h"
#include "gui/model/commands/export.h"
#include "gui/model/commands/faults.h"
#include "gui/model/commands/live.h"
#include "gui/model/commands/navigation.h"
#include "gui/model/commands/sandbox_commands.h"
#include "gui/model/commands/turn_commands.h"
#include "gui/model/free_play.h"
#include "gui/model/home.h"
#include "gui/model/interventions.h"
#include "gui/model/lesson_controls.h"
#include "gui/model/titles.h"
#include "gui/player/export_button.h"
#include "gui/player/homework.h"
#include "gui/player/layout/bar.h"
#include "gui/player/places.h"
#include "gui/shell/area_tabs.h"
#include "gui/shell/progress_bar.h"
#include "gui/shell/top_bar.h"
#include "gui/widgets/glyph.h"
#include "gui/widgets/pane.h"
#include "i18n/messages.h"

namespace lockstep::gui {
namespace {

using layout::Bar;

std::string step_text(const Frame& frame) {
  const int64_t position = frame.document.tape().position();
  if (position == trace::kNoEvent) return frame.words("gui.start");
  return frame.say("gui.step", {std::to_string(position + 1), std::to_string(frame.document.trace().size())});
}

i18n::Key world_word(World world) {
  switch (world) {
    case World::kSimulated: return "gui.simulated";
    case World::kExplored: return "gui.explored";
    case World::kLive: return "free.real";
    case World::kRecorded: return "gui.recorded";
  }
  return "gui.simulated";
}

/// The run's controls would act on something that the user cannot see.
bool run_is_covered(const View& view) { return view.page != Page::kNone; }

ButtonSpec flat(ButtonSpec spec) {
  spec.frame = false;
  return spec;
}

/// The switches are small, so that a laptop has room for the names of a lesson's runs.
ButtonSpec small_switch(ButtonSpec spec) {
  spec.tight = true;
  return flat(spec);
}

void add_details_switch(const Frame& frame, Bar& bar) {
  const bool has_run = frame.view.screen.subject == screen::Subject::kRun;
  const bool is_on = has_run && frame.view.screen.can_leave_details;
  // Only a lesson goes back to its own run.
  const bool undoes = frame.document.has_steps() && screen::has_script(frame.document, frame.view);
  const i18n::Key leaving = undoes ? i18n::Key("turn.return_tip") : i18n::Key("stop.close_details_tip");
  const ButtonSpec spec = {.id = "tab/more",
                           .text = frame.words("stop.details"),
                           .tooltip = frame.words(is_on ? leaving : i18n::Key("stop.details_tip")),
                           .icon = is_on ? Icon::kSwitchOn : Icon::kSwitchOff,
                           .enabled = has_run,
                           .on = is_on};
  bar.add(Bar::kRight, small_switch(spec), is_on ? AnyCommand(cmd::ReturnToPicture{}) : cmd::ToggleShowEverything{});
}

/// A stop leaves these to their keys.
void add_tools(const Frame& frame, Bar& bar) {
  const auto add = [&](ButtonSpec spec, i18n::Key tip, const AnyCommand& command) {
    spec.tooltip = frame.words(tip);
    bar.add(Bar::kRight, flat(spec), command);
  };
  if (!frame.view.narrow) {
    add({.id = "top/keys", .text = "?"}, "gui.keys_tip", cmd::ToggleHelp{});
    add({.id = "top/theme", .icon = Icon::kTheme}, "gui.theme_tip", cmd::ToggleTheme{});
  }
  // A page's own field would take a slash as text.
  const ButtonSpec field = {"top/search", frame.words("gui.search_field"), "Ctrl+F", "", Icon::kSearch};
  constexpr float kOtherButtonsEm = 8;
  const float room_for_field = button_size(frame.ui, field).w + frame.ui.em(kOtherButtonsEm);
  if (run_is_covered(frame.view) && bar.rest().w >= room_for_field) {
    bar.add(Bar::kRight, field, cmd::ToggleSearch{});
  } else {
    add({.id = "top/search", .icon = Icon::kSearch}, "gui.search_hint", cmd::ToggleSearch{});
  }
  if (frame.view.narrow || run_is_covered(frame.view) || hidden_parts(frame.document, frame.view).tokens) return;
  ButtonSpec fencing = {.id = "top/fencing", .key = "F"};
  fencing.on = has_fencing({frame.document.snapshot(), frame.document.scenario(), frame.possible});
  fencing.text = frame.words(fencing.on ? "gui.fencing_on" : "gui.fencing_off");
  fencing.enabled = frame.document.attempt() == nullptr;  // A challenge has the rule that it has.
  add(fencing, "gui.fencing_tip", cmd::ToggleFencing{});
}

/// Where the run is played, and the ways to what waits behind it.
void add_run_buttons(const Frame& frame, Bar& bar, bool has_world) {
  if (frame.view.class_waits)
    bar.add(Bar::kRight, {.id = "top/class", .text = frame.words("gui.class_back"), .on = true}, cmd::ReturnToClass{});
  if (frame.view.narrow) return;
  const World world = frame.document.world();
  ButtonSpec live = {"top/world", frame.words(world_word(world)), "", frame.words("gui.world_tip")};
  live.on = world == World::kLive;
  live.enabled = !frame.view.shows_class() && (world == World::kSimulated || live.on);
  if (has_world && !run_is_covered(frame.view)) bar.add(Bar::kRight, small_switch(live), cmd::ToggleLive{});
  if (const auto& sandbox = frame.model<SandboxStatus>(); sandbox.unsaved && !sandbox.shown)
    bar.add(Bar::kRight, flat({"top/sandbox", frame.words("sandbox.return")}), cmd::OpenSandbox{});
}

void add_world_switch(const Frame& frame, Bar& bar) {
  const bool is_live = frame.document.world() == World::kLive;
  const ButtonSpec real = {.id = "top/real", .text = frame.words("free.real"), .tooltip = frame.words("free.run_real"), .on = is_live};
  if (bar.add(Bar::kRight, real) && !is_live) frame.ask(cmd::SwitchWorld{});
  if (bar.add(Bar::kRight, {.id = "top/simulated", .text = frame.words("gui.simulated"), .on = !is_live}) && is_live)
    frame.ask(cmd::SwitchWorld{});
}

bool shows_lesson(const Frame& frame) { return frame.document.has_steps() && frame.view.shown.id.empty(); }

/// A phone has room for the first exit, as an arrow.
void add_stop_buttons(const Frame& frame, Bar& bar, const stop::Content& content) {
  const World world = frame.document.world();
  const bool can_run = world == World::kSimulated || world == World::kLive;
  const bool is_users_file =
      !frame.document.is_course_file() && frame.view.shown.id.empty() && !frame.view.shows_class();
  const bool is_users_run = is_users_file || frame.model<SandboxStatus>().shown;
  if (frame.view.screen.picture == screen::Picture::kFree && can_run && is_users_run && !frame.view.narrow)
    add_world_switch(frame, bar);
  add_run_buttons(frame, bar, shows_lesson(frame) || (is_users_file && world == World::kRecorded));
  for (stop::Control exit : content.exits) {
    if (frame.view.narrow) exit.spec.tooltip = std::exchange(exit.spec.text, {});
    if (bar.add(frame.view.narrow ? Bar::kLeft : Bar::kRight, flat(exit.spec))) exit.run();
    if (frame.view.narrow) break;
  }
}

void add_stop_title(const Frame& frame, Bar& bar, const stop::Content& content) {
  if (!frame.view.narrow && content.title == frame.word("sandbox.title")) return;  // Its tab says that.
  // A phone has no room for the title, and without it a position on the path would look like a page number.
  if (!(frame.view.narrow && shows_lesson(frame) && follows_quick_path(frame))) bar.say(content.label, kStrongText);
  if (!frame.view.narrow) bar.say(content.title, kStrongText, "top/title");
}

void add_title(const Frame& frame, Bar& bar) {
  bar.say(document_label(frame), kStrongText);
  if (!frame.view.narrow) bar.say(frame.document.title(frame.ui.chinese()), kStrongText, "top/title");
  if (!frame.view.portrait) bar.say(step_text(frame), kDimText);
}

/// The program's name leads to the home page.
void add_name(const Frame& frame, Bar& bar) {
  scene::Rect box = bar.rest();
  bar.say("Lockstep", kTitleText);
  box.w = bar.rest().x - box.x;
  const bool leads_home = frame.view.page != kHomePage;
  const Touched touched = touch(frame.ui, {.id = "top/name", .rect = box, .text = "Lockstep", .enabled = leads_home});
  frame.ui.highlight(box, false, touched.hovered && leads_home, frame.ui.em(0.4F));
  if (touched.clicked) frame.ask(cmd::ShowPage{kHomePage});
}

/// A lesson needs the bar for its title and progress, so there the tabs are small, and a phone has only the way home.
/// Returns the rest of `rect`.
scene::Rect draw_navigation(const Frame& frame, scene::Rect rect) {
  constexpr float kNamedTabsEm = 64;
  const Ui& ui = frame.ui;
  const View& view = frame.view;
  const bool is_page = view.screen.kind == screen::Kind::kPage;
  const bool is_sandbox = shown_area(frame) == Area::kSandbox && view.screen.shows_stop();
  const bool has_names = (is_page || is_sandbox) && rect.w >= ui.em(kNamedTabsEm);
  Bar bar(frame, ui, has_names ? scene::Rect{rect.x + ui.em(0.6F), rect.y, rect.w, rect.h} : rect);
  if (has_names) add_name(frame, bar);
  const ButtonSpec contents =
      flat({.id = "top/course", .tooltip = frame.words("gui.course_tip"), .icon = Icon::kMenu});
  // The tabs stay in their place on the home page, which has no sidebar.
  const float tabs_x = bar.rest().x + button_size(ui, contents).w + ui.em(has_names ? 1 : 0);
  if (view.page != kHomePage) bar.add(Bar::kLeft, contents, cmd::ToggleSidebar{});
  float right = tabs_x;
  if (view.narrow && !is_page) {
    const auto [home, go_home] = home_button(frame);
    bar.add(Bar::kLeft, flat(home), go_home);
    right = bar.rest().x;
  } else {
    const TabNames few = view.narrow ? TabNames::kNone : TabNames::kCurrent;
    right += draw_area_tabs(frame, {tabs_x, rect.y, 0, rect.h}, has_names ? TabNames::kAll : few);
  }
  return {right, rect.y, rect.right() - right, rect.h};
}

/// At the right of `room`. Returns the width that it takes.
float draw_menu_button(const Frame& frame, scene::Rect room) {
  const Ui& ui = frame.ui;
  const float size = ui.row_height();
  const float width = std::max(ui.em(1.5F), ui.touch_px);
  const float margin = ui.touch_px > 0 ? 0 : ui.em(0.3F);
  const scene::Rect box = {room.right() - margin - width, std::round(room.center().y - size / 2), width, size};
  const std::string tip = frame.view.more ? "" : frame.words("gui.more_tip");  // It would cover the open menu.
  if (button(ui, flat({.id = "top/more", .tooltip = tip, .on = frame.view.more}), box))
    frame.ask(cmd::ToggleMore{});
  draw_glyph(ui, scene::Glyph::kEllipsis, box, scene::Role::kText);
  return width;  // The bar beside it has a margin of its own.
}

}  // namespace

scene::Rect draw_top_bar(const Frame& frame, const stop::Content* content, scene::Rect rect) {
  const View& view = frame.view;
  const Pane pane(frame.ui, {.id = "top", .rect = rect});
  draw_edge(frame.ui, rect, Edge::kBottom);
  scene::Rect room = draw_navigation(frame, rect);
  const bool is_page = content == nullptr && run_is_covered(view);
  room.w -= draw_menu_button(frame, room);
  Bar bar(frame, frame.ui, room);
  // A phone has Export in the menu.
  if ((!run_is_covered(view) && !view.narrow) || frame.taking.is_under_way())
    bar.add(Bar::kRight, export_button(frame, "top/take"), cmd::ToggleExportPanel{});
  if (content != nullptr || (view.screen.can_leave_details && !run_is_covered(view))) add_details_switch(frame, bar);
  const ButtonSpec language = {"top/language", frame.words("gui.language_button"), "", frame.words("gui.language_tip")};
  bar.add(Bar::kRight, small_switch(language), cmd::ToggleLanguage{});
  if (content != nullptr) {
    add_stop_buttons(frame, bar, *content);
    const scene::Rect between_buttons = bar.rest();
    add_stop_title(frame, bar, *content);
    draw_progress_bar(frame, *content, rect, bar.rest());
    return between_buttons;
  }
  add_tools(frame, bar);
  if (view.page == kHomePage) return {};
  add_run_buttons(frame, bar, true);
  if (!is_page) add_title(frame, bar);
  return {};
}

std::unique_ptr<Panel> top_bar() {
  return make_panel("top", Place::kTop, [](const Frame& frame, scene::Rect rect) { draw_top_bar(frame, nullptr, rect); });
}

}  // namespace lockstep::gui
