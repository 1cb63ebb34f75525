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

namespace lockstep::assessment {
namespace {

constexpr const char* kStoredAssignmentName = "/assignment.json";

std::vector<std::string> sorted_entries(const std::string& folder) {
  std::vector<std::string> paths;
  std::error_code error;
  for (std::filesystem::directory_iterator at(folder, error), end; !error && at != end; at.increment(error))
    paths.push_back(base::path_text(at->path()));
  std::sort(paths.begin(), paths.end());
  return paths;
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

KeptWork HomeworkStore::keep(HandIn& work) const {
  if (folder_.empty()) return {};
  if (auto problem = make_folder(work.assignment)) return {problem};
  const std::string file =
      fmt::format("{}/{}/{:016x}.json", folder_, work.assignment, hash_of(student_key(work.student)));
  const scenario::FileLock lock(file + ".lock");
  if (!lock.held()) return {scenario::Problem{file, "", i18n::diagnostic("homework.error.locked")}};
  const auto saved = load_hand_in(file);
  if (saved) work = combined(saved.value(), work);
  std::error_code error;
  if (saved || !std::filesystem::exists(file, error)) return {save_hand_in(work, file)};
  scenario::Problem unreadable = saved.problems().front();
  const std::string backup = scenario::free_name(file + ".damaged");
  platform::rename_file(file, backup, error);
  if (error) return {unreadable};
  unreadable.message += i18n::diagnostic("error.file_moved", backup);
  return {save_hand_in(work, file), unreadable};
}

}  // namespace lockstep::assessment
