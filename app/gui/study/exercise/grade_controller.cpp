// Tests a user's own lock in the background, and opens the traces of its cases.
#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "base/paths.h"
#include "grade/grade_run.h"
#include "grade/passed_cases.h"
#include "grade/starter.h"
#include "gui/model/commands/grade.h"
#include "gui/model/controller.h"
#include "gui/model/saved_json.h"
#include "gui/model/signals.h"
#include "gui/study/exercise/exercise_view.h"
#include "gui/study/exercise/grading.h"
#include "gui/study/exercise/saved_grading.h"
#include "platform/browser.h"
#include "platform/user.h"

namespace lockstep::gui {
namespace {

class GradeController final : public Controller {
 public:
  explicit GradeController(Workspace& workspace) : Controller(workspace) {
    workspace.models.publish(grading_);
    workspace.models.publish(source_);
    on<cmd::DocumentReplaced>([this] { seek_deciding_event(); });
    on<cmd::ShowGradedCase>([this](const auto& command) {
      const grade::CaseResult& result = grading_.report.cases.at(command.index);
      show_case(command.failure == 0 ? result : result.other_failures.at(command.failure - 1));
    });
#if LOCKSTEP_WITH_LIVE
    on<cmd::StartGrading>([this](const auto& command) {
      run_.emplace(grade::GradeOptions{.file = command.file,
                                       .cases = command.stage ? command.stage->cases : std::vector<std::string>(),
                                       .out = base::path_text(std::filesystem::path(user_folder()) / "grade"),
                                       .selection = command.selection});
      grading_ = {.file = command.file, .running = true, .selection = command.selection, .stage = command.stage};
      view_.saved["grading"] = nullptr;  // The run overwrites that report's traces.
    });
    on<cmd::CreateStarter>([this](const auto& command) { create_starter(command.language); });
    on<cmd::OpenFolderOf>([this](const auto& command) { open_folder_of(command.file); });
    on<cmd::CancelGrading>([this] {
      if (run_) run_->cancel();
    });
#endif
  }

#if LOCKSTEP_WITH_LIVE
  void update(double /*seconds*/) override {
    if (!run_) return;
    grading_.running = !run_->finished();
    grading_.cancelled = run_->cancelled();
    grading_.report = run_->report();
    if (grading_.running) return;
    run_.reset();
    if (grading_.cancelled || !grading_.report.problems.empty()) return;
    view_.saved["grading"] = exercise::save_grading(grading_);
    if (grading_.stage == nullptr) return;
    workspace_.models.get<Learner>().learn(
        course::exercise_progress(*grading_.stage, grade::passed_cases(grading_.report)));
  }

  void restore_state(const nlohmann::json& /*screen*/) override {
    resume::read_part(view_.saved, "grading", [&](const auto& saved) { grading_ = exercise::load_grading(saved); });
  }
#endif

  std::optional<double> wake_after() const override {
    // A stage's result is saved even if its page is closed.
    return grading_.running && (view_.page == kGradePage || view_.page == kExercisePage || grading_.stage != nullptr)
               ? std::optional(0.5)
               : std::nullopt;
  }

 private:
#if LOCKSTEP_WITH_LIVE
  void create_starter(const std::string& language) {
    const std::filesystem::path file = exercise_file(language);
    std::error_code error;
    if (std::filesystem::exists(file, error)) return notify("exercise.starter_kept", file.string());
    const auto written = grade::write_starter(language, file.parent_path().string(), view_.language);
    if (!written) report(written.problems().front());
  }

  void open_folder_of(const std::string& file) {
    std::error_code error;
    const std::string folder = std::filesystem::absolute(file, error).parent_path().make_preferred().string();
    if (platform::open_folder(folder)) return notify_done("exercise.folder_opened", folder);
    notify("exercise.no_file_manager", folder);
  }
#endif

  void seek_deciding_event() {
    source_ = {};
    if (!is_graded(tape().trace())) return;
#if LOCKSTEP_WITH_LIVE
    source_.locations = grade::load_locations(workspace_.document->file());
#endif
    while (!tape().ended() && tape().grow()) continue;
    const trace::Trace& recorded = tape().trace();
    if (recorded.empty()) return;
    const trace::Event ending = recorded.event(recorded.size() - 1);
    const int64_t deciding = ending.cause;
    // The picture shows the finding at the end, when its consequence is complete.
    const bool shows_finding = !ending.data.peer.empty();
    tape().seek(shows_finding ? ending.index : deciding);
    workspace_.after_seek();
    if (deciding != trace::kNoEvent) workspace_.select_client(recorded.lane_at(deciding));
  }

  void show_case(const grade::CaseResult& result) {
    if (!workspace_.try_open(result.trace)) return;
    view_.tab = Tab::kLesson;
    const Page page = grading_.stage != nullptr ? kExercisePage : kGradePage;
    view_.shown = {"grade/" + result.id, page, {as_plain_prose(result.why.zh), as_plain_prose(result.why.en)}};
    workspace_.select_client(result.client);
  }

  /// The Lesson tab reads Markdown, and a finding can quote the program's output and node names.
  static std::string as_plain_prose(const std::string& text) {
    std::string escaped;
    for (const char c : text) {
      if (std::string_view("\\`*_[]<>&~|").contains(c)) escaped += '\\';
      escaped += c;
    }
    return escaped;
  }

  Grading grading_;
  GradedSource source_;
#if LOCKSTEP_WITH_LIVE
  std::optional<grade::GradeRun> run_;
#endif
};

}  // namespace

std::unique_ptr<Controller> grade_controller(Workspace& workspace, const GuiOptions& /*options*/) {
  return std::make_unique<GradeController>(workspace);
}

}  // namespace lockstep::gui
