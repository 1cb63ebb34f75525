#include "gui/study/path/up_next.h"

#include <algorithm>
#include <string>

#include "course/assessment/checkpoint_lesson.h"
#include "course/assessment/mastery.h"
#include "gui/study/chapters/chapter_navigation.h"
#include "gui/study/exercise/exercise_view.h"

namespace lockstep::gui {
namespace {

course::Next next_lesson(const std::string& id) { return {.kind = course::Next::Kind::kLesson, .id = id}; }

/// The chapter that introduces a lesson that is not started, unless the learner has opened it before.
const course::Chapter* unread_chapter(const View& view, const course::Shelf& shelf, const course::Progress& progress,
                                      const course::Next& next) {
  if (next.kind != course::Next::Kind::kLesson || course::is_started(progress, next.id)) return nullptr;
  const course::Chapter* chapter = course::find_chapter(shelf.chapters, next.id);
  if (chapter == nullptr) return nullptr;
  // The introduction is not saved as read, but the lesson before this one shows that it was.
  const auto here = std::find(chapter->lessons.begin(), chapter->lessons.end(), next.id);
  const auto is_begun = [&](const std::string& lesson) { return course::is_started(progress, lesson); };
  if (std::any_of(chapter->lessons.begin(), here, is_begun)) return nullptr;
  const bool was_opened = view.reading.visited.contains(chapter->id) || progress.chapters.contains(chapter->id);
  return was_opened ? nullptr : chapter;
}

/// The chapter whose text is still to be read before its exercise or checkpoint.
const course::Chapter* text_before(const View& view, const course::Shelf& shelf, const course::Progress& progress,
                                   const UpNext& next) {
  const std::string& id = next.exercise.empty() ? next.checkpoint : next.exercise;
  if (id.empty() || progress.chapters.contains(id) || view.reading.blocks.contains(id)) return nullptr;
  const bool is_past = progress.postponed.contains(id) || progress.exercise.contains(id) ||
                       !course::checkpoint_progress_of(progress, id).latest.answers.empty();
  return is_past ? nullptr : course::find_chapter(shelf.chapters, id);
}

/// The unfinished lesson of the path that was studied last, unless the learner has gone past it; empty if there is none.
std::string path_lesson_in_progress(const course::QuickPath& path, const course::Progress& progress) {
  std::string last;
  for (const course::PathLesson& lesson : path.lessons) {
    if (!path.is_ahead(lesson.id) || !course::is_started(progress, lesson.id)) continue;
    if (last.empty() || progress.lessons.at(lesson.id).turn > progress.lessons.at(last).turn) last = lesson.id;
  }
  return last;
}

/// The first that is still ahead, apart from the one that has just ended; nullptr at the path's end.
const course::PathLesson* path_lesson_after(const course::QuickPath& path, const std::string& ended) {
  const auto is_next = [&](const course::PathLesson& lesson) { return lesson.id != ended && path.is_ahead(lesson.id); };
  const auto found = std::find_if(path.lessons.begin(), path.lessons.end(), is_next);
  return found == path.lessons.end() ? nullptr : &*found;
}

UpNext checkpoint_up_next(const course::CheckpointStep& step) {
  return step.lesson.empty() ? UpNext{.checkpoint = step.chapter} : UpNext{.next = next_lesson(step.lesson)};
}

UpNext next_on_path(const course::QuickPath& path, const course::Shelf& shelf, const Learner& learner,
                    const course::Course& outline) {
  if (path_checkpoint_is_due(path, learner.progress())) return {.checkpoint = path.chapter->id};
  if (path.next() == nullptr) return course_start(shelf, learner, outline);
  return {.next = next_lesson(path.next()->id), .path = UpNext::PathChange::kJoin};
}

/// The lesson that was studied last, if the learner is in the middle of it.
std::optional<UpNext> lesson_in_progress(const course::Course& outline, const course::Progress& progress) {
  const std::string last = course::last_studied(progress);
  if (course::index_of(outline.lessons, last) == outline.lessons.size() || course::last_ended(progress, last))
    return std::nullopt;
  if (!course::is_started(progress, last) || progress.checked_off.contains(last)) return std::nullopt;
  return UpNext{.next = next_lesson(last)};
}

/// `ended`: the lesson whose end is on the stage, if any.
std::optional<UpNext> next_of_today(const Learner& learner, const std::string& ended) {
  for (const course::PlanEntry& entry : learner.planned_today().entries) {
    if (entry.done || (!ended.empty() && entry.id == ended)) continue;
    UpNext next = up_next_at(entry);
    if (next.next.cards > 0) {
      const auto& cards = learner.progress().cards;
      for (const std::string& card : entry.cards) {
        const bool is_answered = cards.contains(card) && cards.at(card).contains(learner.today());
        if (is_answered) --next.next.cards;
      }
    }
    return next;
  }
  return std::nullopt;
}

/// Along today's plan, or else along the course's line. Nothing at the end of either.
std::optional<UpNext> next_in_line(const course::Shelf& shelf, const Learner& learner, const course::Course& outline,
                                   const std::string& ended) {
  if (auto begun = lesson_in_progress(outline, learner.progress()); begun && ended.empty()) return begun;
  if (learner.has_study_plan()) return next_of_today(learner, ended);
  course::Progress after;
  if (!ended.empty()) {
    after = course::merged(learner.progress(), course::make_current(learner.progress(), ended));
    after.lessons[ended].ended.insert(learner.today());
  }
  const std::vector<course::LineStop> stops = stops_ahead(shelf, ended.empty() ? learner.progress() : after);
  if (stops.empty()) return std::nullopt;
  return up_next_at(stops.front());
}

/// Cards, the remaining lessons and challenges. A lesson with skipped questions returns once a day.
course::Next next_after_line(const course::Shelf& shelf, const Learner& learner, const course::Course& outline,
                             const std::string& ended) {
  course::Progress progress = learner.progress();
  for (auto& [id, lesson] : progress.lessons) {
    if (!lesson.finished && lesson.ended.contains(learner.today())) lesson.finished = learner.today();
  }
  if (ended.empty()) return course::next_for(learner.today(), outline, progress, shelf.topics);
  return course::next_after(ended, learner.today(), outline, progress, shelf.topics);
}

/// What the latest checkpoint leads to, if the learner has studied nothing else since.
std::optional<UpNext> next_after_checkpoint(const View& view, const course::Shelf& shelf, const Learner& learner) {
  const course::Progress& progress = learner.progress();
  const std::string id = course::lesson_after_mastery(progress, shelf.chapters);
  if (!id.empty()) {
    // That lesson is on the line, but an exercise or a checkpoint may come before it.
    UpNext next = up_next_at(stops_ahead(shelf, progress).front());
    next.chapter = unread_chapter(view, shelf, progress, next.next);
    return next;
  }
  const course::CheckpointStep step = course::step_after_attempt(progress);
  if (step.chapter.empty()) return std::nullopt;
  return checkpoint_up_next(step);
}

/// Off the 30-minute path. `open` is the lesson on the stage, if any, and `ended` says that its end is shown.
UpNext next_in_course(const View& view, const course::Shelf& shelf, const Learner& learner,
                      const course::Course& outline, const std::string& open, bool ended) {
  const course::Progress& progress = learner.progress();
  const bool follows_plan = learner.has_study_plan();
  const std::string ended_lesson = ended ? open : "";
  if (std::optional<UpNext> next = next_in_line(shelf, learner, outline, ended_lesson)) {
    if (const course::Chapter* text = text_before(view, shelf, progress, *next)) return {.chapter = text};
    if (!follows_plan) next->chapter = unread_chapter(view, shelf, progress, next->next);
    return *next;
  }

  course::Next next;
  if (!follows_plan) {
    next = next_after_line(shelf, learner, outline, ended_lesson);
  } else if (ended) {
    next = course::next_after(open, learner.today(), outline, progress, shelf.topics);
  } else {
    next = learner.next();
  }
  const bool is_due = next.kind == course::Next::Kind::kLesson || next.kind == course::Next::Kind::kCards;
  if (is_due && follows_plan) return {.next = next};  // The plan has no time for chapters and checkpoints.
  const course::CheckpointStep step = is_due ? course::step_after_chapter(progress, shelf.chapters)
                                             : course::step_after_course(progress, shelf.chapters);
  const bool reads_on = view.shows_chapter() && view.reading.chapter != step.chapter;
  if (!step.chapter.empty() && !reads_on) return checkpoint_up_next(step);
  return {.next = next, .chapter = unread_chapter(view, shelf, progress, next)};
}

}  // namespace

std::vector<course::LineStop> stops_ahead(const course::Shelf& shelf, const course::Progress& progress) {
  std::vector<course::LineStop> stops = course::line_ahead(shelf.chapters, progress);
  std::erase_if(stops,
                [](const auto& stop) { return stop.kind == course::LineStop::Kind::kExercise && !exercise_can_run(); });
  return stops;
}

UpNext up_next_at(const course::LineStop& stop) {
  if (stop.kind == course::LineStop::Kind::kLesson) return {next_lesson(stop.id)};
  return stop.kind == course::LineStop::Kind::kExercise ? UpNext{.exercise = stop.id} : UpNext{.checkpoint = stop.id};
}

UpNext up_next_at(const course::PlanEntry& entry) {
  UpNext result = {.planned = entry};
  if (entry.kind == course::PlanEntry::Kind::kLesson) result.next = next_lesson(entry.id);
  if (entry.kind == course::PlanEntry::Kind::kCards)
    result.next = {.kind = course::Next::Kind::kCards, .cards = static_cast<int32_t>(entry.cards.size())};
  return result;
}

bool shows_only_introduction(const course::Chapter& chapter, const course::Progress& progress) {
  const auto is_ahead = [&](const std::string& lesson) {
    return !chapter.is_optional(lesson) && !course::last_ended(progress, lesson);
  };
  return !progress.chapters.contains(chapter.id) &&
         std::any_of(chapter.lessons.begin(), chapter.lessons.end(), is_ahead) &&
         course::checkpoint_progress_of(progress, chapter.id).latest.answers.empty();
}

bool is_beyond_today(const UpNext& next, const Learner& learner) {
  return learner.has_study_plan() && !next.planned && next.chapter == nullptr && next.checkpoint.empty();
}

bool shows_lesson_end(const View& view, const Document& document) {
  return view.page == Page::kNone && view.shown.id.empty() && document.at_lesson_end();
}

bool path_checkpoint_is_due(const course::QuickPath& path, const course::Progress& progress) {
  return path.chapter != nullptr && path.next() == nullptr &&
         course::checkpoint_progress_of(progress, path.chapter->id).best_percent < 0;
}

bool path_needs_review(const course::QuickPath& path, const course::Progress& progress) {
  return path.chapter != nullptr && !path_checkpoint_is_due(path, progress) &&
         course::step_after_attempt(progress).chapter == path.chapter->id;
}

UpNext course_start(const course::Shelf& shelf, const Learner& learner, const course::Course& outline) {
  UpNext start = {.path = UpNext::PathChange::kLeave};
  const auto chapter = std::find_if(shelf.chapters.begin(), shelf.chapters.end(),
                                    [](const course::Chapter& one) { return !one.is_quick_path(); });
  if (chapter != shelf.chapters.end()) start.chapter = &*chapter;
  const auto lesson = std::find_if(outline.lessons.begin(), outline.lessons.end(), [&](const course::Stop& one) {
    return !one.optional && !course::last_ended(learner.progress(), one.id);
  });
  if (lesson != outline.lessons.end()) start.next = next_lesson(lesson->id);
  return start;
}

UpNext find_up_next(const View& view, const Document& document, const course::Shelf& shelf, const Learner& learner,
                    const course::Course& outline) {
  if (const auto question = course::parse_question_address(view.shown.id); question && view.page == Page::kNone)
    return {.checkpoint = question->chapter};
  const course::Progress& progress = learner.progress();
  if (progress.interview.day == learner.today()) {
    const auto cards = static_cast<int32_t>(learner.cards_today().cards.size());
    if (cards > 0) return {.next = {.kind = course::Next::Kind::kCards, .cards = cards}};
    if (view.page == Page::kHome || view.page == Page::kInterview)
      return up_next_at(course::PlanEntry{.kind = course::PlanEntry::Kind::kRevisionSheet});
  }
  const course::QuickPath path = course::quick_path_of(shelf.chapters, progress);
  if (path.chapter != nullptr && view.shows_chapter() && view.reading.chapter == path.chapter->id) {
    if (path_needs_review(path, progress)) return checkpoint_up_next(course::step_after_attempt(progress));
    return next_on_path(path, shelf, learner, outline);
  }
  const bool follows_plan = learner.has_study_plan();
  if (const auto next = next_after_checkpoint(view, shelf, learner); next && !follows_plan) return *next;

  const std::string open = view.page == Page::kNone ? learner.key_of(document.id(), document.file()) : "";
  const bool ended = shows_lesson_end(view, document);
  const bool follows_path = path.following && !follows_plan;
  if (follows_path && ended && path.has(open) && !path_needs_review(path, progress)) {
    if (const course::PathLesson* following = path_lesson_after(path, open))
      return {.next = next_lesson(following->id), .path = UpNext::PathChange::kJoin};
  }
  if (const course::Chapter* origin = path_to_return_to(view, document, shelf)) return {.chapter = origin};
  if (follows_path) {
    if (path.has(open) && !ended) return {.next = next_lesson(open)};
    if (view.page == Page::kHome) {
      const std::string begun = path_lesson_in_progress(path, progress);
      if (!begun.empty()) return {.next = next_lesson(begun), .path = UpNext::PathChange::kJoin};
      return next_on_path(path, shelf, learner, outline);
    }
    // A look at another lesson keeps the learner on the path. Finishing one and going on from it does not.
    const bool is_through = course::last_ended(progress, open).has_value();
    if (!ended || path.has(open) || !is_through) return {.chapter = path.chapter};
  }

  UpNext result = next_in_course(view, shelf, learner, outline, open, ended);
  result.path = follows_path ? UpNext::PathChange::kLeave : UpNext::PathChange::kNone;
  // A learner who is in one of the chapter's lessons needs no introduction to it.
  const bool introduces = result.next.kind == course::Next::Kind::kLesson;
  if (introduces && result.chapter == course::find_chapter(shelf.chapters, open)) result.chapter = nullptr;
  return result;
}

}  // namespace lockstep::gui
