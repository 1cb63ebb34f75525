// The moment for which the files in this folder work out what a picture says, where a snapshot alone does not tell.
#pragma once

#include <cstddef>

#include "scenario/scenario.h"
#include "trace/formats/text.h"
#include "trace/trace.h"

namespace lockstep::scene {

/// With more clients, earlier events are not searched, which keeps frames cheap.
constexpr size_t kSearchedClientsMax = 12;

struct StageInput {
  const trace::Snapshot& snapshot;
  const scenario::Scenario& scenario;
  trace::Language language = trace::Language::kZh;
  const trace::Event* event = nullptr;    ///< what has just happened; null at the start
  const trace::Trace* history = nullptr;  ///< the snapshot's trace; likewise
};

}  // namespace lockstep::scene
