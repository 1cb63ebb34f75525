#include "migration/lesson.h"

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>
#include <optional>
#include <utility>
#include <vector>

#include "base/nearest.h"
#include "base/place.h"
#include "i18n/messages.h"
#include "migration/lesson_format_2.h"
#include "scenario/schema.h"

namespace lockstep::migration {
namespace {

/// Converts one lesson that has passed the schema of format 1 to format 2.
class LessonConverter {
  using Json = nlohmann::json;
  using Place = scenario::Place;

 public:
  LessonConverter(const Json& lesson, const std::string& file)
      : old_(lesson), beats_(lesson.at("beats")), file_{file, ""}, route_number_(generated_steps(lesson)) {}

  /// The result is valid only if there are no problems().
  Json convert() {
    Json lesson = old_;
    lesson.erase("beats");
    lesson.erase("route");
    lesson[kLessonFormatKey] = 2;
    lesson["positional_ids"] = true;
    lesson["literal_braces"] = true;
    for (size_t index = 0; index < beats_.size(); ++index) add_beat(index);
    assign_beats_to_runs(lesson);
    if (old_.contains("route")) convert_route(old_.at("route"), lesson);
    lesson["steps"] = steps_;
    return lesson;
  }

  const std::vector<scenario::Problem>& problems() const { return problems_; }
  const Origins& origins() const { return origins_; }

 private:
  static constexpr std::array<const char*, 3> kConditionKeys = {"until", "at_line", "at_end"};

  /// A code review's route begins with steps that are not in the file: its line, its fix if it has a bug, and its result.
  static size_t generated_steps(const Json& lesson) {
    if (!lesson.contains("review")) return 0;
    return lesson.at("review").value("faulty_lines", Json::array()).empty() ? 2 : 3;
  }

  static std::string beat_id(size_t index) { return "beat." + std::to_string(index + 1); }
  static std::string segment_id(size_t index) { return "segment-" + std::to_string(index + 1); }

  /// Empty if every run shows the beat.
  Json variants_of(size_t index) const { return beats_.at(index).value("only_in", Json::array()); }
  bool lists_variant(size_t index, const Json& variant) const {
    const Json variants = variants_of(index);
    return std::find(variants.begin(), variants.end(), variant) != variants.end();
  }

  void complain(const Place& place, std::string message) { problems_.push_back(place.problem(std::move(message))); }

  /// The index for a number that counts from 1.
  std::optional<size_t> index_for(const Json& number, size_t count, const Place& place) {
    if (number.get<size_t>() <= count) return number.get<size_t>() - 1;
    complain(place, i18n::diagnostic("error.route.number", number.dump(), count));
    return std::nullopt;
  }

  /// Notes where a part of the step that is added next comes from. `tail` is a pointer into that step.
  void note_origin(const std::string& tail, const Place& origin) {
    origins_["/steps/" + std::to_string(steps_.size()) + tail] = origin.pointer;
  }

  void add_step(Json step, const std::string& id, const Place& origin) {
    step["id"] = id;
    step.erase("only_in");
    if (step.contains("predict")) step.at("predict").erase("same_because");
    note_origin("", origin);
    steps_.push_back(std::move(step));
  }

  void add_beat(size_t index) {
    const Place place = file_.at("beats").at(index);
    std::vector<std::string> known;
    for (const Json& variant : old_.at("variants")) known.push_back(variant.at("id").get<std::string>());
    const Json variants = variants_of(index);
    for (size_t i = 0; i < variants.size(); ++i) {
      const auto id = variants.at(i).get<std::string>();
      if (std::find(known.begin(), known.end(), id) != known.end()) continue;
      complain(place.at("only_in").at(i),
               i18n::diagnostic("error.lesson.unknown_variant", id, scenario::one_of(known)));
    }
    add_step(beats_.at(index), beat_id(index), place);
  }

  /// If no beat is for the base run, it shows the first one.
  void assign_beats_to_runs(Json& lesson) const {
    for (Json& variant : lesson.at("variants")) variant["inherits_steps"] = true;
    lesson["base_steps"] = Json::array();
    for (size_t index = 0; index < beats_.size(); ++index) {
      if (variants_of(index).empty()) lesson["base_steps"].push_back(beat_id(index));
      for (Json& variant : lesson.at("variants")) {
        if (lists_variant(index, variant.at("id"))) variant["steps"].push_back(beat_id(index));
      }
    }
    if (lesson.at("base_steps").empty()) lesson["base_steps"].push_back(beat_id(0));
  }

  void convert_route(const Json& route, Json& lesson) {
    const Place place = file_.at("route");
    const Json& segments = route.at("segments");
    origins_["/segments"] = place.at("segments").pointer;
    for (size_t index = 0; index < segments.size(); ++index) {
      Json segment = converted_segment(segments.at(index), place.at("segments").at(index));
      segment["id"] = segment_id(index);
      lesson["segments"].push_back(std::move(segment));
    }
    if (!route.contains("compare")) return;
    origins_["/compare"] = place.at("compare").pointer;
    lesson["compare"] = route.at("compare");
    for (const char* side : {"left", "right"}) {
      Json& segment = lesson.at("compare").at(side).at("segment");
      const auto index = index_for(segment, segments.size(), place.at("compare").at(side).at("segment"));
      segment = segment_id(index.value_or(0));
    }
  }

  /// A segment without "steps" has the beats of its run.
  Json usual_steps(const Json& segment) const {
    Json numbers = Json::array();
    for (size_t index = 0; index < beats_.size(); ++index) {
      if (variants_of(index).empty() || lists_variant(index, segment.value("variant", Json())))
        numbers.push_back(index + 1);
    }
    return numbers;
  }

  Json converted_segment(Json segment, const Place& place) {
    const Json entries = segment.value("steps", usual_steps(segment));
    if (entries.empty()) complain(place, i18n::diagnostic("error.route.no_steps"));
    segment["steps"] = Json::array();
    for (size_t i = 0; i < entries.size(); ++i) {
      const Json& entry = entries.at(i);
      const std::string id = "route." + std::to_string(++route_number_);
      add_route_step(entry.is_object() ? entry : Json{{"step", entry}}, id, place.at("steps").at(i));
      segment["steps"].push_back(id);
    }
    return segment;
  }

  /// `entry` is a step of its own, or it replaces some keys of the beat whose number is in "step".
  void add_route_step(const Json& entry, const std::string& id, const Place& place) {
    Json step = Json::object();
    if (entry.contains("step")) {
      const std::optional<size_t> index = index_for(entry.at("step"), beats_.size(), place);
      if (!index) return;
      step = inherited_keys(*index, entry);
    }
    step.update(entry);
    step.erase("step");
    if (!step.contains("text")) complain(place, i18n::diagnostic("error.route.no_text"));
    if (step.contains("predict") && !step.at("predict").is_object()) resolve_question(step, place.at("predict"));
    add_step(std::move(step), id, place);
  }

  Json inherited_keys(size_t index, const Json& entry) {
    Json step = beats_.at(index);
    step.erase("do");  // The beat's actions are already part of every run.
    const auto is_replaced = [&](const char* key) { return entry.contains(key); };
    if (std::any_of(kConditionKeys.begin(), kConditionKeys.end(), is_replaced)) {
      for (const char* key : kConditionKeys) step.erase(key);
    }
    for (const auto& member : step.items()) {
      if (!entry.contains(member.key())) note_origin("/" + member.key(), file_.at("beats").at(index).at(member.key()));
    }
    return step;
  }

  /// Replaces "predict": false, or the number of a beat, with what it stands for.
  void resolve_question(Json& step, const Place& place) {
    const Json number = step.at("predict");
    step.erase("predict");
    if (number.is_boolean()) return;
    const std::optional<size_t> index = index_for(number, beats_.size(), place);
    if (!index) return;
    if (!beats_.at(*index).contains("predict")) {
      complain(place, i18n::diagnostic("error.route.no_question", *index + 1));
      return;
    }
    step["predict"] = beats_.at(*index).at("predict");
    note_origin("/predict", file_.at("beats").at(*index).at("predict"));
  }

  const Json& old_;
  const Json& beats_;
  Place file_;
  size_t route_number_;  // of the last step that was added to the route
  Json steps_ = Json::array();
  Origins origins_;
  std::vector<scenario::Problem> problems_;
};

}  // namespace

scenario::Result<Origins> convert_lesson(nlohmann::json& lesson, const std::string& file) {
  const scenario::Place place{file, ""};
  const nlohmann::json version =
      lesson.is_object() ? lesson.value(kLessonFormatKey, nlohmann::json()) : nlohmann::json();
  if (version.is_number_integer() && version > kLessonFormat) {
    return place.at(kLessonFormatKey)
        .problem(i18n::diagnostic("error.progress.newer_version", version.dump(), kLessonFormat));
  }
  if (version == 2) {
    std::vector<scenario::Problem> problems = scenario::check_against_schema(lesson, "lesson-2.schema.json", place);
    if (!problems.empty()) return problems;
    convert_lesson_format_2(lesson);
    return Origins();
  }
  // A lesson with "steps" has the current format even if its author forgot the version.
  if (!version.is_null() || (lesson.contains("steps") && !lesson.contains("beats"))) return Origins();

  std::vector<scenario::Problem> problems =
      scenario::check_against_schema(lesson, "migration/lesson-1.schema.json", place);
  if (!problems.empty()) return problems;
  LessonConverter converter(lesson, file);
  nlohmann::json converted = converter.convert();
  if (!converter.problems().empty()) return converter.problems();
  convert_lesson_format_2(converted);
  lesson = std::move(converted);
  return converter.origins();
}

std::string original_pointer(const Origins& origins, const std::string& pointer) {
  for (size_t end = pointer.size(); end > 0 && end != std::string::npos; end = pointer.rfind('/', end - 1)) {
    const auto found = origins.find(pointer.substr(0, end));
    if (found != origins.end()) return found->second + pointer.substr(end);
  }
  return pointer;
}

}  // namespace lockstep::migration
