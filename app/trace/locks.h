// Facts about a run in which clients name their own locks. `lock_path` is the scenario's, which the other clients use.
// Views point into the rows or into `lock_path`.
#pragma once

#include <set>
#include <string_view>
#include <vector>

#include "trace/facts.h"

namespace lockstep::trace {

bool has_own_locks(const Snapshot& snapshot);
std::set<std::string_view> own_locks_in(const Snapshot& snapshot);

/// In the order in which the client acquires them.
std::vector<std::string_view> locks_of(const ClientRow& client, std::string_view lock_path);
/// The lock that it is acquiring or releasing, or else the last one that it acquired.
std::string_view current_lock_of(const ClientRow& client, std::string_view lock_path);
bool takes_lock(const ClientRow& client, std::string_view lock, std::string_view lock_path);
/// Also while it waits for another lock.
bool believes_to_hold(const ClientRow& client, std::string_view lock, std::string_view lock_path);

/// `truth`, or the one of its others that is about this lock.
const Truth& truth_for(const Truth& truth, std::string_view lock);
/// The same for the client's current lock.
const Truth& truth_for(const Truth& truth, const ClientRow& client);
/// Whether the client really holds every lock that it takes.
bool holds_all(const Truth& truth, std::string_view id, const ClientRow& client);

/// Like count(), but it compares holders and tokens only within a lock.
void count_per_lock(Snapshot& after, const Event& event, std::string_view lock_path);

}  // namespace lockstep::trace
