#include "migration/resume.h"

#include <algorithm>
#include <filesystem>
#include <nlohmann/json.hpp>
#include <optional>
#include <vector>

#include "base/paths.h"
#include "migration/cards.h"
#include "migration/interview.h"
#include "migration/positions.h"
#include "migration/step_mark.h"
#include "scenario/value_json.h"

namespace lockstep::migration {
namespace {

/// nullopt unless it is an integer from 0 that is less than `end`.
std::optional<size_t> saved_position(const nlohmann::json& number, size_t end) {
  if (!number.is_number_integer() || number.get<size_t>() >= end) return std::nullopt;
  return number.get<size_t>();
}

/// Null if the step has no such option.
nlohmann::json answer_at_position(const nlohmann::json& option, const StepLayout& step) {
  const std::optional<size_t> position = saved_position(option, step.answers.size());
  if (!position) return nullptr;
  return {{"question", step.question}, {"value", scenario::value_to_json(step.answers[*position])}};
}

nlohmann::json slider_settings_at(const nlohmann::json& history, const StepLayout& step) {
  nlohmann::json settings = nlohmann::json::array();
  for (const nlohmann::json& positions : history) {
    if (positions.size() != step.sliders.size()) continue;
    nlohmann::json setting = nlohmann::json::object();
    for (size_t i = 0; i < step.sliders.size(); ++i) {
      const SliderLayout& slider = step.sliders[i];
      if (const std::optional<size_t> position = saved_position(positions.at(i), slider.values.size()))
        setting[slider.id] = scenario::value_to_json(slider.values[*position]);
    }
    if (!setting.empty()) settings.push_back(std::move(setting));
  }
  return settings;
}

}  // namespace

void convert_resume_parts(nlohmann::json& parts) {
  const auto member = [&](const char* pointer) {
    const nlohmann::json::json_pointer path(pointer);
    return parts.contains(path) ? &parts.at(path) : nullptr;
  };
  for (const char* pointer : {"/page~1interview/practice/cards", "/page~1interview/practice/weak", "/screen/view/item",
                              "/screen/view/sought", "/screen/shown/id", "/screen/moment"}) {
    if (nlohmann::json* ids = member(pointer)) convert_card_ids(*ids);
  }
  if (nlohmann::json* practice = member("/page~1interview/practice")) convert_open_practice(*practice);
  if (nlohmann::json* interview = member("/page~1interview/mock/interview")) convert_open_interview(*interview);
  if (nlohmann::json* review = member("/page~1reviews")) convert_open_review(*review);
}

void convert_lesson_place(nlohmann::json& place, const LessonLayout& lesson) {
  if (place.at("step").contains("order")) return;
  const StepLayout& step = lesson.step(place.at("step").at("id"));
  convert_step_mark(place.at("step"), lesson);
  if (place.contains("sliders")) place["sliders"] = slider_settings_at(place.at("sliders"), step);
  if (place.contains("outcome")) {
    const std::optional<size_t> option = saved_position(place.at("outcome"), step.options.size());
    place["outcome"] = option ? step.options[*option] : "";
  }
  if (!place.contains("questions")) return;
  for (nlohmann::json& question : place.at("questions")) {
    const StepLayout& asking = lesson.step(question.at("step").at("id"));
    question["answer"] = answer_at_position(question.value("option", nlohmann::json()), asking);
    question.erase("option");
  }
}

void convert_open_answers(nlohmann::json& answers, const LessonLayout& lesson) {
  for (const auto& [step, answer] : answers.items()) {
    if (answer.is_number()) answer = answer_at_position(answer, lesson.step(step));
  }
}

nlohmann::json screen_in_settings(const nlohmann::json& settings,
                                  const std::function<bool(const std::string& file)>& is_built_in) {
  const auto member = [&](const char* name) { return settings.contains(name) ? settings.at(name) : nlohmann::json(); };
  if (!member("file").is_string() || !member("variant").is_string()) return nullptr;
  const std::string file = member("file");
  const std::string variant = member("variant");
  const size_t beat = saved_position(member("part"), INT32_MAX).value_or(0);
  if (beat == 0 && variant.empty()) return nullptr;

  std::error_code error;
  std::string document = base::normal_path_text(std::filesystem::absolute(file, error));
  std::string step = "beat." + std::to_string(beat + 1);
  bool in_script = false;
  const std::string name = base::path_text(std::filesystem::path(file).filename());
  const auto positions = positions_in_0_2().find(name.substr(0, name.find('-')));
  if (positions != positions_in_0_2().end() && is_built_in(file)) {
    document = positions->first;
    in_script = variant.empty();
    const LessonLayout* lesson = layout_in_0_5(document);
    if (lesson == nullptr) return nullptr;
    step = step_at_position(positions->second.beats, beat, steps_of_run(*lesson, in_script, variant));
  }
  const nlohmann::json mark = {{"id", step}, {"number", beat}, {"in_script", in_script}, {"variant", variant}};
  return {{"document", document}, {"place", {{"step", mark}}}};
}

}  // namespace lockstep::migration
