// What one would monitor of a lock, as time series over a run: of any trace, simulated, real or read from a file.
//
// Everything is counted from the start of the run. What clients would report they report as they see it: a lock that has
// expired is held until its client knows. Percentiles are exact, by the nearest rank (running_percentile.h): of waits that
// have led to the lock, and of holds that are over.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "trace/metrics/client_metrics.h"
#include "trace/metrics/metric_list.h"
#include "trace/metrics/running_percentile.h"
#include "trace/trace.h"

namespace lockstep::trace {

/// What a percentile, a token or a leader is as long as there is none.
constexpr int64_t kNothing = -1;

/// From just after this event on it has this value.
struct Sample {
  int64_t event = kNoEvent;
  TimeUs time_us = 0;
  int64_t value = 0;

  bool operator==(const Sample&) const = default;
};

/// Somebody has interfered, or a session has expired: what may make numbers move.
struct Disturbance {
  int64_t event = kNoEvent;
  TimeUs time_us = 0;
  EventKind kind = EventKind::kIntervened;  ///< or kSessionExpired
};

struct Series {
  Metric metric = Metric::kWaiting;
  std::string path;             ///< of Metric::kWaiting: where they queue
  std::vector<Sample> samples;  ///< one for each change; the first stands for the time before the run

  /// Just after event `index`.
  int64_t value_at(int64_t index) const;
};

/// Grows with its trace, at the cost of the new events. After the trace was cut (a fork, another branch) call reset() first.
class Metrics {
 public:
  Metrics();

  /// Takes in the events that the trace has more than at the last call, but not more than `most`. The trace must be there
  /// still, at the same place, when this is called again.
  void extend(const Trace& trace, int64_t most = INT64_MAX);
  void reset() { *this = Metrics(); }

  int64_t events() const { return events_; }
  /// In the order of Metric; further paths of Metric::kWaiting follow at the end, as they come.
  const std::vector<Series>& series() const { return series_; }
  const Series& of(Metric metric) const { return series_[static_cast<size_t>(metric)]; }
  const std::vector<Disturbance>& disturbances() const { return disturbances_; }
  /// The client that a value of Unit::kClient stands for; empty for kNothing.
  std::string client(int64_t value) const;

 private:
  struct Client {
    ClientMetrics own;
    int64_t number = kNothing;       // in names_
    int64_t waits_in = kNothing;     // index of the series of its path
    int64_t token = kNothing;        // while it believes
    bool believes = false;           // that it holds the lock
    bool works = false;              // its job runs
    bool woken = false;              // by an event after which it has not looked yet
    TimeUs must_stop_since_us = -1;  // -1: its job may go on
  };

  void begin(const Trace& trace);
  Client& client_of(const std::string& id);
  void take(const Event& event, const Snapshot& now);
  void take_reports(Client& client, const Event& event, const ClientRow& row);
  void take_looks(Client& client, const Event& event);
  void take_job(Client& client, const Event& event, const ClientRow& row);
  void take_belief(Client& client, const ClientRow& row);
  void take_place(Client& client, const ClientRow& row);
  void take_grant(const Event& event);
  void take_repeats(const Event& event);
  void count_nodes(size_t znodes);
  void count_old_jobs(const Event& event, const Snapshot& now);

  void set(Series& series, int64_t value);
  void set(Metric metric, int64_t value) { set(series_[static_cast<size_t>(metric)], value); }
  void add(Series& series, int64_t change) { set(series, series.samples.back().value + change); }
  void add(Metric metric, int64_t change) { add(series_[static_cast<size_t>(metric)], change); }
  int64_t last(Metric metric) const { return of(metric).samples.back().value; }
  int64_t series_of_path(const std::string& path);

  std::vector<Series> series_;
  std::vector<Disturbance> disturbances_;
  int64_t events_ = 0;
  int64_t event_ = kNoEvent;  // that is taken in now
  TimeUs now_us_ = 0;
  std::optional<Cursor> cursor_;
  std::string lock_path_;
  std::set<std::string, std::less<>> consoles_;  // clients that stand for somebody at the command line
  std::map<std::string, Client, std::less<>> clients_;
  std::vector<std::string> names_;                   // of clients, as they came
  std::set<int64_t> working_;                        // numbers of clients whose jobs run
  std::set<std::pair<int64_t, int64_t>> believers_;  // token and number of each that believes that it holds the lock
  int64_t granted_to_ = kNothing;                    // number of the client that has got it last
  size_t znodes_ = 0;
  std::array<RunningPercentile, 3> waits_;
  std::array<RunningPercentile, 3> holds_;
};

}  // namespace lockstep::trace
