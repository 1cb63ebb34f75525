#include "trace/metrics/metrics.h"

#include <algorithm>
#include <variant>

#include "recipes/traits.h"
#include "scenario/locks.h"
#include "trace/facts.h"
#include "trace/locks.h"

namespace lockstep::trace {
namespace {

using Percentiles = std::array<RunningPercentile, 3>;

const Percentiles kNoTimes = {RunningPercentile(50), RunningPercentile(95), RunningPercentile(99)};

/// Until something has been measured, a percentile is none; a count is 0.
int64_t first_value(Metric metric) {
  const Unit unit = row_of(metric).unit;
  const bool counts = unit == Unit::kCount || unit == Unit::kPercent || metric == Metric::kCancelLongest;
  return counts ? 0 : kNothing;
}

Series begun(Metric metric, std::string path = {}) {
  return {metric, std::move(path), {{.value = first_value(metric)}}};
}

/// Reads by which a client sees how things stand.
bool is_look(const std::string& what) { return what == "getChildren" || what == "getData" || what == "exists"; }

/// Whether a client may have lost the lock by it, or begun to work.
bool may_end_right(EventKind kind) {
  switch (kind) {
    case EventKind::kCommitted:
    case EventKind::kSessionExpired:
    case EventKind::kSessionClosed:
    case EventKind::kKeyChanged:
    case EventKind::kRoleChanged:
    case EventKind::kIntervened: return true;
    default: return false;
  }
}

}  // namespace

int64_t Series::value_at(int64_t index) const {
  const auto after = std::upper_bound(samples.begin(), samples.end(), index,
                                      [](int64_t event, const Sample& sample) { return event < sample.event; });
  return after == samples.begin() ? samples.front().value : std::prev(after)->value;
}

Metrics::Metrics() : waits_(kNoTimes), holds_(kNoTimes) {
  for (const MetricRow& row : metric_rows()) series_.push_back(begun(row.metric));
}

std::string Metrics::client(int64_t value) const {
  return value == kNothing ? std::string() : names_[static_cast<size_t>(value)];
}

// ---- Taking events in --------------------------------------------------------------------------

void Metrics::extend(const Trace& trace, int64_t most) {
  if (!cursor_) begin(trace);
  const int64_t end = trace.size() - events_ > most ? events_ + most : trace.size();
  for (; events_ < end; ++events_) {
    cursor_->seek(events_);
    take(trace.event(events_), cursor_->snapshot());
  }
}

void Metrics::begin(const Trace& trace) {
  cursor_.emplace(trace);
  lock_path_ = trace.lock_path();
  series_.front().path = scenario::locks_of(trace.header().scenario).front();
  for (const scenario::ClientSpec& client : trace.header().scenario.clients) {
    if (recipes::traits_of(client.options).is_console) consoles_.insert(client.id);
  }
  znodes_ = cursor_->snapshot().znodes.size();
}

Metrics::Client& Metrics::client_of(const std::string& id) {
  const auto [found, isnew] = clients_.try_emplace(id);
  if (isnew) {
    found->second.number = static_cast<int64_t>(names_.size());
    names_.push_back(id);
  }
  return found->second;
}

void Metrics::take(const Event& event, const Snapshot& now) {
  event_ = event.index;
  now_us_ = event.time_us;
  if (const ClientRow* row = find(now.clients, event.lane)) {
    Client& client = client_of(event.lane);
    take_reports(client, event, *row);
    take_looks(client, event);
    take_job(client, event, *row);
    take_belief(client, *row);
    take_place(client, *row);
  }
  const bool interfered = event.kind == EventKind::kIntervened && event.data.error.empty();
  if (interfered || event.kind == EventKind::kSessionExpired)
    disturbances_.push_back({event.index, event.time_us, event.kind});
  if (event.kind == EventKind::kAcquired) take_grant(event);
  take_repeats(event);
  count_nodes(now.znodes.size());
  count_old_jobs(event, now);
  set(Metric::kSessionsExpired, now.counters.sessions_expired);
  set(Metric::kWatchesFired, now.counters.watch_events);
  set(Metric::kStaleRefused, now.counters.stale_writes_refused);
  set(Metric::kStaleAccepted, now.counters.stale_writes_accepted);
}

/// What the client itself counts and measures.
void Metrics::take_reports(Client& client, const Event& event, const ClientRow& row) {
  ClientMetrics& own = client.own;
  if (event.kind == EventKind::kStarted) own = {};
  const size_t waits = own.waits.size();
  const size_t holds = own.holds.size();
  const int64_t unanswered = own.unanswered;
  live_through(own, event, row);
  const auto measure = [&](Percentiles& percentiles, TimeUs value, Metric p50) {
    for (size_t i = 0; i < percentiles.size(); ++i) {
      percentiles[i].add(value);
      set(static_cast<Metric>(static_cast<size_t>(p50) + i), percentiles[i].value());
    }
  };
  if (own.waits.size() > waits) measure(waits_, own.waits.back(), Metric::kWaitP50);
  if (own.holds.size() > holds) measure(holds_, own.holds.back(), Metric::kHoldP50);
  add(Metric::kConnectionLosses, own.unanswered - unanswered);
  if (event.kind == EventKind::kDisconnected) add(Metric::kDisconnected, 1);
  if (event.kind == EventKind::kExpired) add(Metric::kExpired, 1);
  if (event.kind == EventKind::kTimedOut) add(Metric::kTimeOuts, 1);
  const int64_t timed_out = last(Metric::kTimeOuts);
  const int64_t ended = timed_out + waits_.front().count();
  if (ended > 0) set(Metric::kTimeOutShare, (200 * timed_out + ended) / (2 * ended));
}

void Metrics::take_looks(Client& client, const Event& event) {
  if (event.kind == EventKind::kInput && event.data.what.rfind("Node", 0) == 0) client.woken = true;
  if (event.kind != EventKind::kSent || !client.woken) return;
  client.woken = false;
  if (is_look(event.data.what)) add(Metric::kLookedAgain, 1);
}

/// A job has to stop once its client is told to let go, or does not count on the lock any more.
void Metrics::take_job(Client& client, const Event& event, const ClientRow& row) {
  client.works = row.works && row.process != Process::kCrashed;
  if (client.works) {
    working_.insert(client.number);
  } else {
    working_.erase(client.number);
  }
  const bool told = event.kind == EventKind::kInput && event.data.what == "release";
  const bool doubts = client.believes && !believes_to_hold(row);
  if (event.kind == EventKind::kAcquired || event.kind == EventKind::kConfirmed) client.must_stop_since_us = -1;
  if (client.works && (told || doubts) && client.must_stop_since_us < 0) client.must_stop_since_us = now_us_;
  if (client.works || client.must_stop_since_us < 0) return;
  if (row.process != Process::kCrashed)
    set(Metric::kCancelLongest, std::max(last(Metric::kCancelLongest), now_us_ - client.must_stop_since_us));
  client.must_stop_since_us = -1;
}

void Metrics::take_belief(Client& client, const ClientRow& row) {
  const bool believes = believes_to_hold(row);
  if (believes == client.believes && (!believes || row.token == client.token)) return;
  if (client.believes) believers_.erase({client.token, client.number});
  client.believes = believes;
  client.token = row.token;
  if (believes) believers_.emplace(client.token, client.number);
  const auto newest = believers_.rbegin();
  const bool led = newest != believers_.rend();
  set(Metric::kToken, led ? newest->first : kNothing);
  set(Metric::kLeader, led ? newest->second : kNothing);
}

void Metrics::take_place(Client& client, const ClientRow& row) {
  int64_t place = kNothing;
  if (row.belief == Belief::kWaiting && row.process != Process::kCrashed)
    place = series_of_path(row.node.empty() ? std::string(current_lock_of(row, lock_path_)) : zk::parent_of(row.node));
  if (place == client.waits_in) return;
  if (client.waits_in != kNothing) add(series_[static_cast<size_t>(client.waits_in)], -1);
  if (place != kNothing) add(series_[static_cast<size_t>(place)], +1);
  client.waits_in = place;
}

void Metrics::take_grant(const Event& event) {
  const int64_t number = client_of(event.lane).number;
  if (granted_to_ != kNothing && granted_to_ != number) add(Metric::kLeaderChanges, 1);
  granted_to_ = number;
}

void Metrics::take_repeats(const Event& event) {
  const std::string& what = event.data.what;
  const bool asks = event.kind == EventKind::kResourceRead || event.kind == EventKind::kTaskChanged;
  if (asks && what == "known") add(Metric::kRepeatsKnown, 1);
  const bool written = event.kind == EventKind::kWriteAccepted && what.ends_with(kAgain);
  const bool billed = event.kind == EventKind::kTaskChanged && what.ends_with(kAgain);
  if (written || billed) add(Metric::kDoneTwice, 1);
  if (event.kind == EventKind::kCommitted && consoles_.count(event.data.peer) > 0) add(Metric::kByHand, 1);
}

/// A transaction either creates nodes or deletes some.
void Metrics::count_nodes(size_t znodes) {
  if (znodes > znodes_) add(Metric::kNodesCreated, static_cast<int64_t>(znodes - znodes_));
  if (znodes < znodes_) add(Metric::kNodesDeleted, static_cast<int64_t>(znodes_ - znodes));
  znodes_ = znodes;
}

void Metrics::count_old_jobs(const Event& event, const Snapshot& now) {
  if (working_.empty()) return set(Metric::kOldJobs, 0);
  const auto lane = clients_.find(event.lane);
  const bool works = lane != clients_.end() && lane->second.works;
  if (!works && !may_end_right(event.kind)) return;
  std::optional<Truth> truth;
  int64_t old = 0;
  for (const int64_t number : working_) {
    const std::string& id = names_[static_cast<size_t>(number)];
    const ClientRow* client = find(now.clients, id);
    if (client == nullptr) continue;  // A saved trace may remove a client while it works.
    // Mostly its node is still there, which is quickly seen.
    if (!client->node.empty() && find(now.znodes, client->node) != nullptr) continue;
    if (!truth) truth = truth_of(now, lock_path_);
    if (is_stale(now, *truth, id, client->token)) ++old;
  }
  set(Metric::kOldJobs, old);
}

// ---- Keeping samples ---------------------------------------------------------------------------

void Metrics::set(Series& series, int64_t value) {
  std::vector<Sample>& samples = series.samples;
  if (samples.back().value == value) return;
  if (samples.back().event == event_) samples.pop_back();
  if (samples.back().value != value) samples.push_back({event_, now_us_, value});
}

int64_t Metrics::series_of_path(const std::string& path) {
  if (path == series_.front().path) return 0;
  for (size_t i = static_cast<size_t>(Metric::kMetrics_); i < series_.size(); ++i) {
    if (series_[i].path == path) return static_cast<int64_t>(i);
  }
  series_.push_back(begun(Metric::kWaiting, path));
  return static_cast<int64_t>(series_.size()) - 1;
}

}  // namespace lockstep::trace
