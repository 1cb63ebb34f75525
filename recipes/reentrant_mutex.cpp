#include "recipes/reentrant_mutex.h"

#include <algorithm>
#include <iterator>

#include "recipes/bug.h"
#include "recipes/without_job.h"

namespace lockstep::recipes {

ReentrantMutex::ReentrantMutex(Setting setting, Options options)
    : plan_(setting.job),
      options_(options),
      lock_(without_job(std::move(setting)),
            {.acquire_timeout_us = options.acquire_timeout_us,
             .after_expiry =
                 options.count_after_loss == CountAfterLoss::kKeep ? AfterExpiry::kRequeue : AfterExpiry::kStop,
             .report_timeout = options.report_timeout,
             .try_once = options.try_once}) {}

bool ReentrantMutex::ready() const {
  if (lock_.ready() || has_extra_release()) return true;
  if (phase_ == Phase::kCommit) return lock_.ended() && job_.ready();
  if (is_unlocked()) return phase_ == Phase::kUnlockedLeave || job_.ready();
  return holds() && (counts() || job_.ready());
}

bool ReentrantMutex::has_extra_release() const {
  return phase_ == Phase::kQueue && lock_.ended() && released_ == options_.acquires && released_ < options_.releases;
}

bool ReentrantMutex::frees_early() const {
  return options_.inner_release_frees && options_.acquires > 1 && options_.releases > 0 && !options_.not_reentrant &&
         !options_.release_from_other_thread;
}

bool ReentrantMutex::ended() const {
  if (has_extra_release()) return false;
  return phase_ == Phase::kForgotten || (lock_.ended() && phase_ != Phase::kCommit && !is_unlocked());
}

Belief ReentrantMutex::belief() const {
  if (phase_ == Phase::kReleaseFailed) return Belief::kFailed;
  return is_unlocked() || (phase_ == Phase::kCommit && frees_early()) ? Belief::kHolding : lock_.belief();
}

bool ReentrantMutex::works() const { return (holds() || is_unlocked() || phase_ == Phase::kCommit) && job_.works(); }

CallSite call_site_of(const ReentrantMutexOptions& options, const CallerState& caller) {
  const bool holds = caller.belief == Belief::kHolding;
  if (options.release_from_other_thread && options.releases > 0 && holds && caller.has_ended) return CallSite::kOtherThread;
  if (options.releases < options.acquires && holds && caller.has_ended) return CallSite::kNotReleased;
  if (options.ignore_failed_acquire && holds && !caller.has_token) return CallSite::kAcquireFailed;
  if (caller.release_threw) return CallSite::kReleaseThrew;
  if (options.release_before_commit && caller.works) return holds ? CallSite::kInTransaction : CallSite::kUncommitted;
  if (!options.not_reentrant) return CallSite::kNone;
  if (holds) return CallSite::kNotReentrant;
  const bool queues = caller.belief == Belief::kAcquiring || caller.belief == Belief::kWaiting;
  return queues && caller.has_token ? CallSite::kSecondAcquire : CallSite::kNone;
}

CallSite ReentrantMutex::call_site() const {
  if (phase_ == Phase::kCommit && frees_early()) return CallSite::kFreedEarly;
  return call_site_of(options_, {.belief = belief(),
                                 .has_token = token() >= 0,
                                 .works = works(),
                                 .has_ended = line() == ReentrantMutexLine::kNone,
                                 .release_threw = phase_ == Phase::kReleaseFailed});
}

bool ReentrantMutex::defers_commit() const {
  if (options_.release_from_other_thread) return false;
  return options_.release_before_commit && options_.releases >= options_.acquires && job_.is_at_last_write(plan_);
}

bool ReentrantMutex::ignores_session() const {
  const bool releases = lock_.belief() == Belief::kReleasing && lock_.line() == FairLockLine::kRelease;
  return options_.count_after_loss == CountAfterLoss::kKeep && (count_ > 0 || releases);
}

void ReentrantMutex::handle(const Input& input, TimeUs now, Outputs& out) {
  if (const auto* passed = std::get_if<DeadlinePassed>(&input)) {
    if (passed->id == DeadlineId::kWorkDone || passed->id == DeadlineId::kNoAnswer) {
      job_.deadline_passed(passed->id, plan_);
      return work_or_leave();
    }
  }
  if (const auto* reply = std::get_if<ResourceReplied>(&input)) {
    if (job_.replied(plan_, *reply, token()) == Job::Verdict::kRefused) job_.stop();
    return work_or_leave();
  }
  const auto* change = std::get_if<SessionChanged>(&input);
  if (change != nullptr) update_outer_locks(*change);
  if (change != nullptr && ignores_session()) return lock_.carry_on_after(*change, out);
  if (std::holds_alternative<NextLine>(input) && !lock_.ready()) return next_line(now, out);
  const auto outputs_before = std::ssize(out);
  acquire_and_hear(input, now, out);
  const bool timed_out = std::any_of(out.begin() + outputs_before, out.end(), [](const Output& output) {
    const auto* notice = std::get_if<Notice>(&output);
    return notice != nullptr && notice->kind == NoticeKind::kTimedOut;
  });
  if (timed_out && options_.ignore_failed_acquire && !plan_.until_told && outer_.empty()) {
    phase_ = Phase::kUnlockedWork;
    job_.begin(plan_);
  }
  if (lock_.ended() && !outer_.empty()) release_outer_lock(now, out);
}

void ReentrantMutex::update_outer_locks(const SessionChanged& change) {
  if (change.state == zk::SessionState::kExpired && options_.count_after_loss == CountAfterLoss::kForget) {
    outer_.clear();
  }
  Outputs ignored;  // The innermost lock opens the new session.
  for (FairLock& outer : outer_) outer.carry_on_after(change, ignored);
}

/// The innermost acquire is over, so the caller reaches the `finally` block of the one around it.
void ReentrantMutex::release_outer_lock(TimeUs now, Outputs& out) {
  if (released_ >= options_.releases) return outer_.clear();
  ++released_;
  lock_ = std::move(outer_.back());
  outer_.pop_back();
  lock_.handle(Command{CommandKind::kRelease}, now, out);
}

void ReentrantMutex::acquire_and_hear(const Input& input, TimeUs now, Outputs& out) {
  const bool held = count_ > 0;
  lock_.handle(input, now, out);
  const Belief belief = lock_.belief();
  if (!held && belief == Belief::kHolding) {
    count_ = 1;
    phase_ = Phase::kReenter;
    if (options_.acquires == 1 + std::ssize(outer_)) work_or_leave();
  } else if (held && belief != Belief::kHolding && belief != Belief::kSuspended) {
    count_ = 0;
    if (phase_ == Phase::kCommit) return;
    job_.stop();
    phase_ = Phase::kQueue;
  }
}

void ReentrantMutex::reenter(TimeUs now, Outputs& out) {
  if (!options_.not_reentrant) {
    if (++count_ >= options_.acquires) work_or_leave();
    return;
  }
  outer_.push_back(lock_);
  lock_.acquire_again(now, out);
  count_ = 0;
  phase_ = Phase::kQueue;
}

void ReentrantMutex::next_line(TimeUs now, Outputs& out) {
  require(ready(), "a reentrant mutex was advanced while blocked; check ready() first");
  if (has_extra_release()) phase_ = Phase::kUnlockedLeave;
  switch (phase_) {
    case Phase::kReenter: return reenter(now, out);
    case Phase::kWork:
    case Phase::kCommit: return job_.next_line(plan_, now, token(), out);
    case Phase::kUnlockedWork: return job_.next_line(plan_, now, -1, out);
    case Phase::kLeave: return release_once(now, out);
    case Phase::kUnlockedLeave:
      phase_ = Phase::kReleaseFailed;
      out.push_back(Notice{.kind = NoticeKind::kFailed, .detail = kNotOwner});
      return;
    case Phase::kQueue:
    case Phase::kReleaseFailed:
    case Phase::kForgotten: return;
  }
}

/// The next phase, if this one is over.
void ReentrantMutex::work_or_leave() {
  if (phase_ == Phase::kReenter) {
    phase_ = Phase::kWork;
    if (!plan_.until_told) job_.begin(plan_);
    if (job_.runs() && frees_early()) phase_ = Phase::kLeave;
  } else if (phase_ == Phase::kWork && (!job_.runs() || defers_commit())) {
    phase_ = released_ < options_.releases ? Phase::kLeave : Phase::kForgotten;
  } else if (phase_ == Phase::kUnlockedWork && !job_.runs()) {
    phase_ = options_.releases > 0 ? Phase::kUnlockedLeave : Phase::kQueue;
  } else if (phase_ == Phase::kCommit && !job_.runs()) {
    phase_ = Phase::kQueue;
  }
}

void ReentrantMutex::release_once(TimeUs now, Outputs& out) {
  if (options_.release_from_other_thread) {
    phase_ = Phase::kForgotten;
    out.push_back(Notice{.kind = NoticeKind::kFailed, .detail = kWrongThread});
    return;
  }
  ++released_;
  if (count_ > 1 && !frees_early()) {
    --count_;
    if (released_ >= options_.releases) phase_ = Phase::kForgotten;
    return;
  }
  if (job_.runs()) phase_ = Phase::kCommit;
  acquire_and_hear(Command{CommandKind::kRelease}, now, out);
}

ReentrantMutexLine ReentrantMutex::line() const {
  if (has_extra_release()) return ReentrantMutexLine::kLeave;
  if (!lock_.ready() && (count_ > 0 || is_unlocked() || (phase_ == Phase::kCommit && lock_.ended()))) {
    switch (phase_) {
      case Phase::kReenter: return ReentrantMutexLine::kReenter;
      case Phase::kWork:
      case Phase::kCommit:
      case Phase::kUnlockedWork: return job_.is_writing() ? ReentrantMutexLine::kWrite : ReentrantMutexLine::kWork;
      case Phase::kLeave:
      case Phase::kUnlockedLeave: return ReentrantMutexLine::kLeave;
      case Phase::kReleaseFailed:
      case Phase::kForgotten: return ReentrantMutexLine::kNone;
      case Phase::kQueue: break;
    }
  }
  switch (lock_.line()) {
    case FairLockLine::kNone: return ReentrantMutexLine::kNone;
    case FairLockLine::kCreate: return ReentrantMutexLine::kCreate;
    case FairLockLine::kFind: return ReentrantMutexLine::kFind;
    case FairLockLine::kList: return ReentrantMutexLine::kList;
    case FairLockLine::kLook: return ReentrantMutexLine::kLook;
    case FairLockLine::kWatch: return ReentrantMutexLine::kWatch;
    case FairLockLine::kWait: return ReentrantMutexLine::kWait;
    case FairLockLine::kWork:
    case FairLockLine::kCheck:
    case FairLockLine::kWrite: return ReentrantMutexLine::kWork;
    case FairLockLine::kRelease: return ReentrantMutexLine::kRelease;
  }
  return ReentrantMutexLine::kNone;
}

std::string_view ReentrantMutex::line_id(int number) {
  constexpr std::string_view kIds[] = {"",     "create",  "find", "list",  "look",  "watch",
                                       "wait", "reenter", "work", "write", "leave", "release"};
  return number >= 0 && number < static_cast<int>(std::size(kIds)) ? kIds[number] : std::string_view();
}

Listing ReentrantMutex::listing() const {
  const auto line_of = [](ReentrantMutexLine number, std::string pseudo, std::string java, bool mistake = false) {
    const int n = static_cast<int>(number);
    return ListingLine{n, std::string(line_id(n)), std::move(pseudo), std::move(java), mistake};
  };
  const bool keeps = options_.count_after_loss == CountAfterLoss::kKeep;
  const bool forgets = options_.releases != options_.acquires;
  Listing listing = lock_.listing();
  listing.resize(static_cast<size_t>(ReentrantMutexLine::kWait));  // As for any lock: create, ..., wait.
  if (options_.ignore_failed_acquire) {
    ListingLine& wait = listing.back();
    wait.pseudo += "; not acquired: goto 8";
    wait.java += "  // the caller ignores the result";
    wait.mistake = true;
  }
  if (options_.not_reentrant) {
    listing.push_back(line_of(ReentrantMutexLine::kReenter, "acquire(): keep node, goto 1",
                              "mutex.acquire();  // not reentrant: it queues again", true));
  } else {
    listing.push_back(line_of(ReentrantMutexLine::kReenter, "acquire(): count + 1, no request",
                              "mutex.acquire();  // the same thread: it only counts", keeps));
  }
  const bool commits_late = options_.release_before_commit && options_.releases >= options_.acquires;
  listing.push_back(line_of(ReentrantMutexLine::kWork, commits_late ? "work; before the commit: goto 10" : "work",
                            "work();", keeps || commits_late));
  listing.push_back(line_of(ReentrantMutexLine::kWrite,
                            commits_late ? "write(value, token); commit; return" : "write(value, token)",
                            "resource.write(value, token);"));
  listing.push_back(line_of(
      ReentrantMutexLine::kLeave,
      forgets ? "release(): count - 1; total calls: " + std::to_string(options_.releases) : "release(): count - 1",
      "mutex.release();", forgets));
  if (frees_early()) {
    listing.back() = line_of(ReentrantMutexLine::kLeave, "inner release(), before the work: count = 0",
                             "mutex.release();  // frees the lock, whatever the count", true);
  }
  if (options_.release_from_other_thread) {
    listing.back() = line_of(ReentrantMutexLine::kLeave, "release() in another thread: throws",
                             "executor.submit(() -> mutex.release());", true);
  }
  listing.push_back(line_of(ReentrantMutexLine::kRelease,
                            commits_late ? "count 0: delete(node); goto 9" : "count 0: delete(node)",
                            "// the last release deletes the node", commits_late));
  return listing;
}

}  // namespace lockstep::recipes
