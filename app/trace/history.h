// What each client thought, who really held the lock and what the value was, over a whole run.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "trace/trace.h"
#include "trace/track.h"
#include "trace/troubles.h"

namespace lockstep::trace {

/// What a client thinks about the lock.
struct Thought {
  enum class Kind : uint8_t {
    kIdle,
    kWaits,
    kHolds,
    kHoldsSome,  ///< of its several locks
    kGaveUp,
    kFollows,  ///< a version of some data
  };

  Kind kind = Kind::kIdle;
  int64_t version = 0;

  bool operator==(const Thought&) const = default;
};

/// A client's past.
struct ClientHistory {
  std::string id;
  Track<Thought> thoughts = {};
  Track<Trouble> troubles = {};
  Track<int32_t> jobs = {};            ///< the number of the job that runs, from 1
  Track<Connection> connections = {};  ///< kNone until it has had a session
  Track<bool> delayed_writes = {};     ///< also while it has a worse trouble
  std::optional<TimeUs> first_held_us = {};
};

/// A server's past.
struct ServerHistory {
  Track<std::optional<ServerRole>> roles = {};  ///< none while it is down
  Track<Trouble> troubles = {};
};

/// Who really holds the lock. With several locks, these are the clients that have all of theirs.
struct Holders {
  std::vector<size_t> clients = {};  ///< indexes into History::clients, in order
  bool is_outsider = false;          ///< the first node is not of this run

  bool operator==(const Holders&) const = default;
};

/// A moment whose order matters.
struct HistoryMark {
  enum class Kind : uint8_t {
    kRead,   ///< of the value
    kCheck,  ///< of the highest token, by the client
    kClaim,  ///< a read that registers the client's token
    kRejectedClaim,
    kWrite,
    kRejectedWrite,
    kFencedWrite,  ///< rightly rejected or ignored: it was stale, or a repetition
    kExpiry,       ///< of the client's session, on the server
    kNotice,       ///< the client has acquired, released or lost the lock, or the like
  };

  Kind kind = Kind::kNotice;
  int64_t event = 0;
  TimeUs time_us = 0;
  size_t client = 0;
};

/// The tracks of one run.
struct History {
  std::vector<ClientHistory> clients;  ///< in the scenario's order, and then as they have joined
  std::map<std::string, size_t, std::less<>> client_numbers;
  Table<ServerHistory> servers;
  Track<Holders> holders;
  /// The clients that think they hold a lock, while there are several and one of them is wrong.
  Track<std::vector<size_t>> overlaps;
  /// The clients whose jobs run, while there are several and the lock is not shared.
  Track<std::vector<size_t>> job_overlaps;
  Track<std::optional<int64_t>> values;  ///< of the resource
  std::vector<HistoryMark> marks;        ///< in order

  /// nullptr if it is not in the run.
  const ClientHistory* find_client(std::string_view id) const;
};

/// Of all the events so far. A trace keeps its history, so a picture can ask in every frame, and each event is still
/// read only once. The result is valid until the trace changes.
const History& history_of(const Trace& run);

}  // namespace lockstep::trace
