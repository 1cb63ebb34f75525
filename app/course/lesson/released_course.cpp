#include "course/lesson/released_course.h"

#include <algorithm>
#include <filesystem>
#include <map>
#include <nlohmann/json.hpp>

#include "base/paths.h"
#include "course/lesson/reading.h"
#include "platform/data_folder.h"
#include "scenario/plain_json.h"
#include "scenario/reading.h"

namespace lockstep::course {
namespace {

std::string released_folder() { return platform::data_folder() + "/assets/migration/course-0.2.0"; }

int32_t& released_course_users() {
  thread_local int32_t users = 0;
  return users;
}

std::vector<StepIds> step_ids_from_json(const nlohmann::json& list) {
  std::vector<StepIds> ids;
  for (const nlohmann::json& entry : list)
    ids.push_back({entry.value("step", ""), entry.value("question", ""), !entry.contains("only_in_variants")});
  return ids;
}

/// nullptr unless the file is a built-in lesson that the table lists.
const Positions* table_entry(const Lesson& lesson) {
  static const std::map<std::string, Positions> kTable = [] {
    std::map<std::string, Positions> table;
    const auto bytes = scenario::read_file(released_folder() + "/positions.json");
    const auto root = scenario::try_parse_json(bytes ? bytes.value() : "");
    if (!root.is_object()) return table;
    for (const auto& [id, entry] : root.items())
      table[id] = {step_ids_from_json(entry.at("beats")), step_ids_from_json(entry.at("route"))};
    return table;
  }();
  const auto found = kTable.find(lesson.id);
  return found == kTable.end() || released_file(lesson.file).empty() ? nullptr : &found->second;
}

}  // namespace

std::string released_file(const std::string& path) {
  namespace fs = std::filesystem;
  std::error_code error;
  const fs::path folder = fs::absolute(path, error).parent_path();
  for (const std::string part : {"", "/reviews"}) {
    if (!fs::equivalent(folder, platform::data_folder() + "/lessons" + part, error)) continue;
    std::string frozen = released_folder() + part + "/" + base::path_text(fs::path(path).filename());
    if (fs::is_regular_file(frozen, error)) return frozen;
  }
  return {};
}

ReleasedCourse::ReleasedCourse() { ++released_course_users(); }
ReleasedCourse::~ReleasedCourse() { --released_course_users(); }

std::string file_in_use(const std::string& path) {
  const std::string frozen = released_course_users() > 0 ? released_file(path) : "";
  return frozen.empty() ? path : frozen;
}

const Positions* released_positions(const Lesson& lesson) {
  return lesson.has_positional_ids ? nullptr : table_entry(lesson);
}

std::optional<size_t> nearest_step(const Lesson& lesson, const std::vector<StepPlace>& steps,
                                   const std::vector<StepIds>& released, size_t position) {
  for (size_t count = std::min(position + 1, released.size()); count > 0; --count) {
    if (const auto found = find_step(lesson, steps, released[count - 1].step)) return found;
  }
  return std::nullopt;
}

Lesson released_lesson(const Lesson& lesson) {
  if (released_positions(lesson) == nullptr) return lesson;
  thread_local Lesson last;  // One link needs it twice, and the file never changes.
  if (const std::string file = released_file(lesson.file); file != last.file) {
    const auto frozen = load_lesson(file);
    if (!frozen) return lesson;
    last = frozen.value();
  }
  return last;
}

}  // namespace lockstep::course
