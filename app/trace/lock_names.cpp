#include "trace/lock_names.h"

#include <algorithm>
#include <iterator>
#include <string>

#include "recipes/zookeeper.h"

namespace lockstep::live {
namespace {

// The first match wins. docs/watch.md names the source of each row.
constexpr LockLayout kLockLayouts[] = {
    {.id = "curator-lock",
     .title = "Curator InterProcessMutex",
     .maker = LockMaker::kCuratorLock,
     .names = "_c_*-lock-%",
     .sort_marker = "lock-"},
    {.id = "curator-read-write",
     .title = "Curator InterProcessReadWriteLock",
     .maker = LockMaker::kCuratorReadWrite,
     .names = "_c_*__WRIT__%",
     .shared_names = "_c_*__READ__%",
     .sort_marker = "__WRIT__"},
    {.id = "curator-latch",
     .title = "Curator LeaderLatch",
     .maker = LockMaker::kCuratorLatch,
     .names = "_c_*-latch-%",
     .sort_marker = "latch-",
     .election = true},
    {.id = "curator-semaphore",
     .title = "Curator InterProcessSemaphoreV2",
     .maker = LockMaker::kCuratorLease,
     .rule = LockRule::kRequestedLeases,
     .names = "_c_*-lease-%"},
    {.id = "kazoo-lock",
     .title = "kazoo Lock",
     .maker = LockMaker::kKazoo,
     .names = "*__lock__%",
     .shared_names = "*__rlock__%"},
    {.id = "kazoo-semaphore", .title = "kazoo Semaphore", .rule = LockRule::kGrantedLeases, .names = "@"},
    {.id = "lockstep-read",
     .title = "Lockstep FairLock",
     .maker = LockMaker::kLockstepReader,
     .shared_names = "_c_*-read-%"},
    {.id = "lockstep-semaphore", .title = "Lockstep Semaphore", .rule = LockRule::kCountedLeases},
    {.id = "zookeeper-recipes",
     .title = "ZooKeeper WriteLock",
     .maker = LockMaker::kZooKeeperRecipes,
     .names = "x-*-%"},
    {.id = "hive",
     .title = "Hive ZooKeeperHiveLockManager",
     .names = "LOCK-EXCLUSIVE-%",
     .shared_names = "LOCK-SHARED-%",
     .semi_shared_names = "LOCK-SEMI_SHARED-%",
     .persistent = true,
     .watches_blocker = false},
    {.id = "accumulo-service", .title = "Accumulo ServiceLock", .names = "zlock#*#%|zlock-%", .election = true},
    {.id = "accumulo-table",
     .title = "Accumulo DistributedReadWriteLock",
     .names = "flock#*%",
     .shared_names = "flock#READ*#%",
     .persistent = true,
     .mode_in_data = true,
     .watches_blocker = false},
    {.id = "mesos",
     .title = "Mesos LeaderContender",
     .names = "json.info_%",
     .election = true,
     .watches_blocker = false},
    {.id = "plain-election",
     .title = "ZooKeeper Leader Election / Solr LeaderElector",
     .names = "n_%|*-n_%",
     .generic = true,
     .election = true},
    {.id = "plain-lock",
     .title = "ZooKeeper Locks / Shared Locks",
     .names = "lock-%|*-lock-%|write-%|*-write-%",
     .shared_names = "read-%|*-read-%",
     .generic = true},
    {.id = "single-node", .rule = LockRule::kSingleNode},
    {.id = "hadoop",
     .title = "Hadoop ActiveStandbyElector",
     .rule = LockRule::kSingleNode,
     .names = "ActiveStandbyElectorLock",
     .election = true},
    {.id = "kafka",
     .title = "Kafka Controller",
     .rule = LockRule::kSingleNode,
     .names = "controller",
     .sibling = "controller_epoch",
     .election = true},
};

/// `stem` is the name without its sequence number, or empty if it has none.
bool matches_name_pattern(std::string_view pattern, std::string_view name, std::string_view stem) {
  constexpr size_t kUuidDigits = 32;
  if (pattern.empty()) return false;
  if (const size_t bar = pattern.find('|'); bar != pattern.npos) {
    return matches_name_pattern(pattern.substr(0, bar), name, stem) ||
           matches_name_pattern(pattern.substr(bar + 1), name, stem);
  }
  if (pattern == "@") return name.size() == kUuidDigits && name.find_first_not_of("0123456789abcdef") == name.npos;
  if (!pattern.ends_with('%')) return name == pattern;
  pattern.remove_suffix(1);
  const size_t star = pattern.find('*');
  if (star == pattern.npos) return stem == pattern;
  return stem.starts_with(pattern.substr(0, star)) && stem.substr(star).ends_with(pattern.substr(star + 1));
}

}  // namespace

LayoutMatch match_layout(std::string_view name, std::string_view persistent_data) {
  int32_t number = 0;
  std::string_view stem;
  if (zk::sequence_of(name, number)) stem = name.substr(0, name.size() - zk::sequence_suffix(number).size());
  const LockMode stored = persistent_data.starts_with("READ:")    ? LockMode::kShared
                          : persistent_data.starts_with("WRITE:") ? LockMode::kExclusive
                                                                  : LockMode::kUnknown;
  for (const LockLayout& layout : kLockLayouts) {
    if (matches_name_pattern(layout.shared_names, name, stem)) return {&layout, LockMode::kShared};
    if (matches_name_pattern(layout.semi_shared_names, name, stem)) return {&layout, LockMode::kSemiShared};
    if (matches_name_pattern(layout.names, name, stem))
      return {&layout, layout.mode_in_data ? stored : LockMode::kExclusive};
    // Older Accumulo versions use the plain recipe's names, so only the data identifies them.
    if (layout.mode_in_data && stem == "lock-" && stored != LockMode::kUnknown) return {&layout, stored};
  }
  return {};
}

const LockLayout& layout_for(LockRule rule) {
  return *std::find_if(std::begin(kLockLayouts), std::end(kLockLayouts),
                       [&](const LockLayout& layout) { return layout.rule == rule; });
}

LockMaker maker_of(std::string_view name) {
  const LockLayout* layout = match_layout(name).layout;
  return layout ? layout->maker : LockMaker::kUnknown;
}

std::string_view name_of(LockMaker maker) {
  switch (maker) {
    case LockMaker::kUnknown: return "unknown";
    case LockMaker::kCuratorLock: return "curator-lock";
    case LockMaker::kCuratorReadWrite: return "curator-read-write";
    case LockMaker::kCuratorLatch: return "curator-latch";
    case LockMaker::kCuratorLease: return "curator-lease";
    case LockMaker::kKazoo: return "kazoo-lock";
    case LockMaker::kLockstepReader: return "lockstep-read";
    case LockMaker::kZooKeeperRecipes: return "zookeeper-recipes";
  }
  return "unknown";
}

bool know_each_other(LockMaker one, LockMaker other) {
  const auto family = [](LockMaker maker) {
    return maker == LockMaker::kLockstepReader ? LockMaker::kCuratorLock : maker;
  };
  // kazoo looks only for its own names.
  if (one == LockMaker::kKazoo || other == LockMaker::kKazoo) return one == other;
  return one == LockMaker::kUnknown || other == LockMaker::kUnknown || family(one) == family(other);
}

}  // namespace lockstep::live
