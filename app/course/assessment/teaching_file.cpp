#include "course/assessment/teaching_file.h"

#include <algorithm>
#include <array>
#include <filesystem>
#include <nlohmann/json.hpp>

#include "course/assessment/hand_in_search.h"
#include "course/lecture/plan_conversion.h"
#include "i18n/messages.h"
#include "migration/assignment.h"
#include "migration/format_version.h"
#include "migration/hand_in.h"
#include "migration/lecture_plan.h"
#include "scenario/reading.h"
#include "scenario/schema.h"

namespace lockstep::assessment {
namespace {

struct TeachingFormat {
  course::FileKind kind;
  const char* version_key;
  int64_t version;
  const char* schema;
  i18n::Key name;
};

constexpr auto kTeachingFormats = std::to_array<TeachingFormat>({
    {course::FileKind::kAssignment, "lockstep_assignment", migration::kAssignmentFormat, "assignment.schema.json",
     "error.file_kind.assignment"},
    {course::FileKind::kHandIn, "lockstep_hand_in", migration::kHandInFormat, "hand-in.schema.json",
     "error.file_kind.hand_in"},
    {course::FileKind::kLecture, "lockstep_lecture", migration::kLecturePlanFormat, "lecture.schema.json",
     "error.file_kind.lecture"},
});

}  // namespace

scenario::Result<nlohmann::json> read_teaching_file(const std::string& path, course::FileKind kind) {
  const auto bytes = scenario::read_file(path);
  if (!bytes) return bytes.problems();
  return parse_teaching_file(bytes.value(), path, kind);
}

scenario::Result<nlohmann::json> parse_teaching_file(const std::string& text, const std::string& path,
                                                     course::FileKind kind) {
  const TeachingFormat& format = *std::find_if(kTeachingFormats.begin(), kTeachingFormats.end(),
                                               [&](const TeachingFormat& one) { return one.kind == kind; });
  const std::string expected = i18n::diagnostic(format.name);
  if (course::is_trace(text)) return course::wrong_kind(path, course::FileKind::kTrace, expected);
  auto content = scenario::parse_json(text, path);
  if (!content) return content;
  const course::FileKind found = course::kind_of(content.value());
  if (found != kind) return course::wrong_kind(path, found, expected);
  const scenario::Place place{path, ""};
  if (const auto newer = migration::newer_format_problem(content.value(), format.version_key, format.version, place))
    return *newer;
  std::vector<scenario::Problem> problems;
  if (kind == course::FileKind::kLecture) problems = lecture::convert_old_plan(content.value(), path);
  if (!problems.empty()) return problems;
  problems = scenario::check_against_schema(content.value(), format.schema, place);
  // A plan's parts are checked when they are read, so that a broken one leaves the others usable.
  if (kind == course::FileKind::kLecture)
    std::erase_if(problems, [](const scenario::Problem& problem) { return problem.pointer.starts_with("/parts/"); });
  if (!problems.empty()) return problems;
  return content;
}

course::FileKind kind_of_file(const std::string& path) {
  std::error_code error;
  if (!std::filesystem::is_regular_file(path, error) ||
      std::filesystem::file_size(path, error) > scenario::kJsonBytesMax)
    return course::FileKind::kOther;
  const auto bytes = scenario::read_file(path);
  if (!bytes) return course::FileKind::kOther;
  const auto content = scenario::parse_json(bytes.value(), path);
  if (content) return course::kind_of(content.value());
  return find_hand_ins(bytes.value(), path) ? course::FileKind::kHandIn : course::FileKind::kOther;
}

i18n::Text text_in_any_language(const nlohmann::json& text) { return scenario::text_from_json(text); }

}  // namespace lockstep::assessment
