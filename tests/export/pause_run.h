// The runs of the lesson about a GC pause, for tests of exports.
#pragma once

#include <string>

#include "course/catalog/opening.h"
#include "export/picture.h"
#include "play/run.h"
#include "scenario/reading.h"
#include "storyboard/clips.h"

namespace lockstep::export_tests {

inline course::Opened pause_lesson() {
  return std::move(course::open_file(scenario::data_folder() + "/lessons/L18-gc-pause.json").value());
}

/// A is paused, loses the lock, and overwrites B's sale.
inline scenario::Scenario pause_scenario() { return course::scenario_of(pause_lesson(), "no-check").value(); }

/// The image of the run's worst moment.
inline scene::Scene harm_image(const scenario::Scenario& played, const scene::TextMeasure& measure,
                               const picture::PictureOptions& options) {
  const trace::Trace run = play::play_to_end(played);
  const storyboard::RunLog log(run);
  return picture::picture_of({{still_at(log, log.outcome(), options.language).draw}}, measure, options);
}

}  // namespace lockstep::export_tests
