// Runs the Teach page's jobs beside the window, and opens the files that they have saved.
#include <algorithm>
#include <deque>
#include <filesystem>
#include <memory>
#include <nlohmann/json.hpp>
#include <utility>

#include "base/paths.h"
#include "course/assessment/homework_link.h"
#include "course/assessment/teaching_file.h"
#include "course/lecture/own_plans.h"
#include "gui/model/controller.h"
#include "gui/model/gui.h"
#include "gui/model/problem_text.h"
#include "gui/sandbox/file_dialog.h"
#include "gui/teaching/editor/state.h"
#include "gui/teaching/jobs/teach_files.h"
#include "gui/teaching/lecture/homework_site.h"
#include "gui/teaching/lecture/resume.h"
#include "platform/browser.h"
#include "platform/output.h"
#include "platform/places.h"

namespace lockstep::gui {
namespace {

/// Never overwrites a file, because the teacher may have added notes or marks to it.
class TeachJobsController final : public Controller {
 public:
  TeachJobsController(Workspace& workspace, bool starts_programs)
      : Controller(workspace), starts_programs_(starts_programs) {
    workspace.models.publish(state_);
    on<cmd::SaveLectureFile>([this](const auto& command) { save_lecture_file(command.kind, command.plan); });
    on<cmd::OpenSavedFile>([this](const auto& command) { open_saved(command); });
    const auto forget = [this] { forget_saved_files(); };
    on<cmd::EditPlan>(forget);
    on<cmd::PresentLecture>(forget);
#if LOCKSTEP_WITH_EXPORT
    on<cmd::SelectScoredAssignment>([this](const auto& command) { select(command.index); });
    on<cmd::ChooseScoredAssignment>([this] { choose_assignment(); });
    on<cmd::ChooseHandIns>([this] { choose_hand_ins(); });
#endif
  }

  void update(double /*seconds*/) override {
    constexpr float kPercent = 100;
    if (running_ == nullptr) return;
    running_->share = static_cast<float>(task_.share()) / kPercent;
    if (const auto outcome = task_.take_outcome()) finish(*std::exchange(running_, nullptr), *outcome);
    start_next();
  }

  void before_draw() override {
    if (!state_.lecture_files.empty() && changed_at(state_.lecture_files.back().plan) != plan_changed_at_)
      forget_saved_files();
    if (view_.page == Page::kTeach && state_.assignments.empty())
      state_.assignments = assessment::built_in_assignments();
  }

  std::optional<double> wake_after() const override { return task_.wake_after(); }

 private:
  struct WaitingJob {
    TeachJob* job = nullptr;  ///< in `state_`
    std::string file_name;
    Taking::Write write;
  };

  void enqueue(TeachJob& job, std::string file_name, Taking::Write write) {
    waiting_.push_back({&job, std::move(file_name), std::move(write)});
    start_next();
  }

  void start_next() {
    if (running_ != nullptr || waiting_.empty()) return;
    WaitingJob next = std::move(waiting_.front());
    waiting_.pop_front();
    running_ = next.job;
    const std::string folder = picture::folder_of(picture::Place::kDocuments);
    task_.start(scenario::free_name(folder + "/" + next.file_name), {std::move(next.write)});
  }

  void finish(TeachJob& job, const Taking::Outcome& outcome) {
    job.is_running = false;
    if (outcome.problem) {
      job.problem = problem_text(*outcome.problem);
    } else {
      job.saved = outcome.path;
    }
    if (job.kind != TeachJobKind::kGradebook) return;
    state_.scored = std::move(scoring_);
    ++state_.scorings;
  }

  static std::filesystem::file_time_type changed_at(const std::string& file) {
    std::error_code error;
    return std::filesystem::last_write_time(file, error);
  }

  /// Removes their messages from the page.
  void forget_saved_files() {
    if (running_ == nullptr) state_.lecture_files.clear();
  }

  void save_lecture_file(TeachJobKind kind, const std::string& plan) {
    forget_saved_files();
    plan_changed_at_ = changed_at(plan);
    const LectureFile file = {kind, plan, view_.language, view_.theme, saved_homework_site(view_)};
    TeachJob& job = state_.lecture_files.emplace_back(TeachJob{kind, plan});
    if (kind == TeachJobKind::kPlan) {
      if (const auto shared = lecture::shared_plan(plan)) job.other_files = shared.value().other_files;
    }
    enqueue(job, lecture_file_name(file), [file](const std::string& path, const Taking::GoOn& go_on) {
      return write_lecture_file(file, path, go_on);
    });
  }

  void open_saved(const cmd::OpenSavedFile& command) {
    const std::string folder = base::path_text(std::filesystem::path(command.path).parent_path());
    const bool has_opened = starts_programs_ && (command.shows_folder ? platform::open_folder(folder)
                                                                      : platform::open_document(command.path));
    if (!has_opened) notify("teach.cannot_open", command.path);
  }

#if LOCKSTEP_WITH_EXPORT
  void select(size_t index) {
    if (running_ != nullptr || index >= state_.assignments.size()) return;
    state_.selected = index;
    state_.gradebook.reset();
    state_.scored.reset();
  }

  void choose_assignment() {
    const auto use = [this](const std::string& path) -> std::optional<scenario::Problem> {
      const auto content = assessment::read_teaching_file(path, course::FileKind::kAssignment);
      if (!content) return content.problems().front();
      std::erase_if(state_.assignments, [&](const auto& listed) { return listed.file == path; });
      state_.assignments.push_back({path, assessment::text_in_any_language(content.value().at("title"))});
      select(state_.assignments.size() - 1);
      return std::nullopt;
    };
    workspace_.run(cmd::ChooseReceivedFile{
        i18n::tr(view_.language, "teach.choose_assignment"), "sandbox.open", {".json"}, /*takes_folder=*/false, use});
  }

  void choose_hand_ins() {
    const auto use = [this](const std::string& path) -> std::optional<scenario::Problem> {
      std::error_code error;
      if (!std::filesystem::exists(path, error))
        return scenario::Problem{path, "", i18n::diagnostic("teach.not_found")};
      const std::filesystem::path source = std::filesystem::absolute(path, error);
      score(base::normal_path_text(source.has_filename() ? source : source.parent_path()));
      return std::nullopt;
    };
    workspace_.run(cmd::ChooseReceivedFile{i18n::tr(view_.language, "teach.hand_ins_title"),
                                           "teach.score",
                                           {".zip", ".txt", ".json"},
                                           /*takes_folder=*/true,
                                           use});
  }

  void score(const std::string& source) {
    if (running_ != nullptr || state_.selected >= state_.assignments.size()) return;
    state_.scored.reset();
    scoring_ = {source};
    enqueue(
        state_.gradebook.emplace(TeachJob{TeachJobKind::kGradebook}), "gradebook.csv",
        [this, file = state_.assignments[state_.selected].file](const std::string& path, const Taking::GoOn& go_on) {
          return write_gradebook(file, scoring_, path, go_on);
        });
  }
#endif

  const bool starts_programs_;  // A scripted window starts no other program.
  TeachJobs state_;
  std::filesystem::file_time_type plan_changed_at_;  ///< when the last lecture file was asked for
  TeachJob* running_ = nullptr;                      ///< in `state_`
  std::deque<WaitingJob> waiting_;
  ScoredHandIns scoring_;  ///< belongs to the thread while a gradebook is made
  Taking task_;            ///< declared last: its thread uses `scoring_`
};

}  // namespace

std::unique_ptr<Controller> teach_jobs_controller(Workspace& workspace, const GuiOptions& options) {
  return std::make_unique<TeachJobsController>(workspace, options.offers_network);
}

}  // namespace lockstep::gui
