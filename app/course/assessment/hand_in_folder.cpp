#include "course/assessment/hand_in_folder.h"

#include <algorithm>
#include <filesystem>
#include <map>

#include "archive/tool_files.h"
#include "archive/zip_reader.h"
#include "base/paths.h"
#include "course/assessment/hand_in_search.h"
#include "i18n/messages.h"
#include "scenario/reading.h"

namespace lockstep::assessment {
namespace {

/// Does not follow links to folders, which could form a cycle.
std::optional<scenario::Problem> list_hand_in_files(const std::filesystem::path& folder,
                                                    std::vector<std::string>& files,
                                                    std::vector<scenario::Problem>& problems) {
  std::error_code error;
  for (std::filesystem::directory_iterator at(folder, error), end; !error && at != end; at.increment(error)) {
    if (archive::is_tool_file(at->path().filename().string())) continue;
    std::error_code ignored;
    if (at->is_symlink(ignored) || !at->is_directory(ignored)) {
      files.push_back(base::path_text(at->path()));
    } else if (const auto problem = list_hand_in_files(at->path(), files, problems)) {
      problems.push_back(*problem);
    }
  }
  if (!error) return std::nullopt;
  return scenario::Problem{folder.string(), "",
                           i18n::diagnostic("error.file.list", i18n::translate_external(error.message()))};
}

constexpr uintmax_t kHandInBytesMax = 4U << 20;

scenario::Problem not_a_hand_in(const std::string& file) {
  return {file, "", i18n::diagnostic("gradebook.not_a_hand_in")};
}

/// One saved hand-in, any number of pasted ones, or a problem. Never empty.
std::vector<FoundHandIn> hand_ins_in_file(const std::string& file, const scenario::Result<std::string>& content) {
  if (!content) return {{file, content.problems()}};
  auto found = find_hand_ins(content.value(), file);
  if (found) return std::move(found.value());
  // A detailed error helps only with a file that is named like a hand-in.
  return {{file, file.ends_with(".json") ? found.problems().front() : not_a_hand_in(file)}};
}

scenario::Result<std::string> read_hand_in_file(const std::string& file) {
  std::error_code error;
  if (!std::filesystem::is_regular_file(file, error)) return not_a_hand_in(file);
  if (std::filesystem::file_size(file, error) > kHandInBytesMax)
    return scenario::Problem{file, "", i18n::diagnostic("error.file.too_large", kHandInBytesMax >> 20)};
  return scenario::read_file(file);
}

scenario::Result<std::vector<FoundHandIn>> hand_ins_in_zip(const std::string& zip) {
  const auto files = archive::read_zip(zip, kHandInBytesMax);
  if (!files) return files.problems();
  std::vector<FoundHandIn> found;
  for (const archive::ZipFile& zipped : files.value()) {
    const std::vector<FoundHandIn> more = hand_ins_in_file(zip + "/" + zipped.name, zipped.content);
    found.insert(found.end(), more.begin(), more.end());
  }
  return found;
}

/// Fails if the file is no readable zip, and has only a problem to report.
scenario::Result<std::vector<FoundHandIn>> hand_ins_in_zip_or_file(const std::string& file) {
  std::vector<scenario::Problem> zip_problems;
  if (archive::is_zip_file(file)) {
    auto zipped = hand_ins_in_zip(file);
    if (zipped) return zipped;
    zip_problems = zipped.problems();  // A student may only have renamed the hand-in, to get it past an upload form.
  }
  std::vector<FoundHandIn> found = hand_ins_in_file(file, read_hand_in_file(file));
  if (found.size() > 1 || found.front().work) return found;
  return zip_problems.empty() ? found.front().work.problems() : zip_problems;
}

scenario::Result<std::vector<FoundHandIn>> hand_ins_in_folder(const std::string& folder,
                                                              std::vector<scenario::Problem>& problems) {
  std::vector<std::string> files;
  if (const auto problem = list_hand_in_files(folder, files, problems)) return *problem;
  std::sort(files.begin(), files.end());
  std::vector<FoundHandIn> found;
  for (const std::string& file : files) {
    const auto more = hand_ins_in_zip_or_file(file);
    if (more) {
      found.insert(found.end(), more.value().begin(), more.value().end());
    } else {
      found.push_back({file, more.problems()});
    }
  }
  return found;
}

/// Without the checkpoints that `known` scores under another spelling of the name, which has other questions.
HandIn with_same_seeds(const CollectedWork& known, HandIn work) {
  std::erase_if(work.items, [&](const auto& item) {
    return item.first.starts_with("checkpoint:") &&
           student_key(known.name_for(item.first)) != student_key(work.student);
  });
  return work;
}

void add_work(CollectedWork& known, const HandIn& work) {
  HandIn comparable = with_same_seeds(known, work);
  for (const auto& [id, added] : work.items) {
    if (comparable.items.contains(id) || added.answers.empty()) continue;
    const size_t answers = known.work.work_on(id).answers.size();
    known.repeats_checkpoint = known.repeats_checkpoint || answers > 0;
    if (added.answers.size() <= answers) continue;
    known.work.items[id] = added;
    known.checkpoint_names[id] = work.student;
  }
  if (student_key(work.student) != student_key(known.work.student)) comparable.student = known.work.student;
  known.work = combined(known.work, comparable);
}

}  // namespace

scenario::Result<HandInFolder> collect_hand_ins_for(const std::set<std::string>& assignments, const std::string& folder,
                                                    const FoldName& fold) {
  HandInFolder result;
  std::error_code error;
  const bool is_file = std::filesystem::is_regular_file(folder, error);
  const auto found = is_file ? hand_ins_in_zip_or_file(folder) : hand_ins_in_folder(folder, result.problems);
  if (!found) return found.problems();
  std::map<std::pair<std::string, std::string>, std::vector<CollectedWork>> by_student;
  for (const auto& [file, loaded] : found.value()) {
    if (!loaded) {
      result.problems.push_back(loaded.problems().front());
      continue;
    }
    const HandIn& work = loaded.value();
    if (!assignments.contains(work.assignment)) {
      result.problems.push_back(
          {file, "", i18n::diagnostic("gradebook.other_assignment", work.student, work.assignment)});
      continue;
    }
    const std::filesystem::path path = file;
    const bool is_argument = is_file && !file.starts_with(folder + "/");
    const std::string name = base::path_text(is_argument ? path.filename() : path.lexically_relative(folder));
    std::vector<CollectedWork>& known =
        by_student[{student_key(fold ? fold(work.student) : work.student), work.assignment}];
    const auto same = std::find_if(known.begin(), known.end(), [&](const CollectedWork& one) {
      return !contradict(one.work, with_same_seeds(one, work));
    });
    if (same != known.end()) {
      result.problems.push_back({file, "", i18n::diagnostic("gradebook.duplicate", work.student, same->files.front())});
      add_work(*same, work);
      same->files.push_back(name);
      continue;
    }
    if (!known.empty())
      result.problems.push_back({file, "", i18n::diagnostic("gradebook.conflict", work.student, known[0].files[0])});
    known.push_back({work, {name}});
  }
  for (auto& [key, known] : by_student) {
    for (CollectedWork& one : known) {
      one.shares_name = known.size() > 1;
      result.collected.push_back(std::move(one));
    }
  }
  return result;
}

}  // namespace lockstep::assessment
