// What recipes let the explorer forget: members that no later transition and no property depends on.
#include <algorithm>

#include "recipes/billing_run.h"
#include "recipes/leader_election.h"
#include "recipes/multi_lock.h"
#include "recipes/semaphore.h"

namespace lockstep::recipes {

void FairLock::forget_token() {
  czxid_ = 0;
  token_ = -1;
}

void MultiLock::forget_what_is_shown() {
  for (uint32_t lock = 0; lock < locks_.size(); ++lock) {
    if (lock != fenced_) locks_[lock].forget_token();
    locks_[lock].forget_what_is_shown();
  }
}

// A lock that has ended is left alone in the recipes below, because they still read its outcome.

void Semaphore::forget_what_is_shown() {
  if (ended()) {
    const bool was_served = rounds_done_ > 0 || outcome_ == Belief::kLost;
    const Belief outcome = was_served && outcome_ != Belief::kFailed ? Belief::kReleased : outcome_;
    *this = Semaphore(setting_, options_);
    phase_ = Phase::kEnded;
    outcome_ = outcome;
    rounds_done_ = was_served ? 1 : 0;
    return;
  }
  waits_for_.clear();
  for (FairLock& gate : gate_) {
    gate.forget_token();
    if (!gate.ended()) gate.forget_what_is_shown();
  }
  if (!lease_.ended()) lease_.forget_what_is_shown();
}

void LeaderElection::forget_what_is_shown() {
  // A job that is stopping may restart with the lock's token, and `work_unelected` reads what the lock shows.
  if (!election_.ended() && !stopping_ && !leads_ && !options_.work_unelected) election_.forget_what_is_shown();
  if (!job_.runs()) job_token_ = -1;
}

void TaskWorker::forget_what_is_shown() {
  if (task_.empty()) claim_ = -1;
  finished_ = std::min(finished_, 1);
}

void BillingRun::forget_what_is_shown() {
  worker_.forget_what_is_shown();
  election_.forget_token();
  if (!election_.ended()) election_.forget_what_is_shown();
}

}  // namespace lockstep::recipes
