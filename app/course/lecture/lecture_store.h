// Keeps an unfinished lecture on disk, so that the same command continues it. See docs/presenting.md.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "base/problem.h"
#include "course/lecture/playlist.h"
#include "course/lecture/saved_slide.h"
#include "i18n/language.h"
#include "platform/disk.h"

namespace lockstep::lecture {

/// What is needed to present a lecture again.
struct LectureSource {
  std::vector<std::string> files = {};  ///< as stable_file_name(); empty: F5 began it in the slide's file
  uint64_t seed = kDefaultCheckpointSeed;
  std::string site = {};  ///< for the link on the homework slide

  bool operator==(const LectureSource&) const = default;
};

/// `words`: the arguments of `present`.
LectureSource lecture_source(const std::vector<std::string>& words, uint64_t seed = kDefaultCheckpointSeed,
                             const std::string& site = {});

/// The name of the lecture that F5 begins.
inline constexpr const char* kWindowLecture = "window";

struct SavedLecture {
  int64_t started = 0;  ///< in seconds since 1970
  int64_t elapsed = 0;  ///< the presenter's clock, in seconds
  SavedSlide slide = {};
  std::set<std::string> presented = {};  ///< the digests of the steps that the audience has seen
  LectureSource source = {};
  bool is_interrupted = false;  ///< the teacher has not left it, so the next start offers it

  bool operator==(const SavedLecture&) const = default;
};

/// A saved lecture that the window can resume.
struct UnfinishedLecture {
  std::string name;
  SavedLecture saved;
};

/// Those that no window has open, the last one saved first.
std::vector<UnfinishedLecture> unfinished_lectures(const std::string& user_folder);

/// The same for commands that give the same lecture. `words`: the arguments of `present`. `log`: its --out, if any.
std::string lecture_name(const std::vector<std::string>& words, uint64_t seed, const std::string& log);

/// One window at a time has a lecture's files. For any other window the store is empty and saves nothing.
class LectureStore {
 public:
  /// Reads the lecture of this name in "lectures" below `user_folder`. A damaged file is renamed, and one from a
  /// newer release is left as it is.
  LectureStore(const std::string& user_folder, const std::string& name, LectureSource source = {});

  const std::string& name() const { return name_; }
  /// save() adds it to the lecture.
  const LectureSource& source() const { return source_; }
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
  /// Lets another store open the lecture, while others still refer to this one. It saves nothing afterwards.
  void close();

 private:
  void read();

  std::string name_;
  LectureSource source_;
  std::unique_ptr<scenario::FileLock> lock_;
  std::string stem_;  ///< of the files' paths; empty: nothing is saved
  std::optional<SavedLecture> found_;
  std::vector<i18n::Text> warnings_;
};

}  // namespace lockstep::lecture
