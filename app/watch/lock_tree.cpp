#include "watch/lock_tree.h"

#include <algorithm>
#include <chrono>
#include <deque>
#include <optional>
#include <thread>
#include <utility>

#include "i18n/messages.h"
#include "live/system/environment.h"
#include "live/zookeeper/ensemble.h"
#include "live/zookeeper/greeting.h"
#include "live/zookeeper/refusals.h"
#include "recipes/paths.h"
#include "recipes/queue.h"
#include "watch/paced_reader.h"

namespace lockstep::live {
namespace {

constexpr TimeUs kPatience = 5 * kSecond;

/// False: no server answers.
bool ask(watch::PacedReader& reader, const zk::Request& request, zk::Reply& reply) {
  auto replies = reader.read(request.op, {request.path});
  if (replies) reply = std::move(replies->front());
  return replies.has_value();
}

/// Lists the other directories of a possible semaphore. False: no server answers.
bool read_related(watch::PacedReader& reader, LockDirectory& directory) {
  const auto paths = semaphore_paths(directory);
  if (!paths) return true;
  zk::Reply reply;
  for (const std::string& path : {paths->leases, paths->gate}) {
    if (path == directory.path) continue;
    if (!ask(reader, {.op = zk::Op::kGetChildren, .path = path}, reply)) return false;
    // A denied directory is no evidence of a lock. The search reports it when it gets there.
    directory.related[path] = reply.error == zk::Error::kOk ? Presence::kThere : Presence::kAbsent;
    for (const std::string& name : reply.children) directory.nodes[child_of(path, name)];
  }
  if (paths->rule == LockRule::kRequestedLeases || paths->leases != directory.path) return true;
  if (!ask(reader, {.op = zk::Op::kGetData, .path = directory.path}, reply)) return false;
  directory.permits = recipes::permits_in(reply.data);
  return true;
}

/// Checks a layout that the names only suggest against the nodes at both ends of the queue. False: no server answers.
bool confirm_layout(watch::PacedReader& reader, LockDirectory directory, LockQueue& queue) {
  constexpr size_t kSampledPerEnd = 2;
  if (!queue.layout || (!queue.layout->generic && queue.layout->rule != LockRule::kSingleNode)) return true;
  for (size_t i = 0; i < queue.contenders(); ++i) {
    const std::string& name = queue.places[i].name;
    if (i >= kSampledPerEnd && i + kSampledPerEnd < queue.contenders()) {
      directory.nodes.erase(name);
      continue;
    }
    zk::Reply reply;
    if (!ask(reader, {.op = zk::Op::kExists, .path = child_of(directory.path, name)}, reply)) return false;
    if (reply.error != zk::Error::kOk) continue;
    directory.nodes[name].stat = reply.stat;
    if (reply.stat.ephemeral_owner != 0 || reply.stat.data_length > kDataBytesMax) continue;
    if (!ask(reader, {.op = zk::Op::kGetData, .path = child_of(directory.path, name)}, reply)) return false;
    directory.nodes[name].data = reply.data;
  }
  queue.layout = queue_of(directory).layout;
  return true;
}

/// Appends the children that are not lock nodes, since they may contain further locks.
void add_subtrees(const std::string& path, const LockQueue& queue, std::deque<std::string>& due) {
  for (const Place& place : queue.places) {
    const std::string child = child_of(path, place.name);
    const bool is_lock_node =
        queue.layout && (place.state != PlaceState::kOutside || place.maker != LockMaker::kUnknown);
    if (!is_lock_node && child != "/zookeeper") due.push_back(child);
  }
}

/// Lists a semaphore once, under the path that its clients use, and a single-node lock under the node's path.
/// Returns whether it was listed.
bool add_found_lock(const LockDirectory& directory, LockQueue queue, LockTree& tree, std::set<std::string>& gates) {
  if (!queue.layout || queue.contenders() == 0) return false;
  std::string path = directory.path;
  if (queue.layout->rule == LockRule::kSingleNode) {
    queue.places.resize(1);
    path = child_of(path, queue.places.front().name);
  } else if (const auto paths = semaphore_paths(directory); paths && queue.layout->rule != LockRule::kQueue) {
    if (path == paths->gate || (path == paths->leases && paths->rule == LockRule::kRequestedLeases)) return false;
    gates.insert(paths->gate);
  }
  tree.locks.push_back({std::move(path), std::move(queue)});
  return true;
}

class LockSearch {
 public:
  LockSearch(ZookeeperSession& session, const ConnectString& connect) : reader_(session), connect_(connect) {}

  scenario::Result<LockTree> run(const SearchOptions& options) {
    constexpr size_t kBatchPaths = 500;
    for (size_t scanned = 0; !due_.empty() && scanned < options.paths_max;) {
      const size_t count = std::min({due_.size(), kBatchPaths, options.paths_max - scanned});
      const std::vector<std::string> paths(due_.begin(), due_.begin() + static_cast<std::ptrdiff_t>(count));
      due_.erase(due_.begin(), due_.begin() + static_cast<std::ptrdiff_t>(count));
      const auto replies = reader_.read(zk::Op::kGetChildren, paths);
      if (!replies) return no_server();
      for (size_t i = 0; i < count; ++i) {
        if (const auto problem = visit(paths[i], (*replies)[i])) return *problem;
      }
      scanned += count;
      if (options.on_progress) options.on_progress(scanned, due_.size());
    }
    if (const auto problem = check_deadlocks()) return *problem;
    tree_.unscanned = due_.size();
    tree_.truncated = !due_.empty();
    tree_.whole = !tree_.truncated && tree_.denied.empty();
    std::sort(tree_.locks.begin(), tree_.locks.end(),
              [](const FoundLock& a, const FoundLock& b) { return a.path < b.path; });
    return std::move(tree_);
  }

 private:
  scenario::Problem no_server() const {
    return environment(connect_.text(), i18n::diagnostic("error.watch.no_server"));
  }

  /// A node may be gone or hidden. Any other error ends the search.
  std::optional<scenario::Problem> failure_in(const zk::Reply& reply) const {
    if (reply.error == zk::Error::kOk || reply.error == zk::Error::kNoNode || reply.error == zk::Error::kNoAuth) {
      return std::nullopt;
    }
    if (is_refusal(reply.error)) return environment(connect_.text(), explain_zookeeper_error(reply.error));
    return environment(connect_.text(), i18n::diagnostic("error.watch.session_ended"));
  }

  std::optional<scenario::Problem> visit(const std::string& path, const zk::Reply& listing) {
    if (path == "/" && listing.error == zk::Error::kNoNode) {
      return scenario::Problem{connect_.text(), "", i18n::diagnostic("error.watch.chroot_missing", connect_.chroot)};
    }
    if (listing.error == zk::Error::kNoAuth) tree_.denied.insert(path);
    if (listing.error != zk::Error::kOk) return failure_in(listing);
    if (listing.stat.ephemeral_owner != 0)
      tree_.unrecognized.emplace(path == "/" ? std::string_view(path) : zk::parent_of(path));
    if (listing.children.empty()) return std::nullopt;
    LockDirectory directory = {
        .path = path, .presence = Presence::kThere, .child_changes = static_cast<uint32_t>(listing.stat.cversion)};
    for (const std::string& name : listing.children) directory.nodes[name];
    if (!read_related(reader_, directory)) return no_server();
    LockQueue queue = queue_of(directory);
    if (!confirm_layout(reader_, directory, queue)) return no_server();
    add_subtrees(path, queue, due_);
    const bool contended = queue.layout && !queue.layout->election && queue.contenders() > queue.holders;
    if (!gates_.contains(path) && add_found_lock(directory, std::move(queue), tree_, gates_) && contended) {
      contended_.push_back(std::move(directory));
    }
    return std::nullopt;
  }

  /// Reads the Stat of every lock node, and drops the nodes that are gone.
  std::optional<scenario::Problem> read_owners(LockDirectory& directory) {
    std::vector<std::string> names;
    std::vector<std::string> paths;
    for (const Place& place : queue_of(directory).places) {
      if (place.state == PlaceState::kOutside) continue;
      names.push_back(place.name);
      paths.push_back(child_of(directory.path, place.name));
    }
    const auto replies = reader_.read(zk::Op::kExists, paths);
    if (!replies) return no_server();
    for (size_t i = 0; i < names.size(); ++i) {
      const zk::Reply& reply = (*replies)[i];
      if (auto problem = failure_in(reply)) return problem;
      if (reply.error == zk::Error::kOk) directory.nodes[names[i]].stat = reply.stat;
      if (reply.error == zk::Error::kNoNode) directory.nodes.erase(names[i]);
    }
    return std::nullopt;
  }

  std::optional<scenario::Problem> check_deadlocks() {
    if (contended_.size() < 2) return std::nullopt;
    std::vector<watch::ContendedLock> locks;
    for (LockDirectory& directory : contended_) {
      if (auto problem = read_owners(directory)) return problem;
      watch::add_contended_lock(directory, queue_of(directory), locks);
    }
    std::vector<std::string> suspects;
    for (const auto& [path, czxid] : watch::suspect_nodes(locks)) suspects.push_back(path);
    if (suspects.empty()) return std::nullopt;
    std::this_thread::sleep_for(std::chrono::microseconds(watch::kRecheckDelay));
    const auto replies = reader_.read(zk::Op::kExists, suspects);
    if (!replies) return no_server();
    watch::NodeIds confirmed;
    for (size_t i = 0; i < suspects.size(); ++i) {
      const zk::Reply& reply = (*replies)[i];
      if (auto problem = failure_in(reply)) return problem;
      if (reply.error == zk::Error::kOk) confirmed[suspects[i]] = reply.stat.czxid;
    }
    tree_.deadlocks = watch::find_deadlocks(std::move(locks), confirmed);
    return std::nullopt;
  }

  watch::PacedReader reader_;
  const ConnectString& connect_;
  LockTree tree_;
  std::deque<std::string> due_ = {"/"};
  std::set<std::string> gates_;
  std::vector<LockDirectory> contended_;
};

}  // namespace

scenario::Result<LockTree> find_locks(const LockWatchOptions& options, const SearchOptions& search) {
  ZookeeperSession session({.connect = options.connect.text(), .timeout_us = options.timeout_us});
  const auto problems = session.open();
  if (!problems.empty()) return problems;
  zk::Reply reply;
  const zk::Request credentials = {.op = zk::Op::kAddAuth, .acl = {{.id = {"digest", options.credentials}}}};
  if (!options.credentials.empty() && !call(session, credentials, kPatience, reply))
    return environment(options.connect.text(), i18n::diagnostic("error.watch.no_server"));
  return LockSearch(session, options.connect).run(search);
}

}  // namespace lockstep::live
