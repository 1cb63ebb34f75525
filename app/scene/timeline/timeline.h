// The one timeline: what each client thought, who really held the lock, and the value. See "Timeline" in docs/stage.md.
#pragma once

#include <optional>

#include "scene/timeline/options.h"
#include "scene/views/content.h"

namespace lockstep::timeline {

/// Below the stage. nullopt until there is something to show.
std::optional<views::Band> compact_band(const views::Sheet& sheet);
/// As the whole picture, up to `end_us`. Without one, it ends at the present.
views::Band full_band(std::optional<TimeUs> end_us = {});

/// For Details: it also has the servers, and single messages once they can be told apart. Its text shrinks to fit.
views::Picture compose_zoomable(const views::Moment& moment, const Zoom& zoom, const views::Look& look);
/// The height at which its text has the size `px`.
float zoomable_height(const trace::Trace& run, const Zoom& zoom, float px);

}  // namespace lockstep::timeline
