// Decides which nodes of a queue count for deadlock detection. Declared in deadlocks.h.
#include <algorithm>
#include <set>
#include <utility>

#include "watch/deadlocks.h"

namespace lockstep::watch {
namespace {

using live::LockMode;
using live::LockRule;
using live::PlaceState;

/// A node whose Stat is unknown gets session 0, like a persistent node.
Contender contender_named(const live::LockDirectory& directory, const std::string& name) {
  return {live::child_of(directory.path, name), directory.nodes.at(name).stat.value_or(zk::Stat{})};
}

/// Libraries that ignore each other's nodes do not wait in the order of the queue.
bool mixes_libraries(const live::LockQueue& queue) {
  return std::any_of(queue.places.begin(), queue.places.end(), [&](const live::Place& place) {
    return place.state != PlaceState::kOutside && !live::know_each_other(queue.places.front().maker, place.maker);
  });
}

/// A reader that may be waiting for a later writer is in that writer's way, whether or not it holds the lock.
bool counts_as_holder(const live::Place& place) {
  return place.state == PlaceState::kHolds ||
         (place.state == PlaceState::kUnknown && place.doubt == live::Doubt::kLaterWriter);
}

/// Curator does not store the number of permits. It is reached if a client has created a lease and stays in the gate.
bool require_pending_lease(const live::LockDirectory& directory, const live::LockQueue& queue,
                           const live::SemaphorePaths& paths, ContendedLock& lock) {
  const Contender lease = contender_named(directory, queue.places[queue.holders].name);
  if (zk::parent_of(lease.node) != paths.leases) return false;
  lock.required.push_back(lease);
  std::optional<Contender> gate;
  for (const auto& [name, node] : directory.nodes) {
    Contender other = contender_named(directory, name);
    if (zk::parent_of(other.node) != paths.gate || other.stat.ephemeral_owner != lease.stat.ephemeral_owner) continue;
    if (!gate || other.stat.czxid < gate->stat.czxid) gate = std::move(other);
  }
  if (gate) lock.required.push_back(*gate);
  return gate.has_value();
}

/// Completes `lock` as a semaphore. Returns false unless all of its permits are known to be taken.
bool describe_full_semaphore(const live::LockDirectory& directory, const live::LockQueue& queue, ContendedLock& lock) {
  const auto paths = live::semaphore_paths(directory);
  if (!paths || !queue.holder_known()) return false;
  lock.semaphore = true;
  lock.required = lock.holders;
  if (paths->rule == LockRule::kRequestedLeases) {
    lock.path = zk::parent_of(paths->leases);
    return require_pending_lease(directory, queue, *paths, lock);
  }
  return directory.path == paths->leases && std::cmp_greater_equal(queue.holders, directory.permits);
}

}  // namespace

void add_contended_lock(const live::LockDirectory& directory, const live::LockQueue& queue,
                        std::vector<ContendedLock>& locks) {
  if (!queue.layout || queue.layout->election || queue.waiting == 0) return;
  if (std::none_of(queue.places.begin(), queue.places.end(), counts_as_holder)) return;
  const bool is_queue = queue.layout->rule == LockRule::kQueue;
  if (is_queue && mixes_libraries(queue)) return;
  ContendedLock lock = {.path = directory.path};
  std::set<zk::SessionId> holding;
  for (const live::Place& place : queue.places) {  // Holders come first.
    Contender contender = contender_named(directory, place.name);
    const zk::SessionId session = contender.stat.ephemeral_owner;
    const LockMode mode = live::match_layout(zk::name_in(contender.node)).mode;
    if (counts_as_holder(place)) {
      holding.insert(session);
      if (mode != LockMode::kSemiShared) lock.holders.push_back(std::move(contender));
    } else if (place.state == PlaceState::kWaits && session != 0 && !holding.contains(session)) {
      Waiter& waiter = lock.waiters.emplace_back(Waiter{std::move(contender)});
      if (place.behind && mode != LockMode::kExclusive) {
        waiter.writer_ahead = contender_named(directory, queue.places[*place.behind].name);
      }
    }
  }
  if (!is_queue && !describe_full_semaphore(directory, queue, lock)) return;
  const auto is_same = [&](const ContendedLock& other) { return other.path == lock.path; };
  if (std::none_of(locks.begin(), locks.end(), is_same)) locks.push_back(std::move(lock));
}

}  // namespace lockstep::watch
