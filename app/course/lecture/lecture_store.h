// Keeps an unfinished lecture on disk, so that the same command continues it. See docs/presenting.md.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "base/problem.h"
#include "course/lecture/saved_slide.h"
#include "i18n/language.h"
#include "platform/disk.h"

namespace lockstep::lecture {

struct SavedLecture {
  int64_t started = 0;  ///< in seconds since 1970
  int64_t elapsed = 0;  ///< the presenter's clock, in seconds
  SavedSlide slide = {};
  std::set<std::string> presented = {};  ///< the digests of the steps that the audience has seen

  bool operator==(const SavedLecture&) const = default;
};

/// The same for commands that give the same lecture. `words`: the arguments of `present`. `log`: its --out, if any.
std::string lecture_name(const std::vector<std::string>& words, uint64_t seed, const std::string& log);

/// One window at a time has a lecture's files. For any other window the store is empty and saves nothing.
class LectureStore {
 public:
  /// Reads the lecture of this name in "lectures" below `user_folder`. A damaged file is renamed.
  LectureStore(const std::string& user_folder, const std::string& name);

  /// The lecture that was found, until discard().
  const std::optional<SavedLecture>& found() const { return found_; }
  /// Why the lecture cannot be continued or saved.
  const std::vector<i18n::Text>& warnings() const { return warnings_; }
  /// Where the lecture's vote is saved; empty if nothing is.
  std::string voting_file() const { return stem_.empty() ? "" : stem_ + ".voting.json"; }
  bool has_voting() const;

  [[nodiscard]] std::optional<scenario::Problem> save(const SavedLecture& lecture) const;
  /// Deletes the saved lecture and its vote, but not the vote log.
  void discard();

 private:
  void read();

  std::unique_ptr<scenario::FileLock> lock_;
  std::string stem_;  ///< of the files' paths; empty: nothing is saved
  std::optional<SavedLecture> found_;
  std::vector<i18n::Text> warnings_;
};

}  // namespace lockstep::lecture
