// Says what the client of a finding was doing, so that the report can point at the matching line of its code.
#pragma once

#include "grade/code_location.h"
#include "grade/rules.h"

namespace lockstep::grade {

inline Suspect suspect_of(const Contender& one, const Finding& found) {
  using enum Suspect::Doing;
  const live::ExternalClient& client = one.client;
  const bool failed = found.verdict == Verdict::kFail;
  const auto doing = [&] {
    if (found.blames_exception) return kThrowing;
    if (client.traffic().sessions.empty()) return kOther;  // It may have thrown while it was still connecting.
    if (found.event.kind == trace::EventKind::kCommitted) return kDeleting;
    if (found.event.kind == trace::EventKind::kAcquired) return failed ? kClaiming : kNothing;
    if (client.stopped()) return kCreating;  // Its node has outlived it.
    if (found.blames_create) return kLeaking;
    const bool has_crashed = !one.disconnected && !client.program().running() && !client.program().succeeded();
    if (client.claim().gave_up || has_crashed) return kGivingUp;
    return failed && !client.finished() && !client.claim().holds ? kWaiting : kOther;
  };
  return {.doing = doing(),
          .port = one.relay->port(),
          .stayed_connected = !one.disconnected,
          .has_watched = one.evidence.has_watched};
}

}  // namespace lockstep::grade
