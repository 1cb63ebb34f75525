// Opens assignments, a student's work on them and their items, also after a restart.
#include <algorithm>
#include <filesystem>
#include <functional>
#include <utility>

#include "course/assessment/answer_matching.h"
#include "course/assessment/teaching_file.h"
#include "gui/model/commands/lesson.h"
#include "gui/model/commands/presenter.h"
#include "gui/model/commands/sandbox_commands.h"
#include "gui/model/commands/turn_commands.h"
#include "gui/model/controller.h"
#include "gui/model/gui.h"
#include "gui/model/home.h"
#include "gui/model/lesson_position.h"
#include "gui/model/saved_json.h"
#include "gui/model/signals.h"
#include "gui/sandbox/file_dialog.h"
#include "gui/teaching/homework/assignment_reading.h"
#include "gui/teaching/homework/stored_homework.h"
#include "platform/host.h"
#include "scenario/reading.h"

namespace lockstep::gui {
namespace {

/// Empty if the user's progress is not saved.
std::string homework_folder(const GuiOptions& options) {
  if (options.progress.empty()) return {};
  return std::filesystem::path(options.progress).replace_filename("homework").string();
}

/// Owns StoredHomework, and decides which assignment, student and item are open.
class HomeworkController final : public Controller {
 public:
  HomeworkController(Workspace& workspace, const GuiOptions& options)
      : Controller(workspace), homework_{.state = {}, .store = assessment::HomeworkStore(homework_folder(options))} {
    workspace.models.publish(homework_);
    workspace.models.publish(state_);
    on<cmd::OpenHomework>([this](const auto& command) {
      const std::vector<scenario::Problem> problems = open(command.file);
      if (command.problems != nullptr) *command.problems = problems;
      if (command.problems == nullptr && !problems.empty()) homework_.fail(problems.front());
    });
    on<cmd::ChooseHomeworkFile>([this] { choose_file(); });
    on<cmd::ShowHomework>([this] { show_page(); });
    on<cmd::LeaveHomeworkView>([this] { leave_view(); });
    on<cmd::StartHomework>([this](const auto& command) { start_as(command.student); });
    on<cmd::OpenHomeworkItem>([this](const auto& command) { open_item(command.item); });
    on<cmd::ExplainHomeworkQuestion>([this](const auto& command) {
      if (!state_.open_checkpoint) return;
      explain(*state_.open_checkpoint, command.index);
      workspace_.run(cmd::ReplayMotion{});
    });
    on<cmd::DocumentReplaced>([this] { state_.on_stage.reset(); });
  }

  void before_draw() override {
    update_reminder();
    const bool shown = view_.page == Page::kHomework;
    if (!std::exchange(page_shown_, shown) && shown) {
      continue_saved();
      state_.stored = store_.assignments();
    }
  }

  void save_state(nlohmann::json& screen) override {
    if (waits_) return;
    nlohmann::json& part = view_.saved["homework"] = nullptr;
    if (!state_.choices.empty()) part["form"] = true;
    if (!state_.assignment) return;
    part["assignment"] = assignment().id;
    if (state_.work) part["student"] = homework_.work().student;
    if (!state_.handed_in.empty())
      part.update({{"handed_in", state_.handed_in}, {"outdated", state_.hand_in_outdated}});
    if (state_.awaits_download) part["awaits_download"] = true;
    if (state_.handed_in_as_text) part.update({{"as_text", true}, {"outdated", state_.hand_in_outdated}});
    if (const auto due = reminder())
      part["reminder"] = {{"title", scenario::text_to_json(due->title)}, {"finished", due->is_finished}};
    if (state_.open_checkpoint) part["checkpoint"] = assignment().items[*state_.open_checkpoint].id;
    if (!state_.on_stage) return;
    screen["homework"] = {{"assignment", assignment().id},
                          {"student", homework_.work().student},
                          {"item", assignment().items[*state_.on_stage].id},
                          {"explained", explained_}};
  }

  void restore_state(const nlohmann::json& screen) override {
    // An assignment that is opened anew asks for the name, since the next student may be at this computer.
    waits_ = !state_.assignment || !screen.is_null();
    if (state_.assignment || screen.contains("homework")) continue_saved([this, screen] { reopen_item(screen); });
  }

 private:
  const assessment::Assignment& assignment() const { return homework_.assignment(); }

  void reopen_item(const nlohmann::json& screen) {
    resume::read_part(screen, "homework", [&](const nlohmann::json& saved) {
      if (!state_.work || saved.at("assignment") != assignment().id || saved.at("student") != homework_.work().student)
        return;
      const size_t item = course::index_of(assignment().items, saved.value("item", ""));
      if (item == assignment().items.size()) return;
      if (!state_.checkpoints.contains(item)) return open_item(item);
      const auto question = resume::index_at(saved, "explained", state_.checkpoints.at(item).questions.size());
      if (question && state_.work_on(item).answers.contains(*question + 1)) explain(item, *question);
    });
  }

  void update_reminder() {
    const bool was_at_homework =
        std::exchange(is_at_homework_, view_.page == Page::kHomework || (view_.page == Page::kNone && state_.on_stage));
    if (view_.page != kHomePage) return;
    state_.reminder = waits_ ? saved_reminder() : reminder();
    if (state_.reminder) state_.reminder->is_new = was_at_homework;
  }

  std::optional<HomeworkReminder> reminder() const {
    if (!state_.work || (!state_.hand_in_outdated && !state_.awaits_download)) return std::nullopt;
    bool is_finished = true;
    for (size_t item = 0; item < assignment().items.size(); ++item)
      is_finished = is_finished && state_.is_finished(item);
    return HomeworkReminder{assignment().title, is_finished};
  }

  std::optional<HomeworkReminder> saved_reminder() const {
    std::optional<HomeworkReminder> due;
    resume::read_part(view_.saved, "homework", [&](const nlohmann::json& saved) {
      resume::read_part(saved, "reminder", [&](const nlohmann::json& part) {
        due = {assessment::text_in_any_language(part.at("title")), part.value("finished", false)};
      });
    });
    return due;
  }

  /// A browser has its own file picker.
  void choose_file() {
    if (platform::host().upload_file != nullptr) return workspace_.run(cmd::ChooseFile{});
    const auto use = [this](const std::string& path) {
      const std::vector<scenario::Problem> problems = open(path);
      return problems.empty() ? std::nullopt : std::optional(problems.front());
    };
    const std::string title =
        i18n::tr(view_.language, state_.work ? i18n::Key("homework.open_hand_in") : i18n::Key("homework.open"));
    workspace_.run(cmd::ChooseReceivedFile{title, "sandbox.open", {".json", ".txt"}, /*takes_folder=*/false, use});
  }

  /// Reopens the assignment of the last session, unless the user has opened another. This waits until it is needed,
  /// because it computes the questions of all its checkpoints.
  void continue_saved(const std::function<void()>& then = [] {}) {
    if (!waits_ || reading_.is_running()) return;
    std::string file;
    resume::read_part(view_.saved, "homework", [&](const nlohmann::json& saved) {
      if (state_.assignment) return;
      if (saved.contains("form")) workspace_.run(cmd::NewAssignment{});
      if (const std::string id = saved.value("assignment", ""); !id.empty()) file = store_.file_of(id);
    });
    if (file.empty()) {
      continue_saved_work();
      return then();
    }
    const auto problems = reading_.start(file, [this, then](assessment::Assignment loaded) {
      take_up(std::move(loaded));
      continue_saved_work();
      then();
    });
    if (problems.empty()) return;
    waits_ = false;
    homework_.fail(problems.front());
  }

  void continue_saved_work() {
    waits_ = false;
    resume::read_part(view_.saved, "homework", [&](const nlohmann::json& saved) {
      const std::string id = saved.value("assignment", "");
      if (!state_.assignment || assignment().id != id || state_.work || !saved.contains("student")) return;
      start_as(saved.at("student").get<std::string>());
      state_.handed_in = saved.value("handed_in", "");
      state_.handed_in_as_text = saved.value("as_text", false);
      state_.awaits_download = saved.value("awaits_download", false);
      state_.hand_in_outdated = saved.value("outdated", true);  // It is saved only after a hand-in.
      const size_t item = course::index_of(assignment().items, saved.value("checkpoint", ""));
      if (state_.checkpoints.contains(item)) state_.open_checkpoint = item;
    });
  }

  void take_up(assessment::Assignment loaded) {
    state_ = {.assignment = std::move(loaded)};
    state_.students = store_.students(assignment().id);
  }

  void show_page() {
    if (view_.presenter.on()) workspace_.run(cmd::TogglePresenter{});
    // The run behind the page is not one that the user has chosen, so closing the page leads to another.
    if (view_.page == Page::kTeach) view_.below = Page::kTeach;
    if (view_.below != Page::kTeach) view_.below = kHomePage;
    view_.page = Page::kHomework;
    view_.welcome = false;
    view_.searching = false;
    view_.playback.pause();
  }

  /// A run that stayed open without its homework would be added to the learner's progress.
  void clear_stage() {
    if (!state_.on_stage) return;
    workspace_.try_open("");
    state_.on_stage.reset();
    show_page();
  }

  std::vector<scenario::Problem> open(const std::string& file) {
    // The window needs a document behind the page, and opening it later would cancel the reading.
    if (workspace_.document == nullptr) {
      if (auto problems = workspace_.open(""); !problems.empty()) return problems;
      show_page();
    }
    if (assessment::kind_of_file(file) == course::FileKind::kHandIn) return open_hand_in(file);
    return reading_.start(file, [this](assessment::Assignment loaded) { show_assignment(std::move(loaded)); });
  }

  void show_assignment(assessment::Assignment loaded) {
    waits_ = false;
    if (!state_.assignment || assignment().source != loaded.source) {
      clear_stage();
      take_up(std::move(loaded));
      if (const auto problem = store_.keep(assignment())) homework_.fail(*problem);
    }
    state_.choices.clear();
    show_page();
  }

  std::vector<scenario::Problem> open_hand_in(const std::string& file) {
    const auto loaded = assessment::load_hand_in(file);
    if (!loaded) return loaded.problems();
    const assessment::HandIn& hand_in = loaded.value();
    if (state_.assignment && assignment().id == hand_in.assignment) {
      show_hand_in(hand_in);
      return {};
    }
    const std::string kept = store_.file_of(hand_in.assignment);
    if (assessment::kind_of_file(kept) != course::FileKind::kAssignment)
      return {{file, "", i18n::diagnostic("homework.error.assignment_first")}};
    return reading_.start(kept, [this, hand_in](assessment::Assignment assigned) {
      show_assignment(std::move(assigned));
      show_hand_in(hand_in);
    });
  }

  void show_hand_in(const assessment::HandIn& hand_in) {
    if (start(hand_in)) homework_.dismiss_read_problem();
    show_page();
  }

  void leave_view() {
    state_.message.clear();
    if (std::exchange(state_.open_checkpoint, std::nullopt)) return;
    clear_stage();
    if (std::exchange(state_.work, std::nullopt)) {
      state_.students = store_.students(assignment().id);
    } else {
      state_ = {.stored = store_.assignments()};
    }
  }

  void start_as(const std::string& typed) {
    const std::string name = assessment::student_name(typed);
    if (name.empty())
      return homework_.fail({"", "", i18n::diagnostic("homework.error.name", assessment::kStudentNameMax)});
    start({assignment().id, name});
  }

  /// False if the questions could not be made.
  bool start(assessment::HandIn begun) {
    Homework next = {.assignment = assignment()};
    const uint64_t seed = assessment::checkpoint_seed(assignment(), begun.student);
    homework_.keep(begun, next);  // Adds the work that was saved before.
    for (const assessment::AssignmentItem& item : assignment().items) {
      next.questions.push_back(item.questions);
      if (item.kind != assessment::ItemKind::kCheckpoint) continue;
      const auto checkpoint = assessment::answered_checkpoint(item, seed, begun.work_on(item.id).questions);
      if (!checkpoint) {
        homework_.fail(checkpoint.problems().front());
        return false;
      }
      next.questions.back() = assessment::checkpoint_questions(checkpoint.value());
      next.checkpoints[next.questions.size() - 1] = checkpoint.value();
    }
    next.work = std::move(begun);
    clear_stage();
    state_ = std::move(next);
    state_.hand_in_outdated = true;
    return true;
  }

  void open_item(size_t index) {
    const assessment::AssignmentItem& item = assignment().items[index];
    state_.message.clear();
    if (item.kind == assessment::ItemKind::kCheckpoint) {
      state_.open_checkpoint = index;
      return;
    }
    workspace_.show(item.lesson != nullptr ? Document::of_lesson(item.lesson) : Document::of_challenge(item.challenge));
    state_.on_stage = index;
    if (item.lesson == nullptr && !state_.is_finished(index))
      assessment::replay_moves(state_.work_on(index).moves, *document().attempt());
    workspace_.run(cmd::HomeworkItemShown{});
    if (item.lesson != nullptr) return resume_lesson(index);
    document().show_attempt();
    workspace_.after_new_run();
  }

  /// Just after the answered questions, wherever the student has studied this lesson to on their own.
  void resume_lesson(size_t item) {
    size_t step = 0;
    for (const assessment::ScoredQuestion& question : state_.questions[item]) {
      if (state_.is_finished(item) || !state_.work_on(item).answers.contains(question.number)) break;
      step = question.number;
    }
    const course::Lesson& lesson = *document().lesson();
    const std::vector<course::StepPlace> steps = course::script_steps(lesson);
    const auto is_later = [&](const course::StepPlace& one) { return assessment::question_number(lesson, one) > step; };
    workspace_.run(go_to(lesson, *std::find_if(steps.begin(), steps.end() - 1, is_later)));
  }

  void explain(size_t item, size_t index) {
    const course::Lesson lesson = course::explanation_lesson(state_.checkpoints.at(item), index);
    workspace_.show(Document::of_lesson(std::make_shared<const course::Lesson>(lesson)));
    workspace_.run(cmd::GoToStep{"", 1});
    state_.on_stage = item;
    explained_ = index;
  }

  StoredHomework homework_;
  Homework& state_ = homework_.state;
  assessment::HomeworkStore& store_ = homework_.store;
  AssignmentReading reading_{workspace_};
  bool page_shown_ = false;
  bool is_at_homework_ = false;  ///< its page or one of its items is shown
  bool waits_ = false;           ///< the last session's homework has not been reopened yet
  size_t explained_ = 0;         ///< the checkpoint question whose run was opened last
};

}  // namespace

std::unique_ptr<Controller> homework_controller(Workspace& workspace, const GuiOptions& options) {
  return std::make_unique<HomeworkController>(workspace, options);
}

}  // namespace lockstep::gui
