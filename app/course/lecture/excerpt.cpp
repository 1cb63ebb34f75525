#include "course/lecture/excerpt.h"

#include <algorithm>
#include <memory>
#include <optional>
#include <vector>

#include "base/nearest.h"
#include "course/lecture/step_notes.h"
#include "course/lesson/places.h"
#include "course/lesson/route.h"
#include "course/lesson/script.h"
#include "i18n/messages.h"
#include "play/run.h"
#include "trace/conditions.h"

namespace lockstep::lecture {
namespace {

/// A step's moment is sought from the step before. This one finds the same event from the start of the run.
course::Moment moment_from_start(const course::Script& run, size_t step) {
  const course::ScriptStep& wanted = run.steps[step];
  course::Moment moment = wanted.beat.moment;
  if (wanted.at == trace::kNoEvent || moment.at_end) return moment;
  const trace::Trace& events = run.runs.front().trace;
  const trace::Snapshot snapshot = events.snapshot(wanted.at);
  moment.until.push_back({"/time_us", scenario::Test::kMin, snapshot.time_us});
  for (size_t earlier = step; earlier-- > 0;) {
    const course::Moment& before = run.steps[earlier].beat.moment;
    if (run.steps[earlier].at == wanted.at && before.at_end) return before;
    if (run.steps[earlier].at == wanted.at && moment.line.empty())
      moment = {.until = moment.until, .client = before.client, .line = before.line, .visit = before.visit};
    for (const scenario::Condition& condition : before.until) {
      if (trace::holds(condition, snapshot, events.lock_path())) moment.until.push_back(condition);
    }
  }
  return moment;
}

/// The last headlines up to `step`, as a list. Those that ask something say nothing about the situation.
i18n::Text recent_headlines(const course::Script& run, size_t step) {
  constexpr size_t kHeadlinesMax = 3;
  i18n::Text list;
  size_t count = 0;
  for (size_t index = step + 1; index-- > 0 && count < kHeadlinesMax;) {
    const course::Beat& told = run.steps[index].beat;
    const bool asks = told.headline.en.ends_with('?');
    const bool has_sliders = told.direction && told.direction->turn && !told.direction->turn->vary.sliders.empty();
    if (told.headline.en.empty() || asks || has_sliders) continue;
    list = {"- " + told.headline.zh + "\n" + list.zh, "- " + told.headline.en + "\n" + list.en};
    ++count;
  }
  return list;
}

/// The picture of the step before `first`, with nothing to answer or do. nullopt if `first` begins its run.
std::optional<course::Beat> situation_before(const course::Lesson& whole, const course::StepPlace& first) {
  const auto lesson = std::make_shared<const course::Lesson>(whole);
  const course::Script run =
      course::compile_run(lesson, first, play::play_to_end(course::scenario_of(whole, first.variant)));
  const auto is_earlier = [&](const course::ScriptStep& step) { return step.place.step < first.step; };
  const auto count = static_cast<size_t>(std::count_if(run.steps.begin(), run.steps.end(), is_earlier));
  if (count == 0) return std::nullopt;
  const course::Beat& before = run.steps[count - 1].beat;
  const i18n::Text headlines = recent_headlines(run, count - 1);
  const i18n::Text& told = before.headline.en.empty() || headlines.en.empty() ? before.text : headlines;
  course::Beat situation;
  situation.id = kSituationId;
  situation.headline = i18n::both("lecture.situation");
  situation.premise = told;
  situation.text = told;
  situation.focus = before.focus;
  situation.moment = moment_from_start(run, count - 1);
  situation.stage_hide = before.stage_hide;
  situation.mentions = before.mentions;
  situation.direction = before.direction;
  if (!situation.direction) return situation;
  situation.direction->turn.reset();
  for (const course::ScriptStep& step : run.steps) {  // The run's first terms apply to all its pictures.
    if (!situation.direction->terms && step.beat.direction) situation.direction->terms = step.beat.direction->terms;
  }
  return situation;
}

course::Route route_of_excerpt(const course::Lesson& whole, const std::vector<course::StepPlace>& steps,
                               const std::optional<course::Beat>& situation) {
  course::Route route;
  std::optional<size_t> current;
  for (const course::StepPlace& place : steps) {
    const course::Segment& source = whole.route.segments[place.segment.value_or(0)];
    if (current != place.segment) route.segments.push_back({source.variant, source.title, source.action, {}, {}});
    current = place.segment;
    route.segments.back().steps.push_back(source.steps[place.step]);
    if (place.step < source.sources.size()) route.segments.back().sources.push_back(source.sources[place.step]);
  }
  course::Segment& opening = route.segments.front();
  opening.action = {};
  if (situation) {
    opening.steps.insert(opening.steps.begin(), *situation);
    opening.sources.insert(opening.sources.begin(), std::nullopt);
  }
  return route;
}

}  // namespace

scenario::Result<StepRange> range_between(const course::Lesson& lesson, const std::string& first,
                                          const std::string& last, const scenario::Place& place) {
  const std::vector<std::string> ids = slide_ids(lesson);
  const auto index_of = [&](const std::string& id) {
    return static_cast<size_t>(std::find(ids.begin(), ids.end(), id) - ids.begin());
  };
  const auto unknown = [&](const char* key, const std::string& id) {
    return place.at(key).problem(i18n::diagnostic("error.script.unknown_step", id, scenario::one_of(ids)));
  };
  const StepRange whole = {0, ids.size() - 1};
  const StepRange range = {first.empty() ? whole.first : index_of(first), last.empty() ? whole.last : index_of(last)};
  if (range.first == ids.size()) return unknown("from", first);
  if (range.last == ids.size()) return unknown("to", last);
  if (range.last < range.first) return place.at("to").problem(i18n::diagnostic("lecture.error.range", last, first));
  if (lesson.review && range != whole) return place.problem(i18n::diagnostic("lecture.error.review_range"));
  if (range.first == course::script_steps(lesson).size())
    return place.at("from").problem(i18n::diagnostic("lecture.warning.comparison"));
  return range;
}

StepRange presentable_range(const course::Lesson& lesson, StepRange range) {
  const std::vector<course::StepPlace> steps = course::script_steps(lesson);
  const auto is_left_out = [&](const course::ComparedRun& side) { return side.segment < steps[range.first].segment; };
  const std::vector<course::ComparedRun>& sides = lesson.route.compare;
  if (std::any_of(sides.begin(), sides.end(), is_left_out)) range.last = std::min(range.last, steps.size() - 1);
  return range;
}

StepRange range_with_answers(const course::Script& script, StepRange range) {
  for (const course::ScriptStop& stop : script.stops) {
    if (stop.verdict && range.contains(*stop.verdict)) range.last = std::max(range.last, stop.pictured);
  }
  return range;
}

course::Lesson excerpt_of(const course::Lesson& whole, StepRange range, const std::string& address) {
  range = presentable_range(whole, range);
  course::Lesson excerpt = whole;
  excerpt.file = address;
  excerpt.minutes = 0;  // The plan has them.
  std::vector<course::StepPlace> steps = course::script_steps(whole);
  const bool compares = range.last == steps.size();
  if (range.last + 1 < steps.size()) excerpt.summary = excerpt.conditions = excerpt.model_answer = {};
  steps.resize(std::min(range.last + 1, steps.size()));
  steps.erase(steps.begin(), steps.begin() + static_cast<ptrdiff_t>(range.first));
  const std::optional<course::Beat> situation = situation_before(whole, steps.front());

  if (whole.route.segments.empty()) {
    excerpt.variants.clear();  // Their steps are gone.
    excerpt.beats.clear();
    if (situation) excerpt.beats.push_back(*situation);
    for (const course::StepPlace& place : steps) excerpt.beats.push_back(course::step_at(whole, place));
    return excerpt;
  }
  excerpt.route = route_of_excerpt(whole, steps, situation);
  if (compares) excerpt.route.compare = whole.route.compare;
  for (course::ComparedRun& side : excerpt.route.compare) side.segment -= steps.front().segment.value_or(0);
  return excerpt;
}

}  // namespace lockstep::lecture
