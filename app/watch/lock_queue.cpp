// Applies a layout's rule to a directory to find the holders and waiters. Declared in lock_directory.h.
#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "recipes/queue.h"
#include "watch/lock_directory.h"

namespace lockstep::live {
namespace {

constexpr std::string_view kKazooGateSuffix = "-__lock__";

struct QueueEntry {
  Place place = {};
  LayoutMatch match = {};
  bool numbered = false;
  int32_t number = 0;
  const zk::Stat* stat = nullptr;  // null until read, or if the ACL denies it
  const QueueEntry* blocker = nullptr;
  size_t position = 0;

  bool has(LockRule rule) const { return match.layout != nullptr && match.layout->rule == rule; }
  bool is_child() const { return !place.name.starts_with('/'); }
  bool is_persistent() const { return stat != nullptr && stat->ephemeral_owner == 0; }
  bool shares_session(const QueueEntry& other) const {
    return stat != nullptr && other.stat != nullptr && stat->ephemeral_owner == other.stat->ephemeral_owner;
  }
};
using QueueEntries = std::vector<QueueEntry*>;

QueueEntry make_queue_entry(const LockDirectory& directory, const std::string& key, const LockNode& node) {
  constexpr int32_t kFirstUnpadded = 1'000'000'000;
  const std::string_view name = zk::name_in(key);
  QueueEntry entry = {.place = {.name = key}, .stat = node.stat ? &*node.stat : nullptr};
  entry.numbered = zk::sequence_of(name, entry.number);
  entry.match = match_layout(name, entry.is_persistent() ? node.data.value_or("") : "");
  if (const LockLayout* layout = entry.match.layout) {
    entry.place.maker = layout->maker;
    // The parent's counter never got this far, so the digits are a timestamp or an ID.
    const bool is_id = entry.number >= kFirstUnpadded && static_cast<uint32_t>(entry.number) > directory.child_changes;
    const bool lacks_sibling = !layout->sibling.empty() && !directory.nodes.contains(std::string(layout->sibling));
    if ((layout->generic && is_id) || lacks_sibling) entry.match = {};
  }
  return entry;
}

/// An exclusive request waits for every earlier request; any other waits only for exclusive ones.
void grant_in_order(const QueueEntries& requests) {
  const QueueEntry* previous = nullptr;
  const QueueEntry* writer = nullptr;
  bool uncertain = false;
  for (QueueEntry* entry : requests) {
    const LockMode mode = entry->match.mode;
    uncertain = uncertain || mode == LockMode::kUnknown;
    entry->blocker = mode == LockMode::kExclusive ? previous : writer;
    entry->place.state = entry->blocker          ? PlaceState::kWaits
                         : uncertain && previous ? PlaceState::kUnknown
                                                 : PlaceState::kHolds;
    if (mode == LockMode::kExclusive) writer = entry;
    if (mode != LockMode::kSemiShared) previous = entry;
  }
}

/// Curator grants the read lock to the thread that holds the write lock, and threads are not visible in ZooKeeper.
/// Recent versions give such a read node the writer's number, which settles it.
void grant_writers_reads(const QueueEntries& requests) {
  const QueueEntry& head = *requests.front();
  if (head.place.maker != LockMaker::kCuratorReadWrite || head.match.mode != LockMode::kExclusive) return;
  for (QueueEntry* entry : requests) {
    if (entry->match.mode != LockMode::kShared || !entry->shares_session(head)) continue;
    entry->place.state = entry->number == head.number ? PlaceState::kHolds : PlaceState::kUnknown;
    entry->blocker = nullptr;
  }
}

/// A library ignores the nodes of another unless it is configured to see them, and ZooKeeper does not show that.
void doubt_other_libraries(const QueueEntries& requests) {
  std::map<LockMaker, bool> has_writer;  // for each library that is ahead
  for (QueueEntry* entry : requests) {
    const bool writes = entry->match.mode == LockMode::kExclusive;
    const bool sees_blocker = std::any_of(has_writer.begin(), has_writer.end(), [&](const auto& library) {
      return know_each_other(library.first, entry->place.maker) && (writes || library.second);
    });
    if (entry->blocker && !sees_blocker) {
      entry->place.state = PlaceState::kUnknown;
      entry->place.doubt = Doubt::kOtherLibrary;
      entry->blocker = nullptr;
    }
    has_writer[entry->place.maker] |= writes;
  }
}

/// In kazoo 2.8, a reader waits for the last writer that it finds, even one that came after it (`_get_predecessor`).
/// Only the reader's watch shows that.
void check_kazoo_readers(const QueueEntries& requests, const LockDirectory& directory) {
  std::map<std::string, const QueueEntry*> writers;
  for (const QueueEntry* entry : requests) {
    if (entry->place.maker == LockMaker::kKazoo && entry->match.mode == LockMode::kExclusive)
      writers[entry->place.name] = entry;
  }
  if (writers.empty()) return;
  for (QueueEntry* reader : requests) {
    if (reader->place.maker != LockMaker::kKazoo || reader->match.mode != LockMode::kShared) continue;
    if (reader->place.state != PlaceState::kHolds) continue;
    const auto& watched = directory.nodes.at(reader->place.name).watched_nodes;
    const QueueEntry* awaited = nullptr;
    for (const std::string& name : watched.value_or(std::vector<std::string>())) {
      if (writers.contains(name)) awaited = writers.at(name);
    }
    if (watched && awaited == nullptr) continue;
    // The watch may be that of another thread, if the session has a second node.
    const auto is_second_node = [&](const QueueEntry* other) {
      return other != reader && other->shares_session(*reader);
    };
    const bool waits = awaited != nullptr && std::none_of(requests.begin(), requests.end(), is_second_node);
    reader->place.state = waits ? PlaceState::kWaits : PlaceState::kUnknown;
    reader->place.doubt = Doubt::kLaterWriter;
    reader->blocker = waits ? awaited : nullptr;
  }
}

std::string_view curator_sort_key(std::string_view name, std::string_view marker) {
  const size_t at = name.rfind(marker);
  return at == std::string_view::npos ? name : name.substr(at + marker.size());
}

class QueueBuilder {
 public:
  explicit QueueBuilder(const LockDirectory& directory) : directory_(directory) {
    for (const auto& [key, node] : directory.nodes) entries_.push_back(make_queue_entry(directory, key, node));
    std::stable_sort(entries_.begin(), entries_.end(), [](const QueueEntry& a, const QueueEntry& b) {
      if (a.numbered != b.numbered) return a.numbered;
      return a.numbered && std::tie(a.number, a.match.mode) < std::tie(b.number, b.match.mode);
    });
  }

  LockQueue build() {
    if (directory_.own_lock) {
      apply_own_lock();
    } else if (!apply_semaphore() && !apply_queue() && !apply_single_node()) {
      members_ = select([](const QueueEntry& entry) { return entry.is_child() && !entry.is_persistent(); });
      for (QueueEntry* entry : members_) entry->place.state = PlaceState::kUnknown;
    }
    return collect();
  }

 private:
  template <class Predicate>
  QueueEntries select(Predicate predicate) {
    QueueEntries selected;
    for (QueueEntry& entry : entries_) {
      if (predicate(entry)) selected.push_back(&entry);
    }
    return selected;
  }

  QueueEntries entries_in(const std::string& path, LockRule rule) {
    return select([&](const QueueEntry& entry) {
      return entry.has(rule) && (entry.is_child() ? directory_.path == path : zk::parent_of(entry.place.name) == path);
    });
  }

  Presence presence_of(const std::string& path) const {
    if (path == directory_.path) return Presence::kThere;
    const auto found = directory_.related.find(path);
    return found == directory_.related.end() ? Presence::kUnread : found->second;
  }

  void apply_own_lock() {
    members_ = select([](const QueueEntry& entry) { return entry.numbered; });
    for (QueueEntry* entry : members_) {
      entry->match.mode = recipes::is_reader(entry->place.name) ? LockMode::kShared : LockMode::kExclusive;
    }
    grant_in_order(members_);
  }

  bool apply_single_node() {
    members_ = select([&](const QueueEntry& entry) {
      return entry.place.name == directory_.path ||
             (entry.is_child() && entry.has(LockRule::kSingleNode) && !entry.is_persistent());
    });
    if (members_.size() != 1) return false;
    QueueEntry& entry = *members_.front();
    // A sequential node on its own may be any member of a queue.
    const bool known = !entry.numbered;
    entry.place.state = known ? PlaceState::kHolds : PlaceState::kUnknown;
    if (known) layout_ = entry.has(LockRule::kSingleNode) ? entry.match.layout : &layout_for(LockRule::kSingleNode);
    return true;
  }

  bool is_semaphore(const SemaphorePaths& paths, bool has_leases) const {
    const Presence leases = presence_of(paths.leases);
    const bool has_both = leases != Presence::kAbsent && presence_of(paths.gate) != Presence::kAbsent;
    if (paths.rule == LockRule::kCountedLeases) return directory_.permits > 1;
    if (paths.rule == LockRule::kGrantedLeases) return has_both;
    const bool idle = entries_.size() == 2 && directory_.nodes.contains("locks");
    return has_leases || (has_both && (idle || leases == Presence::kForbidden));
  }

  bool apply_semaphore() {
    const std::optional<SemaphorePaths> paths = semaphore_paths(directory_);
    if (!paths) return false;
    const LockRule rule = paths->rule;
    const QueueEntries leases = entries_in(paths->leases, rule == LockRule::kCountedLeases ? LockRule::kQueue : rule);
    QueueEntries gate = entries_in(paths->gate, LockRule::kQueue);
    if (!is_semaphore(*paths, !leases.empty())) return false;
    layout_ = &layout_for(rule);
    for (const std::string& path : {paths->leases, paths->gate}) {
      partial_ = partial_ || presence_of(path) == Presence::kUnread || presence_of(path) == Presence::kForbidden;
    }
    for (QueueEntry* lease : leases) {
      const bool over = rule == LockRule::kCountedLeases && std::cmp_greater_equal(members_.size(), directory_.permits);
      lease->place.state = over ? PlaceState::kWaits : PlaceState::kHolds;
      members_.push_back(lease);
    }
    if (rule != LockRule::kGrantedLeases && !leases.empty()) resolve_newest_lease(*leases.back(), gate);
    for (QueueEntry* entry : gate) {
      entry->place.state = PlaceState::kWaits;
      members_.push_back(entry);
    }
    return true;
  }

  /// A client creates its lease while it holds the gate, and releases the gate once the lease is granted.
  void resolve_newest_lease(QueueEntry& lease, QueueEntries& gate) const {
    if (partial_ || (!gate.empty() && (!lease.stat || !gate.front()->stat))) {
      lease.place.state = PlaceState::kUnknown;
    } else if (!gate.empty() && lease.shares_session(*gate.front()) && lease.stat->czxid > gate.front()->stat->czxid) {
      lease.place.state = PlaceState::kWaits;
      gate.erase(gate.begin());  // Count that client once.
    }
  }

  bool apply_queue() {
    members_ = entries_in(directory_.path, LockRule::kQueue);
    const auto evidence = std::find_if(members_.begin(), members_.end(), [](const QueueEntry* entry) {
      return !entry->match.layout->generic || !entry->is_persistent();
    });
    if (evidence == members_.end()) return false;
    layout_ = (*evidence)->match.layout;
    for (QueueEntry* entry : members_) {
      if (layout_->mode_in_data && entry->match.layout != layout_) entry->match.mode = LockMode::kUnknown;
    }
    grant_in_order(members_);
    grant_writers_reads(members_);
    doubt_other_libraries(members_);
    check_kazoo_readers(members_, directory_);
    const QueueEntries holders = select([](const QueueEntry& one) { return one.place.state == PlaceState::kHolds; });
    for (const QueueEntry& other : entries_) {
      if (!other.is_child() || other.has(LockRule::kQueue)) continue;
      for (QueueEntry* holder : holders) apply_foreign_child(other, *holder);
    }
    return true;
  }

  /// Some libraries also queue behind children that they did not create.
  void apply_foreign_child(const QueueEntry& other, QueueEntry& first) const {
    if (first.blocker || first.match.mode != LockMode::kExclusive) return;
    const std::string_view marker = layout_->sort_marker;
    if (!marker.empty() && curator_sort_key(other.place.name, marker) < curator_sort_key(first.place.name, marker)) {
      // A child created later may have appeared after the lock was granted.
      if (other.stat && first.stat && other.stat->czxid < first.stat->czxid) first.blocker = &other;
      first.place.state = first.blocker ? PlaceState::kWaits : PlaceState::kUnknown;
    } else if (other.numbered && other.number < first.number && !other.is_persistent()) {
      first.place.state = PlaceState::kUnknown;
    }
  }

  LockQueue collect() {
    for (QueueEntry& entry : entries_) {
      if (entry.place.state == PlaceState::kOutside && entry.is_child()) members_.push_back(&entry);
    }
    std::stable_partition(members_.begin(), members_.end(),
                          [](const QueueEntry* entry) { return entry->place.state == PlaceState::kHolds; });
    for (size_t i = 0; i < members_.size(); ++i) members_[i]->position = i;
    LockQueue queue = {.layout = layout_, .partial = partial_};
    for (QueueEntry* entry : members_) {
      if (entry->blocker) entry->place.behind = entry->blocker->position;
      if (entry->place.state == PlaceState::kHolds) ++queue.holders;
      if (entry->place.state == PlaceState::kWaits) ++queue.waiting;
      if (entry->place.state == PlaceState::kUnknown) ++queue.unknown;
      queue.places.push_back(std::move(entry->place));
    }
    return queue;
  }

  const LockDirectory& directory_;
  std::vector<QueueEntry> entries_;
  QueueEntries members_;
  const LockLayout* layout_ = nullptr;
  bool partial_ = false;
};

}  // namespace

std::optional<SemaphorePaths> semaphore_paths(const LockDirectory& directory) {
  if (directory.own_lock) return std::nullopt;
  const auto has_child = [&](LockRule rule, LockMaker maker) {
    return std::any_of(directory.nodes.begin(), directory.nodes.end(), [&](const auto& node) {
      const LockLayout* layout = node.first.starts_with('/') ? nullptr : match_layout(node.first).layout;
      return layout && layout->rule == rule && layout->maker == maker;
    });
  };
  const auto curator = [](const std::string& root) {
    return SemaphorePaths{LockRule::kRequestedLeases, child_of(root, "leases"), child_of(root, "locks")};
  };
  const std::string& path = directory.path;
  const std::string_view name = zk::name_in(path);
  const bool has_mutex = has_child(LockRule::kQueue, LockMaker::kCuratorLock);
  const bool has_children = std::any_of(directory.nodes.begin(), directory.nodes.end(),
                                        [](const auto& node) { return !node.first.starts_with('/'); });
  if (has_mutex && directory.nodes.contains("gate")) {
    return SemaphorePaths{LockRule::kCountedLeases, path, child_of(path, "gate")};
  }
  if (name == "leases" ? has_child(LockRule::kRequestedLeases, LockMaker::kCuratorLease)
                       : name == "locks" && (has_mutex || !has_children)) {
    return curator(std::string(zk::parent_of(path)));
  }
  if (has_mutex) return std::nullopt;
  if (directory.nodes.contains("leases")) return curator(path);
  if (name.size() > kKazooGateSuffix.size() && name.ends_with(kKazooGateSuffix)) {
    return SemaphorePaths{LockRule::kGrantedLeases, path.substr(0, path.size() - kKazooGateSuffix.size()), path};
  }
  if (!has_child(LockRule::kGrantedLeases, LockMaker::kUnknown)) return std::nullopt;
  return SemaphorePaths{LockRule::kGrantedLeases, path, path + std::string(kKazooGateSuffix)};
}

LockQueue queue_of(const LockDirectory& directory) {
  LockQueue queue = QueueBuilder(directory).build();
  queue.data_node = directory.child_changes == 0 && !directory.own_lock;
  return queue;
}

}  // namespace lockstep::live
