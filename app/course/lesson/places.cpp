#include "course/lesson/places.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "recipes/fields.h"

namespace lockstep::course {
namespace {

std::vector<std::string> ids_of_steps(const Lesson& lesson, const std::vector<StepPlace>& steps) {
  std::vector<std::string> ids;
  ids.reserve(steps.size());
  for (const StepPlace& step : steps) ids.push_back(step_at(lesson, step).id);
  return ids;
}

}  // namespace

const Beat& step_at(const Lesson& lesson, const StepPlace& place) {
  return place.segment ? lesson.route.segments[*place.segment].steps[place.step] : lesson.beats[place.step];
}

std::vector<StepPlace> run_steps(const Lesson& lesson, std::optional<size_t> variant) {
  std::vector<StepPlace> steps;
  for (size_t step = 0; step < lesson.beats.size(); ++step) {
    if (is_told(lesson, lesson.beats[step], variant)) steps.push_back({{}, variant, step});
  }
  if (steps.empty() && !lesson.beats.empty()) steps.push_back({{}, variant, 0});
  return steps;
}

std::vector<StepPlace> script_steps(const Lesson& lesson) {
  std::vector<StepPlace> steps;
  for (size_t index = 0; index < lesson.route.segments.size(); ++index) {
    const Segment& segment = lesson.route.segments[index];
    for (size_t step = 0; step < segment.steps.size(); ++step) steps.push_back({index, segment.variant, step});
  }
  return steps.empty() ? run_steps(lesson, std::nullopt) : steps;
}

bool is_in_script(const Lesson& lesson, const StepPlace& place) {
  return place.segment || (lesson.route.segments.empty() && !place.variant);
}

std::vector<StepPlace> steps_around(const Lesson& lesson, const StepPlace& place) {
  return is_in_script(lesson, place) ? script_steps(lesson) : run_steps(lesson, place.variant);
}

std::optional<size_t> find_step(const Lesson& lesson, const std::vector<StepPlace>& steps, const std::string& id) {
  for (size_t index = 0; index < steps.size() && !id.empty(); ++index) {
    if (step_at(lesson, steps[index]).id == id) return index;
  }
  return std::nullopt;
}

StepPlace usual_place(const Lesson& lesson, size_t beat) {
  const Beat& step = lesson.beats[beat];
  const std::vector<StepPlace> script = script_steps(lesson);
  if (const auto found = find_step(lesson, script, step.id)) return script[*found];
  return {{}, step.only_in.empty() ? std::nullopt : variant_named(lesson, step.only_in.front()), beat};
}

std::string saved_id(const Lesson& lesson, const Beat& step) {
  if (!lesson.has_positional_ids) return step.id;
  return std::to_string(hash_of(step.text.en + step.text.zh + (step.predict ? step.predict->ask.en : "")));
}

size_t number_in_run(const Lesson& lesson, const StepPlace& place) {
  const std::vector<StepPlace> steps = steps_around(lesson, place);
  const auto is_earlier = [&](const StepPlace& other) {
    return std::pair(other.segment, other.step) < std::pair(place.segment, place.step);
  };
  return static_cast<size_t>(std::count_if(steps.begin(), steps.end(), is_earlier));
}

StepMark mark_of(const Lesson& lesson, const StepPlace& place) {
  const bool in_script = is_in_script(lesson, place);
  return {saved_id(lesson, step_at(lesson, place)), number_in_run(lesson, place), in_script,
          in_script ? "" : variant_id(lesson, place.variant), ids_of_steps(lesson, steps_around(lesson, place))};
}

StepPlace place_of(const Lesson& lesson, const StepMark& mark) {
  const std::optional<size_t> variant = variant_named(lesson, mark.variant);
  const bool in_script = mark.in_script || variant_id(lesson, variant) != mark.variant;
  const std::vector<StepPlace> steps = in_script ? script_steps(lesson) : run_steps(lesson, variant);
  const auto is_marked = [&](const StepPlace& step) { return saved_id(lesson, step_at(lesson, step)) == mark.id; };
  const StepPlace& by_number = steps[std::min(mark.number, steps.size() - 1)];
  if (is_marked(by_number)) return by_number;
  const auto found = std::find_if(steps.begin(), steps.end(), is_marked);
  return found != steps.end() ? *found : steps[nearest_to_mark(ids_of_steps(lesson, steps), mark)];
}

size_t nearest_to_mark(const std::vector<std::string>& ids, const StepMark& mark) {
  std::vector<std::string> nearest_first = {mark.id};
  for (size_t distance = 0; mark.number < mark.order.size() && distance < mark.order.size(); ++distance) {
    if (distance <= mark.number) nearest_first.push_back(mark.order[mark.number - distance]);
    if (mark.number + distance < mark.order.size()) nearest_first.push_back(mark.order[mark.number + distance]);
  }
  for (const std::string& id : nearest_first) {
    const auto found = std::find(ids.begin(), ids.end(), id);
    if (found != ids.end()) return static_cast<size_t>(found - ids.begin());
  }
  return std::min(mark.number, ids.size() - 1);
}

nlohmann::json mark_to_json(const StepMark& mark) {
  return {{"id", mark.id},
          {"number", mark.number},
          {"in_script", mark.in_script},
          {"variant", mark.variant},
          {"order", mark.order}};
}

StepMark mark_from_json(const nlohmann::json& value) {
  return {value.at("id"), value.at("number"), value.at("in_script"), value.at("variant"),
          value.value("order", std::vector<std::string>())};
}

std::optional<size_t> variant_named(const Lesson& lesson, const std::string& id) {
  const size_t index = index_of(lesson.variants, id);
  return index < lesson.variants.size() ? std::optional(index) : std::nullopt;
}

std::string variant_id(const Lesson& lesson, std::optional<size_t> variant) {
  return variant ? lesson.variants[*variant].id : "";
}

}  // namespace lockstep::course
