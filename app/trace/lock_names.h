// Whose lock it is, as the names of its nodes tell. Only a guess: anybody can name nodes as he likes.
#pragma once

#include <cstdint>
#include <string_view>

namespace lockstep::live {

enum class LockMaker : uint8_t {
  kUnknown,
  kCuratorLock,       ///< "_c_GUID-lock-N": InterProcessMutex, LeaderSelector; our own lock is named alike
  kCuratorReadWrite,  ///< "_c_GUID-__READ__N", "_c_GUID-__WRIT__N"
  kCuratorLatch,      ///< "_c_GUID-latch-N": LeaderLatch
  kCuratorLease,      ///< "_c_GUID-lease-N": a permit of InterProcessSemaphoreV2
  kKazoo,             ///< "GUID__lock__N", "GUID__rlock__N"
  kLockstepReader,    ///< "_c_GUID-read-N": shares the lock with other readers, behind nodes of kCuratorLock
  kZooKeeperRecipes,  ///< "x-SESSION-N": zoo_lock.c and WriteLock, which come with ZooKeeper
};

enum class LockRule : uint8_t {
  kQueue,            ///< sequential nodes are granted in order
  kSingleNode,       ///< the owner of one ephemeral node holds the lock
  kRequestedLeases,  ///< a semaphore whose newest lease may not be granted yet
  kGrantedLeases,    ///< a semaphore whose leases exist only once granted
  kCountedLeases,    ///< a semaphore whose directory stores the number of permits
};

/// kSemiShared is Hive's: it waits for exclusive requests and blocks none.
enum class LockMode : uint8_t { kExclusive, kShared, kSemiShared, kUnknown };

/// How one system stores a lock. In a name pattern, | separates alternatives, one * matches any text,
/// a final % is the sequence number, and @ alone is 32 hexadecimal digits.
struct LockLayout {
  std::string_view id = {};     ///< "layout" in JSON
  std::string_view title = {};  ///< the class or recipe that defines the layout
  LockMaker maker = LockMaker::kUnknown;
  LockRule rule = LockRule::kQueue;
  std::string_view names = {};
  std::string_view shared_names = {};
  std::string_view semi_shared_names = {};
  std::string_view sibling = {};      ///< a node that must exist in the same directory
  std::string_view sort_marker = {};  ///< all children are sorted as text, by what follows this marker
  bool generic = false;               ///< the names are common, so at least one node must be ephemeral
  bool election = false;              ///< the holder is expected to stay indefinitely
  bool persistent = false;            ///< nodes may outlive their sessions by design
  bool mode_in_data = false;          ///< the data starts with READ: or WRITE:
  bool watches_blocker = true;        ///< false if waiters poll or watch the directory
};

struct LayoutMatch {
  const LockLayout* layout = nullptr;  ///< null if the name is not recognized
  LockMode mode = LockMode::kExclusive;
};

/// Pass the node's data only if the node is persistent.
LayoutMatch match_layout(std::string_view name, std::string_view persistent_data = {});

/// The first layout in the table that uses this rule.
const LockLayout& layout_for(LockRule rule);

/// Of the name of a sequential node.
LockMaker maker_of(std::string_view name);

/// "curator-lock": as JSON has it.
std::string_view name_of(LockMaker maker);

/// True if nodes of the two queue behind each other. Else each takes the other's for late ones or does not see them at
/// all, and two clients can hold at once.
bool know_each_other(LockMaker one, LockMaker other);

}  // namespace lockstep::live
