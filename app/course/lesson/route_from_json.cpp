#include "course/lesson/route_from_json.h"

#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <utility>

#include "course/lesson/json_reader.h"
#include "course/lesson/reading.h"
#include "course/lesson/route.h"
#include "i18n/messages.h"
#include "scenario/reading.h"
#include "scenario/schema.h"

namespace lockstep::course {
namespace {

bool has_condition(const nlohmann::json& step) {
  return step.contains("until") || step.contains("at_line") || step.contains("at_end");
}

class RouteReader : JsonReader {
 public:
  RouteReader(const Json& root, const Lesson& lesson, const StepReader& read_step)
      : root_(root), lesson_(lesson), read_step_(read_step) {}

  scenario::Result<Route> read() {
    const Json& route = root_.at("route");
    const Place place = Place{lesson_.file, ""}.at("route");
    const Json& segments = route.at("segments");
    for (size_t i = 0; i < segments.size(); ++i) read_segment(segments.at(i), place.at("segments").at(i));
    if (!problems_.empty()) return problems_;
    if (step_count(route_) < 2) complain(place, i18n::diagnostic("error.route.too_short"));
    if (route.contains("compare")) {
      for (const char* side : {"left", "right"}) read_side(route.at("compare").at(side), place.at("compare").at(side));
    } else if (segments.size() > 1) {
      complain(place, i18n::diagnostic("error.route.no_comparison"));
    }
    if (!problems_.empty()) return problems_;
    return std::move(route_);
  }

 private:
  /// The index for a number that counts from 1.
  std::optional<size_t> index_in(const Json& number, size_t count, const Place& place) {
    if (number.is_number() && number >= 1 && number <= count) return number.get<size_t>() - 1;
    complain(place, i18n::diagnostic("error.route.number", number.dump(), count));
    return std::nullopt;
  }

  void read_segment(const Json& value, const Place& place) {
    Segment segment;
    const bool is_first = std::exchange(first_, false);
    if (value.contains("variant")) {
      const auto id = value.at("variant").get<std::string>();
      segment.variant = index_of(lesson_.variants, id);
      if (segment.variant == lesson_.variants.size()) return complain_of_variant(id, place.at("variant"));
    }
    segment.title = scenario::text_from_json(value.at("title"));
    if (value.contains("action")) segment.action = scenario::text_from_json(value.at("action"));
    if (value.contains("action") == is_first) complain(place, i18n::diagnostic("error.route.action"));
    const Json steps = value.value("steps", steps_told_in(segment.variant));
    for (size_t i = 0; i < steps.size(); ++i) add_step(steps.at(i), place.at("steps").at(i), segment);
    if (is_first && !segment.steps.empty() && segment.steps.front().moment != Moment{})
      complain(place.at("steps").at(size_t{0}), i18n::diagnostic("error.lesson.first_step_condition"));
    if (steps.empty()) complain(place, i18n::diagnostic("error.route.no_steps"));
    route_.segments.push_back(std::move(segment));
  }

  void complain_of_variant(const std::string& id, const Place& place) {
    const std::vector<std::string> known = scenario::ids_of(lesson_.variants);
    complain(place, i18n::diagnostic("error.lesson.unknown_variant", id, scenario::one_of(known)));
  }

  Json steps_told_in(std::optional<size_t> variant) const {
    Json numbers = Json::array();
    for (size_t i = 0; i < lesson_.beats.size(); ++i) {
      if (is_told(lesson_, lesson_.beats[i], variant)) numbers.push_back(i + 1);
    }
    return numbers;
  }

  void add_step(const Json& value, const Place& place, Segment& segment) {
    const Json own = value.is_object() ? value : Json{{"step", value}};
    const Json& beats = root_.at("beats");
    Json step = Json::object();
    std::optional<size_t> source;
    if (own.contains("step")) {
      source = index_in(own.at("step"), beats.size(), place);
      if (!source) return;
      step = beats.at(*source);
    }
    if (has_condition(own)) {
      for (const char* key : {"until", "at_line", "at_end"}) step.erase(key);
      source.reset();
    }
    step.update(own);
    if (!step.contains("text")) return complain(place, i18n::diagnostic("error.route.no_text"));
    if (step.contains("predict") && !resolve_question(step, place.at("predict"))) return;
    segment.steps.push_back(read_step_(step, place, scenario_of(lesson_, segment.variant)));
    segment.sources.push_back(source);
  }

  /// Replaces "predict": false or a step number with what it stands for.
  bool resolve_question(Json& step, const Place& place) {
    const Json question = step.at("predict");
    if (question.is_object()) return true;
    step.erase("predict");
    if (question == false) return true;
    const std::optional<size_t> index = index_in(question, lesson_.beats.size(), place);
    if (!index) return false;
    if (!lesson_.beats[*index].predict) {
      complain(place, i18n::diagnostic("error.route.no_question", *index + 1));
      return false;
    }
    step["predict"] = root_.at("beats").at(*index).at("predict");
    return true;
  }

  void read_side(const Json& value, const Place& place) {
    const std::optional<size_t> index = index_in(value.at("segment"), route_.segments.size(), place.at("segment"));
    if (!index) return;
    route_.compare.push_back(compared_run_from_json(value, place, lesson_, route_, *index, read_step_, problems_));
  }

  const Json& root_;
  const Lesson& lesson_;
  const StepReader& read_step_;
  Route route_;
  bool first_ = true;
};

}  // namespace

ComparedRun compared_run_from_json(const nlohmann::json& value, const scenario::Place& place, const Lesson& lesson,
                                   const Route& route, size_t segment, const StepReader& read_step,
                                   std::vector<scenario::Problem>& problems) {
  const Segment& shown = route.segments[segment];
  const scenario::Scenario& played = scenario_of(lesson, shown.variant);
  const Beat step = read_step(value, place, played);
  ComparedRun side = {segment, step.text, {}, value.contains("focus") ? step.focus : shown.steps.back().focus};
  if (has_condition(value)) side.moment = step.moment;
  side.direction = step.direction;
  for (const std::string& pointer : placeholders_in(side.text)) {
    append_problems(problems, check_pointer(played, pointer, place.at("text")));
  }
  return side;
}

scenario::Result<Route> route_from_json(const nlohmann::json& root, const Lesson& lesson, const StepReader& read_step) {
  return RouteReader(root, lesson, read_step).read();
}

}  // namespace lockstep::course
