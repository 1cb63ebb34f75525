// What a drive script's version selects: its course, its window size and its switches.
#pragma once

#include <optional>

#include "course/lesson/released_course.h"
#include "gui/model/switches.h"
#include "scene/scene.h"

namespace lockstep::automation {

inline constexpr int32_t kLatestVersion = 5;

/// While one exists, the window behaves as scripts of this version expect. Only one may exist at a time.
class ScriptVersion {
 public:
  explicit ScriptVersion(int32_t version);
  ScriptVersion(const ScriptVersion&) = delete;
  ScriptVersion& operator=(const ScriptVersion&) = delete;
  ~ScriptVersion();

  static scene::Size window_size();

 private:
  std::optional<course::ReleasedCourse> course_;
};

}  // namespace lockstep::automation
