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

struct ResourceReads {
  std::vector<ResourceRead> reads = {};  ///< oldest first
  int64_t complete_from = INT64_MAX;     ///< every read after the ledger row with this number is listed
};

/// With more than 12 clients, only the duplicates are listed.
ResourceReads resource_reads(const StageInput& input, const Census& census);

/// Whether the client certainly has not read the value between two ledger rows.
bool has_not_read(const ResourceReads& reads, std::string_view client, int64_t from_row, int64_t to_row);

}  // namespace lockstep::scene
