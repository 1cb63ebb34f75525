// Opens assignments, records the student's first answers and moves, and writes hand-ins and new assignments.
#include <imgui.h>

#include <algorithm>
#include <filesystem>
#include <ostream>
#include <set>
#include <utility>

#include "base/printable.h"
#include "base/utf8.h"
#include "course/assessment/answer_matching.h"
#include "course/assessment/hand_in_text.h"
#include "course/assessment/teaching_file.h"
#include "gui/model/commands/challenge.h"
#include "gui/model/commands/lesson.h"
#include "gui/model/commands/presenter.h"
#include "gui/model/commands/sandbox_commands.h"
#include "gui/model/controller.h"
#include "gui/model/gui.h"
#include "gui/model/home.h"
#include "gui/model/lesson_position.h"
#include "gui/model/saved_json.h"
#include "gui/model/saved_message.h"
#include "gui/model/signals.h"
#include "gui/player/homework.h"
#include "gui/sandbox/file_dialog.h"
#include "gui/teaching/homework/homework_choices.h"
#include "platform/host.h"
#include "platform/output.h"
#include "platform/places.h"
#include "scenario/reading.h"

namespace lockstep::gui {
namespace {

std::string portable_file_name(const std::string& text) {
  constexpr size_t kNameBytesMax = 120;
  std::string name = base::printable(text);
  name.resize(floor_character_boundary(name, std::min(name.size(), kNameBytesMax)));
  for (char& c : name) {
    if (std::string_view(" /\\:*?\"<>|").contains(c)) c = '-';
  }
  return name;
}

/// A free path in the user's documents.
std::string homework_output_path(const std::string& prefix, const std::string& text) {
  const std::string name = portable_file_name(text);
  return scenario::free_name(picture::folder_of(picture::Place::kDocuments) + "/" + prefix + name + ".json");
}

class HomeworkController final : public Controller {
 public:
  HomeworkController(Workspace& workspace, const GuiOptions& options)
      : Controller(workspace),
        store_(options.progress.empty()
                   ? ""
                   : std::filesystem::path(options.progress).replace_filename("homework").string()) {
    workspace.models.publish(state_);
    on<cmd::OpenHomework>([this](const auto& command) {
      const std::vector<scenario::Problem> problems = open(command.file);
      if (command.problems != nullptr) *command.problems = problems;
      if (command.problems == nullptr && !problems.empty()) fail(problems.front());
    });
    on<cmd::ChooseHomeworkFile>([this] { choose_file(); });
    on<cmd::ShowHomework>([this] { show_page(); });
    on<cmd::LeaveHomeworkView>([this] { leave_view(); });
    on<cmd::StartHomework>([this](const auto& command) { start_as(command.student); });
    on<cmd::OpenHomeworkItem>([this](const auto& command) { open_item(command.item); });
    on<cmd::AnswerHomeworkQuestion>([this](const auto& command) {
      if (state_.open_checkpoint) record_answer(*state_.open_checkpoint, command.index + 1, command.answer);
    });
    on<cmd::ExplainHomeworkQuestion>([this](const auto& command) {
      if (state_.open_checkpoint) explain(*state_.open_checkpoint, command.index);
    });
    on<cmd::HandInHomework>([this] { hand_in(); });
    on<cmd::ConfirmDownload>([this] {
      state_.awaits_download = false;
      dismiss_read_problem();
    });
    on<cmd::CopyHandIn>([this] { copy_hand_in(); });
    on<cmd::ShareHandIn>([this] {
      platform::host().share_hand_in("hand-in-" + portable_file_name(work().student) + ".txt", hand_in_as_text());
    });
    on<cmd::NewAssignment>([this] { show_form(); });
    on<cmd::SaveAssignment>([this](const auto& command) { save_assignment(command.title, command.picks); });
    on<cmd::DocumentReplaced>([this] { state_.on_stage.reset(); });
    on<cmd::ShowHint>([this] { count_hint(); });
  }

  void update(double /*seconds*/) override {
    check_denial();
    if (offered_ && platform::host().take_hand_in_sent != nullptr && platform::host().take_hand_in_sent())
      note_sent_as_text();
  }

  bool busy() const override { return view_.page == Page::kHomework && unchecked_denial().has_value(); }

  void before_draw() override {
    return_to_open_question();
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
    if (state_.work) part["student"] = work().student;
    if (!state_.handed_in.empty())
      part.update({{"handed_in", state_.handed_in}, {"outdated", state_.hand_in_outdated}});
    if (state_.awaits_download) part["awaits_download"] = true;
    if (state_.handed_in_as_text) part.update({{"as_text", true}, {"outdated", state_.hand_in_outdated}});
    if (const auto due = reminder())
      part["reminder"] = {{"title", scenario::text_to_json(due->title)}, {"finished", due->is_finished}};
    if (state_.open_checkpoint) part["checkpoint"] = assignment().items[*state_.open_checkpoint].id;
    if (!state_.on_stage) return;
    screen["homework"] = {{"assignment", assignment().id},
                          {"student", work().student},
                          {"item", assignment().items[*state_.on_stage].id},
                          {"explained", explained_}};
  }

  void restore_state(const nlohmann::json& screen) override {
    // An assignment that is opened anew asks for the name, since the next student may be at this computer.
    waits_ = !state_.assignment || !screen.is_null();
    if (state_.assignment || screen.contains("homework")) continue_saved();
    resume::read_part(screen, "homework", [&](const nlohmann::json& saved) {
      if (!state_.work || saved.at("assignment") != assignment().id || saved.at("student") != work().student) return;
      const size_t item = course::index_of(assignment().items, saved.value("item", ""));
      if (item == assignment().items.size()) return;
      if (!state_.checkpoints.contains(item)) return open_item(item);
      const auto question = resume::index_at(saved, "explained", state_.checkpoints.at(item).questions.size());
      if (question && state_.work_on(item).answers.contains(*question + 1)) explain(item, *question);
    });
  }

  void after_frame(double /*seconds*/) override {
    return_to_open_question();
    if (!state_.on_stage || state_.is_finished(*state_.on_stage)) return;
    if (document().attempt() != nullptr) record_moves(*state_.on_stage, *document().attempt());
    if (document().session() != nullptr) record_predictions(*state_.on_stage, *document().session());
  }

 private:
  // NOLINTBEGIN(bugprone-unchecked-optional-access): the page sends its commands only once these are set
  const assessment::Assignment& assignment() const { return *state_.assignment; }
  assessment::HandIn& work() { return *state_.work; }
  // NOLINTEND(bugprone-unchecked-optional-access)
  assessment::ItemWork& work_on(size_t item) { return work().items[assignment().items[item].id]; }

  void fail(const scenario::Problem& problem) {
    state_.message = scenario::describe(problem);
    state_.failed = true;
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

  /// A challenge that was answered with "It can't be done", and whose points are not known yet.
  std::optional<size_t> unchecked_denial() const {
    for (size_t item = 0; state_.work && item < assignment().items.size(); ++item) {
      if (assignment().items[item].challenge != nullptr && !state_.score(item)) return item;
    }
    return std::nullopt;
  }

  /// The search is spread over frames.
  void check_denial() {
    constexpr uint64_t kStatesPerFrame = 2000;
    const std::optional<size_t> item = view_.page == Page::kHomework ? unchecked_denial() : std::nullopt;
    if (!item) return;
    const auto& challenge = assignment().items[*item].challenge;
    if (denied_ == nullptr || &denied_->challenge() != challenge.get())
      denied_ = std::make_unique<course::Attempt>(challenge);
    denied_->work(kStatesPerFrame);
    if (denied_->thinks()) return;
    state_.denials[*item] = denied_->from_start().way == course::Way::kNone;
    denied_.reset();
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
  void continue_saved() {
    if (!std::exchange(waits_, false)) return;
    resume::read_part(view_.saved, "homework", [&](const nlohmann::json& saved) {
      const std::string id = saved.value("assignment", "");
      if (!state_.assignment && saved.contains("form")) show_form();
      if (!state_.assignment && !id.empty() && !store_.file_of(id).empty()) {
        auto loaded = assessment::load_assignment(store_.file_of(id));
        if (!loaded) return fail(loaded.problems().front());
        take_up(std::move(loaded.value()));
      }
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

  void show_form() {
    state_.message.clear();
    state_.choices = homework_choices(workspace_.catalog, view_.recent);
  }

  void show_page() {
    if (view_.presenter.on()) workspace_.run(cmd::TogglePresenter{});
    view_.page = Page::kHomework;
    view_.below = Page::kNone;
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
    if (assessment::kind_of_file(file) == course::FileKind::kHandIn) return open_hand_in(file);
    auto loaded = assessment::load_assignment(file);
    if (!loaded) return loaded.problems();
    waits_ = false;
    if (workspace_.document == nullptr) {
      if (auto problems = workspace_.open(""); !problems.empty()) return problems;
    }
    if (!state_.assignment || assignment().source != loaded.value().source) {
      clear_stage();
      take_up(std::move(loaded.value()));
      if (const auto problem = store_.keep(assignment())) fail(*problem);
    }
    state_.choices.clear();
    show_page();
    return {};
  }

  std::vector<scenario::Problem> open_hand_in(const std::string& file) {
    const auto loaded = assessment::load_hand_in(file);
    if (!loaded) return loaded.problems();
    const std::string& id = loaded.value().assignment;
    if (!state_.assignment || assignment().id != id) {
      const std::string kept = store_.file_of(id);
      if (assessment::kind_of_file(kept) != course::FileKind::kAssignment)
        return {{file, "", i18n::diagnostic("homework.error.assignment_first")}};
      if (auto problems = open(kept); !problems.empty()) return problems;
    }
    if (start(loaded.value())) dismiss_read_problem();
    show_page();
    return {};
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
    if (name.empty()) return fail({"", "", i18n::diagnostic("homework.error.name", assessment::kStudentNameMax)});
    start({assignment().id, name});
  }

  /// False if the questions could not be made.
  bool start(assessment::HandIn begun) {
    Homework next = {.assignment = assignment()};
    const uint64_t seed = assessment::checkpoint_seed(assignment(), begun.student);
    keep(begun, next);  // Adds the work that was saved before.
    for (const assessment::AssignmentItem& item : assignment().items) {
      next.questions.push_back(item.questions);
      if (item.kind != assessment::ItemKind::kCheckpoint) continue;
      const auto checkpoint = assessment::answered_checkpoint(item, seed, begun.work_on(item.id).questions);
      if (!checkpoint) {
        fail(checkpoint.problems().front());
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

  void save() {
    state_.hand_in_outdated = true;
    merge_with_store();
  }

  /// Also takes in what another window has recorded.
  void merge_with_store() {
    const assessment::HandIn before = work();
    keep(work(), state_);
    if (work() != before) state_.hand_in_outdated = true;
  }

  void keep(assessment::HandIn& current, Homework& state) {
    const assessment::KeptWork kept = store_.keep(current);
    state.save_problem = kept.save_problem ? scenario::describe(*kept.save_problem) : "";
    if (kept.read_problem || !kept.save_problem)
      state.read_problem = kept.read_problem ? scenario::describe(*kept.read_problem) : "";
  }

  void dismiss_read_problem() {
    store_.dismiss_read_problem(work());
    state_.read_problem.clear();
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
    pending_.clear();
    if (item.lesson != nullptr) return resume_lesson(index);
    if (!state_.is_finished(index)) assessment::replay_moves(state_.work_on(index).moves, *document().attempt());
    moves_ = document().attempt()->moves();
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

  void record_answer(size_t item, size_t number, const course::CheckpointAnswer& answer) {
    assessment::record_answer(work_on(item), state_.questions[item], number, answer, assignment().items[item].is_own);
    save();
  }

  /// True if the lesson is beyond this open question, and record_predictions() would leave it open.
  bool has_jumped_over(const course::StepPlace& question) const {
    const course::StepPlace here = shown_place(document());
    if (question.segment != here.segment) return question.segment < here.segment;
    const course::Quiz quiz = document().session()->quiz(question.step);
    return quiz.answer && !quiz.chosen &&
           !pending_.contains(assessment::question_number(*document().lesson(), question));
  }

  /// Takes back a jump, such as End in Details, before it can show an answer that would still earn marks.
  void return_to_open_question() {
    if (!state_.on_stage || !counts_as_homework(document())) return;
    const size_t item = *state_.on_stage;
    const auto& lesson = assignment().items[item].lesson;
    if (lesson == nullptr) return;
    std::set<size_t> open;
    for (const assessment::ScoredQuestion& question : state_.questions[item]) open.insert(question.number);
    for (const auto& [number, answer] : state_.work_on(item).answers) open.erase(number);
    const std::vector<course::StepPlace> steps = course::script_steps(*lesson);
    const auto is_open = [&](const auto& step) { return open.contains(assessment::question_number(*lesson, step)); };
    const auto is_jumped_over = [&](const auto& step) { return is_open(step) && has_jumped_over(step); };
    if (std::none_of(steps.begin(), steps.end(), is_jumped_over)) return;
    for (const auto& [number, answer] : pending_) {
      if (answer == course::CheckpointAnswer() || !open.contains(number)) continue;
      open.erase(number);
      record_answer(item, number, answer);
    }
    if (open.empty()) return;
    pending_ = {{*open.begin(), {}}};
    const auto first_open = std::find_if(steps.begin(), steps.end(), is_open);
    workspace_.run(go_to(*lesson, *first_open));
    notify("homework.answer_first");
  }

  /// A prediction can be changed until the run reveals its answer.
  void record_predictions(size_t item, const course::Session& session) {
    for (size_t step = 0; step < session.lesson().beats.size(); ++step) {
      const std::optional<size_t> number = state_.open_question(document(), step);
      if (!number) continue;
      const course::Quiz quiz = session.quiz(step);
      if (step == session.beat() && session.asks()) pending_.try_emplace(*number);
      if (quiz.chosen) pending_[*number] = static_cast<int64_t>(*quiz.chosen + 1);
      // After Skip, the motion that led to this question still counts as directed until the next frame.
      const bool is_being_shown = view_.playback.directed && view_.playback.until && step == session.beat();
      if ((quiz.answer || is_being_shown) && pending_.contains(*number))
        record_answer(item, *number, pending_[*number]);
    }
  }

  void record_moves(size_t item, const course::Attempt& attempt) {
    const bool reached = attempt.from_here().way == course::Way::kReached;
    const bool moved = attempt.moves() != moves_;
    if ((!reached && !attempt.denied() && !moved) || attempt.moves().size() > assessment::kHandInMovesMax) return;
    moves_ = attempt.moves();
    work_on(item).moves = assessment::move_names(attempt);
    if (attempt.denied()) work_on(item).result = assessment::ChallengeResult::kImpossible;
    if (reached) work_on(item).result = assessment::ChallengeResult::kReached;
    save();
  }

  void count_hint() {
    if (!state_.on_stage || document().attempt() == nullptr || state_.is_finished(*state_.on_stage)) return;
    ++work_on(*state_.on_stage).hints;
    save();
  }

  void hand_in() {
    merge_with_store();
    const std::string path = homework_output_path("hand-in-", work().student);
    if (const auto problem = assessment::save_hand_in(work(), path)) return fail(*problem);
    state_.message.clear();
    state_.awaits_download = platform::host().downloads(path);
    state_.handed_in = path;
    state_.handed_in_as_text = false;
    state_.hand_in_outdated = false;
    if (!state_.awaits_download) dismiss_read_problem();
  }

  /// It counts as handed in only after note_sent_as_text().
  std::string hand_in_as_text() {
    merge_with_store();
    state_.message.clear();
    offered_ = work();
    return assessment::hand_in_text(work());
  }

  /// The student may have worked on, or switched names, while the browser was asking where to share.
  void note_sent_as_text() {
    if (std::exchange(offered_, std::nullopt) != state_.work) return;
    state_.handed_in.clear();
    state_.handed_in_as_text = true;
    state_.hand_in_outdated = false;
    state_.awaits_download = false;
    dismiss_read_problem();
  }

  void copy_hand_in() {
    const std::string text = hand_in_as_text();
    if (platform::host().copy_hand_in != nullptr) return platform::host().copy_hand_in(text);
    ImGui::SetClipboardText(text.c_str());
    note_sent_as_text();
    state_.message = i18n::tr(view_.language, "homework.copied");
    state_.failed = false;
  }

  void save_assignment(const std::string& title, const std::vector<std::string>& picks) {
    const auto made = assessment::make_assignment(title, picks);
    if (!made) return fail(made.problems().front());
    const std::string path = homework_output_path("assignment-", title);
    const auto problem = scenario::write_file(path, [&](std::ostream& out) { out << made.value().source; });
    if (problem) return fail(*problem);
    state_.message = i18n::tr(view_.language, "homework.created", saved_message(view_.language, path),
                              std::filesystem::path(path).filename().string());
    state_.failed = false;
  }

  Homework state_;
  assessment::HomeworkStore store_;
  bool page_shown_ = false;
  bool is_at_homework_ = false;                         ///< its page or one of its items is shown
  bool waits_ = false;                                  ///< the last session's homework has not been reopened yet
  size_t explained_ = 0;                                ///< the checkpoint question whose run was opened last
  std::map<size_t, course::CheckpointAnswer> pending_;  ///< the questions shown so far, with the selected options
  std::vector<explore::Move> moves_;                    ///< as last recorded
  std::unique_ptr<course::Attempt> denied_;             ///< the search of check_denial()
  std::optional<assessment::HandIn> offered_;           ///< the work that is being copied or shared
};

}  // namespace

std::unique_ptr<Controller> homework_controller(Workspace& workspace, const GuiOptions& options) {
  return std::make_unique<HomeworkController>(workspace, options);
}

}  // namespace lockstep::gui
