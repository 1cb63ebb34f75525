#include "migration/lecture_plan.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <variant>

#include "i18n/messages.h"
#include "migration/positions.h"
#include "scenario/schema.h"

namespace lockstep::migration {
namespace {

constexpr const char* kPlanFormatKey = "lockstep_lecture";
constexpr const char* kOldPlanSchema = "migration/lecture-2.schema.json";
constexpr const char* kPlanComparison = "comparison";
/// The releases that read formats 1 and 2 last drew their checkpoints from it.
constexpr const char* kPlanEdition = "0.4.0";

std::vector<std::string> slides_of(std::vector<std::string> steps, const LessonLayout& lesson) {
  if (lesson.has_comparison) steps.emplace_back(kPlanComparison);
  return steps;
}

/// Empty unless version 0.2.0 had the lesson.
std::vector<PositionIds> route_in_0_2(const std::string& lesson_id) {
  const auto found = positions_in_0_2().find(lesson_id);
  return found == positions_in_0_2().end() ? std::vector<PositionIds>() : found->second.route;
}

std::vector<std::string> ids_on_route(const std::vector<PositionIds>& route) {
  std::vector<std::string> ids;
  ids.reserve(route.size());
  for (const PositionIds& position : route) ids.push_back(position.step);
  return ids;
}

/// The id for a number such as "6.1". Any other name is returned unchanged.
std::string lesson_with_number(const std::string& name) {
  for (const auto& [id, lesson] : layouts_in_0_5()) {
    if (lesson.number == name) return id;
  }
  return name;
}

scenario::Result<nlohmann::json> played_option(const nlohmann::json& play, const StepLayout& step,
                                               const scenario::Place& place) {
  const size_t number = play.is_number() ? play.get<size_t>() : 0;
  if (number == 0 || number > step.shown.size() || step.shown[number - 1].empty())
    return place.problem(i18n::diagnostic("lecture.error.play_option", step.shown.size()));
  return nlohmann::json(step.shown[number - 1]);
}

/// A slider's cases were counted from 1.
scenario::Result<nlohmann::json> played_value(int64_t number, const SliderLayout& slider,
                                              const scenario::Place& place) {
  const std::vector<scenario::Value>& values = slider.values;
  if (std::holds_alternative<std::string>(values.front())) {
    if (number < 1 || number > std::ssize(values))
      return place.problem(i18n::diagnostic("lecture.error.play_value", 1, values.size(), 1));
    return nlohmann::json(std::get<std::string>(values[static_cast<size_t>(number - 1)]));
  }
  if (std::find(values.begin(), values.end(), scenario::Value(number)) != values.end()) return nlohmann::json(number);
  const int64_t first = std::get<int64_t>(values.front());
  const int64_t step = values.size() > 1 ? std::get<int64_t>(values[1]) - first : 1;
  return place.problem(i18n::diagnostic("lecture.error.play_value", first, std::get<int64_t>(values.back()), step));
}

scenario::Result<nlohmann::json> played_setting(const nlohmann::json& play, const StepLayout& step,
                                                const scenario::Place& place) {
  if (!play.is_array() || play.size() > step.sliders.size())
    return place.problem(i18n::diagnostic("lecture.error.play_sliders", step.sliders.size()));
  nlohmann::json setting = nlohmann::json::object();
  for (size_t index = 0; index < play.size(); ++index) {
    const auto value = played_value(play[index].get<int64_t>(), step.sliders[index], place.at(index));
    if (!value) return value.problems();
    setting[step.sliders[index].id] = value.value();
  }
  return setting;
}

std::vector<scenario::Problem> convert_plays(nlohmann::json& plays, const StepLayout& step,
                                             const scenario::Place& place) {
  if (step.shown.empty() && step.sliders.empty())
    return {place.problem(i18n::diagnostic("lecture.error.play_nothing"))};
  for (size_t index = 0; index < plays.size(); ++index) {
    const auto play = step.sliders.empty() ? played_option(plays[index], step, place.at(index))
                                           : played_setting(plays[index], step, place.at(index));
    if (!play) return play.problems();
    plays[index] = play.value();
  }
  return {};
}

/// Format 1 counted the slides of version 0.2.0, and format 2 those of 0.5.0.
std::vector<scenario::Problem> convert_lesson_notes(nlohmann::json& notes, const PlanLesson& lesson, int64_t format,
                                                    const scenario::Place& place) {
  const std::vector<std::string> route = ids_on_route(route_in_0_2(lesson.installed_id));
  const bool counts_route = format == 1 && !route.empty();
  const std::vector<std::string> slides = slides_of(counts_route ? route : lesson.layout.script, lesson.layout);
  for (size_t index = 0; index < notes.size(); ++index) {
    nlohmann::json& note = notes[index];
    if (note.at("step").is_number()) {
      const auto number = note.at("step").get<size_t>();
      note["step"] = number <= slides.size() ? slides[number - 1] : std::to_string(number);
    }
    if (!note.contains("play")) continue;
    const std::string id = note.at("step");
    const std::vector<std::string>& script = lesson.layout.script;
    if (id != kPlanComparison && std::find(script.begin(), script.end(), id) == script.end()) {
      note.erase("play");  // It was never played, since the step does not exist.
      continue;
    }
    auto problems = convert_plays(note.at("play"), lesson.layout.step(id), place.at(index).at("play"));
    if (!problems.empty()) return problems;
  }
  return {};
}

std::vector<scenario::Problem> convert_lesson_part(nlohmann::json& part, int64_t format, const PlanSources& sources,
                                                   const scenario::Place& place) {
  part["lesson"] = lesson_with_number(part.at("lesson"));
  if (!part.contains("steps")) return {};
  const scenario::Result<PlanLesson> lesson = sources.lesson(part, place);
  if (!lesson) return lesson.problems();
  return convert_lesson_notes(part.at("steps"), lesson.value(), format, place.at("steps"));
}

std::vector<scenario::Problem> convert_checkpoint_part(nlohmann::json& part, const PlanSources& sources,
                                                       const scenario::Place& place) {
  part["edition"] = kPlanEdition;
  if (!part.contains("steps")) return {};
  const auto questions = sources.checkpoint(part, place);
  if (!questions) return questions.problems();
  for (size_t index = 0; index < part.at("steps").size(); ++index) {
    nlohmann::json& note = part.at("steps")[index];
    const scenario::Place at = place.at("steps").at(index);
    if (note.at("step").is_string() || note.at("step").get<size_t>() > questions.value().size())
      return {at.problem(i18n::diagnostic("lecture.error.question", questions.value().size()))};
    if (note.contains("play")) return {at.at("play").problem(i18n::diagnostic("lecture.error.play_nothing"))};
    note["step"] = questions.value()[note.at("step").get<size_t>() - 1];
  }
  return {};
}

/// The schema of the old formats describes only whole plans.
std::vector<scenario::Problem> old_part_problems(const nlohmann::json& part, const scenario::Place& place) {
  const std::string only_part = "/parts/0";
  const nlohmann::json plan = {
      {kPlanFormatKey, 2}, {"title", "-"}, {"minutes", 1}, {"parts", nlohmann::json::array({part})}};
  std::vector<scenario::Problem> problems = scenario::check_against_schema(plan, kOldPlanSchema, {place.file, ""});
  for (scenario::Problem& problem : problems) {
    if (problem.pointer.starts_with(only_part)) problem.pointer.replace(0, only_part.size(), place.pointer);
  }
  return problems;
}

bool is_old_plan_format(const nlohmann::json& version) { return version == 1 || version == 2; }

}  // namespace

scenario::Result<nlohmann::json> converted_plan_part(nlohmann::json part, const PlanSources& sources,
                                                     const scenario::Place& place) {
  if (!part.contains(kPlanFormatKey) || !is_old_plan_format(part.at(kPlanFormatKey))) return part;
  const auto format = part.at(kPlanFormatKey).get<int64_t>();
  part.erase(kPlanFormatKey);
  std::vector<scenario::Problem> problems = old_part_problems(part, place);
  if (!problems.empty()) return problems;
  if (part.contains("lesson")) {
    problems = convert_lesson_part(part, format, sources, place);
  } else if (part.contains("checkpoint")) {
    problems = convert_checkpoint_part(part, sources, place);
  }
  if (!problems.empty()) return problems;
  return part;
}

std::vector<scenario::Problem> convert_lecture_plan(nlohmann::json& plan, const std::string& file,
                                                    const PlanSources& sources) {
  if (const nlohmann::json version = plan.at(kPlanFormatKey); is_old_plan_format(version)) {
    std::vector<scenario::Problem> problems = scenario::check_against_schema(plan, kOldPlanSchema, {file, ""});
    std::erase_if(problems, [](const scenario::Problem& problem) { return problem.pointer.starts_with("/parts/"); });
    if (!problems.empty()) return problems;
    for (nlohmann::json& part : plan.at("parts")) {
      if (part.is_object()) part[kPlanFormatKey] = version;
    }
    plan[kPlanFormatKey] = kLecturePlanFormat;
  }
  if (!plan.contains("parts") || !plan.at("parts").is_array()) return {};
  for (size_t index = 0; index < plan.at("parts").size(); ++index) {
    nlohmann::json& part = plan.at("parts")[index];
    if (const auto converted = converted_plan_part(part, sources, scenario::Place{file, "/parts"}.at(index)))
      part = converted.value();
  }
  return {};
}

std::optional<FormerStep> former_step(const std::string& lesson_id, const std::string& step_id) {
  const LessonLayout* lesson = layout_in_0_5(lesson_id);
  if (lesson == nullptr) return std::nullopt;
  FormerStep step = {steps_by_distance(slides_of(lesson->script, *lesson), step_id), lesson->step(step_id).question};
  const std::vector<PositionIds> route = route_in_0_2(lesson_id);
  if (step.neighbors.empty()) step.neighbors = steps_by_distance(ids_on_route(route), step_id);
  if (step.neighbors.empty()) return std::nullopt;
  for (const PositionIds& position : route) {
    if (position.step == step_id && step.question.empty()) step.question = position.question;
  }
  return step;
}

}  // namespace lockstep::migration
