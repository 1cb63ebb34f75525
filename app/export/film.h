// A span of a run as a moving picture: what `draw` shows of a moment, one after another, with the messages flying.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "base/problem.h"
#include "export/picture.h"
#include "scene/palette.h"
#include "trace/trace.h"

namespace lockstep::picture {

struct FilmOptions {
  PictureOptions picture;
  scene::Theme theme = scene::Theme::kDark;
  int64_t first = trace::kNoEvent;  ///< it begins just after this event,
  int64_t last = INT64_MAX;         ///< and ends just after this one
  double speed = 1;                 ///< of the window's (see pace.h)
  int fps = 0;                      ///< pictures a second; 0: as many as suit the file
  /// Told before each picture, and once more when all are there. False: stop.
  std::function<bool(int64_t done, int64_t all)> go_on = {};
};

/// A problem if the path's ending is neither .gif nor .mp4, or if what is needed for it is not there.
std::optional<scenario::Problem> film_problem(const std::string& path);

/// Writes the film whole or not at all. Whoever stops it is told of no problem, and finds no file.
[[nodiscard]] std::optional<scenario::Problem> record(const trace::Trace& trace, const FilmOptions& options,
                                                      const std::string& path);

/// One part of a film that shows several runs, or one run with a changing focus.
struct Clip {
  const trace::Trace* trace = nullptr;
  PictureOptions picture;
  int64_t first = trace::kNoEvent;
  int64_t last = INT64_MAX;
  /// If set, draws the clip at each time up to `seconds`, in place of the run's whole stage.
  std::function<scene::Scene(double seconds)> draw = {};
  double seconds = 0;
};

/// The same for clips, one after another. Each rests on its last picture. They replace `picture`, `first` and `last` of
/// the options, and must have one size.
[[nodiscard]] std::optional<scenario::Problem> record(const std::vector<Clip>& clips, const FilmOptions& options,
                                                      const std::string& path);

}  // namespace lockstep::picture
