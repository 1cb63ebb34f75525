#include "course/study/lesson_marks.h"

#include <algorithm>
#include <optional>
#include <string>
#include <vector>

#include "course/study/path.h"

namespace lockstep::course {
namespace {

using IdList = std::vector<StepIds>;

std::optional<int32_t> position_in(const IdList& list, const std::string& step) {
  const auto found = std::find_if(list.begin(), list.end(), [&](const StepIds& one) { return one.step == step; });
  return found == list.end() || step.empty() ? std::nullopt : std::optional(static_cast<int32_t>(found - list.begin()));
}

/// The position in `to` of the step at this position in `from`, or else of the nearest step before it.
std::optional<int32_t> nearest_position(const IdList& from, int32_t position, const IdList& to) {
  for (size_t count = std::min(static_cast<size_t>(position) + 1, from.size()); count > 0; --count) {
    if (const auto found = position_in(to, from[count - 1].step)) return found;
  }
  return std::nullopt;
}

/// The file counts a lesson's segments and its base run separately. The script is the former, if there are any.
bool counts_route(const Positions& positions) { return !positions.route.empty(); }
const IdList& script_of(const Positions& positions) {
  return counts_route(positions) ? positions.route : positions.beats;
}

/// Calls `visit(key, ids)` for each question, with its key in LessonProgress::predictions.
template <class Visit>
void each_question(const Positions& positions, Visit visit) {
  for (size_t i = 0; i < positions.beats.size(); ++i) {
    if (!positions.beats[i].question.empty()) visit(static_cast<int32_t>(i), positions.beats[i]);
  }
  for (size_t i = 0; i < positions.route.size(); ++i) {
    if (!positions.route[i].question.empty()) visit(route_question_key(i), positions.route[i]);
  }
}

LessonMark score_of(const LessonProgress& progress, const Positions& positions, bool on_route) {
  std::vector<int32_t> keys;
  each_question(positions, [&](int32_t key, const StepIds& ids) {
    if ((key >= route_question_key(0)) == on_route && (on_route || ids.in_base_run)) keys.push_back(key);
  });
  const size_t right = correct_predictions(progress, keys);
  return {right == keys.size() ? Completion::kPassed : Completion::kViewed, right, keys.size()};
}

/// In format 1, either the route's questions or those of the base run pass the lesson.
LessonMark score_by_position(const LessonProgress& progress, const Positions& positions) {
  const LessonMark base = score_of(progress, positions, false);
  const LessonMark route = score_of(progress, positions, true);
  const bool by_route = route.questions > 0 && (progress.route_steps > 0 || route.completion == Completion::kPassed);
  return by_route && base.completion != Completion::kPassed ? route : base;
}

LessonPlace current_place(const LessonProgress& saved, const LessonKeys& keys) {
  LessonPlace place = saved.place;
  const Positions& current = keys.current;
  if (const auto found = position_in(place.on_route ? current.route : current.beats, place.id); found && keys.has_ids) {
    place.step = *found;
    return place;
  }
  if (place.version == 0 && !saved.finished) place.step = std::max(0, saved.parts - 1);  // saved by version 0.1.0
  if (keys.released == nullptr) return place;
  const IdList& before = place.on_route ? keys.released->route : keys.released->beats;
  place.on_route = place.on_route || (place.variant.empty() && counts_route(current));
  if (place.step == 0) return place;  // A lesson may have gained steps before its former first one.
  place.step = nearest_position(before, place.step, place.on_route ? current.route : current.beats).value_or(0);
  return place;
}

LessonPlace saved_place(LessonPlace place, const LessonKeys& keys) {
  if (!keys.has_ids) return place;
  const IdList& steps = place.on_route ? keys.current.route : keys.current.beats;
  if (static_cast<size_t>(place.step) < steps.size()) place.id = steps[static_cast<size_t>(place.step)].step;
  if (keys.released == nullptr) return place;
  const IdList& before = place.on_route ? keys.released->route : keys.released->beats;
  place.step = nearest_position(steps, place.step, before).value_or(0);
  return place;
}

}  // namespace

int32_t studied_steps(const LessonProgress& current, const Positions& positions) {
  return counts_route(positions) ? current.route_steps : current.parts;
}

LessonKeys keys_of_lesson(const Lesson& lesson) {
  return {positions_of(lesson), released_positions(lesson), !lesson.has_positional_ids};
}

LessonProgress in_current_positions(const LessonProgress& saved, const LessonKeys& keys) {
  LessonProgress now = saved;
  now.place = current_place(saved, keys);
  if (!keys.has_ids) return now;
  now.predictions.clear();
  now.parts = now.route_steps = 0;
  if (keys.released != nullptr) {
    each_question(*keys.released, [&](int32_t key, const StepIds& ids) {
      if (saved.predictions.contains(key)) now.answers[ids.question] |= saved.predictions.at(key);
    });
    const IdList& route = keys.released->route;
    for (size_t i = 0; i < std::min(static_cast<size_t>(saved.route_steps), route.size()); ++i)
      now.studied.insert(route[i].step);
  }
  each_question(keys.current, [&](int32_t key, const StepIds& ids) {
    if (now.answers.contains(ids.question)) now.predictions[key] = now.answers.at(ids.question);
  });
  // A step that was inserted before the learner's place does not have to be studied.
  int32_t& count = counts_route(keys.current) ? now.route_steps : now.parts;
  for (const std::string& step : now.studied)
    count = std::max(count, position_in(script_of(keys.current), step).value_or(-1) + 1);
  if (now.place.step > 0 && now.place.on_route == counts_route(keys.current))
    count = std::max(count, now.place.step + 1);
  return now;
}

LessonProgress for_saving(const LessonProgress& current, const LessonProgress& saved, const LessonKeys& keys) {
  LessonProgress next = current;
  next.place = current.place.version > saved.place.version ? saved_place(current.place, keys) : saved.place;
  if (keys.has_ids) {
    const IdList& steps = script_of(keys.current);
    const auto count = static_cast<size_t>(studied_steps(current, keys.current));
    for (size_t i = 0; i < std::min(count, steps.size()); ++i) next.studied.insert(steps[i].step);
    each_question(keys.current, [&](int32_t key, const StepIds& ids) {
      if (current.predictions.contains(key)) next.answers[ids.question] |= current.predictions.at(key);
    });
    next.predictions = saved.predictions;
  }
  if (keys.released != nullptr) {
    const IdList& route = keys.released->route;
    next.parts = saved.parts;
    next.route_steps = saved.route_steps;
    for (size_t i = 0; i < route.size(); ++i) {
      if (next.answers.contains(route[i].question))
        next.predictions[route_question_key(i)] |= next.answers.at(route[i].question);
      if (next.studied.contains(route[i].step))
        next.route_steps = std::max(next.route_steps, static_cast<int32_t>(i) + 1);
    }
  }
  next.passed =
      mark_in(saved, keys).completion == Completion::kPassed || mark_in(next, keys).completion == Completion::kPassed;
  return next;
}

bool stays_at_last_step(const LessonProgress& progress, bool has_ids) {
  return !progress.finished && has_ids && progress.place.id.empty();
}

int32_t step_to_continue(const Progress& progress, const std::string& lesson, const LessonKeys& keys) {
  if (!is_started(progress, lesson) || is_finished(progress, lesson)) return 0;
  if (uses_released_course()) return step_reached(progress, lesson);
  const LessonProgress now = in_current_positions(progress.lessons.at(lesson), keys);
  const LessonPlace& place = now.place;
  const IdList& steps = place.on_route ? keys.current.route : keys.current.beats;
  if (steps.empty() || !place.variant.empty()) return 0;
  int32_t count = 0;
  int32_t reached = 1;
  std::optional<int32_t> skipped;
  for (size_t i = 0; i < steps.size(); ++i) {
    if (!place.on_route && !steps[i].in_base_run) continue;
    ++count;
    if (i <= static_cast<size_t>(place.step)) reached = count;
    const int32_t key = place.on_route ? route_question_key(i) : static_cast<int32_t>(i);
    if (!skipped && !steps[i].question.empty() && !now.predictions.contains(key)) skipped = count;
  }
  return reached < count || stays_at_last_step(now, keys.has_ids) ? reached : skipped.value_or(1);
}

LessonMark mark_in(const LessonProgress& saved, const LessonKeys& keys) {
  LessonMark mark = keys.has_ids ? score_of(in_current_positions(saved, keys), keys.current, counts_route(keys.current))
                                 : score_by_position(saved, keys.current);
  const auto is_wrong = [](const auto& answer) { return !answer.second; };
  if (keys.released != nullptr && mark.completion != Completion::kPassed &&
      std::none_of(saved.answers.begin(), saved.answers.end(), is_wrong)) {
    const LessonMark before = score_by_position(saved, *keys.released);
    if (before.completion == Completion::kPassed || saved.answers.empty()) mark = before;
  }
  if (saved.passed) mark.completion = Completion::kPassed;
  if (!saved.finished) mark.completion = Completion::kStarted;
  return mark;
}

}  // namespace lockstep::course
