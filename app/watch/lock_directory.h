// A lock's directory as somebody sees it who only looks: its nodes, the queue that they make, and what whoever is on
// call should know about it. Nothing here asks a server; lock_watch.h does.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "live/zookeeper/server_words.h"
#include "recipes/zookeeper.h"
#include "trace/lock_names.h"

namespace lockstep::live {

struct LockNode {
  std::optional<zk::Stat> stat = {};     ///< not set: not read yet, or we may not
  std::optional<std::string> data = {};  ///< of the first places only, and where it is small
  /// How often in a row the servers have told that its owner does not watch the node that it waits for.
  int unwatched_looks = 0;
  /// Of a kazoo reader: the nodes of this directory that its session watches. Not set: the servers have not told.
  std::optional<std::vector<std::string>> watched_nodes = {};
};

enum class Presence : uint8_t {
  kUnread,
  kThere,
  kAbsent,     ///< there is no such node
  kForbidden,  ///< its ACL does not let us read it
};

struct LockDirectory {
  std::string path = {};
  Presence presence = Presence::kUnread;
  int32_t permits = 1;  ///< the directory's data as a number; only Lockstep's semaphore uses it
  /// Children by name. Nodes of related directories, and the path itself if it is ephemeral, by absolute path.
  std::map<std::string, LockNode> nodes = {};
  std::map<std::string, Presence> related = {};  ///< the other directories of a semaphore
  uint32_t child_changes = UINT32_MAX;           ///< cversion, an upper bound for sequence numbers
  bool own_lock = false;                         ///< see LockWatchOptions
};

/// A semaphore keeps its leases in one directory. Waiters queue for a mutex, the gate, in another.
struct SemaphorePaths {
  LockRule rule = LockRule::kRequestedLeases;
  std::string leases = {};
  std::string gate = {};
};
/// The directories to read if the names suggest that this one is part of a semaphore.
std::optional<SemaphorePaths> semaphore_paths(const LockDirectory& directory);

enum class PlaceState : uint8_t {
  kHolds,
  kWaits,
  kOutside,  ///< it does not queue: its name has no number, or the directory is no lock's
  kUnknown,  ///< the nodes do not show whether it holds or waits
};

/// Why the nodes do not show whether a contender holds the lock, for the reasons that have a hint.
enum class Doubt : uint8_t {
  kNone,
  kOtherLibrary,  ///< only nodes of a library that its own ignores are ahead of it
  kLaterWriter,   ///< kazoo 2.8 lets a reader wait for a writer that came after it
};

struct Place {
  std::string name = {};
  LockMaker maker = LockMaker::kUnknown;
  PlaceState state = PlaceState::kOutside;
  std::optional<size_t> behind = {};  ///< the place of the node that it waits for, by its recipe
  Doubt doubt = Doubt::kNone;

  bool operator==(const Place&) const = default;
};

/// The holders, then the other contenders in queue order, then the children that are not part of the lock.
struct LockQueue {
  std::vector<Place> places = {};
  size_t holders = 0;
  size_t waiting = 0;
  size_t unknown = 0;
  const LockLayout* layout = nullptr;  ///< null if not recognized
  bool partial = false;                ///< a related directory has not been read
  bool data_node = false;              ///< the path has never had children, so it may itself be a lock

  size_t contenders() const { return holders + waiting + unknown; }
  bool holder_known() const {
    return unknown == 0 && !partial && (layout != nullptr || (places.empty() && !data_node));
  }
};
LockQueue queue_of(const LockDirectory& directory);

/// What one should know. Numbers of places count from 0.
enum class Advice : uint8_t {
  kSemaphoreParts,  ///< the directory is a Curator semaphore's, whose queue and permits lie below it
  kNoOwner,         ///< `place` is first and belongs to no session: it stays, and everybody behind it
  kAway,            ///< the session of `place` is connected with no server
  kSilent,          ///< nothing has come from the session of `place` for `ms`, and it ends after `timeout_ms`
  kHeldLong,        ///< the node of `place`, which holds, is `ms` old, and others wait
  kAskedToYield,    ///< somebody has asked `place` to give the lock back
  kOneSession,      ///< `place` has long waited for its own session, which holds by `other`
  kNotWoken,        ///< `place` does not watch `other`, for which it waits
  kMixedNames,      ///< `place` and `other` are of recipes that do not see each other
  kNumbersEnd,      ///< the number of `place` is close to the highest
  kBlockedByChild,  ///< `place` waits for `other`, which is not a lock node
  kLaterWriter,     ///< the reader at `place` waits, or may wait, for a writer that came after it
};

/// "held-long": as JSON has it.
std::string_view name_of(Advice advice);

struct Finding {
  Advice advice = Advice::kNoOwner;
  size_t place = 0;
  size_t other = 0;
  int64_t ms = 0;
  int64_t timeout_ms = 0;
};

constexpr int64_t kHeldLongMs = 60'000;
/// Looks in a row, so that a client that is just about to set its watch is not taken for a stuck one.
constexpr int kUnwatchedLooks = 3;

/// `now_ms`: by the servers' wall clock.
std::vector<Finding> findings_of(const LockDirectory& directory, const LockQueue& queue, const ServerWords& words,
                                 int64_t now_ms);

/// Counts for each node that waits whether its owner watches the node before it. `chroot` comes before our paths where
/// servers tell of them.
void count_unwatched(LockDirectory& directory, const LockQueue& queue, const ServerWords& words,
                     const std::string& chroot);

/// Sets LockNode::watched_nodes. Returns whether any has changed, which can change the queue.
bool note_readers_watches(LockDirectory& directory, const ServerWords& words, const std::string& chroot);

/// "/locks" and "a" are "/locks/a". An absolute `name` is returned unchanged.
std::string child_of(const std::string& directory, const std::string& name);

}  // namespace lockstep::live
