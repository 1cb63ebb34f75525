// Progress on the disk, for several windows at once.
//
// Whoever has learnt something takes the lock beside the file, reads what is there, adds what is new, and puts the whole in
// the file's place, once it is on the disk. So the file is always a whole one, whatever ends us, and nobody's news are lost.
// What could not be written is kept here, and written with the next.
//
// A file that cannot be read, or that a newer Lockstep has written, is kept beside it under another name; a problem says where.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>

#include "base/problem.h"
#include "course/study/progress.h"

namespace lockstep::course {

/// A progress file that could not be read and was renamed.
struct ProgressBackup {
  std::string path;
  scenario::Problem reason;
};

class ProgressFile {
 public:
  /// Empty: nothing is kept longer than this lives.
  explicit ProgressFile(std::string path) : path_(std::move(path)) {}

  const std::string& path() const { return path_; }
  /// All that is known: of the file as it was last read, and of ourselves.
  const Progress& progress() const { return known_; }
  /// False: something is not on the disk yet.
  bool is_kept() const { return news_ == Progress{}; }

  /// True if another window has saved since this one last read or wrote the file. Cheap enough for every frame.
  bool has_changed() const;

  /// Takes in what others have written.
  [[nodiscard]] std::optional<scenario::Problem> read();
  /// Adds what is new, and writes it.
  [[nodiscard]] std::optional<scenario::Problem> add(const Progress& news);
  /// Writes what is not written yet.
  [[nodiscard]] std::optional<scenario::Problem> write();
  /// Begins anew. What there was is kept under another name, which is returned; empty: there was nothing.
  [[nodiscard]] scenario::Result<std::string> reset();
  /// The backup that was made since the last call, if any.
  std::optional<ProgressBackup> take_backup() { return std::exchange(backup_, std::nullopt); }

 private:
  using Stamp = std::pair<int64_t, uint64_t>;  // the time of the last write, and the size; zeros without a file

  Stamp stamp() const;
  std::optional<scenario::Problem> take_in();

  std::string path_;
  Progress known_;
  Progress news_;  // of ourselves, not written yet
  std::optional<ProgressBackup> backup_;
  std::optional<Stamp> seen_;  // nullopt until the file is first used
};

/// A record of progress, wherever it lies.
scenario::Result<Progress> load_progress(const std::string& path);
[[nodiscard]] std::optional<scenario::Problem> save_progress(const Progress& progress, const std::string& path);

}  // namespace lockstep::course
