#include "course/authoring/route_check.h"

#include <algorithm>
#include <limits>
#include <map>
#include <memory>
#include <string>

#include "base/place.h"
#include "course/lesson/key_difference.h"
#include "course/lesson/route.h"
#include "course/lesson/stops.h"
#include "i18n/messages.h"
#include "play/run.h"
#include "trace/conditions.h"
#include "trace/formats/text.h"

namespace lockstep::course {
namespace {

/// One segment in one complete run.
class SegmentCheck {
 public:
  SegmentCheck(const Lesson& lesson, size_t segment, const trace::Trace& run, std::vector<scenario::Problem>& problems)
      : lesson_(lesson),
        index_(segment),
        segment_(lesson.route.segments[segment]),
        part_(segment_lesson(lesson, segment)),
        evidence_(part_, segment_.variant),
        run_(run),
        problems_(problems) {
    evidence_.read(run, true);
  }

  /// The rules that hold on real servers too. False if a step is missing.
  bool check_reached() {
    for (size_t step = 0; step < segment_.steps.size(); ++step) {
      if (evidence_.beat_at(step)) continue;
      complain(step, i18n::diagnostic("error.check.unreachable", i18n::diagnostic("error.check.condition_not_met")));
      return false;
    }
    for (size_t step = 0; step < segment_.steps.size(); ++step) {
      if (segment_.steps[step].predict) check_question(step);
    }
    for (size_t side = 0; side < lesson_.route.compare.size(); ++side) {
      if (lesson_.route.compare[side].segment == index_) check_side(side);
    }
    return true;
  }

  /// The rules that need exact events. `latest_start_us`: where this run first differs from the earlier ones.
  void check_moments(TimeUs latest_start_us) {
    Evidence plain(std::make_shared<const Lesson>(lesson_), segment_.variant);
    plain.read(run_, true);
    for (size_t step = 0; step < segment_.steps.size(); ++step) {
      const int64_t at = *evidence_.beat_at(step);
      const std::optional<size_t> source = segment_.sources[step];
      if (const auto usual = source ? plain.beat_at(*source) : std::nullopt; usual && *usual != at)
        complain(step, i18n::diagnostic("error.route.moved_step", *source + 1, at + 1, *usual + 1));
      if (const auto early = step_showing_answer(*part_, step, evidence_, run_))
        complain(step, i18n::diagnostic("error.route.answer_shown", *early + 1, evidence_.answer(step)->at + 1));
    }
    const TimeUs start_us = run_.snapshot(*evidence_.beat_at(0)).time_us;
    if (start_us <= latest_start_us) return;
    complain(0,
             i18n::diagnostic("error.route.late_start", trace::time_text(start_us), trace::time_text(latest_start_us)));
  }

 private:
  scenario::Place route() const { return scenario::Place{lesson_.file, ""}.at("route"); }
  void complain(size_t step, const std::string& message) {
    const size_t in_file = lesson_.review && index_ > 0 ? index_ - 1 : index_;  // The listing's segment is generated.
    problems_.push_back(route().at("segments").at(in_file).at("steps").at(step).problem(message));
  }

  void check_question(size_t step) {
    const std::optional<Answer>& answer = evidence_.answer(step);
    if (!answer) return complain(step, i18n::diagnostic("error.check.answer_undetermined"));
    if (answer->at == evidence_.beat_at(step)) complain(step, i18n::diagnostic("error.check.answer_known"));
    const std::vector<Option>& options = segment_.steps[step].predict->options;
    if (std::none_of(options.begin(), options.end(), [&](const Option& one) { return one.value == answer->value; }))
      complain(step, i18n::diagnostic("error.check.answer_not_listed", trace::to_text(answer->value)));
    size_t limit = std::min(step + 1, segment_.steps.size() - 1);
    while (limit + 1 < segment_.steps.size() && !segment_.steps[limit].predict) ++limit;
    const int64_t latest = *evidence_.beat_at(limit);
    if (answer->at > latest)
      complain(step, i18n::diagnostic("error.route.late_answer", answer->at + 1, limit + 1, latest + 1));
  }

  void check_side(size_t side) {
    const ComparedRun& compared = lesson_.route.compare[side];
    const scenario::Place place = route().at("compare").at(side == 0 ? "left" : "right");
    const std::optional<int64_t> event = compared_event(lesson_, compared, run_, true);
    if (!event) return problems_.push_back(place.problem(i18n::diagnostic("error.route.comparison_unreachable")));
    for (const std::string& pointer : placeholders_in(compared.text)) {
      if (trace::value_at(run_.snapshot(*event), run_.lock_path(), pointer) == scenario::Value{})
        problems_.push_back(place.at("text").problem(i18n::diagnostic("error.route.no_value", pointer)));
    }
  }

  const Lesson& lesson_;
  size_t index_;
  const Segment& segment_;
  std::shared_ptr<const Lesson> part_;
  Evidence evidence_;
  const trace::Trace& run_;
  std::vector<scenario::Problem>& problems_;
};

}  // namespace

std::vector<scenario::Problem> check_route(const Lesson& lesson) {
  constexpr TimeUs kAnyTime = std::numeric_limits<TimeUs>::max();
  std::vector<scenario::Problem> problems;
  if (lesson.route.segments.empty()) return problems;
  std::map<std::optional<size_t>, trace::Trace> runs;  // the lesson's own and those of the segments so far
  runs.emplace(std::nullopt, play::play_to_end(lesson.scenario));
  for (size_t index = 0; index < lesson.route.segments.size(); ++index) {
    const std::optional<size_t> variant = lesson.route.segments[index].variant;
    if (runs.count(variant) == 0) runs.emplace(variant, play::play_to_end(scenario_of(lesson, variant)));
    const trace::Trace& run = runs.at(variant);
    TimeUs latest_start_us = runs.size() == 1 ? kAnyTime : 0;
    for (const auto& [other, earlier] : runs) {
      if (other == variant) continue;
      const std::optional<FirstDifference> difference = first_key_difference(earlier, run);
      latest_start_us = std::max(latest_start_us, difference ? difference->time_us : kAnyTime);
    }
    SegmentCheck check(lesson, index, run, problems);
    if (check.check_reached()) check.check_moments(latest_start_us);
  }
  return problems;
}

std::vector<scenario::Problem> check_route_run(const Lesson& lesson, std::optional<size_t> variant,
                                               const trace::Trace& run) {
  std::vector<scenario::Problem> problems;
  for (size_t index = 0; index < lesson.route.segments.size(); ++index) {
    if (lesson.route.segments[index].variant == variant) SegmentCheck(lesson, index, run, problems).check_reached();
  }
  return problems;
}

std::vector<scenario::Problem> check_verdicts(const Lesson& lesson, const Evidence& evidence, const trace::Trace& run) {
  std::vector<scenario::Problem> problems;
  for (size_t step = 0; step < lesson.beats.size(); ++step) {
    const std::optional<size_t> early = step_showing_answer(lesson, step, evidence, run);
    if (!early) continue;
    const scenario::Place place = scenario::Place{lesson.file, ""}.at("beats").at(step).at("predict");
    problems.push_back(
        place.problem(i18n::diagnostic("error.route.answer_shown", *early + 1, evidence.answer(step)->at + 1)));
  }
  return problems;
}

}  // namespace lockstep::course
