// The requests to the resource that wrote nothing. The ledger does not list them, so they come from the trace.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "scene/stage/stage_census.h"
#include "scene/stage/stage_model.h"

namespace lockstep::scene {

/// A read, a token check, a claim or an ignored duplicate.
struct ResourceRead {
  int64_t writes_before = 0;  ///< the number of ledger rows at the time
  LedgerLine line = {};
  trace::LedgerRow repeats = {};  ///< of a duplicate: the write that it asks for
};

/// Oldest first. With more than 12 clients, only the duplicates are listed.
std::vector<ResourceRead> resource_reads(const StageInput& input, const Census& census);

}  // namespace lockstep::scene
