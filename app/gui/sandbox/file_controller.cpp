// New, Open, Save, Save As, Rename and Delete, and the questions that protect unsaved work.
#include <imgui.h>

#include <algorithm>
#include <filesystem>
#include <functional>
#include <utility>

#include "base/paths.h"
#include "course/lesson/file_kind.h"
#include "course/study/progress_file.h"
#include "course/study/progress_import.h"
#include "gui/model/commands/lesson.h"
#include "gui/model/commands/playback.h"
#include "gui/model/commands/study.h"
#include "gui/model/controller.h"
#include "gui/model/large_trace.h"
#include "gui/model/learner.h"
#include "gui/model/remembered.h"
#include "gui/model/saved_message.h"
#include "gui/model/templates.h"
#include "gui/player/homework.h"
#include "gui/sandbox/file_dialog.h"
#include "gui/sandbox/link_question.h"
#include "gui/sandbox/sandbox.h"
#include "gui/sandbox/scenario_edits.h"
#include "gui/sandbox/shown_run.h"
#include "platform/host.h"
#include "platform/output.h"
#include "platform/places.h"

namespace lockstep::gui {
namespace {

class FileController final : public Controller {
 public:
  explicit FileController(Workspace& workspace)
      : Controller(workspace),
        sandbox_(workspace.models.get<Sandbox>()),
        status_(workspace.models.get<SandboxStatus>()) {
    workspace.models.publish(dialogs_);
    on<cmd::NewScenario>([this] { load({{"", starter_scenario()}}); });
    on<cmd::EditInSandbox>([this] {
      if (status_.shown) {
        workspace_.run(cmd::OpenSandbox{});
      } else {
        load({scenario_file_of(document()), true});
      }
    });
    on<cmd::OpenScenario>([this](const auto& command) { load({command.file}); });
    on<cmd::OpenTemplate>([this](const auto& command) { open_template(command.source); });
    on<cmd::CopyScenarioLink>([this](const auto& command) {
      workspace_.run(cmd::FlushSandbox{});
      if (command.is_confirmed || !ask_before_sharing(workspace_, sandbox_.scenario, view_.language)) copy_link();
    });
    on<cmd::ChooseFile>([this] {
      if (!picks_with_system()) choose_file();
    });
    on<cmd::ChooseSavedFile>([this] { choose_file(); });
    on<cmd::ChooseReceivedFile>([this](const auto& command) { choose_received_file(command); });
    on<cmd::Confirm>([this](const auto& command) { confirm(command); });
    on<cmd::ChooseProgressFile>([this] { choose_progress_file(); });
    on<cmd::DropFile>([this](const auto& command) { open_dropped(command.path); });
    on<cmd::SaveScenario>([this] { save(false, [] {}); });
    on<cmd::SaveScenarioAs>([this] { save(true, [] {}); });
    on<cmd::RequestQuit>([this] {
      const bool repeated = asks_about_progress();
      close_dialogs();
      protect_unsaved([this, repeated] { quit(/*may_lose_progress=*/repeated); });
    });
    on<cmd::CancelDialog>([this] { pop(); });
    on<cmd::AnswerDialog>([this](const auto& command) {
      dialogs_.stack.back().input = command.input;
      const FileDialog dialog = dialogs_.stack.back();  // The action may close it.
      dialog.buttons.at(command.button).action(command.input);
    });
  }

 private:
  using Continuation = std::function<void()>;
  using Kind = FileDialog::Kind;
  static constexpr i18n::Key kRetryLabel = "gui.progress_retry";

  std::string about(i18n::Key key, const std::string& path) const {
    return i18n::tr(view_.language, key, file_name_of(path));
  }

  /// Overlays read keys themselves, so they are closed. A page stays, and gets no keys.
  void push(FileDialog dialog) {
    view_.searching = view_.help = view_.taking = view_.welcome = view_.connect.open = false;
    view_.tools.typing = view_.contents.focused = false;
    dialogs_.stack.push_back(std::move(dialog));
    ++dialogs_.revision;
    status_.dialog_open = true;
  }

  void pop() {
    dialogs_.stack.pop_back();
    ++dialogs_.revision;
    status_.dialog_open = !dialogs_.stack.empty();
    if (status_.dialog_open) dialogs_.stack.back().error.clear();
  }

  void close_dialogs() {
    while (!dialogs_.stack.empty()) pop();
  }

  void fail(const scenario::Problem& problem) { dialogs_.stack.back().error = problem_text(problem); }

  void protect_unsaved(const Continuation& next) {
    workspace_.run(cmd::FlushSandbox{});
    const auto proceed = [this, next](const std::string& /*input*/) {
      close_dialogs();
      next();
    };
    if (!status_.unsaved) return proceed({});
    push({.title = i18n::tr(view_.language, "sandbox.ask_save"),
          .buttons = {{"save", "sandbox.save", "enter", [this, next](const auto&) { save(false, next); }},
                      {"discard", "sandbox.discard", "ctrl+d", proceed}}});
  }

  bool asks_about_progress() const {
    return !dialogs_.stack.empty() && dialogs_.stack.back().buttons.front().label == kRetryLabel;
  }

  /// Tries once more to save the learner's progress, and asks before losing it.
  void quit(bool may_lose_progress) {
    close_dialogs();
    auto& learner = workspace_.models.get<Learner>();
    if (!learner.is_kept()) learner.keep();
    status_.may_quit = learner.is_kept() || may_lose_progress;
    if (status_.may_quit) return;
    push({.title = i18n::tr(view_.language, "gui.progress_ask_close"),
          .buttons = {{"retry", kRetryLabel, "enter", [this](const auto&) { quit(false); }},
                      {"discard", "gui.progress_close_anyway", "ctrl+d", [this](const auto&) { quit(true); }}}});
    if (const auto& problem = learner.save_problem()) fail(*problem);
  }

  void load(const cmd::LoadSandbox& command) {
    protect_unsaved([this, command] {
      cmd::LoadSandbox latest = command;  // The user may just have saved to this very file.
      if (!latest.file.path.empty()) latest.file.content = json_in_file(latest.file.path);
      workspace_.run(latest);
    });
  }

  void open_template(const nlohmann::json& source) {
    protect_unsaved([this, source] {
      workspace_.run(cmd::LoadSandbox{{"", source}});
      if (sandbox_.source == source && view_.show_everything) workspace_.run(cmd::ToEnd{});
    });
  }

  static std::string folder_of(const std::string& path) { return path.substr(0, base::path_text(path).rfind('/') + 1); }
  std::string start_folder() const {
    return sandbox_.saved.path.empty() ? own_scenarios_folder() + "/" : folder_of(sandbox_.saved.path);
  }
  static std::string completed(const std::string& path) { return path_exists(path) ? path : with_json_extension(path); }

  /// Opens the browser's file picker, if there is one. The file arrives as if it had been dropped.
  static bool picks_with_system() {
    const auto upload = platform::host().upload_file;
    if (upload != nullptr) upload();
    return upload != nullptr;
  }

  void choose_file() {
    push({.kind = Kind::kPath,
          .title = i18n::tr(view_.language, "sandbox.open_title"),
          .input = start_folder(),
          .buttons = {{"open", "sandbox.open", "enter", [this](const auto& path) { open(completed(path)); }},
                      {"rename", "sandbox.rename", "f2", [this](const auto& path) { ask_name(completed(path)); }},
                      {"delete", "sandbox.delete", "f8", [this](const auto& path) { ask_delete(completed(path)); }}},
          .opens = true});
  }

  void choose_received_file(const cmd::ChooseReceivedFile& command) {
    const auto use = [this, command](const std::string& path) {
      if (const auto problem = command.use(path)) return fail(*problem);
      close_dialogs();
    };
    push({.kind = Kind::kPath,
          .title = command.title,
          .input = picture::folder_of(picture::Place::kDownloads) + "/",
          .buttons = {{"open", command.label, "enter", use}},
          .opens = true,
          .extensions = command.extensions,
          .takes_folder = command.takes_folder,
          .is_for_received = true});
  }

  void confirm(const cmd::Confirm& command) {
    const auto agree = [this, command](const std::string& /*input*/) {
      close_dialogs();
      workspace_.run(command.command);
    };
    push({.title = command.question, .buttons = {{"confirm", command.label, "enter", agree}}});
  }

  void choose_progress_file() {
    if (picks_with_system()) return;
    push(
        {.kind = Kind::kPath,
         .title = i18n::tr(view_.language, "home.import_progress"),
         .input = picture::folder_of(picture::Place::kDocuments) + "/",
         .buttons = {{"open", "sandbox.open", "enter", [this](const auto& path) { import_progress(completed(path)); }}},
         .opens = true,
         .is_for_received = true});
  }

  static bool is_progress_file(const std::string& path) { return json_in_file(path).contains("lockstep_progress"); }

  static bool is_plan_file(const std::string& path) {
    return course::kind_of(json_in_file(path)) == course::FileKind::kLecture;
  }

  void import_progress(const std::string& path) {
    const auto progress = course::load_progress(path);
    if (!progress) {
      scenario::Problem problem = progress.problems().front();
      std::error_code error;
      if (std::filesystem::is_regular_file(path, error) && !is_progress_file(path))
        problem.message = i18n::diagnostic("error.progress.other_file", problem.message);
      if (status_.dialog_open) {
        fail(problem);
      } else {
        report(problem);
      }
      return;
    }
    close_dialogs();
    const course::Progress& own = workspace_.models.get<Learner>().progress();
    workspace_.run(cmd::ImportProgress{course::with_imported(own, progress.value())});
    notify_done("home.progress_imported", file_name_of(path));
  }

  void open_dropped(const std::string& path) {
    if (status_.dialog_open) {
      if (dialogs_.stack.back().opens) workspace_.run(cmd::AnswerDialog{0, path});
    } else if (is_progress_file(path)) {
      import_progress(path);
    } else if (is_plan_file(path)) {
      workspace_.run(cmd::OpenPlan{path});
    } else {
      workspace_.run(cmd::Open{path});
    }
  }

  void open(const std::string& path) {
    if (is_large_trace(path)) {
      close_dialogs();
      return open_large_trace(workspace_, path);
    }
    if (is_progress_file(path)) return import_progress(path);
    if (is_plan_file(path)) {
      close_dialogs();
      return workspace_.run(cmd::OpenPlan{path});
    }
    auto opened = Document::open(path);
    if (!opened && !is_homework_file(path)) return fail(opened.problems().front());
    if (course::kind_of(json_in_file(path)) == course::FileKind::kScenario) {
      note_opened(view_.recent, path);
      return load({scenario_file_of(*opened.value())});
    }
    close_dialogs();
    if (opened) return workspace_.show_file(std::move(opened.value()));
    workspace_.try_open(path);
  }

  void save(bool choose_name, const Continuation& next) {
    workspace_.run(cmd::FlushSandbox{});
    if (sandbox_.entry) return show_form_message();
    if (choose_name || sandbox_.saved.path.empty()) return ask_path(next);
    save_to(sandbox_.saved.path, next);
  }

  void copy_link() {
    workspace_.run(cmd::FlushSandbox{});
    // Invalid text, or injected faults that could not be recorded, would be missing from the link.
    if (sandbox_.entry || has_injected_faults(document())) return show_form_message();
    scenario::Result<nlohmann::json> shown = sandbox_.source;
    if (shows_counterexample(document())) shown = scenario_of_counterexample(document());
    if (!shown) return notify("sandbox.link_no_script");
    const std::string link = platform::host().scenario_link(shown.value().dump());
    if (link.empty()) return notify("sandbox.link_too_large");
    ImGui::SetClipboardText(link.c_str());
    notify_done("sandbox.link_copied");
  }

  void show_form_message() {
    close_dialogs();
    workspace_.run(cmd::OpenSandbox{});
    workspace_.notice(sandbox_.message);
  }

  void ask_path(const Continuation& next) {
    const std::string name =
        sandbox_.scenario.name.empty() ? "scenario" : base::valid_file_name(sandbox_.scenario.name);
    const std::string& current = sandbox_.saved.path;
    push({.kind = Kind::kPath,
          .title = i18n::tr(view_.language, "sandbox.save_as"),
          .input = current.empty() ? scenario::free_name(start_folder() + with_json_extension(name)) : current,
          .buttons = {{"save", "sandbox.save", "enter",
                       [this, next](const auto& path) { save_to(with_json_extension(path), next); }}}});
  }

  void save_to(const std::string& path, const Continuation& next) {
    const bool ours = is_same_file(path, sandbox_.saved.path);
    if (!path_exists(path) || (ours && json_in_file(path) == sandbox_.saved.content)) return write(path, next);
    if (scenario::output_problem(path)) return write(path, next);  // This reports it without asking first.
    push({.title = about(ours ? "sandbox.ask_replace_changed" : "sandbox.ask_replace", path),
          .buttons = {{"replace", "sandbox.replace", "y", [this, path, next](const auto&) { write(path, next); }}}});
  }

  void write(const std::string& path, const Continuation& next) {
    const ScenarioFile file = {path, sandbox_.source};
    if (const auto problem = write_scenario_file(file)) {
      if (dialogs_.stack.empty() || dialogs_.stack.back().kind != Kind::kPath) ask_path(next);
      return fail(*problem);
    }
    sandbox_.saved = file;
    note_opened(view_.recent, file.path);
    workspace_.run(cmd::SandboxFileChanged{});
    if (status_.unsaved) return show_form_message();  // Injected faults could not be recorded.
    close_dialogs();
    if (platform::host().downloads(file.path)) {
      workspace_.notice(saved_message(view_.language, file.path), {.is_success = true});
    } else {
      notify_done("sandbox.saved_to", shown_path(file.path));
    }
    next();
  }

  void ask_name(const std::string& path) {
    if (const auto problem = ownership_problem(path)) return fail(*problem);
    push({.kind = Kind::kName,
          .title = about("sandbox.ask_name", path),
          .input = std::filesystem::path(path).stem().string(),
          .buttons = {{"rename", "sandbox.rename", "enter", [this, path](const auto& name) { rename(path, name); }}}});
  }

  void rename(const std::string& path, const std::string& name) {
    const bool in_sandbox = is_same_file(path, sandbox_.saved.path);
    const bool on_stage = is_same_file(path, document().file());
    const auto renamed = rename_own_file(path, name);
    if (!renamed) return fail(renamed.problems().front());
    if (in_sandbox) sandbox_.saved.path = renamed.value();
    std::replace(view_.recent.begin(), view_.recent.end(), path, renamed.value());
    return_to_chooser(renamed.value());
    if (on_stage) workspace_.try_open(renamed.value());
  }

  void ask_delete(const std::string& path) {
    if (const auto problem = ownership_problem(path)) return fail(*problem);
    push({.title = about("sandbox.ask_delete", path),
          .buttons = {{"delete", "sandbox.delete", "y", [this, path](const auto&) { remove(path); }}}});
  }

  void remove(const std::string& path) {
    const bool in_sandbox = is_same_file(path, sandbox_.saved.path);
    const bool on_stage = is_same_file(path, document().file());
    if (const auto problem = delete_own_file(path)) return fail(*problem);
    if (in_sandbox) sandbox_.saved = {};
    std::erase(view_.recent, path);
    return_to_chooser(folder_of(path));
    if (on_stage) workspace_.try_open("");
  }

  void return_to_chooser(const std::string& selection) {
    pop();
    dialogs_.stack.back().input = selection;
    workspace_.catalog.reload_own_lessons();
    workspace_.run(cmd::SandboxFileChanged{});
  }

  Sandbox& sandbox_;
  SandboxStatus& status_;
  FileDialogs dialogs_;
};

}  // namespace

std::unique_ptr<Controller> file_controller(Workspace& workspace, const GuiOptions& /*options*/) {
  return std::make_unique<FileController>(workspace);
}

}  // namespace lockstep::gui
