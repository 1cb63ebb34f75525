// Where the learner is in the open lesson, on its route or off it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "course/lesson/places.h"
#include "course/study/progress.h"
#include "gui/model/command.h"
#include "gui/model/document.h"

namespace lockstep::gui {

/// As shown: "step `number` of `total`". Steps that the run does not reach are not counted.
struct StepCounter {
  size_t number = 0;
  size_t total = 0;
};
/// Requires a session, as the functions below do. A route's comparison is its last step.
StepCounter step_counter(const Document& document);
/// "Lesson step 2 of 9", or "Question 2 of 6" for a checkpoint's question.
std::string step_text(const Document& document, i18n::Language language);

/// The step's number on the route, or else its index in the lesson.
size_t saved_step(const Document& document);
/// The questions that were never answered, as saved_step() counts: all of the route's, or else those revealed so far.
std::vector<size_t> skipped_questions(const Document& document, const course::LessonProgress& progress);

/// Of a step of the open session (default: the current one).
course::StepPlace shown_place(const Document& document, std::optional<size_t> step = {});
/// False in a run that the learner has selected by hand.
bool follows_script(const Document& document);
/// The command that shows this step of the open lesson, with the questions of its run open.
AnyCommand go_to(const course::Lesson& lesson, const course::StepPlace& place);

/// The segment that follows the one that is shown; nullptr if there is none.
const course::Segment* next_segment(const Document& document);
/// True at the last step of a segment that another segment or the comparison follows.
bool route_goes_on(const Document& document);

/// True if the open lesson is a code review.
bool is_review(const Document& document);
/// What the lesson's own scenario is called beside its variants. In a code review it may be the fixed code.
i18n::Text base_run_title(const course::Lesson& lesson);

}  // namespace lockstep::gui
