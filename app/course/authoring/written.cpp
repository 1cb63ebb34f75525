#include "course/authoring/written.h"

#include <algorithm>
#include <string_view>
#include <vector>

#include <nlohmann/json.hpp>

namespace lockstep::course {
namespace {

using nlohmann::json;

constexpr size_t kLineMax = 110;

/// What is not among them comes last, by its name.
constexpr std::string_view kOrder[] = {
    "lockstep_lesson", "lockstep_lecture", "lesson", "checkpoint", "step",
    "id",       "title",       "group",  "minutes",  "builds_on", "objectives", "scenario", "name",
    "seed",     "ask",         "recipe", "options",  "answer",    "events",     "why",      "start_ms",
    "servers",  "clients",     "job",    "resource", "label",     "rule",       "initial",  "steps",
    "faults",   "time_max_ms", "claims",   "variants",  "sweeps",     "summary",
    "text",     "focus",       "until",  "when",     "at_line",   "client",     "line",     "visit",
    "after_ms", "do",          "at",     "is",       "not",       "min",        "max",      "same_as",
    "predict",  "op",          "path",   "zh",       "en",        "value",      "patch",    "breaks"};

std::vector<std::string> keys_of(const json& object) {
  std::vector<std::string> keys;
  for (const auto& [key, value] : object.items()) keys.push_back(key);
  const auto rank = [](const std::string& key) { return std::find(std::begin(kOrder), std::end(kOrder), key); };
  std::stable_sort(keys.begin(), keys.end(),
                   [&](const std::string& a, const std::string& b) { return rank(a) < rank(b); });
  return keys;
}

/// `inset` is what stands before it on its line; if it has to be broken, its parts are set in by two more columns.
std::string text_of(const json& value, size_t columns, size_t inset);

/// All parts on one line, or one a line.
std::string enclosed(char open, const std::vector<std::string>& parts, char close, size_t columns, bool broken) {
  std::string text(1, open);
  for (size_t i = 0; i < parts.size(); ++i) {
    text += i == 0 ? "" : ",";
    text += broken ? "\n" + std::string(columns + 2, ' ') : i == 0 ? "" : " ";
    text += parts[i];
  }
  if (broken) text += "\n" + std::string(columns, ' ');
  return text + close;
}

std::vector<std::string> parts_of(const json& value, size_t columns) {
  std::vector<std::string> parts;
  if (value.is_array()) {
    for (const json& one : value) parts.push_back(text_of(one, columns + 2, 0));
    return parts;
  }
  for (const std::string& key : keys_of(value)) {
    const std::string name = json(key).dump() + ": ";
    parts.push_back(name + text_of(value.at(key), columns + 2, name.size()));
  }
  return parts;
}

std::string text_of(const json& value, size_t columns, size_t inset) {
  if (!value.is_structured() || value.empty()) return value.dump();
  const std::vector<std::string> parts = parts_of(value, columns);
  const char open = value.is_array() ? '[' : '{';
  const char close = value.is_array() ? ']' : '}';
  const std::string line = enclosed(open, parts, close, columns, false);
  const bool fits = columns + inset + line.size() <= kLineMax && line.find('\n') == std::string::npos;
  return fits ? line : enclosed(open, parts, close, columns, true);
}

}  // namespace

std::string written(const json& value) { return text_of(value, 0, 0) + "\n"; }

}  // namespace lockstep::course
