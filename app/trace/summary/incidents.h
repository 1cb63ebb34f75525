// Findings that take several events to recognize: lost updates, unfinished jobs, and actions on another client's lock.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "trace/trace.h"

namespace lockstep::trace {

/// A write computed from a value that had changed since its client read it.
struct LostUpdate {
  Event write;
  std::string overwritten;  ///< the previous writer
  int64_t expected = 0;     ///< the start plus every change so far
};

/// A job that stopped before it was finished.
struct StoppedJob {
  std::string client;
  TimeUs stopped_us = 0;
  bool crashed = false;
  std::optional<TimeUs> restarted_us = {};
};

/// A client deleted another client's ephemeral node or Redis key.
struct ForeignDelete {
  Event deletion;
  std::string owner;
};

/// A command of a `console` client.
struct OperatorCommand {
  Event event;  ///< its response, or its line if there was none
  std::string text;
  std::string result = {};     ///< "Ok" and any output, or an error name; empty: no response
  std::string full_path = {};  ///< see full_path_for()
};

/// A client's acquires timed out several times in a row, while other clients were granted the lock.
struct Starvation {
  std::string client;
  int64_t event = kNoEvent;
  int64_t ends_at = INT64_MAX;
  int32_t timeouts = 0;
};

struct Incidents {
  std::vector<LostUpdate> lost_updates;
  std::vector<StoppedJob> stopped_jobs;
  std::vector<Event> failed_releases;
  std::vector<ForeignDelete> foreign_deletes;
  std::vector<OperatorCommand> commands;
  std::set<int64_t> late_cleanups;  ///< events in which a client deletes its node or key after its timeout was reported
  std::vector<Starvation> starvations = {};
};

/// The path of the znode that a console command names without its GUID, as Lockstep shows it. Empty if there is none.
std::string full_path_for(std::string_view command, const Snapshot& now);

class IncidentFinder {
 public:
  explicit IncidentFinder(const Trace& trace);

  /// Call for each event in order, with the snapshot after it.
  void read_event(int64_t index, const Snapshot& now);
  /// Call after read_event() for each row that the event changed.
  void read_row(int64_t index, std::string_view table, std::string_view id, const Snapshot& now);

  const Incidents& found() const { return found_; }
  /// What the resource's value should be: the start, or the last value that was simply set, plus each change since.
  int64_t expected_value() const { return expected_value_; }
  Incidents take_incidents() { return std::move(found_); }

 private:
  struct Client {
    bool computes_writes = false;  // from the value that it read
    bool has_job = false;
    bool elects = false;
    std::span<const std::string> commands = {};

    bool checks_token = false;  // its next read only fetches the highest token
    std::optional<int64_t> value_read = {};
    bool job_runs = false;
    std::optional<TimeUs> cancelled_us = {};  // of a leader's job that takes time to stop
    std::optional<size_t> stopped_job = {};   // index in found_, until it restarts
    std::optional<size_t> sent_command = {};  // index in found_, until it is answered
    int32_t timeouts = 0;                     // since its last grant
    int64_t grants_before = 0;                // to any client, before the first of these
    std::optional<size_t> starvation = {};    // index in found_, while it lasts
  };

  Client& client_named(const std::string& id);
  void read_notice(const Event& event);
  void read_attempt(int64_t index, bool timed_out, int64_t grants);
  void read_line(const Event& event);
  void read_reply(const Event& event, const Snapshot& now);
  void read_value(const Event& event);
  void read_write(const Event& event, const Snapshot& now);
  void follow_job(int64_t index, const std::string& id, const ClientRow& row);
  void follow_owner(int64_t index, std::string_view id, const std::string* owner);

  const Trace& trace_;
  std::map<std::string, Client> clients_;
  Client newcomer_;                                         // an added client copies the scenario's last one
  std::map<std::string, std::string, std::less<>> owners_;  // clients by ephemeral znode or Redis key
  ResourceRow resource_;                                    // after the last accepted write
  int64_t expected_value_ = 0;
  Incidents found_;
};

}  // namespace lockstep::trace
