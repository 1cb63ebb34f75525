#include "gui/model/lesson_position.h"

#include <algorithm>

#include "course/assessment/checkpoint_lesson.h"
#include "course/lesson/route.h"
#include "gui/model/commands/lesson.h"
#include "gui/model/commands/route_commands.h"
#include "i18n/messages.h"
#include "storyboard/shown.h"

namespace lockstep::gui {

StepCounter step_counter(const Document& document) {
  const course::Session& session = *document.session();
  const size_t steps = session.lesson().beats.size();
  StepCounter counter;
  for (size_t step = 0; step < steps; ++step) {
    const bool passed = step <= session.beat();
    const bool counts = passed ? step == session.beat() || session.beat_at(step).has_value()
                               : is_told(session.lesson(), session.lesson().beats[step], session.variant());
    if (counts) ++counter.total;
    if (counts && passed) ++counter.number;
  }
  if (const std::optional<size_t> segment = document.segment()) {
    const course::Route& route = document.lesson()->route;
    counter.number += course::step_number(route, {*segment, 0});
    counter.total += course::step_count(route) - steps + (route.compare.empty() ? 0 : 1);
  }
  return counter;
}

std::string step_text(const Document& document, i18n::Language language) {
  const auto question = course::parse_question_address(document.file());
  if (question && !question->explains)
    return i18n::tr(language, "course.checkpoint.position", question->index + 1, course::kQuestionsPerCheckpoint);
  const StepCounter counter = step_counter(document);
  return i18n::tr(language, "gui.beat", counter.number, counter.total);
}

size_t saved_step(const Document& document) {
  const size_t step = document.session()->beat();
  return document.segment() ? course::step_number(document.lesson()->route, {*document.segment(), step}) : step;
}

std::vector<size_t> skipped_questions(const Document& document, const course::LessonProgress& progress) {
  const course::Lesson& lesson = *document.lesson();
  const std::vector<course::StepPlace> script = course::script_steps(lesson);
  std::vector<size_t> skipped;
  const size_t steps = document.segment() ? script.size() : lesson.beats.size();
  for (size_t saved = 0; saved < steps; ++saved) {
    const course::Beat& step = document.segment() ? course::step_at(lesson, script[saved]) : lesson.beats[saved];
    if (!step.predict || progress.answers.contains(step.predict->id)) continue;
    if (document.segment() || document.session()->quiz(saved).answer) skipped.push_back(saved);
  }
  return skipped;
}

course::StepPlace shown_place(const Document& document, std::optional<size_t> step) {
  return {document.segment(), document.variant(), step.value_or(document.session()->beat())};
}

bool follows_script(const Document& document) {
  return document.session() != nullptr && course::is_in_script(*document.lesson(), shown_place(document));
}

AnyCommand go_to(const course::Lesson& lesson, const course::StepPlace& place) {
  if (place.segment) return cmd::ShowRouteStep{course::step_number(lesson.route, {*place.segment, place.step})};
  return cmd::GoToStep{course::variant_id(lesson, place.variant), place.step};
}

const course::Segment* next_segment(const Document& document) {
  if (!document.segment()) return nullptr;
  const std::vector<course::Segment>& segments = document.lesson()->route.segments;
  return *document.segment() + 1 < segments.size() ? &segments[*document.segment() + 1] : nullptr;
}

bool route_goes_on(const Document& document) {
  return document.segment() && document.session()->at_last() &&
         (next_segment(document) != nullptr || !document.lesson()->route.compare.empty());
}

bool is_review(const Document& document) { return document.lesson() != nullptr && document.lesson()->review; }

i18n::Text base_run_title(const course::Lesson& lesson) {
  const std::vector<course::Segment>& segments = lesson.route.segments;
  const auto last = std::find_if(segments.rbegin(), segments.rend(), [](const auto& one) { return !one.variant; });
  return (lesson.review || storyboard::is_directed(lesson)) && last != segments.rend() ? last->title
                                                                                       : i18n::both("gui.as_it_is");
}

}  // namespace lockstep::gui
