// The external resource: one row with a value and the highest token that it has accepted, judged and
// written in one step, as a conditional UPDATE does.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "recipes/machine.h"
#include "scenario/scenario.h"

namespace lockstep::sim {

/// The newest write of a client that was accepted.
struct LastRequest {
  uint32_t incarnation = 0;  // of the client's process, whose numbers begin anew with each; 0: none yet
  int32_t serial = 0;

  bool operator==(const LastRequest&) const = default;

  template <class Self, class Visit>
  static void each_field(Self& self, Visit&& visit) {
    visit("incarnation", self.incarnation);
    visit("serial", self.serial);
  }
};

/// What the action "force" has decided about the next write.
enum class ForcedVerdict : uint8_t { kNone, kAccept, kReject };

struct Register {
  scenario::RegisterRule rule = scenario::RegisterRule::kNone;
  int64_t value = 0;
  int64_t token_max = -1;    // -1: none accepted yet, so that a first token of 0 passes
  int32_t last_writer = -1;  // a client; -1: nobody has written
  uint32_t rows = 0;         // of the ledger
  bool knows_requests = false;
  std::vector<LastRequest> requests;  // by client; empty: no write ever comes twice
  std::vector<uint8_t> unseen;        // by client: the value has changed since it looked; empty: nobody adds for itself
  /// With several locks: the highest token of each. `token_max` is that of the latest request's lock.
  std::map<std::string, int64_t> lock_tokens = {};
  ForcedVerdict forced = ForcedVerdict::kNone;

  bool operator==(const Register&) const = default;

  template <class Self, class Visit>
  static void each_field(Self& self, Visit&& visit) {
    visit("rule", self.rule);
    visit("value", self.value);
    visit("token_max", self.token_max);
    visit("last_writer", self.last_writer);
    visit("rows", self.rows);
    visit("knows_requests", self.knows_requests);
    visit("requests", self.requests);
    visit("unseen", self.unseen);
    visit("lock_tokens", self.lock_tokens);
    visit("forced", self.forced);
  }
};

/// Whether a row that must never be negative rejects this write, whatever its token. The action "force" overrules this.
inline bool goes_below_zero(const Register& row, const recipes::SendToResource& write) {
  return row.forced == ForcedVerdict::kNone && (write.adds ? recipes::added(row.value, write.value) : write.value) < 0;
}

/// Judges a write and, if it is accepted, does it.
inline bool judge(Register& row, const recipes::SendToResource& write) {
  const int64_t token = write.token;
  const ForcedVerdict forced = std::exchange(row.forced, ForcedVerdict::kNone);
  if (forced == ForcedVerdict::kReject) return false;
  switch (forced == ForcedVerdict::kAccept ? scenario::RegisterRule::kNone : row.rule) {
    case scenario::RegisterRule::kNone: break;
    case scenario::RegisterRule::kGreater:
      if (token <= row.token_max) return false;
      break;
    case scenario::RegisterRule::kGreaterOrEqual:
      if (token < row.token_max) return false;
      break;
    case scenario::RegisterRule::kClaimed:
      if (token == -1 || token != row.token_max) return false;
      break;
  }
  row.value = write.adds ? recipes::added(row.value, write.value) : write.value;
  if (token > row.token_max) row.token_max = token;
  return true;
}

/// Whether this write was accepted before: its client sends it again under the same number, since it has heard no answer.
inline bool is_repeated(const Register& row, uint32_t client, uint32_t incarnation, int32_t serial) {
  if (client >= row.requests.size()) return false;
  const LastRequest& last = row.requests[client];
  return last.incarnation == incarnation && serial <= last.serial;
}

/// A claim writes nothing: it shows the row a token, whatever the rule. False: the row has seen a higher one.
inline bool claim(Register& row, int64_t token) {
  if (row.rule != scenario::RegisterRule::kNone && token < row.token_max) return false;
  if (token > row.token_max) row.token_max = token;
  return true;
}

}  // namespace lockstep::sim
