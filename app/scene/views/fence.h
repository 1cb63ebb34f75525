// The gate in front of the database, and the comparison of tokens that it has made.
#pragma once

#include <cstdint>

#include "scene/views/sheet.h"

namespace lockstep::views {

/// The side of the database at which writes arrive.
enum class GateSide : uint8_t { kTop, kLeft };

/// What the gate shows of the writes in front of it.
struct GateWrites {
  const trace::LedgerRow* compared = nullptr;  ///< the write whose verdict it explains
  bool is_entering = false;                    ///< the nearest write has been accepted
};

GateSide gate_side(const VisibleItems& shown);
/// The height that the rule, the highest token and the comparison take at the top of the database.
float fence_height(const Sheet& sheet);
/// Draws on the database at `rect`.
void add_fence(Sheet& sheet, scene::Rect rect, const GateWrites& writes);

}  // namespace lockstep::views
