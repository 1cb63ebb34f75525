// Judges what the clients of a case have done. The rules concern behaviour, and accept any node layout.
#pragma once

#include <optional>
#include <string_view>

#include "grade/report.h"
#include "grade/testbed.h"

namespace lockstep::grade {

/// How long a client gets to make progress, on the ProgramClock. It exceeds the session timeout, so a lock may rely on
/// the expiry of a session that it has abandoned.
constexpr TimeUs kProgressPatience = 10 * kSecond;

/// A client that gives up sooner has not waited for the lock.
constexpr TimeUs kShortestTimeout = 500 * kMillisecond;

struct Finding {
  Verdict verdict = Verdict::kFail;
  i18n::Text what = {};  ///< one sentence
  DecidingEvent event = {};
  bool fatal = false;  ///< no other case could get further
  /// The client gave up after a wait, so its timeout may have coincided with another event.
  bool may_be_timeout = false;
  /// A message key. Unset: see diagnosis::fix_for_stop(). Empty: `what` already says what to do.
  std::optional<std::string_view> fix = {};
  std::string_view lesson = {};  ///< that teaches the fix, if the finding shows it
  bool blames_create = false;    ///< the client has lost track of a node that it created
  Skip skip = Skip::kOther;
  bool blames_exception = false;  ///< the client's own exception explains it
  bool blames_giving_up = false;  ///< the client has done nothing wrong except to end its attempt
};

/// The rules that apply at every moment: the line protocol, mutual exclusion, no deletion of another client's node,
/// and no giving up unless the case allows it.
std::optional<Finding> find_violation(const Testbed& bed, const Case& test);
/// The client gave up by itself after waiting for a lock that another client still holds.
bool timed_out(const Testbed& bed, const Contender& one);
/// Why the client has not made progress within kProgressPatience.
Finding explain_stall(const Testbed& bed, const Contender& one);
/// A release has thrown without a fault of its connection, and its node is still there.
std::optional<Finding> find_failed_release(const Testbed& bed);
/// A warning if a client coped with a fault only by exiting.
std::optional<Finding> find_error_exit(const Testbed& bed);
std::optional<Finding> check_tokens(const Contender& old_holder, const Contender& new_holder);
/// Of all the grants so far that came with a token.
std::optional<Finding> check_token_order(const Testbed& bed);
/// Counts only the wake-ups that the previous holder caused.
std::optional<Finding> check_wake_ups(const Testbed& bed, std::string_view waiters);
/// Some correct locks are meant for one thread, so a finding is a failure only if the class promises more.
std::optional<Finding> check_threads(const Testbed& bed, const Contender& one);

}  // namespace lockstep::grade
