#include "course/lesson/step_links.h"

#include <algorithm>
#include <charconv>
#include <memory>
#include <tuple>
#include <utility>
#include <vector>

#include "course/lesson/route.h"
#include "course/lesson/script.h"
#include "i18n/messages.h"
#include "play/run.h"

namespace lockstep::course {
namespace {

/// In format 1, the first entry of `beats` has number 1 in every run.
std::vector<StepPlace> numbered_steps(const Lesson& lesson, bool on_route, std::optional<size_t> variant) {
  if (on_route) return lesson.route.segments.empty() ? std::vector<StepPlace>() : script_steps(lesson);
  std::vector<StepPlace> steps = run_steps(lesson, variant);
  if (lesson.format == 1 && (steps.empty() || steps.front().step != 0)) steps.insert(steps.begin(), {{}, variant, 0});
  return steps;
}

class StepLinkReader {
 public:
  StepLinkReader(const Lesson& lesson, std::map<std::string, std::string> fields, const std::string& name,
                 i18n::Language language)
      : lesson_(lesson),
        fields_(std::move(fields)),
        name_(name),
        language_(language),
        on_route_(!fields_.contains("variant") && !fields_.contains("step") &&
                  (fields_.contains("route") || !lesson.route.segments.empty())),
        has_verdict_(fields_.contains("verdict")),
        variant_(variant_named(lesson, fields_["variant"])),
        steps_(numbered_steps(lesson, on_route_, variant_)) {}

  scenario::Result<LinkedStep> read() {
    if (variant_id(lesson_, variant_) != fields_["variant"]) {
      std::string known;
      for (const Variant& one : lesson_.variants) known += (known.empty() ? "" : ", ") + one.id;
      return problem("web.link.variant", fields_["variant"], known.empty() ? "-" : known);
    }
    if (!fields_["at"].empty() && !lesson_.beats.empty()) return by_id(fields_["at"]);
    return released_positions(lesson_) == nullptr ? by_number(lesson_) : by_released_number();
  }

 private:
  template <class... Values>
  scenario::Problem problem(i18n::Key key, const Values&... values) const {
    return {"", "", i18n::tr(language_, key, name_, values...)};
  }

  /// 0 if it is no number.
  size_t number(const std::string& field) {
    const std::string& text = fields_[field];
    if (text.empty()) return 1;
    size_t value = 0;
    const char* const end = text.data() + text.size();
    return std::from_chars(text.data(), end, value).ptr == end ? value : 0;
  }
  std::string number_field() const { return on_route_ ? "route" : "step"; }

  static bool is_judged_at(const Lesson& lesson, const StepPlace& question, const StepPlace& step) {
    return question.segment == step.segment && question.step <= step.step && !lesson.beats.empty() &&
           step_at(lesson, question).predict;
  }

  /// The link's numbers are those of `lesson`.
  scenario::Result<LinkedStep> by_number(const Lesson& lesson) {
    const std::vector<StepPlace> steps = numbered_steps(lesson, on_route_, variant_named(lesson, fields_["variant"]));
    const size_t last = steps.size() + (on_route_ && !lesson.route.compare.empty() ? 1 : 0);
    const size_t step = number(number_field());
    if (step < 1 || step > last) return problem("web.link.step", fields_[number_field()], last);
    LinkedStep linked = {{steps[std::min(step, steps.size()) - 1]}, {}, step > steps.size()};
    if (!has_verdict_) return linked;
    const size_t asked = number("verdict");
    if (asked < 1 || asked > step || linked.comparison || !is_judged_at(lesson, steps[asked - 1], linked.moment.place))
      return problem("web.link.verdict", fields_["verdict"]);
    linked.verdict = steps[asked - 1].step;
    return linked;
  }

  scenario::Result<LinkedStep> by_released_number() {
    const Lesson frozen = released_lesson(lesson_);
    const scenario::Result<LinkedStep> before = by_number(frozen);
    if (!before || steps_.empty()) return before ? LinkedStep() : before;
    if (before.value().comparison) return end_of_route();
    if (on_route_ && before.value().moment.place.segment) return on_released_route(frozen, before.value());
    return with_verdict({released_moment(lesson_, variant_, before.value().moment.place.step)});
  }

  /// Today's stop at the same event of the same run. Without one, that event after the nearest step before it.
  LinkedStep on_released_route(const Lesson& frozen, const LinkedStep& before) {
    const StepPlace& place = before.moment.place;
    const size_t segment = place.segment.value_or(0);
    const std::optional<size_t> variant =
        variant_named(lesson_, variant_id(frozen, frozen.route.segments[segment].variant));
    const trace::Trace run = play::play_to_end(scenario_of(lesson_, variant));
    const Script then = compile_segment(std::make_shared<const Lesson>(frozen), segment, run);
    const auto linked = std::find_if(then.stops.begin(), then.stops.end(), [&](const ScriptStop& stop) {
      if (before.verdict) return stop.verdict && then.steps[*stop.verdict].place.step == before.verdict;
      return stop.narrates && then.steps[stop.step].place.step == place.step;
    });
    const int64_t event = linked == then.stops.end() ? trace::kNoEvent : linked->at;
    const std::string& id = released_positions(lesson_)->route.at(number("route") - 1).step;

    std::optional<LinkedStep> best;
    std::tuple<int64_t, bool, bool> best_rank;
    for (size_t index = 0; index < lesson_.route.segments.size(); ++index) {
      if (lesson_.route.segments[index].variant != variant) continue;
      const Script now = compile_segment(std::make_shared<const Lesson>(lesson_), index, run);
      for (const ScriptStop& stop : now.stops) {
        const ScriptStep& step = now.steps[stop.step];
        const bool judges = stop.verdict && stop.at == event && (has_verdict_ || !stop.narrates);
        const std::tuple rank = {stop.at, judges == has_verdict_, step.beat.id == id};
        if (!best && stop.at > event && step.place.step == 0 && step.beat.id == id) {  // The run now opens later.
          best = LinkedStep{{step.place, event}};
          best_rank = {event, false, false};
        }
        if (stop.at > event || !(stop.narrates || judges) || (best && rank <= best_rank)) continue;
        best_rank = rank;
        best = {{step.place, stop.at == event ? std::nullopt : std::optional(event)},
                judges ? std::optional(now.steps[stop.verdict.value_or(0)].place.step) : std::nullopt};
      }
    }
    return best ? *best : LinkedStep{moment_in_run(lesson_, variant, run, event, id)};
  }

  /// The number finds the nearest step once this one has been removed.
  scenario::Result<LinkedStep> by_id(const std::string& id) {
    if (id == kComparisonId && on_route_ && !steps_.empty()) return end_of_route();
    std::optional<size_t> index = find_step(lesson_, steps_, id);
    if (!index && fields_.contains(number_field()) && !steps_.empty())
      index = std::clamp<size_t>(number(number_field()), 1, steps_.size()) - 1;
    if (index) return with_verdict({{steps_[*index]}});
    const std::optional<size_t> beat = beat_named(lesson_, id);
    if (beat && !variant_) return LinkedStep{{usual_place(lesson_, *beat)}};
    return problem("web.link.at", id);
  }

  LinkedStep end_of_route() const { return {{steps_.back()}, {}, !lesson_.route.compare.empty()}; }

  /// Numbers change with the lesson, so the verdict is that on the last question before the step.
  LinkedStep with_verdict(LinkedStep linked) const {
    for (const StepPlace& step : steps_) {
      if (has_verdict_ && is_judged_at(lesson_, step, linked.moment.place)) linked.verdict = step.step;
    }
    return linked;
  }

  const Lesson& lesson_;
  std::map<std::string, std::string> fields_;
  const std::string& name_;
  i18n::Language language_;
  bool on_route_;
  bool has_verdict_;
  std::optional<size_t> variant_;
  std::vector<StepPlace> steps_;
};

}  // namespace

size_t linked_number(const Lesson& lesson, const StepPlace& place) {
  const std::vector<StepPlace> steps = numbered_steps(lesson, place.segment.has_value(), place.variant);
  return static_cast<size_t>(std::count_if(steps.begin(), steps.end(), [&](const StepPlace& other) {
    return std::pair(other.segment, other.step) <= std::pair(place.segment, place.step);
  }));
}

std::string step_link_fields(const Lesson& lesson, const LinkedStep& step) {
  const auto at = [&](std::string_view id) { return lesson.format == 1 ? "" : "&at=" + std::string(id); };
  if (step.comparison) return "route=" + std::to_string(step_count(lesson.route) + 1) + at(kComparisonId);
  StepPlace place = step.moment.place;
  std::string fields = place.segment ? "route=" : "step=";
  if (!place.segment && place.variant) fields = "variant=" + variant_id(lesson, place.variant) + "&" + fields;
  fields += std::to_string(linked_number(lesson, place)) + at(step_at(lesson, place).id);
  if (!step.verdict) return fields;
  place.step = *step.verdict;
  return fields + "&verdict=" + std::to_string(linked_number(lesson, place));
}

scenario::Result<LinkedStep> linked_step_of(const Lesson& lesson, std::map<std::string, std::string> fields,
                                            const std::string& name, i18n::Language language) {
  return StepLinkReader(lesson, std::move(fields), name, language).read();
}

}  // namespace lockstep::course
