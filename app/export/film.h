// Writes an animation as a GIF or an MP4.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "base/problem.h"
#include "export/picture.h"
#include "scene/palette.h"
#include "storyboard/clips.h"

namespace lockstep::picture {

struct FilmOptions {
  PictureOptions picture;
  scene::Theme theme = scene::Theme::kDark;
  double speed = 1;
  int fps = 0;  ///< pictures a second; 0: as many as suit the file
  /// Told before each picture, and once more when all are there. False: stop.
  std::function<bool(int64_t done, int64_t all)> go_on = {};
};

/// A problem if the path's ending is neither .gif nor .mp4, or if what is needed for it is not there.
std::optional<scenario::Problem> film_problem(const std::string& path);

/// Writes the film whole or not at all. Whoever stops it is told of no problem, and finds no file.
/// Requires at least one clip.
[[nodiscard]] std::optional<scenario::Problem> record(const std::vector<storyboard::Clip>& clips,
                                                      const FilmOptions& options, const std::string& path);

}  // namespace lockstep::picture
