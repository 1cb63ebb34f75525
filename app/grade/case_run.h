// Runs the steps of one case against a program.
#pragma once

#include <atomic>
#include <functional>
#include <optional>
#include <string>

#include "grade/cases.h"
#include "grade/report.h"
#include "grade/shared_server.h"
#include "live/external/program.h"
#include "trace/trace.h"

namespace lockstep::grade {

/// How a case is adapted to a program. Earlier attempts show what is needed.
struct CaseSetup {
  /// The program keeps its lock nodes in the parent of kLockPath, so that parent takes the place of kLockPath.
  bool without_lock_path = false;
  /// The program gives up before a session can time out, so the session of a stopped client is closed at once.
  bool quick_expiry = false;
  /// The program expects this node to exist, as if it had been made by hand. It takes the place of kLockPath.
  std::string own_parent = {};
  /// The lock method has returned without waiting, so the adapter calls it until it succeeds.
  bool repeats = false;
  /// Without any fault, a waiter gives up as soon as it did in this case.
  bool gives_up_early = false;
  /// Why a waiter is stuck even without a fault, which then also explains why it is stuck after one.
  std::optional<std::string> stuck_cause = {};

  bool operator==(const CaseSetup&) const = default;
};

struct CaseOutcome {
  CaseResult result;
  trace::Trace trace;
  bool fatal = false;      ///< the program does not work at all, so other cases need not run
  bool disturbed = false;  ///< skipped because of the machine's load; worth another attempt
  bool left_children = false;
  bool doubtful = false;  ///< the program's own timeout may have decided it; worth another attempt
  CaseSetup needed = {};  ///< the result does not count if this differs from the setup that was used
  bool reached_fault = false;
  bool connected = false;                           ///< some client opened a session
  std::vector<std::vector<Request>> recorded = {};  ///< one list for each Verb::kRecord that was reached
  /// Set if the failure may only show that the lock does not wait long: the time for patience_case().
  std::optional<TimeUs> doubted_patience_us = {};
  bool has_given_up = false;  ///< the client of Verb::kAwaitPatience
  bool was_lucky = false;     ///< random node names happened to be in order; worth another attempt
};

/// Finds the lines of the program that a failure points to. It is called while the clients still run, because the end
/// of a case wakes a stuck client, and a later client may get the same port, which names the probe's log.
using Locate = std::function<std::vector<SourceLocation>(const CaseResult&)>;

/// Makes one attempt. The outcome is meaningless once `cancel` is set.
scenario::Result<CaseOutcome> run_case(const Case& test, const live::CommandLine& command, SharedServer& server,
                                       const std::atomic<bool>& cancel, const CaseSetup& setup = {},
                                       const Locate& locate = {});
/// Repeats the case until an attempt counts, and updates `setup`.
scenario::Result<CaseOutcome> decide_case(const Case& test, const live::CommandLine& command, SharedServer& server,
                                          const std::atomic<bool>& cancel, CaseSetup& setup, const Locate& locate = {});

}  // namespace lockstep::grade
