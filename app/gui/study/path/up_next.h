// What cmd::Continue opens: a chapter, the 30-minute path, a stop on the course's line, or an entry of today's plan.
#pragma once

#include <cstdint>
#include <string>

#include "course/catalog/shelf.h"
#include "course/study/course_line.h"
#include "course/study/path.h"
#include "course/study/quick_path.h"
#include "gui/model/learner.h"
#include "gui/model/view.h"

namespace lockstep::gui {

/// The study controller publishes it for each frame.
struct UpNext {
  enum class PathChange : uint8_t { kNone, kJoin, kLeave };

  course::Next next = {};
  const course::Chapter* chapter = nullptr;  ///< opens instead of `next`
  PathChange path = PathChange::kNone;
  std::string checkpoint = {};                    ///< id of the chapter whose checkpoint opens instead of `next`
  std::string exercise = {};                      ///< likewise
  std::optional<course::PlanEntry> planned = {};  ///< the entry of today's plan, which opens if `next` is nothing
};

/// The first that applies: what the open page or the latest checkpoint leads to, the 30-minute path, today's plan or
/// the course's line, and what remains after those.
UpNext find_up_next(const View& view, const Document& document, const course::Shelf& shelf, const Learner& learner,
                    const course::Course& outline);

/// course::line_ahead(), without the exercise where that cannot run.
std::vector<course::LineStop> stops_ahead(const course::Shelf& shelf, const course::Progress& progress);
UpNext up_next_at(const course::LineStop& stop);
UpNext up_next_at(const course::PlanEntry& entry);

/// True if the learner is past the path's last lesson, and has never finished its checkpoint.
bool path_checkpoint_is_due(const course::QuickPath& path, const course::Progress& progress);
/// Whether the latest attempt at the path's checkpoint leads to a lesson or to another attempt.
bool path_needs_review(const course::QuickPath& path, const course::Progress& progress);

/// Where leaving the 30-minute path leads: chapter 1, and then the first unfinished lesson.
UpNext course_start(const course::Shelf& shelf, const Learner& learner, const course::Course& outline);

/// True until the chapter's core lessons are done or its text has been read, because the text has their answers.
bool shows_only_introduction(const course::Chapter& chapter, const course::Progress& progress);

/// True if the learner has a study plan, and nothing is left of it today.
bool is_beyond_today(const UpNext& next, const Learner& learner);

/// True if the stage shows the end of a lesson.
bool shows_lesson_end(const View& view, const Document& document);

}  // namespace lockstep::gui
