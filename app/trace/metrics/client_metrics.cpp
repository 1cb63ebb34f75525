#include "trace/metrics/client_metrics.h"

#include <algorithm>
#include <array>
#include <string_view>

#include "trace/time_math.h"

namespace lockstep::trace {
namespace {

enum class Phase : uint8_t { kNeither, kWaits, kHolds };

Phase phase_of(Belief belief) {
  switch (belief) {
    case Belief::kAcquiring:
    case Belief::kWaiting: return Phase::kWaits;
    case Belief::kHolding:
    case Belief::kSuspended: return Phase::kHolds;
    default: return Phase::kNeither;
  }
}

/// Ends one phase and begins another, by the client's own belief.
void turn(ClientMetrics& metrics, Phase phase, TimeUs now) {
  const bool waited = metrics.waits_since_us >= 0;
  const bool held = metrics.holds_since_us >= 0;
  if (waited && phase == Phase::kHolds) metrics.waits.push_back(now - metrics.waits_since_us);
  if (held && phase != Phase::kHolds) metrics.holds.push_back(now - metrics.holds_since_us);
  if (phase != Phase::kWaits) metrics.waits_since_us = -1;
  if (phase != Phase::kHolds) metrics.holds_since_us = -1;
  if (phase == Phase::kWaits && !waited) metrics.waits_since_us = now;
  if (phase == Phase::kHolds && !held) metrics.holds_since_us = now;
}

/// Of a client's messages these are no requests of its application to ZooKeeper.
bool is_request(const std::string& what) {
  constexpr std::array<std::string_view, 10> kOthers = {"connect",      "reattach", "ping",  "setWatches", "FIN",
                                                        "closeSession", "read",     "write", "add",        "claim"};
  return std::find(kOthers.begin(), kOthers.end(), what) == kOthers.end();
}

void count_sent(ClientMetrics& metrics, const std::string& what, TimeUs now) {
  if (is_request(what)) metrics.asked_us = now;
  if (what == "create") ++metrics.creates;
  if (what == "delete") ++metrics.deletes;
  if (what == "getChildren") ++metrics.lists;
}

void count_input(ClientMetrics& metrics, const std::string& what, TimeUs now) {
  if (what.rfind("reply ", 0) == 0 && metrics.asked_us >= 0) {
    metrics.answers.push_back(now - metrics.asked_us);
    metrics.asked_us = -1;
  }
  if (what == "reply ConnectionLoss") ++metrics.unanswered;
  if (what.rfind("Node", 0) == 0) ++metrics.watch_events;
  if (what == "accepted") ++metrics.writes_accepted;
  if (what == "refused") ++metrics.writes_refused;
}

void count_event(ClientMetrics& metrics, const Event& event) {
  switch (event.kind) {
    case EventKind::kSent: return count_sent(metrics, event.data.what, event.time_us);
    case EventKind::kInput: return count_input(metrics, event.data.what, event.time_us);
    case EventKind::kDisconnected: ++metrics.disconnected; return;
    case EventKind::kExpired: ++metrics.expired; return;
    case EventKind::kTimedOut: ++metrics.timed_out; return;
    default: return;
  }
}

}  // namespace

void live_through(ClientMetrics& metrics, const Event& event, const ClientRow& client) {
  if (event.kind == EventKind::kStarted) metrics = {};
  count_event(metrics, event);
  turn(metrics, phase_of(client.belief), event.time_us);
  metrics.token = client.token;
  metrics.works = client.works;
}

std::map<std::string, ClientMetrics> client_metrics(const Trace& trace, int64_t index) {
  std::map<std::string, ClientMetrics> all;
  std::map<std::string, TimeUs> paused;  // since when
  Cursor cursor(trace);
  for (int64_t i = 0; i <= index; ++i) {
    const Event event = trace.event(i);
    cursor.seek(i);
    const ClientRow* client = find(cursor.snapshot().clients, event.lane);
    if (client == nullptr) continue;
    ClientMetrics& metrics = all[event.lane];
    live_through(metrics, event, *client);
    if (client->process == Process::kPaused) {
      paused.emplace(event.lane, client->process_since_us);
    } else if (const auto since = paused.find(event.lane); since != paused.end()) {
      metrics.longest_pause_us = std::max(metrics.longest_pause_us, between(since->second, event.time_us));
      paused.erase(since);
    }
  }
  return all;
}

TimeUs percentile(std::vector<TimeUs> values, int32_t percent) {
  if (values.empty()) return -1;
  std::sort(values.begin(), values.end());
  const size_t rank = (values.size() * static_cast<size_t>(percent) + 99) / 100;
  return values[std::max<size_t>(rank, 1) - 1];
}

}  // namespace lockstep::trace
