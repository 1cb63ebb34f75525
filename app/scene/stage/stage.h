// The stage: one snapshot in three bands. Belief on top, one card a client; below it the truth, each
// client's node and session in the client's own column; below that the ledger. Messages between clients
// and servers travel between the first two bands; those to the resource go down a gutter at the right
// side, so that they cross nothing that they have no business with.
//
// The same input gives the same scene. Cost: linear in the snapshot's rows, whatever is shown of them.
#pragma once

#include <string>
#include <string_view>

#include "scenario/scenario.h"
#include "scene/hidden_parts.h"
#include "scene/scene.h"
#include "scene/text_measure.h"
#include "trace/event.h"
#include "trace/formats/text.h"
#include "trace/snapshot.h"
#include "trace/trace.h"

namespace lockstep::scene {

struct StageInput {
  const trace::Snapshot& snapshot;
  const scenario::Scenario& scenario;  ///< labels, listings, the lock's path, the clients' order
  const TextMeasure& measure;
  Size size = {1280, 560};
  /// 12 to 40. Lowered where the stage could not hold even one client in its tightest form.
  float font_px = 14;
  trace::Language language = trace::Language::kZh;
  /// Time for messages in flight and running times; kSnapshotTime: the snapshot's own.
  TimeUs now_us = kSnapshotTime;
  std::string chosen;                   ///< id of the chosen client; empty: none
  const trace::Event* event = nullptr;  ///< what has just happened, to emphasise it; may be null
  /// All clients side by side; the scene may then be wider than `size`, for the window to scroll.
  bool unfolded = false;
  HiddenParts hidden = {};
  std::string focus = {};                 ///< a lesson step's pointer, such as "/ledger/2": kept visible, and the only emphasis
  const trace::Trace* history = nullptr;  ///< the snapshot's trace, for what a snapshot does not store; may be null
  /// Never lower `font_px`. The scene may then be larger than `size`, for the window to scroll.
  bool keeps_font = false;

  static constexpr TimeUs kSnapshotTime = -1;
};

/// Up to 12 clients are all shown, as compact cards if necessary.
/// Folding: if there are more, and their columns do not fit, shown are the first in the queue, every client in
/// danger, the chosen one and its neighbours in the queue, and the last; between them a count of the
/// others ("folded/..." regions). Columns then stand in queue order, else in the scenario's order.
Scene compose_stage(const StageInput& input);

/// The largest font size, up to `input.font_px`, at which the whole stage fits `input.size`.
float fitting_font(const StageInput& input);

/// As fitting_font, but if there is room to spare, the largest size up to `font_px_max` at which the cards keep their
/// form and their text. The result does not depend on the focus.
float filling_font(const StageInput& input, float font_px_max);

/// The region that shows what a lesson step's pointer refers to; nullptr if the scene does not show it.
const Region* focused_region(const Scene& scene, std::string_view pointer);

}  // namespace lockstep::scene
