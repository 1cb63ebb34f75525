// Runs several cases at once, because they mostly wait. Each worker has its own server, so a program may use any path.
#pragma once

#include <atomic>
#include <functional>
#include <string>
#include <vector>

#include "grade/case_run.h"

namespace lockstep::grade {

struct PoolOptions {
  live::CommandLine command;
  std::string folder;  ///< for the servers' data
  std::string out;     ///< for the traces; must exist
  int jobs = 0;        ///< cases at a time; 0: as many as help on this machine
  /// Receives the results in the order of the cases, one at a time, on any thread.
  std::function<void(CaseResult result, bool left_children)> publish;
  /// Finds the lines of the program that explain a result. Called on any thread.
  std::function<std::vector<SourceLocation>(const CaseResult& result)> locate = {};
  /// Replaces `command` in the case that locks twice, by calling this class of the program directly. Optional.
  live::CommandLine inner_command = {};
  std::string inner_class = {};
  /// Likewise in the case that locks with a timeout.
  live::CommandLine timed_command = {};
  /// If set, one client first locks and unlocks alone. No case runs if this returns false for its failure.
  std::function<bool(const CaseOutcome& failure)> goes_on_after = {};
  /// Called on any thread.
  std::function<void(SearchProgress progress)> on_progress = {};
  /// Replaces `command` in the case with two threads. Optional.
  live::CommandLine class_command = {};
  /// With other guesses. One replaces `command` if it passes `hand-off` where that fails, and `on_other_guess` is called.
  std::vector<live::CommandLine> other_commands = {};
  std::function<void()> on_other_guess = {};
  /// The class that `command` or `class_command` calls, with its other methods.
  Adaptation called_class = {};
  /// Copies of the program may use the same file or port, so a finding counts only if it also occurs alone.
  bool may_share = false;
};

/// How many cases this machine's cores and memory allow at a time.
int machine_capacity();

/// Returns when all programs and servers are gone.
[[nodiscard]] std::vector<scenario::Problem> run_cases(const std::vector<Case>& cases, const PoolOptions& options,
                                                       const std::atomic<bool>& cancel);

}  // namespace lockstep::grade
