// Where a learner is on the 30-minute path.
//
// The state is saved in Progress::chapters, so it merges like a reading position. The entry "path" says whether the
// learner is on the path, and "path/L03" that they have reached the end of that lesson.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "course/catalog/chapter.h"
#include "course/study/progress.h"

namespace lockstep::course {

struct PathLesson {
  enum class State : uint8_t {
    kAhead,
    kSkipped,  ///< the learner reached its end without finishing it
    kFinished,
  };

  std::string id;
  State state = State::kAhead;
};

struct QuickPath {
  const Chapter* chapter = nullptr;  ///< nullptr: the course has no path
  std::vector<PathLesson> lessons = {};
  bool following = false;  ///< the learner has started the path and not left it
  bool suggested = false;  ///< the learner has not started anything yet

  /// The first lesson that is ahead; nullptr at the end of the path.
  const PathLesson* next() const;
  size_t count(PathLesson::State state) const;
  bool has(const std::string& lesson) const;
  bool is_ahead(const std::string& lesson) const;
};

QuickPath quick_path_of(const std::vector<Chapter>& chapters, const Progress& progress);

/// What the path's list says about the lesson, after its link and a colon.
std::string path_takeaway(const Chapter& path, const std::string& lesson, bool chinese);

// These return the change to merge into the progress.
Progress set_following_path(const Progress& progress, bool following);
Progress pass_path_lesson(const std::string& lesson);

}  // namespace lockstep::course
