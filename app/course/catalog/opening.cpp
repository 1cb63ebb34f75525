#include "course/catalog/opening.h"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <filesystem>
#include <iostream>
#include <sstream>

#include "base/paths.h"
#include "course/assessment/checkpoint_lesson.h"
#include "course/lecture/part_address.h"
#include "course/lesson/file_kind.h"
#include "course/lesson/reading.h"
#include "course/lesson/scenario_claims.h"
#include "i18n/messages.h"
#include "scenario/reading.h"
#include "trace/json.h"

namespace lockstep::course {
namespace {

using scenario::Problem;
using scenario::Result;
using scenario::Scenario;

Result<Opened> open_trace(std::istream& in, const std::string& path) {
  Opened opened;
  Result<trace::Trace> recorded = trace::read_json_lines(in, path, &opened.missing_events);
  if (!recorded) return recorded.problems();
  opened.scenario = recorded.value().header().scenario;
  opened.recorded = std::move(recorded.value());
  return opened;
}

Result<Opened> open_lesson(Result<Lesson> lesson) {
  if (!lesson) return lesson.problems();
  Opened opened;
  opened.file = lesson.value().file;
  opened.lesson = std::make_shared<const Lesson>(std::move(lesson.value()));
  opened.scenario = opened.lesson->scenario;
  return opened;
}

Result<Opened> open_challenge(const nlohmann::json& content, const std::string& path) {
  Result<Challenge> challenge = challenge_from_json(content, path);
  if (!challenge) return challenge.problems();
  Opened opened;
  opened.challenge = std::make_shared<const Challenge>(std::move(challenge.value()));
  opened.scenario = opened.challenge->scenario;
  return opened;
}

Result<Opened> open_drill(const nlohmann::json& content, const std::string& path) {
  Result<Drill> drill = drill_from_json(content, path);
  if (!drill) return drill.problems();
  Opened opened;
  opened.drill = std::make_shared<const Drill>(std::move(drill.value()));
  opened.scenario = opened.drill->scenario;
  return opened;
}

Result<Opened> open_scenario(const nlohmann::json& content, const std::string& path) {
  Result<Lesson> read = scenario_claims_from_json(content, path);
  if (!read) return read.problems();
  Opened opened;
  opened.scenario = std::move(read.value().scenario);
  return opened;
}

Result<Opened> open_json(const std::string& bytes, const std::string& path) {
  if (find_trace_key(bytes) != std::string::npos) {
    return Problem{path, "", i18n::diagnostic("error.trace.reformatted")};
  }
  const Result<nlohmann::json> content = scenario::parse_json(bytes, path);
  if (!content) return content.problems();
  const FileKind kind = kind_of(content.value());
  switch (kind) {
    case FileKind::kLesson: return open_lesson(lesson_from_json(content.value(), path));
    case FileKind::kChallenge: return open_challenge(content.value(), path);
    case FileKind::kDrill: return open_drill(content.value(), path);
    case FileKind::kScenario: return open_scenario(content.value(), path);
    case FileKind::kTrace:
    case FileKind::kCards:
    case FileKind::kNote:
    case FileKind::kGlossary:
    case FileKind::kSigns:
    case FileKind::kScript:
    case FileKind::kAssignment:
    case FileKind::kHandIn:
    case FileKind::kLecture:
    case FileKind::kOther: break;
  }
  return wrong_kind(path, kind, i18n::diagnostic("error.file_kind.playable"));
}

/// Traces are read line by line, since they can be larger than what is read at once.
Result<Opened> open_stream(std::istream& in, const std::string& path) {
  const std::string start = read_start(in);
  in.clear();
  const bool rewound = static_cast<bool>(in.seekg(0));
  if (rewound && is_trace(start)) return open_trace(in, path);
  in.clear();
  Result<std::string> bytes = scenario::read_to_end(in, path);
  if (!bytes) return bytes.problems();
  if (!rewound) bytes.value().insert(0, start);  // A pipe.
  if (!is_trace(start)) return open_json(bytes.value(), path);
  std::istringstream piped(std::move(bytes.value()));
  return open_trace(piped, path);
}

/// Windows has no /dev/stdin, and seeking in its pipes does not fail.
Result<Opened> open_standard_input(const std::string& name) {
  Result<std::string> bytes = scenario::read_to_end(std::cin, name);
  if (!bytes) return bytes.problems();
  std::istringstream in(std::move(bytes.value()));
  Result<Opened> opened = open_stream(in, name);
  if (opened) opened.value().file = name;
  return opened;
}

/// The scenario of a variant, or of a fault.
template <class T>
Result<Scenario> scenario_among(const std::vector<T>& list, const std::string& id, std::string why) {
  const size_t index = index_of(list, id);
  if (index < list.size()) return list[index].scenario;
  why += i18n::diagnostic("error.course.available");
  for (const T& one : list) why += " " + one.id;
  return Problem{"--variant " + id, "", std::move(why)};
}

}  // namespace

std::string read_start(std::istream& in) {
  constexpr size_t kBlockBytes = 4096;
  std::string start;
  while (in && start.size() <= scenario::kJsonBytesMax && first_line_end(start) == std::string::npos) {
    const size_t size = start.size();
    start.resize(std::min(2 * size, scenario::kJsonBytesMax) + kBlockBytes);
    in.read(start.data() + size, static_cast<std::streamsize>(start.size() - size));
    start.resize(size + static_cast<size_t>(in.gcount()));
  }
  return start;
}

Result<Opened> open_file(const std::string& path) {
  if (path.starts_with(kCheckpointScheme)) return open_lesson(checkpoint_lesson(path));
  if (lecture::is_part_address(path)) return open_lesson(load_lesson(path));
  const bool standard = path == "-";
  const std::string name = standard ? "standard input" : path;
  if (standard && base::kWindowsPaths) return open_standard_input(name);
  Result<std::ifstream> in = scenario::open_input(standard ? "/dev/stdin" : path);
  if (!in) return in.problems();
  Result<Opened> opened = open_stream(in.value(), name);
  if (opened) opened.value().file = name;
  return opened;
}

Result<Scenario> scenario_of(const Opened& opened, const std::string& variant) {
  if (variant.empty()) return opened.scenario;
  if (opened.lesson)
    return scenario_among(opened.lesson->variants, variant, i18n::diagnostic("error.course.unknown_variant"));
  if (opened.drill) return scenario_among(opened.drill->faults, variant, i18n::diagnostic("error.drill.unknown_fault"));
  return Problem{"--variant " + variant, "", i18n::diagnostic("error.course.no_variants", opened.file)};
}

bool is_built_in_lesson(const std::string& path) {
  std::error_code error;
  const std::filesystem::path folder = std::filesystem::canonical(path, error).parent_path();
  return !error && std::filesystem::equivalent(folder, scenario::data_folder() + "/lessons", error);
}

}  // namespace lockstep::course
