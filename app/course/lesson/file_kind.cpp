#include "course/lesson/file_kind.h"

#include <algorithm>
#include <vector>

#include <nlohmann/json.hpp>

#include "i18n/messages.h"
#include "scenario/schema.h"

namespace lockstep::course {
namespace {

using nlohmann::json;

bool has_any(const json& object, const std::vector<std::string>& names) {
  return std::any_of(names.begin(), names.end(), [&](const std::string& name) { return object.contains(name); });
}

/// A script's steps name what to do ("click"); a scenario's have a list of it ("do").
bool is_script(const json& object) {
  if (!object.contains("steps") || object.contains("clients") || !object.at("steps").is_array()) return false;
  const json& steps = object.at("steps");
  return std::all_of(steps.begin(), steps.end(),
                     [](const json& step) { return step.is_object() && !step.contains("do"); });
}

/// A scenario with one wrong key is a scenario still.
bool resembles_scenario(const json& object) {
  const std::vector<std::string> known = {"clients",   "name",      "seed",       "tick_ms",    "servers",
                                          "lock_path", "lock_data", "resource",   "latency_ms", "resource_latency_ms",
                                          "step_ms",   "steps",     "time_max_ms"};
  if (has_any(object, known)) return true;
  for (const auto& [name, ignored] : object.items()) {
    if (!scenario::nearest(name, known).empty()) return true;
  }
  return false;
}

std::string named(FileKind kind) {
  switch (kind) {
    case FileKind::kLesson: return i18n::diagnostic("error.file_kind.lesson");
    case FileKind::kChallenge: return i18n::diagnostic("error.file_kind.challenge");
    case FileKind::kCards: return i18n::diagnostic("error.file_kind.cards");
    case FileKind::kNote: return i18n::diagnostic("error.file_kind.misconceptions");
    case FileKind::kGlossary: return i18n::diagnostic("error.file_kind.glossary");
    case FileKind::kDrill: return i18n::diagnostic("error.file_kind.drill");
    case FileKind::kSigns: return i18n::diagnostic("error.file_kind.signs");
    case FileKind::kScenario: return i18n::diagnostic("error.file_kind.scenario");
    case FileKind::kTrace: return i18n::diagnostic("error.file_kind.trace");
    case FileKind::kScript: return i18n::diagnostic("error.file_kind.drive_script");
    case FileKind::kAssignment: return i18n::diagnostic("error.file_kind.assignment");
    case FileKind::kHandIn: return i18n::diagnostic("error.file_kind.hand_in");
    case FileKind::kLecture: return i18n::diagnostic("error.file_kind.lecture");
    case FileKind::kOther: return i18n::diagnostic("error.file_kind.other");
  }
  return {};
}

}  // namespace

size_t find_trace_key(const std::string& bytes) {
  const std::string key = "\"lockstep_trace\"";
  for (size_t at = bytes.find(key); at != std::string::npos; at = bytes.find(key, at + 1)) {
    const size_t next = bytes.find_first_not_of(" \t", at + key.size());
    if (next == std::string::npos || bytes[next] == ':') return at;
  }
  return std::string::npos;
}

size_t first_line_end(const std::string& bytes) { return bytes.find('\n', bytes.find_first_not_of(" \t\r\n")); }

bool is_trace(const std::string& bytes) { return find_trace_key(bytes) < first_line_end(bytes); }

FileKind kind_of(const json& value) {
  if (!value.is_object()) return FileKind::kOther;
  if (value.contains("lockstep_trace")) return FileKind::kTrace;
  if (value.contains("lockstep_lesson")) return FileKind::kLesson;
  if (value.contains("lockstep_assignment")) return FileKind::kAssignment;
  if (value.contains("lockstep_hand_in")) return FileKind::kHandIn;
  if (value.contains("lockstep_lecture")) return FileKind::kLecture;
  if (has_any(value, {"topic", "cards"})) return FileKind::kCards;
  if (has_any(value, {"note", "sections"})) return FileKind::kNote;
  if (value.contains("glossary")) return FileKind::kGlossary;
  if (value.contains("signs")) return FileKind::kSigns;
  if (has_any(value, {"drill", "faults", "remedies"}) && !value.contains("clients")) return FileKind::kDrill;
  if (has_any(value, {"goal", "level"}) && !value.contains("beats")) return FileKind::kChallenge;
  if (has_any(value, {"beats", "scenario", "variants", "objectives"})) return FileKind::kLesson;
  if (value.contains("claims") && !value.contains("clients")) return FileKind::kLesson;
  if (is_script(value)) return FileKind::kScript;
  return resembles_scenario(value) ? FileKind::kScenario : FileKind::kOther;
}

scenario::Problem wrong_kind(const std::string& path, FileKind kind, const std::string& expected) {
  return {path, "", i18n::diagnostic("error.value.unexpected", named(kind), expected)};
}

}  // namespace lockstep::course
