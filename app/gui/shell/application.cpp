#include "gui/shell/application.h"

#include <fmt/format.h>
#include <algorithm>
#include <cmath>
#include <utility>

#include "gui/model/commands/classroom.h"
#include "gui/model/commands/homework.h"
#include "gui/model/commands/lesson.h"
#include "gui/model/commands/navigation.h"
#include "gui/model/commands/route_commands.h"
#include "gui/model/free_play.h"
#include "gui/model/long_task.h"
#include "gui/model/problem_text.h"
#include "gui/model/signals.h"
#include "gui/model/titles.h"
#include "gui/model/trusted_reading.h"
#include "gui/player/route/route_comparison.h"
#include "gui/player/side_by_side/side_by_side.h"
#include "gui/player/stop/stop_view.h"
#include "gui/player/turns/turn_state.h"
#include "gui/sandbox/file_dialog.h"
#include "gui/shell/resume/resume_file.h"
#include "gui/shell/resume/screen.h"
#include "gui/teaching/presenting/detour_keys.h"
#include "gui/widgets/text_field.h"
#include "i18n/hints.h"
#include "i18n/messages.h"
#include "platform/host.h"
#include "scenario/reading.h"

namespace lockstep::gui {

float font_for(scene::Size size) {
  constexpr scene::Size kWindowEm = {90, 56};
  constexpr float kUsualPxMin = 14;
  const float px = std::min(size.w / kWindowEm.w, size.h / kWindowEm.h);
  return std::clamp(std::round(px), kUsualPxMin, kFontPxMax);
}

App::App(const GuiOptions& options) : fonts_(find_font_files(), make_glyph_loader()) {
  view().language = options.language;
  view().theme = options.theme;
  view().recent = options.recent;
  view().panels = options.panels;
  view().font_px = std::clamp(options.font_px > 0 ? options.font_px : font_for(options.size), kFontPxMin, kFontPxMax);
  workspace_.size = options.size;
  if (options.loads_in_stages) course_loader_.list();
  const auto problems = options.loads_in_stages ? course_loader_.take_problems() : workspace_.catalog.load();
  if (!problems.empty()) workspace_.notice(problem_text(problems.front()));
  controllers_ = all_controllers(workspace_, options);
}

std::vector<scenario::Problem> App::open(const std::string& file) {
  const auto open_file = [&] { return workspace_.open(file); };
  const bool is_ours = file.empty() || file.starts_with(scenario::data_folder() + "/");
  return platform::host().course_is_bundled && is_ours ? read_trusted(open_file) : open_file();
}

void App::open_empty_run() { workspace_.show(Document::of_run("", {}, play::Run(trace::Trace()))); }

void App::load_course() {
  if (course_loader_.done()) return;
  course_loader_.read_all();
  after_loading();
}

bool App::load_course_file() {
  if (course_loader_.done()) return false;
  course_loader_.read_next();
  after_loading();
  return true;
}

void App::load_shown_course() {
  if (course_loader_.done()) return;
  if (view().page == Page::kHome || view().welcome) {
    course_loader_.read_for_home(learner().progress());
  } else if (view().page == Page::kNone) {
    // A user opens the sidebar beside a run with a command, which reads the rest.
    course_loader_.read_for_stage();
  } else {
    course_loader_.read_all();
  }
  after_loading();
}

void App::after_loading() {
  const size_t topics = catalog().shelf.topics.size();
  if (std::exchange(topics_loaded_, topics) != topics) learner().look_ahead();
  const auto problems = course_loader_.take_problems();
  if (!problems.empty()) workspace_.notice(problem_text(problems.front()));
}

bool App::prepare(ImFontAtlas& atlas) {
  i18n::set_diagnostic_language(view().language);
  i18n::use_window_hints();
  fonts_.choose(compositor_.fonts());
  return fonts_.refresh(atlas);
}

void App::frame(const Input& input, scene::Size size, double seconds) {
  workspace_.size = size;
  load_shown_course();
  // Time passes first, so that what a key starts does not count the idle time before it.
  for (const auto& controller : controllers_) controller->update(seconds);
  const std::vector<KeyPress> allowed = guard_presses(input, seconds);
  std::vector<KeyPress> presses = allowed;
  view().typing = ImGui::GetIO().WantTextInput;
  if (view().typing) std::erase_if(presses, is_typing);
  if (sandbox().dialog_open) presses.clear();
  const auto bindings = [&]() -> const auto& {
    if (comparison_is_open(workspace_.models) && !view().presents_text_slide())
      return comparison_keys(view().presenter.on());
    return pair_is_open(workspace_.models) ? pair_keys(view().presenter.on()) : keys();
  };
  Commands by_key = commands_of(bindings(), presses);
  std::erase_if(by_key, [&](const AnyCommand& command) { return !key_is_active(command, view()); });
  std::erase_if(by_key, [&](const AnyCommand& one) { return free_play::takes_key(workspace_.models, view(), one); });
  const auto advances = [](const AnyCommand& command) {
    return command.is<cmd::NextStep>() || command.is<cmd::SkipQuestion>();
  };
  bool scrolls = false;  // While text is hidden below, the key that would advance scrolls instead.
  if (view().has_text_below) scrolls = std::erase_if(by_key, advances) > 0;
  for (const AnyCommand& command : by_key) {
    const auto& turn = workspace_.models.get<turns::TurnState>();
    const AnyCommand meant = turns::with_turn_keys(turn, with_detour_keys(workspace_, command));
    if (turns::leaves_stop(turn, meant)) continue;
    perform_for_user(turns::without_skipping(turn, view(), meant));
  }
  if (!input.dropped().empty()) perform_for_user(cmd::DropFile{input.dropped()});
  document().refresh();
  for (const auto& controller : controllers_) controller->before_draw();
  workspace_.run(cmd::ChooseScreen{});
  for (const AnyCommand& command : compositor_.draw(input, bindings(), seconds, scrolls, &allowed))
    perform_for_user(command);
  document().refresh();
  for (const auto& controller : controllers_) controller->after_frame(seconds);
  guard_.note_screen(screen_key());
}

std::vector<KeyPress> App::guard_presses(const Input& input, double seconds) {
  view().is_new_screen = false;
  guard_.pass_time(seconds);
  const bool has_dialog = sandbox().dialog_open || view().searching || view().connect.open || view().taking;
  if (has_dialog || view().presenter.on()) return input.presses();
  view().is_new_screen = guard_.is_too_early();
  return guard_.allowed_presses(input, view().page != Page::kNone || view().typing);
}

std::string App::screen_key() const {
  const bool moves = view().playback.until || workspace_.models.get<turns::TurnState>().is_trying;
  return fmt::format("{} {} {}", title(), moves, workspace_.models.get<stop::StopView*>()->content_id());
}

bool App::moving() const {
  return has_document() &&
         std::any_of(controllers_.begin(), controllers_.end(), [](const auto& one) { return one->busy(); });
}

double App::rest_seconds() const {
  double rest = compositor_.wake_after().value_or(-1);
  for (const auto& controller : controllers_) {
    if (const auto seconds = controller->wake_after()) rest = rest < 0 ? *seconds : std::min(rest, *seconds);
  }
  return rest;
}

bool App::file_has_changed() const {
  return has_document() &&
         std::any_of(controllers_.begin(), controllers_.end(), [](const auto& one) { return one->file_has_changed(); });
}

std::optional<double> App::poll_seconds() const {
  std::optional<double> shortest;
  for (const auto& controller : controllers_) {
    if (const auto seconds = controller->poll_seconds()) shortest = std::min(shortest.value_or(*seconds), *seconds);
  }
  return shortest;
}

bool App::has_news() const {
  return std::any_of(controllers_.begin(), controllers_.end(), [](const auto& one) { return one->has_news(); });
}

std::string App::title() const {
  if (!has_document() || view().joined != nullptr || view().class_run != nullptr) return "Lockstep";
  const Catalog& catalog = workspace_.catalog;
  if (view().page != Page::kNone && !view().presenter.on())
    return page_title(view(), catalog.shelf.chapters) + " - Lockstep";
  const std::string id = document_label(document(), workspace_.models.get<Learner>(), &catalog.numbers);
  const char* const unsaved = sandbox().shown && sandbox().unsaved ? " *" : "";
  return (id.empty() ? id : id + " ") + document().title(view().chinese()) + unsaved + " - Lockstep";
}

void App::perform(const AnyCommand& command) {
  view().notice.clear();
  workspace_.run(command);
}

void App::perform_for_user(const AnyCommand& command) {
  view().notice.clear();
  if (command.is<cmd::Close>() && models().get<RunningTask>().task != nullptr)
    return workspace_.run(cmd::CancelLongTask{});
  load_course();
  if (is_answer(command)) guard_.note_answer();
  bool is_held_back = false;
  workspace_.run(cmd::VetForHomework{command, is_held_back});
  if (!is_held_back) workspace_.run(command);
}

const nlohmann::json& App::save_state() {
  nlohmann::json screen = resume::save_screen(workspace_);
  for (const auto& controller : controllers_) controller->save_state(screen);
  view().saved[resume::kScreenPart] = std::move(screen);
  return view().saved;
}

void App::restore_state(nlohmann::json parts, bool any_screen) {
  view().saved = std::move(parts);
  nlohmann::json screen = view().saved.value(resume::kScreenPart, nlohmann::json());
  const std::string subject = resume::subject_of(workspace_);
  const bool same_subject = !subject.empty() && screen.contains("subject") && screen.at("subject") == subject;
  if (!any_screen && !same_subject) screen = nullptr;
  if (resume::needs_whole_course(screen)) load_course();
  resume::reopen_document(workspace_, screen);
  for (const auto& controller : controllers_) controller->restore_state(screen);
  resume::restore_place(workspace_, screen);
}

void App::join(std::shared_ptr<live::Joined> participant) { workspace_.run(cmd::JoinQueue{std::move(participant)}); }
void App::teach(std::shared_ptr<live::ClassRun> run) { workspace_.run(cmd::TeachClass{std::move(run)}); }

}  // namespace lockstep::gui
