// A scenario as the explorer sees it: where it begins, and what can happen next.
//
// The clock stands still. What takes no fault to happen can happen at any moment: a client runs its next line, or hears
// what has come for it; a deadline passes. What takes long silence has to be paid for by a fault: a session expires only
// while its server cannot hear its client, and a connection is given up only while it is cut.
//
// Links are atomic, the grain of textbook models: a request, its answer and what the client makes of it are one move, and
// whoever is awake hears at once what others have done. Who was paused goes on at its very line and hears later: what has
// come for it meanwhile is a move of its own. Messages on a link that is cut or held wait.
// Where it can matter, a request can also stay in flight and arrive in a later step (slow_requests.h).
//
// With full links (unfolding.h) each message arrives by a move of its own. What takes long silence comes only once all that
// can arrive has arrived, and what it brings arrives with it: a message that is later than that was held, which is a fault.
//
// With Redis, time itself ends a lock, and tells nobody. So its rules are about time that somebody lets go by:
//
//   1. A key runs out only when nobody can extend it, or does: its holder is paused; or the way to the server is closed,
//      and the holder waits for something (its answer, its work, a word to let go); or it has no watchdog, and its work
//      takes longer than the lease; or it has let go and the key was not deleted. Whoever runs, and has a line to run, runs
//      it long before: nobody deletes late who could have deleted at once. A hang leaves the watchdog running.
//   2. A lease ends earlier by its holder's own clock than on the server, by a hundredth: time to let go, and for nothing
//      else. So whoever runs and looks at its clock has given the lock up when the key runs out. Who stood still has not: it
//      goes on at its very line, and looks at its clock later, which is a move of its own.
//   3. When a key runs out, a whole time to live has gone by, for everybody. A watchdog has asked meanwhile whether the lock
//      is still its own, and whoever waits no longer than that has given up.
//   4. Who is refused asks again and again; it is a move only once the answer can be another one. A watchdog likewise.
//   5. A master answers first, and tells its replicas later. If a failover is allowed, that is a move of its own, and the
//      failover may come before it. Otherwise they know at once.
//
// How long work takes is compared with the lease only, and so is how far a server's clock jumps.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "explore/faults.h"
#include "explore/scope.h"
#include "explore/unfolding.h"
#include "scenario/scenario.h"
#include "sim/world.h"

namespace lockstep::explore {

enum class MoveKind : uint8_t {
  kRun,        ///< the application runs its next line
  kHear,       ///< the library reads what has come while the client stood still
  kDeadline,   ///< the application's earliest deadline passes
  kSilence,    ///< the library gives up a connection on which it hears nothing
  kExpire,     ///< a server ends a session of which it has heard nothing for too long; with Redis a key runs out
  kArrive,     ///< the first message in flight on a client's link arrives
  kLease,      ///< with Redis: a lease is over by the client's own clock, at which it may only look now; else a task's
  kIntervene,  ///< a fault, or its end
  kSend,       ///< with atomic links: the application runs its next line, and the request stays in flight
};

constexpr uint32_t kEverybody = UINT32_MAX;

struct Move {
  MoveKind kind = MoveKind::kRun;
  uint32_t client = 0;                                      // whom it concerns; kEverybody: possibly all
  std::optional<scenario::Intervention> intervention = {};  // kIntervene
  int32_t fault = kFree;                                    // which of the scenario's allowed faults pays for it
  uint32_t link = 0;  // kArrive, kSend: which of the client's, as sim/effects.h counts them with one server
  Disruption disruption = {};  // kIntervene
  Links links = Links::kAtomic;  // of its model: the same transition does less with full links

  bool operator==(const Move&) const = default;
};

/// Whether its work is nobody's but the holder's own: how long it takes makes no difference to what can happen then, since
/// who holds the lock may be slow, or stopped, before and after it. So it takes no time here.
bool works_alone(const scenario::ClientSpec& client);

/// The session of this client that its server would end next, since it hears nothing of it; nullopt: there is none.
std::optional<uint32_t> silent_session(const sim::World& world, uint32_t client);

class Model {
 public:
  /// `begin`: a world to begin with instead, as standstill() gives it. Redis knows atomic links only.
  /// `forgets`: clients that are done with everything go home (Unfolding).
  explicit Model(const scenario::Scenario& scenario, std::optional<sim::World> begin = {}, Links links = Links::kAtomic,
                 bool forgets = true);

  const scenario::Scenario& scenario() const { return scenario_; }
  /// Everything that could ever happen, in a fixed order.
  const std::vector<Move>& moves() const { return moves_; }
  /// "run A.app", "run A.io", "deadline A", "silence A", "expire A", "lease A", "send A>db", "arrive A>zk1", "pause A".
  std::string name_of(const Move& move) const;

  bool forgets() const { return forgets_; }
  /// All clients have started, and are connected; or the world that was given.
  sim::World first_world() const;
  /// Whether the rules allow it now, whoever pays for it.
  bool is_possible(const sim::World& world, const Move& move) const;
  /// Makes a possible move with all that follows from it at once. Returns what happened, as bits of Happened.
  uint32_t make(sim::World& world, const Move& move) const;

 private:
  void allow(const scenario::AllowedFault& fault, int32_t number);
  void tell_replicas();
  bool can_time_out(const sim::World& world, uint32_t client) const;
  bool can_intervene(const sim::World& world, const Move& move) const;
  void intervene(Unfolding& unfolding, sim::World& world, const Move& move) const;
  bool is_all_there(const sim::World& world) const;
  bool can_pass_deadline(const sim::World& world, uint32_t client) const;
  uint32_t concerned_by(const scenario::Intervention& intervention) const;

  scenario::Scenario scenario_;
  Ensemble ensemble_;
  bool pauses_server_ = false;
  bool slow_database_;
  std::vector<Move> moves_;
  std::optional<sim::World> begin_;
  Links links_;
  bool forgets_;
};

/// Forgets what only tells the story of a world, as make() expects it.
void forget_story(sim::World& world);

}  // namespace lockstep::explore
