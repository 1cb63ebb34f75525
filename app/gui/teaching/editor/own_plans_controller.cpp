// Creates, copies, lists and edits the teacher's own lecture plans.
#include <filesystem>
#include <memory>
#include <utility>

#include "base/paths.h"
#include "course/assessment/teaching_file.h"
#include "course/lecture/lecture_store.h"
#include "course/lecture/own_plans.h"
#include "course/lecture/plan_edits.h"
#include "course/lecture/run_lesson.h"
#include "course/lesson/reading.h"
#include "gui/model/commands/navigation.h"
#include "gui/model/commands/presenter.h"
#include "gui/model/commands/sandbox_commands.h"
#include "gui/model/controller.h"
#include "gui/model/gui.h"
#include "gui/sandbox/file_dialog.h"
#include "gui/teaching/editor/state.h"
#include "platform/host.h"

namespace lockstep::gui {
namespace {

class OwnPlansController final : public Controller {
 public:
  OwnPlansController(Workspace& workspace, const GuiOptions& options) : Controller(workspace) {
    if (!options.progress.empty())
      folder_ = base::path_text(std::filesystem::path(options.progress).parent_path() / "plans");
    workspace.models.publish(state_);
    on<cmd::NewPlan>([this] { report_if(create()); });
    on<cmd::ChoosePlan>([this] {
      // A browser has its own file picker.
      if (platform::host().upload_file != nullptr) return workspace_.run(cmd::ChooseFile{});
      choose("editor.choose_plan", &OwnPlansController::copy_received);
    });
    on<cmd::CopyPlan>([this](const auto& command) { report_if(copy(command.file, view_.language)); });
    on<cmd::OpenPlan>([this](const auto& command) {
      if (view_.presenter.on()) workspace_.run(cmd::TogglePresenter{});
      report_if(copy_received(command.path));
    });
    on<cmd::EditPlan>([this](const auto& command) { report_if(edit(command.file)); });
    on<cmd::DeletePlan>([this](const auto& command) { remove(command.file); });
    on<cmd::ChangePlan>([this](const auto& command) { change(command.change); });
    on<cmd::UndoPlanChange>([this] { draft().undo(); });
    on<cmd::RedoPlanChange>([this] { draft().redo(); });
    on<cmd::SavePlanAgain>([this] { draft().save(); });
    on<cmd::SelectPlanEntry>([this](const auto& command) {
      if (state_.draft) draft().select(command.entry);
    });
    on<cmd::AddPlanEntry>([this](const auto& command) { add(command.entry); });
    on<cmd::AddSandboxRun>([this](const auto& command) {
      if (command.file.empty()) return choose("editor.choose_run", &OwnPlansController::add_run);
      report_if(add_run(command.file));
    });
    on<cmd::AddHomeworkSlide>([this](const auto& command) {
      if (command.assignment.empty()) return choose("editor.choose_assignment", &OwnPlansController::add_homework);
      report_if(add_homework(command.assignment));
    });
  }

  void before_draw() override {
    if (std::exchange(page_, view_.page) == view_.page) return;
    if (view_.page == Page::kTeach && is_draft_blank()) remove(std::string(draft().plan().file));
    if (view_.page == Page::kTeach) list();
    if (view_.page != Page::kLecture) return;
    view_.below = Page::kTeach;
    if (state_.draft) draft().follow_file();
  }

 private:
  using Failure = std::optional<scenario::Problem>;

  lecture::PlanDraft& draft() { return state_.draft.value(); }  // NOLINT(bugprone-unchecked-optional-access)

  bool is_draft_blank() {
    if (!state_.draft) return false;
    draft().follow_file();
    return draft().entries().empty() && !draft().can_undo() && !draft().can_redo() && draft().plan().file == created_;
  }

  void report_if(const Failure& failure) {
    if (failure) report(*failure);
  }

  void choose(i18n::Key title, Failure (OwnPlansController::*use)(const std::string&)) {
    workspace_.run(cmd::ChooseReceivedFile{i18n::tr(view_.language, title),
                                           "sandbox.open",
                                           {".json"},
                                           /*takes_folder=*/false,
                                           [this, use](const std::string& path) { return (this->*use)(path); }});
  }

  void list() {
    state_.listed.clear();
    state_.without_scenes.clear();
    state_.unreadable.clear();
    const auto files = course::lesson_files(folder_);
    if (!files) return;
    for (const std::string& file : files.value()) {
      const auto plan = lecture::plan_outline(file);
      if (plan) {
        state_.listed.push_back(plan.value());
        if (!lecture::has_scenes(file)) state_.without_scenes.insert(file);
      } else {
        state_.unreadable.push_back(plan.problems().front());
      }
    }
  }

  static scenario::Problem no_folder() { return {"", "", i18n::diagnostic("editor.no_folder")}; }

  Failure create() {
    if (folder_.empty()) return no_folder();
    const auto file = lecture::create_plan(folder_, view_.language);
    if (!file) return file.problems().front();
    created_ = file.value();
    return edit(created_);
  }

  Failure copy(const std::string& source, std::optional<i18n::Language> renamed_in) {
    if (folder_.empty()) return no_folder();
    const auto file = lecture::copy_plan(source, folder_, renamed_in);
    return file ? edit(file.value()) : file.problems().front();
  }

  Failure copy_received(const std::string& source) { return copy(source, std::nullopt); }

  /// The plan that was edited last keeps its undo history.
  Failure edit(const std::string& file) {
    if (!state_.draft || draft().plan().file != file) {
      auto opened = lecture::PlanDraft::open(file);
      if (!opened) return opened.problems().front();
      state_.draft = std::move(opened.value());
    }
    if (view_.page != Page::kLecture) workspace_.run(cmd::ShowPage{Page::kLecture});
    return std::nullopt;
  }

  void remove(const std::string& file) {
    const std::string name = lecture::lecture_name({file}, lecture::kDefaultCheckpointSeed, "");
    std::error_code error;
    std::filesystem::remove(file, error);
    if (error) return report({file, "", i18n::translate_external(error.message())});
    // The next new plan gets the same file, and must not resume this one's lecture.
    lecture::LectureStore(base::path_text(std::filesystem::path(folder_).parent_path()), name).discard();
    if (state_.draft && draft().plan().file == file) state_.draft.reset();
    list();
  }

  /// A change refers to the plan on the screen, so it does not apply to what another window has saved since.
  void change(const lecture::PlanChange& change) {
    if (draft().follow_file()) return notify("editor.changed_elsewhere");
    draft().change(change);
  }

  void add(const nlohmann::json& entry, const std::string& assignment = {}) {
    const size_t index = draft().entries().empty() ? 0 : draft().selected() + 1;
    const auto insert = [&](nlohmann::json& root) {
      lecture::insert_entry(root, index, entry);
      if (!assignment.empty()) root["assignment"] = assignment;
    };
    change({insert, index});
  }

  Failure add_run(const std::string& file) {
    const auto entry = lecture::run_entry(file);
    if (!entry) return entry.problems().front();
    add(entry.value());
    return std::nullopt;
  }

  Failure add_homework(const std::string& file) {
    const auto content = assessment::read_teaching_file(file, course::FileKind::kAssignment);
    if (!content) return content.problems().front();
    add({{"title", i18n::tr(view_.language, "homework.title")}, {"homework", true}},
        lecture::assignment_reference(file));
    return std::nullopt;
  }

  std::string folder_;   ///< empty: nothing is saved
  std::string created_;  ///< the file of the last new plan, which is kept only if it is changed
  editor::OwnPlans state_;
  Page page_ = Page::kNone;  ///< of the last frame
};

}  // namespace

std::unique_ptr<Controller> own_plans_controller(Workspace& workspace, const GuiOptions& options) {
  return std::make_unique<OwnPlansController>(workspace, options);
}

}  // namespace lockstep::gui
