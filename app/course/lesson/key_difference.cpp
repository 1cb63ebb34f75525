#include "course/lesson/key_difference.h"

#include <cstdint>
#include <cstdlib>
#include <map>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "trace/facts.h"
#include "trace/formats/text.h"

namespace lockstep::course {
namespace {

using trace::EventKind;

/// Variants draw different network delays. A smaller shift in time is not reported.
constexpr TimeUs kJitterUs = 250 * kMillisecond;

/// Kind, client and object. The nth event with a signature corresponds to the nth one in the other run.
using Signature = std::tuple<EventKind, std::string, std::string>;

struct Occurrence {
  trace::Event event;
  int64_t rank = 0;  ///< among grants or among accepted writes, whose order matters
};
using Occurrences = std::map<Signature, std::vector<Occurrence>>;

Signature signature_of(const trace::Event& event) {
  switch (event.kind) {
    case EventKind::kWriteAccepted:
    case EventKind::kWriteRefused: return {EventKind::kWriteAccepted, event.data.peer, event.lane};
    case EventKind::kWatchFired:
    case EventKind::kTaskChanged:
    case EventKind::kSessionExpired: return {event.kind, event.data.peer, trace::short_name(event.data.path)};
    default: return {event.kind, event.lane, ""};
  }
}

Occurrences occurrences_in(const trace::Trace& run, bool with_zookeeper_events) {
  Occurrences found;
  std::map<EventKind, int64_t> counts;
  for (int64_t i = 0; i < run.size(); ++i) {
    const EventKind kind = run.kind_at(i);
    const bool zookeeper_only = kind == EventKind::kWatchFired || kind == EventKind::kSessionExpired;
    if (!is_key_event(kind) || (zookeeper_only && !with_zookeeper_events)) continue;
    const bool ordered = kind == EventKind::kAcquired || kind == EventKind::kWriteAccepted;
    const trace::Event event = run.event(i);
    found[signature_of(event)].push_back({event, ordered ? counts[kind]++ : 0});
  }
  return found;
}

bool are_equivalent(const Occurrence& one, const Occurrence& other) {
  const trace::Event& a = one.event;
  const trace::Event& b = other.event;
  if (a.kind != b.kind || one.rank != other.rank || std::abs(a.time_us - b.time_us) > kJitterUs) return false;
  if (a.kind == EventKind::kWriteAccepted) return a.data.value == b.data.value && a.data.stale == b.data.stale;
  return a.kind != EventKind::kTaskChanged || a.data.what == b.data.what;
}

bool uses_redis(const trace::Trace& run) { return trace::truth_of(run.last(), run.lock_path()).by_redis; }

}  // namespace

bool is_key_event(EventKind kind) {
  switch (kind) {
    case EventKind::kAcquired:
    case EventKind::kLost:
    case EventKind::kReleased:
    case EventKind::kTimedOut:
    case EventKind::kCancelled:
    case EventKind::kFailed:
    case EventKind::kWriteAccepted:
    case EventKind::kWriteRefused:
    case EventKind::kTaskChanged:
    case EventKind::kWatchFired:
    case EventKind::kSessionExpired: return true;
    default: return false;
  }
}

std::optional<FirstDifference> first_key_difference(const trace::Trace& left, const trace::Trace& right) {
  const bool same_service = uses_redis(left) == uses_redis(right);
  std::array<Occurrences, 2> runs = {occurrences_in(left, same_service), occurrences_in(right, same_service)};
  std::optional<FirstDifference> first;
  std::pair<TimeUs, int64_t> earliest;
  for (size_t side = 0; side < 2; ++side) {
    for (const auto& [signature, own] : runs[side]) {
      const std::vector<Occurrence>& others = runs[1 - side][signature];
      size_t n = 0;
      while (n < own.size() && n < others.size() && are_equivalent(own[n], others[n])) ++n;
      if (n == own.size()) continue;
      const std::pair position(own[n].event.time_us, own[n].event.index);
      if (first && earliest <= position) continue;
      earliest = position;
      first = FirstDifference{position.first};
      first->events[side] = own[n].event;
      if (n < others.size()) first->events[1 - side] = others[n].event;
    }
  }
  return first;
}

}  // namespace lockstep::course
