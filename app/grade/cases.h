// The test cases. Each is a list of steps that wait for observed events and inject faults.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/problem.h"
#include "grade/adaptation.h"
#include "recipes/zookeeper.h"

namespace lockstep::grade {

/// The packet at which a client's relay stops forwarding, until the link is restored.
enum class Trap : uint8_t {
  kNone,
  kParentCreate,
  kWatchRequest,
  kCreateReply,
  kDeleteRequest,
  kDeleteReply,
  kWatchReply,
  kReadRequest,  ///< the first one after it has tried to create a lock node
  kRequest,      ///< the step's `request`
  kReply,        ///< the reply to it
};

/// One of a client's requests, as it can be recognized in another run.
struct Request {
  std::string operation = {};
  int occurrence = 0;     ///< how many requests with this operation precede it since the trap was set
  std::string path = {};  ///< in the run that recorded it
};

enum class Verb : uint8_t {
  // Actions.
  kStart,
  kRelease,
  kCrash,
  kPause,
  kExpire,
  kSetTrap,
  kDisconnect,  ///< closes the connection and blocks new ones
  kRestore,     ///< ends a trap or a disconnect
  kDescribe,  ///< `text` becomes the first sentence of any later finding; it may quote the client and its trapped request
  // Waits.
  kAwaitTrap,  ///< if the packet never comes, the case is skipped with the reason in `text`
  kAwaitLock,  ///< the client holds the lock, or has given up where that is allowed
  kAwaitAnyHolder,
  kAwaitSettled,  ///< every client has finished reacting
  kAwaitReleased,
  kServeAll,  ///< releases each holder in turn until no client waits
  // Checks, in addition to those that always apply (see rules.h).
  kCheckTokens,  ///< of the old holder and the new one
  kCheckWakeUps,
  kCheckPolling,
  kCheckLockedAgain,
  // Steps that only one case needs.
  kRequireLockAgain,  ///< skips the case unless the program supports it
  kLockAgain,
  kResume,          ///< after its session has expired; waits until its library has noticed
  kDeliverEarly,    ///< like kRestore, but the client's main thread runs only after its other threads have reacted
  kHoldLong,        ///< does nothing for kLongHoldSeconds, or until the client gives up
  kRequireTryLock,  ///< skips the case unless the program has a lock method with a timeout
  kStartTimed,      ///< the client uses that method
  kAwaitTimeout,
  kCheckReleased,  ///< a release that threw must not have left its node
  // Steps of the search.
  kRecord,  ///< starts a new list of the client's requests
  kAwaitSessionEnd,
  kServeAndProbe,  ///< like kServeAll, but starts this client if a holder has no node or a node is left over
  // Steps that need an adapter.
  kStartShortWaits,  ///< the client's timed waits end early
  kOutlastWaits,
  kStartThreads,  ///< once the client holds the lock, a second thread locks the same object
  kCheckThreads,
  kRequireAbility,  ///< skips the case unless the client has printed "lockstep: can" and the step's `text`
  kStartMethod,     ///< the client locks with the case's `method`
  kCheckMethod,     ///< ends the case if that method did not get the free lock
  kInterrupt,       ///< the waiting thread; waits until it has reacted
  kNest,            ///< the holder locks again and unlocks once; ends the case if it refuses or blocks
  // Further steps that only one case needs.
  kCheckSecondWait,  ///< a client that has waited quietly before must not spin now
  kCompareNames,     ///< asks for another attempt if the second client's name sorts after the first's by chance
  kAwaitPatience,    ///< until the client gives up, or has tried for the case's `patience_us`
};

/// What a case of the search does to each of the program's requests.
enum class Disturbance : uint8_t { kNone, kDelay, kLoss, kExpiry };

/// Longer than the usual timeouts of 10, 30 and 60 seconds.
constexpr int kLongHoldSeconds = 65;

struct Step {
  Verb verb = Verb::kStart;
  std::string_view clients = {};  ///< one letter each
  std::string_view text = {};     ///< a message key
  Trap trap = Trap::kNone;
  Request request = {};
};

struct Case {
  std::string_view id;
  std::string_view lesson;
  std::string_view passed;  ///< a message key
  bool parent_exists = true;
  std::string_view may_give_up = {};  ///< clients
  std::vector<Step> steps = {};
  bool expects_timeout = false;             ///< of the clients that may give up
  std::string_view fix = {};                ///< a message key; for the warning of the case's own check
  Disturbance search = Disturbance::kNone;  ///< if set, `steps` is empty, or this is one of its orders
  bool checks_tokens = false;               ///< every grant's token must exceed the last
  size_t method_index = 0;                  ///< among the lock's other methods
  OtherMethod method = {};                  ///< of Verb::kStartMethod
  TimeUs patience_us = 0;                   ///< of Verb::kAwaitPatience
};

/// One client locks and unlocks. It is no part of a report.
Case solo_case();
/// Shows whether a waiter gives up by itself within this time, without any fault. It is no part of a report.
Case patience_case(TimeUs patience_us);
/// The cases that run by default. Those of the search come last.
const std::vector<Case>& all_cases();
/// The named cases in their usual order, including optional ones. "all" names every case. No ids: the default cases.
scenario::Result<std::vector<Case>> select_cases(const std::vector<std::string>& ids);

}  // namespace lockstep::grade
