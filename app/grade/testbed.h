// The running parts of one case: copies of the user's program, each behind its own relay.
#pragma once

#include <deque>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "grade/case_recording.h"
#include "grade/diagnosis/evidence.h"
#include "grade/program_clock.h"
#include "grade/shared_server.h"
#include "grade/wait_history.h"
#include "live/external/external_client.h"

namespace lockstep::grade {

struct Contender {
  Contender(const std::string& id, CaseRecording& recording) : client(id, recording.recorder(), recording.zero_us()) {}

  live::ExternalClient client;
  std::unique_ptr<live::Relay> relay;
  Trap trap = Trap::kNone;    ///< set, and not yet triggered
  bool disconnected = false;  ///< by a step, at any time
  bool expired = false;       ///< by a step, or because the program has exited
  bool floods = false;        ///< it sends more than can be recorded
  size_t bytes = 0;
  int unanswered = 0;
  int64_t packets = 0;  ///< as of `active_us`
  TimeUs active_us = 0;
  TimeUs cut_us = 0;
  bool resumed = false;  ///< after its session had expired
  WaitHistory history = {};
  std::set<std::string> changed = {};  ///< nodes that it has changed, and their parents, since the last action
  Request target = {};                 ///< of Trap::kRequest and kReply; its occurrence counts down
  std::string trapped = {};            ///< the request at the last trap: "delete /locks/sku-1/n-0000000001"
  std::vector<std::vector<Request>> recorded = {};  ///< one list for each Verb::kRecord
  std::set<std::string> confirmed = {};             ///< lock nodes whose create reply it has received
  diagnosis::Evidence evidence = {};
  std::optional<TimeUs> blocked_us = {};  ///< when another client or its own link last kept it from the lock
};

struct ForeignDelete {
  std::string client;
  std::string owner;
  std::string path;
};

class Testbed {
 public:
  Testbed(const Case& test, SharedServer& server);
  /// Kills the programs and ends their sessions.
  ~Testbed();
  Testbed(const Testbed&) = delete;
  Testbed& operator=(const Testbed&) = delete;

  [[nodiscard]] std::vector<scenario::Problem> start(char id, const live::CommandLine& command,
                                                     std::vector<std::string> variables = {});
  /// Relays and records for a few milliseconds.
  [[nodiscard]] std::vector<scenario::Problem> advance();
  void disconnect(Contender& one);
  void restore(Contender& one);
  void expire(Contender& one);
  void resume(Contender& one);
  /// Call after each action: every client gets time to react to it.
  void expect_reactions();

  /// The client must have been started.
  Contender& operator[](char id);
  const std::deque<Contender>& contenders() const { return contenders_; }
  const live::Truth& truth() const { return server_.truth(); }
  const std::optional<ForeignDelete>& foreign_delete() const { return foreign_delete_; }
  bool was_deleted(const std::string& path) const { return deleted_.count(path) > 0; }
  /// Whether any ephemeral or sequential node exists.
  bool has_lock_nodes() const;
  bool owns_lock_node(const Contender& one) const;
  /// A client keeps its lock nodes directly in the parent of kLockPath, where kLockPath would be in its way.
  bool locks_in_parent() const { return locks_in_parent_; }
  /// The parent of the first lock node that a client asked for; empty if there is none.
  const std::string& first_parent() const { return first_parent_; }
  CaseRecording& recording() { return recording_; }
  /// See ProgramClock.
  TimeUs now() const { return clock_.now(); }

  /// The client will do nothing new until something else happens.
  bool settled(const Contender& one) const;
  /// It has received the same reply several times since the last action.
  bool polls(const Contender& one) const;
  /// It has had a moment to react to the last packet or action, and no thread is still running.
  bool has_reacted(const Contender& one) const;
  /// It is connected, and has been silent for so long that it is not about to retry anything.
  bool is_idle(const Contender& one) const;
  /// A resumed client has a new session, or shows no sign of opening one.
  bool has_recovered(const Contender& one) const;
  bool has_session(const Contender& one) const;
  /// Its process is dead or paused, and the server has yet to end its session.
  bool awaits_expiry(const Contender& one) const;
  /// The machine was so busy that a client lost a connection or session that the case meant it to keep.
  bool disturbed() const;

 private:
  void observe(Contender& one, live::SeenPacket seen);
  bool triggers(const Contender& one, const live::SeenPacket& seen) const;
  bool waits_for_holder(const Contender& one, const live::DecodedPacket& packet) const;
  bool is_blocked(const Contender& one) const;
  void record_commit(Commit commit);
  void record_link(const Contender& one, scenario::Action action, const std::string& link);
  void record_list(const Contender& one, const std::vector<std::string>& children);
  const Contender* owner_of(zk::SessionId session) const;

  SharedServer& server_;
  CaseRecording recording_;
  ProgramClock clock_;
  std::unique_ptr<asio::io_context> io_;
  std::deque<Contender> contenders_;
  std::optional<ForeignDelete> foreign_delete_;
  std::set<std::string> deleted_;
  std::set<std::string> lock_nodes_;
  std::string first_parent_;
  int64_t channels_ = 0;
  bool locks_in_parent_ = false;
  bool unplanned_expiry_ = false;
};

}  // namespace lockstep::grade
