#include "grade/batch.h"

#include <algorithm>
#include <cctype>
#include <filesystem>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include "archive/tool_files.h"
#include "archive/zip_reader.h"
#include "grade/case_pool.h"
#include "grade/zipped_input.h"
#include "i18n/messages.h"

namespace lockstep::grade {
namespace {

/// A run starts with a compiler and a single case, so several narrow runs use the machine better than a wide one.
constexpr int kJobsPerStudent = 3;

struct Entry {
  std::string name;
  bool is_folder = false;

  bool operator==(const Entry&) const = default;
  bool operator<(const Entry& other) const { return std::tie(name, is_folder) < std::tie(other.name, other.is_folder); }
};

/// An archive that Lockstep cannot read is still somebody's work, so it gets a row that says so.
bool is_submission(const Entry& entry) {
  const bool named_like_settings = entry.name[0] == '.' && std::islower(static_cast<unsigned char>(entry.name[1])) != 0;
  if (named_like_settings) return false;
  std::string extension = std::filesystem::path(entry.name).extension().string();
  for (char& c : extension) c = static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
  const std::set<std::string> known = {".java", ".py", ".zip", ".rar", ".7z", ".tar", ".gz", ".tgz", ".jar"};
  return entry.is_folder || known.count(extension) > 0;
}

scenario::Result<std::set<Entry>> entries_in_folder(const std::string& folder, const std::string& out) {
  std::set<Entry> entries;
  std::error_code error;
  for (std::filesystem::directory_iterator entry(folder, error), end; entry != end; entry.increment(error)) {
    const std::string name = entry->path().filename().string();
    std::error_code ignored;
    if (archive::is_tool_file(name)) continue;
    if (!std::filesystem::equivalent(entry->path(), out, ignored)) entries.insert({name, entry->is_directory(ignored)});
  }
  if (!error) return entries;
  return scenario::Problem{folder, "",
                           i18n::diagnostic("grade.batch.unreadable", i18n::translate_external(error.message()))};
}

std::set<Entry> entries_below(const std::vector<std::string>& paths, const std::string& prefix) {
  std::set<Entry> entries;
  for (const std::string& path : paths) {
    if (!path.starts_with(prefix)) continue;
    const size_t slash = path.find('/', prefix.size());
    const std::string name = path.substr(prefix.size(), slash - prefix.size());
    entries.insert({name, slash != std::string::npos && !archive::has_zip_extension(name)});
  }
  return entries;
}

/// An export often wraps everything in a folder named after the assignment. `root` is extended by such folders.
scenario::Result<std::set<Entry>> entries_in_zip(std::filesystem::path& root, std::vector<std::string>& ignored) {
  const auto paths = list_zip(root.string());
  if (!paths) return paths.problems();
  for (std::string prefix;;) {
    std::set<Entry> entries = entries_below(paths.value(), prefix);
    if (std::count_if(entries.begin(), entries.end(), is_submission) != 1) return entries;
    const Entry& only = *std::find_if(entries.begin(), entries.end(), is_submission);
    const std::set<Entry> inner = entries_below(paths.value(), prefix + only.name + "/");
    if (!only.is_folder || inner.count({"src", true}) > 0) return entries;
    for (const Entry& entry : entries) {
      if (entry != only) ignored.push_back(entry.name);
    }
    prefix += only.name + "/";
    root /= only.name;
  }
}

}  // namespace

scenario::Result<Submissions> find_submissions(const std::string& input, const std::string& out) {
  namespace fs = std::filesystem;
  std::error_code error;
  if (fs::equivalent(input, out, error))
    return scenario::Problem{"--out", "", i18n::diagnostic("grade.batch.same_folder")};
  Submissions found;
  fs::path root = input;
  const auto entries = is_zip_file(input) ? entries_in_zip(root, found.ignored) : entries_in_folder(input, out);
  if (!entries) return entries.problems();
  std::vector<Student>& students = found.students;
  std::map<std::string, int> uses;
  for (const Entry& entry : entries.value()) {
    if (!is_submission(entry)) {
      found.ignored.push_back(entry.name);
      continue;
    }
    students.push_back(
        {entry.is_folder ? entry.name : fs::path(entry.name).stem().string(), (root / entry.name).string()});
    ++uses[students.back().name];
    if (students.back().name != entry.name) ++uses[entry.name];
  }
  if (students.empty()) return scenario::Problem{input, "", i18n::diagnostic("grade.batch.empty")};
  for (Student& student : students) {
    if (uses[student.name] > 1) student.name = fs::path(student.path).filename().string();
  }
  std::sort(students.begin(), students.end(), [](const Student& a, const Student& b) { return a.name < b.name; });
  return found;
}

std::string report_folder(const std::string& out, const Student& student) {
  return (std::filesystem::path(out) / "reports" / student.name).string();
}

BatchRun::BatchRun(std::vector<Student> students, GradeOptions options)
    : students_(students.begin(), students.end()), options_(std::move(options)) {
  const int jobs = options_.jobs > 0 ? options_.jobs : machine_capacity();
  const int cases = options_.cases.size() == 1 && options_.cases.front() != "all" ? 1 : kJobsPerStudent;
  const int at_once = std::max(1, jobs / cases);
  students_at_once_ = static_cast<size_t>(at_once);
  options_.jobs = jobs / at_once;
}

std::vector<StudentResult> BatchRun::poll() {
  std::vector<StudentResult> results;
  running_.remove_if([&](const Running& one) {
    if (!one.run.finished()) return false;
    Report report = one.run.report();
    const bool splits = options_.selection.class_name == kAllClasses && one.student.class_name.empty() &&
                        !report.candidates.empty() && !report.candidates.front().selection.class_name.empty();
    if (!splits) {
      results.push_back({one.student, std::move(report)});
      return true;
    }
    ++replaced_;
    for (const Candidate& lock : report.candidates)
      students_.push_back({one.student.name + " " + lock.name, one.student.path, lock.selection.class_name});
    return true;
  });
  for (; next_ < students_.size() && running_.size() < students_at_once_; ++next_) {
    const Student& student = students_[next_];
    GradeOptions options = options_;
    options.file = student.path;
    if (options.selection.class_name == kAllClasses) options.selection.class_name = student.class_name;
    options.out = report_folder(options_.out, student);
    running_.emplace_back(student, options);
  }
  return results;
}

}  // namespace lockstep::grade
