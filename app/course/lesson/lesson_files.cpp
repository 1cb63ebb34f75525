#include <algorithm>
#include <filesystem>
#include <system_error>

#include <nlohmann/json.hpp>

#include "base/paths.h"
#include "course/lecture/part_address.h"
#include "course/lesson/file_kind.h"
#include "course/lesson/reading.h"
#include "course/lesson/scenario_claims.h"
#include "i18n/messages.h"
#include "scenario/reading.h"

namespace lockstep::course {

namespace fs = std::filesystem;
using scenario::Problem;
using scenario::Result;

namespace {

Result<Lesson> load_lesson_file(const std::string& path, bool accepts_scenario) {
  const Result<std::string> text = scenario::read_file(path);
  if (!text) return text.problems();
  const std::string expected = i18n::diagnostic("error.file_kind.lesson");
  if (is_trace(text.value())) return wrong_kind(path, FileKind::kTrace, expected);
  const Result<nlohmann::json> parsed = scenario::parse_json(text.value(), path);
  if (!parsed) return parsed.problems();
  const FileKind kind = kind_of(parsed.value());
  if (accepts_scenario && kind == FileKind::kScenario) {
    if (parsed.value().contains("claims")) return scenario_claims_from_json(parsed.value(), path);
    return wrong_kind(path, kind, i18n::diagnostic("course.check.expected"));
  }
  if (kind != FileKind::kLesson) return wrong_kind(path, kind, expected);
  return lesson_from_json(parsed.value(), path);
}

}  // namespace

Result<Lesson> load_lesson(const std::string& path) {
  return lecture::is_part_address(path) ? lecture::lesson_at_address(path) : load_lesson_file(path, false);
}

Result<Lesson> load_claims(const std::string& path) { return load_lesson_file(path, true); }

Result<std::vector<std::string>> lesson_files(const std::string& folder) {
  std::error_code error;
  std::vector<std::string> files;
  for (fs::directory_iterator at(folder, error), end; !error && at != end; at.increment(error)) {
    const std::string name = at->path().filename().string();
    if (name.front() != '.' && at->path().extension() == ".json") files.push_back(base::path_text(at->path()));
  }
  if (error) return Problem{folder, "", i18n::diagnostic("error.file.list", i18n::translate_external(error.message()))};
  if (files.empty()) return Problem{folder, "", i18n::diagnostic("error.course.no_lessons")};
  std::sort(files.begin(), files.end());
  return files;
}

std::string file_of_lesson(const std::string& id, const std::string& beside) {
  for (const std::string& folder : {fs::path(beside).parent_path().string(), scenario::data_folder() + "/lessons"}) {
    const Result<std::vector<std::string>> files = lesson_files(folder.empty() ? "." : folder);
    if (!files) continue;
    for (const std::string& file : files.value()) {
      if (fs::path(file).filename().string().rfind(id, 0) == 0) return file;
    }
  }
  return {};
}

}  // namespace lockstep::course
