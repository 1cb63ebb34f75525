#include "gui/route/route_view.h"

#include <algorithm>

#include "course/study/lesson_marks.h"
#include "gui/homework/homework.h"
#include "gui/route/lesson_position.h"
#include "gui/route/route_commands.h"
#include "gui/route/route_comparison.h"
#include "gui/widgets/flow.h"

namespace lockstep::gui {

void draw_step_heading(const Frame& frame) {
  const Ui& ui = frame.ui;
  const Document& document = frame.document;
  const course::Lesson& lesson = *document.lesson();
  paragraph(ui, step_text(document, ui.language), kSmallDim);
  if (!frame.view.follows_routes) return;
  if (const std::optional<size_t> segment = document.segment()) {
    const size_t count = lesson.route.segments.size();
    const std::string& title = lesson.route.segments[*segment].title.in(ui.chinese());
    if (count > 1) paragraph(ui, i18n::tr(ui.language, "route.run", *segment + 1, count, title), kHeadingText);
    if (const auto& why = frame.model<RouteState>().why_simulated)
      paragraph(ui, frame.say("route.simulated_because", {why->in(ui.chinese())}), kSmallDim);
  }
  if (follows_script(document)) return;
  const std::string variant =
      (document.variant() ? lesson.variants[*document.variant()].title : base_run_title(lesson)).in(ui.chinese());
  paragraph(ui, variant, kHeadingText);
  const FlowRun back = {.text = frame.words("route.back"),
                        .style = {.level = Level::kSmall, .ink = {.role = scene::Role::kAccent}},
                        .link = "lesson/route"};
  if (flow(ui, {back}).empty()) return;
  const int32_t studied = course::studied_steps(frame.learner.progress_of(lesson), course::positions_of(lesson));
  frame.ask(cmd::ShowRouteStep{static_cast<size_t>(std::max(0, studied - 1))});
}

std::string continue_text(const Frame& frame) {
  if (!route_goes_on(frame.document)) return frame.words("gui.next");
  const course::Segment* next = next_segment(frame.document);
  return next != nullptr ? next->action.in(frame.ui.chinese()) : frame.words("route.compare");
}

void add_skipped_button(const Frame& frame, ButtonRow& buttons) {
  const course::LessonProgress progress = frame.learner.progress_of(*frame.document.lesson());
  const size_t count = skipped_questions(frame.document, progress).size();
  if (count == 0 || progress.finished || frame.document.lesson()->review || does_homework(*frame.models)) return;
  if (buttons.add({.id = "lesson/skipped",
                   .text = i18n::tr(frame.ui.language, "route.answer_skipped", count),
                   .tooltip = frame.words("route.answer_skipped_tip"),
                   .on = true}))
    frame.ask(cmd::AnswerSkipped{});
}

}  // namespace lockstep::gui
