#include "migration/lesson_format_2.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "migration/lesson.h"

namespace lockstep::migration {
namespace {

/// The elements of an optional list.
std::vector<nlohmann::json*> elements_at(nlohmann::json& object, const char* key) {
  std::vector<nlohmann::json*> elements;
  if (!object.contains(key)) return elements;
  for (nlohmann::json& element : object.at(key)) elements.push_back(&element);
  return elements;
}

/// Removes each {/pointer=number}, whose pointer the learner does not read.
std::string without_stated_numbers(std::string text) {
  size_t begin = text.find("{/");
  while (begin != std::string::npos) {
    const size_t end = text.find('}', begin);
    if (end == std::string::npos) break;
    if (text.find('=', begin) < end) {
      text.erase(begin, end + 1 - begin);
    } else {
      ++begin;
    }
    begin = text.find("{/", begin);
  }
  return text;
}

bool says_czxid(const nlohmann::json& step, bool has_literal_braces) {
  const auto text = step.at("text").at("en").get<std::string>();
  return (has_literal_braces ? text : without_stated_numbers(text)).contains("czxid");
}

/// An outcome without a "show" list has that of its step.
void show_czxids(nlohmann::json& step) {
  if (step.contains("show")) step.at("show").push_back("/czxids");
  if (!step.contains("turn")) return;
  for (const char* kind : {"act", "pick"}) {
    for (nlohmann::json* option : elements_at(step.at("turn"), kind)) {
      for (nlohmann::json* outcome : elements_at(*option, "outcomes")) {
        if (outcome->contains("show")) outcome->at("show").push_back("/czxids");
      }
    }
  }
}

void show_mentioned_czxids(nlohmann::json& lesson) {
  const bool has_literal_braces = lesson.value("literal_braces", false);
  for (const nlohmann::json* segment : elements_at(lesson, "segments")) {
    const nlohmann::json& ids = segment->at("steps");
    std::vector<nlohmann::json*> steps = elements_at(lesson, "steps");
    std::erase_if(steps, [&](const auto* step) { return std::count(ids.begin(), ids.end(), step->at("id")) == 0; });
    const auto mentions = [&](const nlohmann::json* step) { return says_czxid(*step, has_literal_braces); };
    if (std::none_of(steps.begin(), steps.end(), mentions)) continue;
    for (nlohmann::json* step : steps) show_czxids(*step);
  }
}

bool is_own_option(const nlohmann::json& option) {
  return !option.contains("do") && !option.contains("patch") && !option.contains("explanation");
}

bool is_fix_option(const nlohmann::json& option) {
  const nlohmann::json outcomes = option.value("outcomes", nlohmann::json::array());
  return std::any_of(outcomes.begin(), outcomes.end(), [](const nlohmann::json& outcome) {
    return outcome.contains("benefit") && !outcome.value("harms", false);
  });
}

bool asks_for_fix(const nlohmann::json& turn) {
  if (!turn.contains("act") || turn.value("seeks_harm", false)) return false;
  const nlohmann::json& options = turn.at("act");
  const auto own = std::find_if(options.begin(), options.end(), is_own_option);
  if (own != options.end()) return is_fix_option(*own);
  return std::any_of(options.begin(), options.end(), is_fix_option);
}

/// `owner` is the lesson or one of its steps.
void remove_unused_hidden_parts(nlohmann::json& owner) {
  if (!owner.contains("stage_hide")) return;
  auto names = owner.at("stage_hide").get<std::vector<std::string>>();
  for (const char* unused : {"session_ids", "code_lines", "sync"}) std::erase(names, unused);
  owner["stage_hide"] = names;
}

}  // namespace

void convert_lesson_format_2(nlohmann::json& lesson) {
  lesson[kLessonFormatKey] = 3;
  show_mentioned_czxids(lesson);
  remove_unused_hidden_parts(lesson);
  for (nlohmann::json& step : lesson.at("steps")) {
    remove_unused_hidden_parts(step);
    if (step.contains("turn") && asks_for_fix(step.at("turn"))) step.at("turn")["seeks_fix"] = true;
  }
}

}  // namespace lockstep::migration
