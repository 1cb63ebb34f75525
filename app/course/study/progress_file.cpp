#include "course/study/progress_file.h"

#include <cerrno>
#include <cstdio>
#include <filesystem>
#include <ostream>
#include <system_error>

#include <nlohmann/json.hpp>

#include "base/paths.h"
#include "i18n/messages.h"
#include "platform/disk.h"
#include "platform/output.h"
#include "scenario/reading.h"

namespace lockstep::course {
namespace {

namespace fs = std::filesystem;
using scenario::Problem;
using scenario::ProblemKind;
using scenario::Result;

bool is_there(const std::string& path) {
  std::error_code error;
  return fs::exists(path, error);
}

std::string lock_of(const std::string& path) { return path + ".lock"; }

Problem held_by_another(const std::string& path) {
  return {path, "", i18n::diagnostic("error.progress.locked"), ProblemKind::kEnvironment};
}

/// Another name for the file, which then has room for a new one: "progress.damaged.json".
Result<std::string> rename_aside(const std::string& path, const std::string& why) {
  const fs::path file = path;
  const std::string name = scenario::free_name(
      base::path_text(file.parent_path() / (file.stem().string() + "." + why + file.extension().string())));
  if (std::rename(path.c_str(), name.c_str()) == 0) return name;
  return Problem{
      path, "",
      i18n::diagnostic("error.progress.backup", name, i18n::translate_external(std::generic_category().message(errno))),
      ProblemKind::kEnvironment};
}

Result<Progress> progress_of(const std::string& bytes, const std::string& path) {
  const Result<nlohmann::json> content = scenario::parse_json(bytes, path);
  if (!content) return content.problems();
  return progress_from_json(content.value(), path);
}

}  // namespace

Result<Progress> load_progress(const std::string& path) {
  const Result<std::string> bytes = scenario::read_file(path);
  if (!bytes) return bytes.problems();
  return progress_of(bytes.value(), path);
}

std::optional<Problem> save_progress(const Progress& progress, const std::string& path) {
  const std::string text = progress_to_json(progress).dump(1) + "\n";
  return scenario::write_lasting_file(path, [&](std::ostream& out) { out << text; });
}

ProgressFile::Stamp ProgressFile::stamp() const {
  std::error_code error;
  const auto written = static_cast<int64_t>(fs::last_write_time(path_, error).time_since_epoch().count());
  const uint64_t bytes = error ? 0 : fs::file_size(path_, error);
  return error ? Stamp() : Stamp(written, bytes);
}

bool ProgressFile::has_changed() const { return seen_ && *seen_ != stamp(); }

/// Requires the lock. What the file says counts, and what is new of ours: whoever has begun anew has done so for all.
/// Only if it cannot be understood, what we know of it is all that there is.
std::optional<Problem> ProgressFile::take_in() {
  if (!is_there(path_)) {
    known_ = news_;
    return {};
  }
  const Result<std::string> bytes = scenario::read_file(path_);
  if (!bytes) return bytes.problems().front();
  const Result<Progress> read = progress_of(bytes.value(), path_);
  if (read) {
    known_ = merged(read.value(), news_);
    return {};
  }
  Problem problem = read.problems().front();
  if (problem.kind == ProblemKind::kEnvironment) return problem;  // The file itself may be intact.
  const Result<std::string> name = rename_aside(path_, "unread");
  if (!name) return name.problems().front();
  news_ = known_;
  backup_ = {name.value(), problem};
  problem.message += i18n::diagnostic("error.progress.backed_up", name.value());
  return problem;
}

std::optional<Problem> ProgressFile::read() {
  if (path_.empty()) return {};
  seen_ = stamp();
  if (!is_there(path_)) return {};
  const scenario::FileLock lock(lock_of(path_));
  if (!lock.held()) return held_by_another(path_);
  return take_in();
}

std::optional<Problem> ProgressFile::add(const Progress& news) {
  known_ = merged(std::move(known_), news);
  news_ = merged(std::move(news_), news);
  return write();
}

std::optional<Problem> ProgressFile::write() {
  if (path_.empty()) news_ = {};
  if (is_kept()) return {};
  seen_ = stamp();
  std::error_code error;
  fs::create_directories(fs::path(path_).parent_path(), error);  // If not, writing says why.
  const scenario::FileLock lock(lock_of(path_));
  if (!lock.held()) return held_by_another(path_);
  const std::optional<Problem> unread = take_in();
  if (unread && is_there(path_)) return unread;
  if (const std::optional<Problem> problem = save_progress(known_, path_)) return problem;
  seen_ = stamp();
  news_ = {};
  return unread;
}

Result<std::string> ProgressFile::reset() {
  const scenario::FileLock lock(lock_of(path_));
  if (!lock.held()) return held_by_another(path_);
  known_ = news_ = {};
  if (!is_there(path_)) return std::string();
  return rename_aside(path_, "before-reset");
}

}  // namespace lockstep::course
