// One move in a world whose clock stands still, with everything that follows from it at once (model.h says what that is).
// It only ever makes choices that the simulated world offers, and leaves the world such that none of this is left to do.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "explore/disruption.h"
#include "sim/world.h"

namespace lockstep::explore {

/// What happened during a move, as bits.
enum Happened : uint32_t {
  kWriteWithoutLock = 1u << 0,  ///< accepted from a client that does not hold the lock any more
  kDoubleWrite = 1u << 1,       ///< the same, after the next holder has written
  kWriteUnderWork = 1u << 2,    ///< the first, while the next holder is at work
  kLostChange = 1u << 3,        ///< a write was worked out from a value that somebody had changed since
  kRepeatedWrite = 1u << 4,     ///< accepted, though it had been accepted before
  kAcceptedWrite = 1u << 5,
  kRejectedWrite = 1u << 6,
  kLockLeftBehind = 1u << 7,
  kFailedOver = 1u << 8,  ///< a replica has replaced a crashed master, which is a recovery and no further fault
  kRejectedValidWrite = 1u << 9,  ///< the database rejected the write or token of a client that had a right to it
};

/// How long messages between a client and a ZooKeeper server, or the resource, are under way.
enum class Links : uint8_t {
  kAtomic,  ///< no time: a request, its answer and what follows are one step, as in textbook models
  kFull,    ///< some time: each arrives by a move of its own, in its order
};

class Unfolding : private sim::Observer {
 public:
  /// `forgets`: it keeps nothing of the world that makes no difference any more.
  explicit Unfolding(sim::World& world, Links links = Links::kAtomic, bool forgets = true);

  void start(uint32_t client);
  /// Whatever is under way arrives, and who has not started yet starts.
  void settle_all();
  void run_line(uint32_t client);
  /// Runs the next line, whose request stays in flight on this link.
  void send(uint32_t client, uint32_t link);
  /// The first message of a client's link.
  void arrive(uint32_t client, uint32_t link);
  void hear(uint32_t client);
  void pass_deadline(uint32_t client);
  void give_up_connection(uint32_t client);
  void expire(uint32_t session);
  /// With Redis: the client's lease ends by its own clock, and its key on the server.
  void lose_lease(uint32_t client);
  void run_out(uint32_t client);
  /// `client`: whom it concerns; nullopt: possibly all.
  void intervene(const scenario::Intervention& intervention, std::optional<uint32_t> client);
  /// Sends the request that the following fault interrupts.
  void begin_request(const Disruption& disruption);
  /// A whole stall that begins after a write and outlasts the resend timer.
  void resend_write(uint32_t client);
  /// The server closes the connections of these clients, one bit each.
  void disconnect(uint32_t clients);
  /// Resumes a client whose connection timed out during the pause.
  void resume_late(const scenario::Intervention& resume, uint32_t client, Interrupted interrupted);
  /// Resumes the server, which expires these sessions before it reads its buffered heartbeats.
  void resume_server(const scenario::Intervention& resume, const std::vector<uint32_t>& overdue);

  uint32_t happened() const { return happened_; }

 private:
  struct Awake {
    uint32_t client = 0;
    bool reads = false;    // else what came while it stood still is not read yet
    int32_t attempts = 1;  // to connect, until one is answered
  };

  bool wants(trace::EventKind kind) const override;
  void on_event(const sim::World& world, trace::Event& event, const sim::Touched& touched,
                const sim::Judged& judged) override;
  void apply(const sim::Choice& choice);
  void pass(uint32_t client, recipes::DeadlineId deadline);
  void stamp_clock_token(uint32_t client);
  void let_pass(TimeUs time);
  void use_up_lease(uint32_t client, TimeUs time);
  void let_keys_run_out(TimeUs time);
  void end_key(uint32_t server);
  void settle();
  bool settle_client(Awake& one);
  bool settle_watchdog(uint32_t client);
  bool settle_server();
  void settle_replica(uint32_t link);
  void settle_lease(uint32_t client);
  void settle_sessions();
  void settle_numbers(uint32_t client);
  void settle_attempts(uint32_t client);
  bool retire(uint32_t client);
  bool has_left_lock_behind(uint32_t client) const;
  Awake& meet(uint32_t client);
  void remember_zxid(uint32_t client);

  bool stays_under_way(uint32_t index) const;

  sim::World& world_;
  Links links_;
  bool forgets_;
  bool asks_for_changes_;
  std::vector<Awake> met_;  // the clients that take part
  sim::Moved moved_;
  uint32_t happened_ = 0;
  bool opened_session_ = false;
  std::vector<uint32_t> late_;  // links to replicas that are told later
  std::vector<uint32_t> slow_;  // links on which a request stays in flight
};

}  // namespace lockstep::explore
