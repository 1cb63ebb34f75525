// What the judge says about the writes of a trace. A trace keeps its judge, so a picture can ask in every frame, and
// each event is still read only once.
#pragma once

#include <cstdint>
#include <optional>

#include "trace/summary/harms.h"

namespace lockstep::trace {

/// What the accepted write or the commit at `event` has done to the data, if it has done any harm.
std::optional<Harm> damage_at(const Trace& run, int64_t event);
/// The same for a row of the ledger.
std::optional<Harm> damage_by(const Trace& run, const LedgerRow& write);
/// Whether an accepted write or a commit has harmed the data, at `position` or before.
bool is_damaged(const Trace& run, int64_t position);

}  // namespace lockstep::trace
