#include "gui/path/up_next.h"

#include <algorithm>
#include <string>

#include "course/assessment/checkpoint_lesson.h"
#include "course/assessment/mastery.h"
#include "gui/pages/chapter_navigation.h"

namespace lockstep::gui {
namespace {

course::Next next_lesson(const std::string& id) { return {.kind = course::Next::Kind::kLesson, .id = id}; }

/// The chapter that introduces a lesson that is not started, unless the learner has opened it before.
const course::Chapter* unread_chapter(const View& view, const course::Shelf& shelf, const course::Progress& progress,
                                      const course::Next& next) {
  if (next.kind != course::Next::Kind::kLesson || course::is_started(progress, next.id)) return nullptr;
  const course::Chapter* chapter = course::find_chapter(shelf.chapters, next.id);
  if (chapter == nullptr) return nullptr;
  return view.reading.visited.count(chapter->id) + progress.chapters.count(chapter->id) == 0 ? chapter : nullptr;
}

/// The unfinished lesson of the path that was studied last, unless the learner has gone past it; empty if there is none.
std::string path_lesson_in_progress(const course::QuickPath& path, const course::Progress& progress) {
  std::string last;
  if (!switches().guided_path) return last;
  for (const course::PathLesson& lesson : path.lessons) {
    if (!path.is_ahead(lesson.id) || !course::is_started(progress, lesson.id)) continue;
    if (last.empty() || progress.lessons.at(lesson.id).turn > progress.lessons.at(last).turn) last = lesson.id;
  }
  return last;
}

UpNext checkpoint_up_next(const course::CheckpointStep& step) {
  return step.lesson.empty() ? UpNext{.checkpoint = step.chapter} : UpNext{.next = next_lesson(step.lesson)};
}

}  // namespace

bool shows_lesson_end(const View& view, const Document& document) {
  return view.page == Page::kNone && view.shown.id.empty() && document.at_lesson_end();
}

bool path_checkpoint_is_due(const course::QuickPath& path, const course::Progress& progress) {
  return path.chapter != nullptr && path.next() == nullptr && switches().guided_path &&
         course::checkpoint_progress_of(progress, path.chapter->id).best_percent < 0;
}

UpNext course_start(const course::Shelf& shelf, const Learner& learner, const course::Course& outline) {
  UpNext start = {.path = UpNext::PathChange::kLeave};
  const auto chapter = std::find_if(shelf.chapters.begin(), shelf.chapters.end(),
                                    [](const course::Chapter& one) { return !one.is_quick_path(); });
  if (chapter != shelf.chapters.end()) start.chapter = &*chapter;
  const auto lesson = std::find_if(outline.lessons.begin(), outline.lessons.end(), [&](const course::Stop& one) {
    return !one.optional && !course::is_finished(learner.progress(), one.id);
  });
  if (lesson != outline.lessons.end()) start.next = next_lesson(lesson->id);
  return start;
}

UpNext find_up_next(const View& view, const Document& document, const course::Shelf& shelf, const Learner& learner,
                    const course::Course& outline) {
  if (const auto question = course::parse_question_address(view.shown.id); question && view.page == Page::kNone)
    return {.checkpoint = question->chapter};
  if (!view.follows_routes) return {learner.next(), chapter_up_next(view, document, shelf, learner.next())};
  const course::Progress& progress = learner.progress();
  const course::QuickPath path = course::quick_path_of(shelf.chapters, progress);
  if (path.chapter != nullptr && view.page == Page::kChapter && view.reading.chapter == path.chapter->id) {
    if (path_checkpoint_is_due(path, progress)) return {.checkpoint = path.chapter->id};
    if (path.next() == nullptr) return course_start(shelf, learner, outline);
    return {.next = next_lesson(path.next()->id), .path = UpNext::PathChange::kJoin};
  }
  const bool moves_on =
      switches().guided_path && (view.page == Page::kCheckpoint || learner.next().kind != course::Next::Kind::kCards);
  if (const std::string id = course::lesson_after_mastery(progress, shelf.chapters); moves_on && !id.empty())
    return {.next = next_lesson(id), .chapter = unread_chapter(view, shelf, progress, next_lesson(id))};
  if (const auto step = course::step_after_attempt(progress); !step.chapter.empty()) return checkpoint_up_next(step);
  if (const course::Chapter* origin = chapter_up_next(view, document, shelf, {})) return {.chapter = origin};

  const std::string open = view.page == Page::kNone ? learner.key_of(document.id(), document.file()) : "";
  const bool ended = shows_lesson_end(view, document);
  UpNext result;
  if (path.following) {
    if (path.has(open) && !ended) return {.next = next_lesson(open)};
    if (const std::string id = path_lesson_in_progress(path, progress); view.page == Page::kHome && !id.empty())
      return {.next = next_lesson(id), .path = UpNext::PathChange::kJoin};
    // A look at another lesson keeps the learner on the path. Finishing one and going on from it does not.
    if (!ended || path.has(open) || !course::is_finished(progress, open)) return {.chapter = path.chapter};
    result.path = UpNext::PathChange::kLeave;
  }
  result.next = ended ? course::next_after(open, learner.today(), outline, progress, shelf.topics) : learner.next();
  const bool is_due = result.next.kind == course::Next::Kind::kLesson || result.next.kind == course::Next::Kind::kCards;
  if (is_due && learner.has_study_plan()) return result;  // The plan has no time for chapters and checkpoints.
  const course::CheckpointStep step = is_due ? course::step_after_chapter(progress, shelf.chapters)
                                             : course::step_after_course(progress, shelf.chapters);
  const bool reads_on = view.page == Page::kChapter && view.reading.chapter != step.chapter;
  if (!step.chapter.empty() && !reads_on) {
    UpNext checkpoint = checkpoint_up_next(step);
    checkpoint.path = result.path;
    return checkpoint;
  }
  result.chapter = unread_chapter(view, shelf, progress, result.next);
  if (result.chapter == course::find_chapter(shelf.chapters, open)) result.chapter = nullptr;
  return result;
}

}  // namespace lockstep::gui
