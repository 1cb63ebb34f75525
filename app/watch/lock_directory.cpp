#include "watch/lock_directory.h"

#include <algorithm>

#include "recipes/paths.h"
#include "recipes/queue.h"

namespace lockstep::live {
namespace {

/// Curator's own text for: give it back, please (Revoker).
constexpr std::string_view kRevoke = "__REVOKE__";
/// After it the server's counter stands still, and nobody agrees with anybody about the order.
constexpr int32_t kNumberMax = 2147483647;
constexpr int32_t kNearTheEnd = 1'000'000;

const zk::Stat* stat_at(const LockDirectory& directory, const LockQueue& queue, size_t place) {
  const auto node = directory.nodes.find(queue.places[place].name);
  return node == directory.nodes.end() || !node->second.stat ? nullptr : &*node->second.stat;
}

/// Looks at one directory, and keeps what it finds.
class Examination {
 public:
  Examination(const LockDirectory& directory, const LockQueue& queue, const ServerWords& words, int64_t now_ms)
      : directory_(directory), queue_(queue), words_(words), now_ms_(now_ms) {}

  std::vector<Finding> run() {
    if (directory_.nodes.count("locks") > 0 && directory_.nodes.count("leases") > 0) add({Advice::kSemaphoreParts});
    if (!queue_.layout) return std::move(found_);
    for (size_t i = 0; i < queue_.holders; ++i) look_at_holder(i);
    if (queue_.waiting > 0 && queue_.holders > 0) look_at_session(queue_.holders);  // The next one.
    look_at_waiting();
    look_at_readers();
    look_at_names();
    if (!queue_.layout->election) look_at_second_attempts();
    return std::move(found_);
  }

 private:
  void add(const Finding& finding) { found_.push_back(finding); }

  void look_at_holder(size_t place) {
    const zk::Stat* stat = stat_at(directory_, queue_, place);
    const LockNode& node = directory_.nodes.at(queue_.places[place].name);
    if (node.data && *node.data == kRevoke) add({Advice::kAskedToYield, place});
    if (!stat || queue_.waiting == 0) return;
    if (stat->ephemeral_owner == 0 && queue_.layout->persistent) return;
    if (stat->ephemeral_owner == 0) return add({Advice::kNoOwner, place});
    if (look_at_session(place) || queue_.layout->election) return;
    const int64_t age_ms = now_ms_ - stat->ctime;
    if (age_ms >= kHeldLongMs) add({Advice::kHeldLong, place, 0, age_ms});
  }

  /// True if there is something to say about it.
  bool look_at_session(size_t place) {
    const zk::Stat* stat = stat_at(directory_, queue_, place);
    if (!stat || stat->ephemeral_owner == 0) return false;
    const auto told = words_.sessions.find(stat->ephemeral_owner);
    if (told == words_.sessions.end()) {
      if (words_.tells_all_sessions() && !is_newer_than_words(*stat)) add({Advice::kAway, place});
      return words_.tells_all_sessions();
    }
    // Clients send something after a third of their timeout at the latest.
    if (told->second.silent_ms * 2 < told->second.timeout_ms) return false;
    add({Advice::kSilent, place, 0, told->second.silent_ms, told->second.timeout_ms});
    return true;
  }

  /// A client may have connected since the servers were asked.
  bool is_newer_than_words(const zk::Stat& stat) const {
    constexpr int64_t kClocksDifferMs = 1000;
    return stat.ctime > words_.told_ms - kClocksDifferMs;
  }

  void look_at_waiting() {
    for (size_t i = queue_.holders; i < queue_.places.size(); ++i) {
      const Place& place = queue_.places[i];
      if (place.behind && queue_.places[*place.behind].state == PlaceState::kOutside) {
        return add({Advice::kBlockedByChild, i, *place.behind});
      }
      if (place.behind && directory_.nodes.at(place.name).unwatched_looks >= kUnwatchedLooks) {
        return add({Advice::kNotWoken, i, *place.behind});  // One stands for all.
      }
    }
  }

  void look_at_readers() {
    for (size_t i = queue_.holders; i < queue_.contenders(); ++i) {
      if (queue_.places[i].doubt == Doubt::kLaterWriter) return add({Advice::kLaterWriter, i});
    }
  }

  void look_at_names() {
    const size_t numbered = queue_.contenders();
    for (size_t i = 1; i < numbered && queue_.layout->rule == LockRule::kQueue; ++i) {
      if (know_each_other(queue_.places[0].maker, queue_.places[i].maker)) continue;
      add({Advice::kMixedNames, 0, i});
      break;
    }
    int32_t number = 0;
    if (numbered > 0 &&
        match_layout(zk::name_in(queue_.places[numbered - 1].name)).layout != &layout_for(LockRule::kGrantedLeases) &&
        zk::sequence_of(queue_.places[numbered - 1].name, number) &&
        (number > kNumberMax - kNearTheEnd || number < 0)) {
      add({Advice::kNumbersEnd, numbered - 1});
    }
  }

  /// Threads of one program share a session, and that one of them waits for another is nothing to speak of, unless it
  /// takes long: then a thread may wait for itself.
  void look_at_second_attempts() {
    const zk::Stat* holder = queue_.holders == 0 ? nullptr : stat_at(directory_, queue_, 0);
    if (!holder || holder->ephemeral_owner == 0) return;
    for (size_t i = queue_.holders; i < queue_.contenders(); ++i) {
      if (queue_.places[i].state != PlaceState::kWaits) continue;
      const zk::Stat* stat = stat_at(directory_, queue_, i);
      if (!stat || stat->ephemeral_owner != holder->ephemeral_owner) continue;
      if (now_ms_ - stat->ctime >= kHeldLongMs) add({Advice::kOneSession, i, 0});
      return;
    }
  }

  const LockDirectory& directory_;
  const LockQueue& queue_;
  const ServerWords& words_;
  int64_t now_ms_;
  std::vector<Finding> found_;
};

}  // namespace

std::string child_of(const std::string& directory, const std::string& name) {
  if (name.starts_with('/')) return name;
  return zk::path_in(directory, name);
}

std::string_view name_of(Advice advice) {
  switch (advice) {
    case Advice::kSemaphoreParts: return "semaphore-parts";
    case Advice::kNoOwner: return "no-owner";
    case Advice::kAway: return "away";
    case Advice::kSilent: return "silent";
    case Advice::kHeldLong: return "held-long";
    case Advice::kAskedToYield: return "asked-to-yield";
    case Advice::kOneSession: return "one-session";
    case Advice::kNotWoken: return "not-woken";
    case Advice::kMixedNames: return "mixed-names";
    case Advice::kNumbersEnd: return "numbers-end";
    case Advice::kBlockedByChild: return "blocked-by-child";
    case Advice::kLaterWriter: return "later-writer";
  }
  return "";
}

std::vector<Finding> findings_of(const LockDirectory& directory, const LockQueue& queue, const ServerWords& words,
                                 int64_t now_ms) {
  return Examination(directory, queue, words, now_ms).run();
}

bool note_readers_watches(LockDirectory& directory, const ServerWords& words, const std::string& chroot) {
  std::map<zk::SessionId, std::vector<std::string>> by_session;
  for (const auto& [name, node] : directory.nodes) {
    const auto watchers = words.watchers.find(chroot + child_of(directory.path, name));
    if (watchers == words.watchers.end()) continue;
    for (const zk::SessionId session : watchers->second) by_session[session].push_back(name);
  }
  bool changed = false;
  for (auto& [name, node] : directory.nodes) {
    if (!node.stat || !recipes::is_reader(name) || maker_of(name) != LockMaker::kKazoo) continue;
    const auto session = words.sessions.find(node.stat->ephemeral_owner);
    std::optional<std::vector<std::string>> watched;
    if (session != words.sessions.end() && words.tells_watches(session->second.server))
      watched = by_session[session->first];
    changed = changed || watched != node.watched_nodes;
    node.watched_nodes = std::move(watched);
  }
  return changed;
}

void count_unwatched(LockDirectory& directory, const LockQueue& queue, const ServerWords& words,
                     const std::string& chroot) {
  if (!queue.layout || !queue.layout->watches_blocker) return;
  const auto first_writer = std::find_if(queue.places.begin(), queue.places.end(),
                                         [](const Place& place) { return !recipes::is_reader(place.name); });
  for (size_t i = 0; i < queue.places.size(); ++i) {
    LockNode& node = directory.nodes.at(queue.places[i].name);
    const std::optional<size_t> behind = queue.places[i].behind;
    const auto session = node.stat ? words.sessions.find(node.stat->ephemeral_owner) : words.sessions.end();
    if (!behind || session == words.sessions.end() || !words.tells_watches(session->second.server)) {
      node.unwatched_looks = 0;
      continue;
    }
    // Curator's readers watch the first writer, not the nearest one.
    const bool curator_reader =
        queue.places[i].maker == LockMaker::kCuratorReadWrite && recipes::is_reader(queue.places[i].name);
    const Place& target = curator_reader && first_writer != queue.places.end() ? *first_writer : queue.places[*behind];
    const auto watched = words.watchers.find(chroot + child_of(directory.path, target.name));
    const bool watches = watched != words.watchers.end() &&
                         std::count(watched->second.begin(), watched->second.end(), session->first) > 0;
    node.unwatched_looks = watches ? 0 : node.unwatched_looks + 1;
  }
}

}  // namespace lockstep::live
