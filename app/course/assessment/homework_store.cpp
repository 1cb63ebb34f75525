#include "course/assessment/homework_store.h"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <nlohmann/json.hpp>
#include <ostream>

#include "base/paths.h"
#include "course/assessment/teaching_file.h"
#include "i18n/messages.h"
#include "platform/disk.h"
#include "platform/output.h"
#include "platform/shared_file.h"
#include "recipes/fields.h"
#include "scenario/reading.h"

namespace lockstep::assessment {
namespace {

constexpr const char* kStoredAssignmentName = "/assignment.json";
/// Beside a student's work, this file has the name of earlier work that could not be read.
constexpr const char* kUnreadMarkerSuffix = ".unread";

std::vector<std::string> sorted_entries(const std::string& folder) {
  std::vector<std::string> paths;
  std::error_code error;
  for (std::filesystem::directory_iterator at(folder, error), end; !error && at != end; at.increment(error))
    paths.push_back(base::path_text(at->path()));
  std::sort(paths.begin(), paths.end());
  return paths;
}

/// The marker is written first, so that no crash leaves the work missing without a warning.
std::optional<scenario::Problem> set_work_aside(const std::string& file) {
  const std::string backup = scenario::free_name(file + ".damaged");
  const auto write_name = [&](std::ostream& out) { out << base::path_text(std::filesystem::path(backup).filename()); };
  if (auto problem = scenario::write_lasting_file(file + kUnreadMarkerSuffix, write_name)) return problem;
  std::error_code error;
  platform::rename_file(file, backup, error);
  if (!error) return std::nullopt;
  return scenario::Problem{file, "", i18n::translate_external(error.message()), scenario::ProblemKind::kEnvironment};
}

/// Tries again to read what set_work_aside() has moved, which an update or a repair may have made readable.
std::optional<scenario::Problem> add_work_set_aside(const std::string& file, HandIn& work) {
  const auto name = scenario::read_file(file + kUnreadMarkerSuffix);
  if (!name) return std::nullopt;
  const auto earlier = load_hand_in(base::path_text(std::filesystem::path(file).replace_filename(name.value())));
  if (!earlier) return earlier.problems().front();
  work = combined(earlier.value(), work);
  return std::nullopt;
}

}  // namespace

std::vector<StoredAssignment> HomeworkStore::assignments() const {
  std::vector<StoredAssignment> stored;
  for (const std::string& folder : sorted_entries(folder_)) {
    const std::string file = folder + kStoredAssignmentName;
    if (const auto content = read_teaching_file(file, course::FileKind::kAssignment))
      stored.push_back({file, text_in_any_language(content.value().at("title"))});
  }
  return stored;
}

std::vector<std::string> HomeworkStore::students(const std::string& assignment) const {
  std::vector<std::string> names;
  if (folder_.empty()) return names;
  for (const std::string& file : sorted_entries(folder_ + "/" + assignment)) {
    if (!file.ends_with(".json")) continue;
    if (const auto work = load_hand_in(file)) names.push_back(work.value().student);
  }
  std::sort(names.begin(), names.end());
  return names;
}

std::string HomeworkStore::file_of(const std::string& assignment) const {
  const std::string file = folder_ + "/" + assignment + kStoredAssignmentName;
  std::error_code error;
  return !folder_.empty() && std::filesystem::exists(file, error) ? file : "";
}

std::optional<scenario::Problem> HomeworkStore::make_folder(const std::string& assignment) const {
  const std::string folder = folder_ + "/" + assignment;
  std::error_code error;
  std::filesystem::create_directories(folder, error);
  if (!error) return std::nullopt;
  return scenario::Problem{folder, "", i18n::translate_external(error.message()), scenario::ProblemKind::kEnvironment};
}

std::optional<scenario::Problem> HomeworkStore::keep(const Assignment& assignment) const {
  if (folder_.empty()) return std::nullopt;
  if (auto problem = make_folder(assignment.id)) return problem;
  return scenario::write_lasting_file(folder_ + "/" + assignment.id + kStoredAssignmentName,
                                      [&](std::ostream& out) { out << assignment.source; });
}

std::string HomeworkStore::work_file(const HandIn& work) const {
  return fmt::format("{}/{}/{:016x}.json", folder_, work.assignment, hash_of(student_key(work.student)));
}

KeptWork HomeworkStore::keep(HandIn& work) const {
  if (folder_.empty()) return {};
  if (auto problem = make_folder(work.assignment)) return {problem};
  const std::string file = work_file(work);
  const scenario::FileLock lock(file + ".lock");
  if (!lock.held()) return {scenario::Problem{file, "", i18n::diagnostic("homework.error.locked")}};
  std::error_code error;
  if (const auto saved = load_hand_in(file)) {
    work = combined(saved.value(), work);
  } else if (std::filesystem::exists(file, error)) {
    if (auto problem = set_work_aside(file)) return {problem, saved.problems().front()};
  }
  const std::optional<scenario::Problem> read_problem = add_work_set_aside(file, work);
  return {save_hand_in(work, file), read_problem};
}

void HomeworkStore::dismiss_read_problem(const HandIn& work) const {
  std::error_code ignored;  // The warning then returns, which does no harm.
  if (!folder_.empty()) std::filesystem::remove(work_file(work) + kUnreadMarkerSuffix, ignored);
}

}  // namespace lockstep::assessment
