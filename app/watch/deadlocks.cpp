#include "watch/deadlocks.h"

#include <algorithm>

namespace lockstep::watch {
namespace {

/// A wait-for graph. Each session points to the locks that it waits for, and each lock to the sessions that hold it.
class WaitGraph {
 public:
  /// `locks` must outlive the graph.
  explicit WaitGraph(const std::vector<ContendedLock>& locks) : locks_(locks), vertices_(locks.size()) {
    for (size_t lock = 0; lock < locks.size(); ++lock) {
      for (const Contender& holder : locks[lock].holders) add_edge(lock, vertex_of(holder), holder);
    }
    for (size_t lock = 0; lock < locks.size(); ++lock) {
      for (const Waiter& waiter : locks[lock].waiters) {
        // A session that holds nothing blocks nobody.
        const auto session = sessions_.find(waiter.contender.stat.ephemeral_owner);
        if (session != sessions_.end()) add_edge(session->second, lock, waiter.contender);
      }
    }
    find_blocked();
  }

  bool is_blocked(size_t vertex) const { return vertices_[vertex].blockers > 0; }

  bool is_blocked(const Contender& contender) const {
    const auto session = sessions_.find(contender.stat.ephemeral_owner);
    return session != sessions_.end() && is_blocked(session->second);
  }

  /// A depth-first search among the blocked vertices. The members of a cycle are not visited again.
  std::vector<Deadlock> cycles() const {
    std::vector<Deadlock> found;
    std::vector<Visit> visits(vertices_.size(), Visit::kNew);
    std::vector<PathStep> path;
    const auto enter = [&](size_t vertex) {
      if (visits[vertex] != Visit::kNew || !is_blocked(vertex)) return;
      visits[vertex] = Visit::kOnPath;
      path.push_back({vertex});
    };
    for (size_t start = 0; start < locks_.size(); ++start) {
      for (enter(start); !path.empty();) {
        PathStep& last = path.back();
        auto finished = path.end() - 1;
        if (last.edges_taken < vertices_[last.vertex].edges.size()) {
          const size_t next = vertices_[last.vertex].edges[last.edges_taken++].to;
          if (visits[next] != Visit::kOnPath) {
            enter(next);
            continue;
          }
          while (finished->vertex != next) --finished;
          found.push_back(members_of({finished, path.end()}));
        }
        for (auto step = finished; step != path.end(); ++step) visits[step->vertex] = Visit::kDone;
        path.erase(finished, path.end());
      }
    }
    return found;
  }

 private:
  struct Edge {
    size_t to = 0;
    const Contender* contender = nullptr;
  };
  struct Vertex {
    std::vector<Edge> edges = {};
    std::vector<size_t> dependents = {};
    size_t blockers = 0;  // how many of its edges must still clear before it can proceed
  };
  struct PathStep {
    size_t vertex = 0;
    size_t edges_taken = 0;
  };
  enum class Visit : uint8_t { kNew, kOnPath, kDone };

  size_t vertex_of(const Contender& contender) {
    const auto [session, added] = sessions_.try_emplace(contender.stat.ephemeral_owner, vertices_.size());
    if (added) vertices_.emplace_back();
    return session->second;
  }

  void add_edge(size_t from, size_t to, const Contender& contender) {
    vertices_[from].edges.push_back({to, &contender});
    vertices_[to].dependents.push_back(from);
    const bool needs_one = from < locks_.size() && locks_[from].semaphore;
    vertices_[from].blockers = needs_one ? 1 : vertices_[from].edges.size();
  }

  /// Assumes that every session that can proceed releases its locks. What is left is blocked.
  void find_blocked() {
    std::vector<size_t> proceeding;
    for (size_t vertex = 0; vertex < vertices_.size(); ++vertex) {
      if (!is_blocked(vertex)) proceeding.push_back(vertex);
    }
    while (!proceeding.empty()) {
      const size_t vertex = proceeding.back();
      proceeding.pop_back();
      for (const size_t dependent : vertices_[vertex].dependents) {
        if (is_blocked(dependent) && --vertices_[dependent].blockers == 0) proceeding.push_back(dependent);
      }
    }
  }

  /// Locks and sessions alternate in `cycle`. The result starts at the lock that was listed first.
  Deadlock members_of(std::vector<PathStep> cycle) const {
    const auto by_vertex = [](const PathStep& a, const PathStep& b) { return a.vertex < b.vertex; };
    std::rotate(cycle.begin(), std::min_element(cycle.begin(), cycle.end(), by_vertex), cycle.end());
    const auto edge_of = [&](const PathStep& step) { return vertices_[step.vertex].edges[step.edges_taken - 1]; };
    Deadlock members;
    for (size_t i = 0; i < cycle.size(); i += 2) {
      const Edge wait = edge_of(cycle[i + 1]);
      members.push_back(
          {locks_[cycle[i].vertex].path, *edge_of(cycle[i]).contender, locks_[wait.to].path, *wait.contender});
    }
    return members;
  }

  const std::vector<ContendedLock>& locks_;
  std::vector<Vertex> vertices_;  // the locks, then the sessions
  std::map<zk::SessionId, size_t> sessions_;
};

}  // namespace

NodeIds suspect_nodes(const std::vector<ContendedLock>& locks) {
  const WaitGraph graph(locks);
  NodeIds nodes;
  const auto add = [&](const Contender& contender) { nodes[contender.node] = contender.stat.czxid; };
  for (size_t i = 0; i < locks.size(); ++i) {
    if (!graph.is_blocked(i)) continue;
    for (const Contender& required : locks[i].required) add(required);
    for (const Contender& holder : locks[i].holders) {
      if (graph.is_blocked(holder)) add(holder);
    }
    for (const Waiter& waiter : locks[i].waiters) {
      if (!graph.is_blocked(waiter.contender)) continue;
      add(waiter.contender);
      if (waiter.writer_ahead) add(*waiter.writer_ahead);
    }
  }
  return nodes;
}

std::vector<Deadlock> find_deadlocks(std::vector<ContendedLock> locks, const NodeIds& confirmed) {
  const auto unconfirmed = [&](const Contender& contender) {
    const auto found = confirmed.find(contender.node);
    return found == confirmed.end() || found->second != contender.stat.czxid;
  };
  std::erase_if(locks, [&](const ContendedLock& lock) {
    return std::any_of(lock.required.begin(), lock.required.end(), unconfirmed);
  });
  for (ContendedLock& lock : locks) {
    std::erase_if(lock.holders, unconfirmed);
    std::erase_if(lock.waiters, [&](const Waiter& waiter) {
      return unconfirmed(waiter.contender) || (waiter.writer_ahead && unconfirmed(*waiter.writer_ahead));
    });
  }
  return WaitGraph(locks).cycles();
}

}  // namespace lockstep::watch
