// Records the learner's progress and opens what is due next.
#include <filesystem>
#include <functional>
#include <ostream>
#include <utility>

#include "base/paths.h"
#include "course/assessment/mastery.h"
#include "course/catalog/ids.h"
#include "course/study/quick_path.h"
#include "gui/model/commands/checkpoint_commands.h"
#include "gui/model/commands/lesson.h"
#include "gui/model/commands/navigation.h"
#include "gui/model/commands/path_commands.h"
#include "gui/model/commands/review_commands.h"
#include "gui/model/commands/study.h"
#include "gui/model/controller.h"
#include "gui/model/gui.h"
#include "gui/model/learner.h"
#include "gui/model/lesson_position.h"
#include "gui/model/saved_message.h"
#include "gui/model/signals.h"
#include "gui/player/homework.h"
#include "gui/player/turns/turn_state.h"
#include "gui/study/chapters/chapter_navigation.h"
#include "gui/study/exercise/grading.h"
#include "gui/study/path/up_next.h"
#include "platform/output.h"
#include "platform/places.h"

namespace lockstep::gui {
namespace {

class StudyController final : public Controller {
 public:
  StudyController(Workspace& workspace, const GuiOptions& options)
      : Controller(workspace), learner_(options.progress, workspace.catalog.shelf.topics), today_(options.today) {
    follow_date();
    order_course();
    workspace.models.publish(learner_);
    workspace.models.publish(up_next_);
    on<cmd::Continue>([this] {
      if (is_review(document()) && shows_lesson_end(view_, document()))
        return workspace_.run(cmd::ShowPage{workspace_.models.get<ReviewState>().origin});
      if (does_homework(workspace_.models) && view_.page == Page::kNone) return workspace_.run(cmd::ShowHomework{});
      record(/*went_on=*/studying_);
      const UpNext next = up_next();
      pass_shown_lesson();
      if (ends_day(next)) {
        workspace_.run(cmd::ShowPage{Page::kHome});
      } else {
        open(next);
      }
    });
    on<cmd::OpenPathLesson>([this](const auto& command) {
      open({.next = {.kind = course::Next::Kind::kLesson, .id = command.id}, .path = UpNext::PathChange::kJoin});
    });
    on<cmd::LeavePath>([this] { open(course_start(workspace_.catalog.shelf, learner_, outline_)); });
    on<cmd::OpenPlanEntry>([this](const auto& command) { open(up_next_at(command.entry)); });
    on<cmd::PutOffExercise>([this](const auto& command) { put_off_exercise(command.chapter); });
    on<cmd::ShowPage>([this](const auto& command) {
      if (command.page == kExercisePage) learner_.keep();  // The lock may have been graded in a terminal.
    });
    on<cmd::RecordRecall>(
        [this](const auto& command) { learner_.answered(command.card, command.recall, command.said); });
    on<cmd::RecordFix>([this](const auto& command) { record_fix(command); });
    on<cmd::SetInterviewDay>([this](const auto& command) { learner_.set_interview(command.day); });
    on<cmd::SetDailyMinutes>([this](const auto& command) { learner_.set_daily_minutes(command.minutes); });
    on<cmd::SetFocus>([this](const auto& command) { learner_.set_focus(command.focus); });
    on<cmd::ExportCards>([this](const auto& command) { export_cards(command.format); });
    on<cmd::ExportProgress>([this] { export_progress(); });
    on<cmd::ImportProgress>([this](const auto& command) { learner_.learn(command.progress); });
    on<cmd::Navigated>([this](const auto& command) {
      studying_ = command.studying;
      if (studying_ && !document().at_lesson_end()) learner_.leave_presented_place();
    });
    on<cmd::StepPassedOver>([this] { record(/*went_on=*/true); });
    on<cmd::DocumentReplaced>([this] {
      studying_ = false;
      restores_presented_ = false;
      learner_.forget_presentation();
    });
  }

  void update(double /*seconds*/) override {
    // Before any command, because a change that is based on outdated progress would lose against the saved one.
    if (learner_.is_outdated()) learner_.keep();
    follow_date();
  }

  void before_draw() override {
    // Code reviews are loaded after the first frames.
    if (outline_.reviews.size() != workspace_.catalog.shelf.reviews.size()) order_course();
    up_next_ = up_next();
  }

  void after_frame(double seconds) override {
    constexpr double kRetrySeconds = 5;
    record(std::exchange(studying_, view_.playback.playing));
    retry_s_ = learner_.is_kept() ? kRetrySeconds : retry_s_ - seconds;
    if (retry_s_ <= 0) {
      retry_s_ = kRetrySeconds;
      learner_.keep();
    }
    if (const auto problem = learner_.take_problem()) notify("gui.not_kept", problem_text(*problem));
    expire_backup_warning(seconds);
  }

  void save_state(nlohmann::json& screen) override {
    if (learner_.is_at_presented_place()) screen["presented"] = true;
  }

  void restore_state(const nlohmann::json& screen) override { restores_presented_ = screen.contains("presented"); }

  std::optional<double> wake_after() const override { return learner_.is_kept() ? backup_s_ : std::optional(retry_s_); }

 private:
  void follow_date() {
    if (today_) learner_.turn_to(today_());
  }

  /// The backup's name stays long enough to be read, however soon the next save succeeds.
  void expire_backup_warning(double seconds) {
    constexpr double kBackupSeconds = 20;
    if (!learner_.backup() || !learner_.saved_since_backup() || view_.presenter.on()) return backup_s_.reset();
    backup_s_ = backup_s_ ? *backup_s_ - seconds : kBackupSeconds;
    if (*backup_s_ > 0) return;
    backup_s_.reset();
    learner_.forget_backup();
  }

  void order_course() {
    outline_ = workspace_.catalog.outline();
    learner_.take_up(outline_);
  }

  UpNext up_next() const { return find_up_next(view_, document(), workspace_.catalog.shelf, learner_, outline_); }

  /// Continues with the chapter's checkpoint if that is all that remains of the chapter.
  void put_off_exercise(const std::string& chapter_id) {
    course::Progress news;
    news.postponed.insert(chapter_id);
    learner_.learn(news);
    const bool is_taken = course::checkpoint_progress_of(learner_.progress(), chapter_id).best_percent >= 0;
    const course::Chapter* chapter = course::find_chapter(workspace_.catalog.shelf.chapters, chapter_id);
    const bool is_studied =
        chapter != nullptr && course::chapter_completion(*chapter, learner_.progress()) == course::Completion::kViewed;
    if (is_studied && !is_taken && !learner_.has_study_plan()) {
      open(UpNext{.checkpoint = chapter_id});
    } else {
      open(up_next());
    }
  }

  /// False at an end that only a presentation has reached.
  bool shows_own_lesson_end() const { return shows_lesson_end(view_, document()) && !learner_.is_at_presented_place(); }

  /// Going on from a lesson's end takes it off the line, also after a jump to there.
  void pass_shown_lesson() {
    if (!shows_own_lesson_end()) return;
    const std::string& lesson = learner_.key_of(document().id(), document().file());
    if (workspace_.catalog.find(lesson) == nullptr) return;
    course::Progress news = course::make_current(learner_.progress(), lesson);
    news.lessons[lesson].ended.insert(learner_.today());
    learner_.learn(news);
  }

  /// True after the last entry of today's plan. The home page then says so, and offers to work ahead.
  bool ends_day(const UpNext& next) const {
    const bool has_ended = shows_lesson_end(view_, document()) || view_.page == Page::kReviews;
    return has_ended && is_beyond_today(next, learner_);
  }

  course::QuickPath quick_path() const {
    return course::quick_path_of(workspace_.catalog.shelf.chapters, learner_.progress());
  }

  /// Saves how far the open lesson has got, also on the path.
  void record(bool went_on) {
    if (does_homework(workspace_.models)) return;  // Neither this nor a presentation is the user's own study.
    if (std::exchange(restores_presented_, false) || view_.presenter.on()) return learner_.overlook(document());
    learner_.follow(document(), went_on);
    if (!shows_own_lesson_end()) return;
    const course::QuickPath path = quick_path();
    const std::string& lesson = learner_.key_of(document().id(), document().file());
    learner_.learn(course::review_weak_topic(learner_.progress(), lesson));
    if (path.following && path.is_ahead(lesson)) learner_.learn(course::pass_path_lesson(lesson));
  }

  void record_fix(const cmd::RecordFix& fix) {
    if (does_homework(workspace_.models) || view_.presenter.on()) return;
    const std::string& lesson = learner_.key_of(document().id(), document().file());
    learner_.learn(course::answer_round(learner_.progress(), lesson, fix.step, {learner_.today(), fix.is_right}));
  }

  void open(const UpNext& target) {
    const course::Next& next = target.next;
    const bool joins = target.path == UpNext::PathChange::kJoin;
    if (target.path != UpNext::PathChange::kNone && quick_path().following != joins)
      learner_.learn(course::set_following_path(learner_.progress(), joins));
    // Otherwise Up next would lead back to a lesson that the learner has left unfinished.
    if (next.kind == course::Next::Kind::kLesson) learner_.learn(course::make_current(learner_.progress(), next.id));
    if (const course::Chapter* path = quick_path().chapter; joins && path != nullptr) {
      view_.reading.chapter = path->id;
      view_.reading.document = next.id;
      view_.reading.followed_link = true;
    }
    if (!target.checkpoint.empty()) {
      const bool returns = view_.shown.page == Page::kCheckpoint && view_.page == Page::kNone;
      return workspace_.run(cmd::OpenCheckpoint{target.checkpoint, /*retry=*/!returns});
    }
    if (target.chapter != nullptr) {
      // The overview comes before a chapter's lessons, and the text after them.
      const bool introduces = target.chapter->is_quick_path() || next.kind == course::Next::Kind::kLesson;
      return workspace_.run(introduces ? open_overview(target.chapter->id) : open_chapter(target.chapter->id));
    }
    if (!target.exercise.empty()) return workspace_.run(cmd::ShowPage{kExercisePage, target.exercise});
    if (target.planned && target.planned->kind == course::PlanEntry::Kind::kReview)
      return workspace_.run(cmd::ShowPage{Page::kReviews, target.planned->id});
    if (target.planned && target.planned->kind == course::PlanEntry::Kind::kMockInterview)
      return workspace_.run(cmd::ShowPage{Page::kInterview, kMockInterviewItem});
    if (const course::PlannedReading* reading = target.planned ? course::find_reading(target.planned->id) : nullptr)
      return open_reading(*reading);
    if (target.planned && target.planned->kind == course::PlanEntry::Kind::kRevisionSheet) {
      workspace_.run(cmd::ExportRevisionSheet{});
      return workspace_.run(cmd::OpenRevisionSheet{});
    }
    if (next.kind == course::Next::Kind::kNothing) return notify("gui.all_done");
    if (next.kind != course::Next::Kind::kCards) return resume(next);
    if (view_.page != Page::kInterview) workspace_.run(cmd::ShowPage{Page::kInterview});
    view_.practise = true;
  }

  /// True if a figure or a search has opened the lesson off its route, where the learner is not studying it.
  bool shows_linked_moment() const {
    const course::Lesson* lesson = document().lesson();
    if (lesson == nullptr || follows_script(document())) return false;
    return learner_.progress_of(*lesson).place.step.in_script;
  }

  /// Continues a lesson or challenge where the learner left it.
  void resume(const course::Next& next) {
    const bool is_open = course::progress_key(document().id(), document().file()) == next.id &&
                         view_.shown.id.empty() && !does_homework(workspace_.models) &&
                         !learner_.is_at_presented_place();
    const bool again = document().at_lesson_end() || shows_linked_moment();
    const bool at_step = is_open && !again && document().session() != nullptr;
    if (at_step || (is_open && document().attempt() != nullptr)) {
      // Do not skip a step that a page has covered.
      const bool covered = std::exchange(view_.page, Page::kNone) != Page::kNone;
      if (at_step && !covered)
        workspace_.run(turns::without_skipping(workspace_.models.get<turns::TurnState>(), view_, cmd::NextStep{}));
      return;
    }
    const CourseEntry* entry = workspace_.catalog.find(next.id);
    if (entry != nullptr) workspace_.try_open(entry->file);  // Opening a lesson restores its place.
  }

  /// Writes a new file in the working directory, as the command line does.
  void export_cards(course::CardsFormat format) {
    const bool anki = format == course::CardsFormat::kAnki;
    const std::string name = std::string("lockstep-cards-") + (view_.chinese() ? "zh" : "en") + (anki ? ".txt" : ".md");
    std::error_code error;
    const std::string path = scenario::free_name(base::path_text(std::filesystem::current_path(error) / name));
    const auto problem = scenario::write_file(path, [&](std::ostream& out) {
      course::write_cards(workspace_.catalog.shelf.topics, format, view_.chinese(), out);
    });
    if (problem) return report(*problem);
    notify_done("gui.cards_taken", shown_path(path));
  }

  /// Lockstep cannot know when the section has been read, so opening it checks it off.
  void open_reading(const course::PlannedReading& reading) {
    const course::Chapter* chapter =
        course::find_chapter(workspace_.catalog.shelf.chapters, std::string(reading.chapter));
    learner_.learn(course::check_off(learner_.progress(), std::string(reading.id), learner_.today()));
    if (chapter == nullptr) return;
    const std::optional<size_t> block = course::block_of(reading, *chapter);
    workspace_.run(open_chapter(chapter->id + "#" + (block ? std::to_string(*block) : "")));
  }

  void export_progress() {
    learner_.keep();  // Include what other windows have saved.
    const std::string folder = picture::folder_of(picture::Place::kDocuments);
    const std::filesystem::path path = scenario::free_name(folder + "/lockstep-progress.json");
    if (const auto problem = course::save_progress(learner_.progress(), path.string())) return report(*problem);
    notify_done("home.progress_exported", saved_message(view_.language, path));
  }

  Learner learner_;
  course::Course outline_;
  UpNext up_next_;
  std::function<course::Day()> today_;
  bool studying_ = false;            ///< the run was played or stepped through since the last frame
  bool restores_presented_ = false;  ///< the window reopens where a presentation has left the lesson
  double retry_s_ = 0;               ///< until the next attempt to save the progress
  std::optional<double> backup_s_;   ///< until the warning about a damaged file goes
};

}  // namespace

std::unique_ptr<Controller> study_controller(Workspace& workspace, const GuiOptions& options) {
  return std::make_unique<StudyController>(workspace, options);
}

}  // namespace lockstep::gui
