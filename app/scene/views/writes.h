// The writes that a picture shows, each in the row of its sender.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "scene/views/content.h"

namespace lockstep::views {

struct ShownWrite {
  std::vector<std::string> pointers;
  std::string client;
  trace::EventData data;
  i18n::Key state;
  scene::Role role = scene::Role::kTextDim;
  const trace::LedgerRow* verdict = nullptr;  ///< nullptr while it is on its way, and for an ignored retry
  int64_t request = 0;                        ///< its ID; 0: it has none
  bool is_ignored = false;                    ///< a retry whose ID the database has recognized
  std::optional<bool> is_registered = {};     ///< set for the registration of a token, which writes no value

  bool has_arrived() const { return verdict != nullptr || is_ignored || is_registered.has_value(); }
  bool enters() const { return is_registered.value_or(verdict != nullptr && verdict->accepted); }
};

/// From the farthest to the one at the gate: a write on each shown link, and then the shown rows of the ledger.
std::vector<ShownWrite> shown_writes(const Sheet& sheet);
/// The gate explains the latest shown write that it has rejected, or else the latest one, unless one is still to come.
const trace::LedgerRow* compared_write(const Sheet& sheet, const std::vector<ShownWrite>& writes);
/// The first store lists the writes if the rows cannot show them all. Defined in write_plates.cpp.
void add_writes(const Sheet& sheet, const std::vector<ShownWrite>& writes, Stage& stage);

}  // namespace lockstep::views
