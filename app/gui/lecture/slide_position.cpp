#include "gui/lecture/slide_position.h"

#include <algorithm>
#include <array>
#include <string_view>

#include "course/lesson/route.h"
#include "gui/model/commands/display.h"
#include "gui/model/commands/lesson.h"
#include "gui/model/commands/presenter.h"
#include "gui/route/lesson_position.h"
#include "gui/route/route_commands.h"
#include "gui/route/route_comparison.h"

namespace lockstep::gui {
namespace {

constexpr std::array<std::string_view, 4> kSlideNames = {"text", "question", "answer", "summary"};  // as Slide
constexpr std::string_view kComparisonSlide = "comparison";

void seek_saved_event(Workspace& workspace, int64_t event) {
  Tape& tape = workspace.document->tape();
  while (tape.trace().size() <= event && tape.grow()) continue;
  tape.seek(std::clamp(event, trace::kNoEvent, tape.trace().size() - 1));
  workspace.after_seek();
}

/// Opens the run that has the step, and returns the number of that run's first step.
size_t open_run_of(Workspace& workspace, const lecture::SavedSlide& slide, bool on_route, size_t step) {
  const course::Lesson& lesson = *workspace.document->lesson();
  const size_t first = on_route ? step - course::position_of(lesson.route, step).step : 0;
  workspace.run(on_route ? AnyCommand(cmd::ShowRouteStep{first}) : AnyCommand(cmd::GoToStep{slide.variant, 0}));
  return first;
}

void restore_question(Document& document, const lecture::SavedSlide& slide, size_t question) {
  course::Session& session = *document.session();
  if (!session.lesson().beats[question].predict) return;
  if (slide.chosen) static_cast<void>(session.choose(question, *slide.chosen));
  while (slide.answered && !session.quiz(question).answer && session.next(document.tape())) continue;
}

}  // namespace

std::vector<const course::Beat*> steps_of(const course::Lesson& lesson, bool on_route) {
  std::vector<const course::Beat*> steps;
  const auto add = [&](const std::vector<course::Beat>& beats) {
    for (const course::Beat& beat : beats) steps.push_back(&beat);
  };
  if (!on_route) add(lesson.beats);
  for (size_t i = 0; on_route && i < lesson.route.segments.size(); ++i) add(lesson.route.segments[i].steps);
  return steps;
}

lecture::SavedSlide current_slide(const Workspace& workspace, const std::string& file) {
  const Document& document = *workspace.document;
  const course::Session* session = document.session();
  lecture::SavedSlide slide = {.file = file, .id = document.id(), .client = workspace.view.chosen};
  if (session == nullptr) {
    slide.event = document.tape().position();
    return slide;
  }
  const size_t first = saved_step(document) - session->beat();
  const auto step_at = [&](size_t beat) {
    return lecture::SavedStep{lecture::step_digest(session->lesson().beats[beat]), first + beat};
  };
  slide.on_route = document.segment().has_value();
  const std::optional<size_t> variant = session->variant();
  if (!slide.on_route && variant) slide.variant = document.lesson()->variants[*variant].id;
  slide.step = step_at(session->beat());
  const std::optional<size_t> verdict = session->verdict();
  if (verdict) slide.verdict = step_at(*verdict);
  const bool compares = workspace.models.get<RouteState>().comparison.has_value();
  slide.shows = compares ? kComparisonSlide : kSlideNames.at(static_cast<size_t>(workspace.view.presenter.slide()));
  const size_t question = verdict.value_or(session->beat());
  if (session->lesson().beats[question].predict) {
    slide.chosen = session->quiz(question).chosen;
    slide.answered = session->quiz(question).answer.has_value();
  }
  return slide;
}

void show_slide(Workspace& workspace, const lecture::SavedSlide& slide) {
  Document& document = *workspace.document;
  if (document.session() == nullptr) return seek_saved_event(workspace, slide.event);
  const course::Lesson& lesson = *document.lesson();
  const bool on_route = slide.on_route && !lesson.route.segments.empty();
  if (slide.shows == kComparisonSlide && !lesson.route.compare.empty()) return workspace.run(cmd::ShowComparison{});
  const std::vector<const course::Beat*> steps = steps_of(lesson, on_route);
  const size_t step = lecture::find_step(steps, slide.step);
  const size_t first = open_run_of(workspace, slide, on_route, step);
  const size_t question = slide.verdict ? std::clamp(lecture::find_step(steps, *slide.verdict), first, step) : step;
  restore_question(document, slide, question - first);
  workspace.run(cmd::SkipToStep{step - first});
  if (slide.verdict && document.session()->verdict() != question - first)
    workspace.run(cmd::SkipToVerdict{question - first});
  if (document.number_of(slide.client) >= 0) workspace.run(cmd::SelectClient{slide.client});
  const auto name = std::find(kSlideNames.begin(), kSlideNames.end(), slide.shows);
  if (name != kSlideNames.end()) workspace.run(cmd::ShowSlide{static_cast<Slide>(name - kSlideNames.begin())});
}

bool is_on_last_slide(const Workspace& workspace) {
  const Document& document = *workspace.document;
  if (document.session() == nullptr)
    return document.tape().ended() && document.tape().position() + 1 == document.trace().size();
  return workspace.models.get<RouteState>().comparison || workspace.view.presenter.slide() == Slide::kSummary;
}

}  // namespace lockstep::gui
