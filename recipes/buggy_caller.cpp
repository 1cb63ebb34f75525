#include "recipes/buggy_caller.h"

#include "recipes/bug.h"

namespace lockstep::recipes {

void BuggyCaller::handle(const Input& input, TimeUs now, Outputs& out) {
  const auto* passed = std::get_if<DeadlinePassed>(&input);
  const auto* command = std::get_if<Command>(&input);
  if (const auto* reply = std::get_if<ResourceReplied>(&input)) {
    if (job_.replied(plan_, *reply, token()) == Job::Verdict::kRefused) job_.stop();
  } else if (std::holds_alternative<NextLine>(input)) {
    run_line(now, out);
  } else if (command != nullptr && command->kind == CommandKind::kRelease && phase_ == Phase::kWork) {
    job_.stop();
    release(now, out);
  } else {
    if (passed != nullptr) job_.deadline_passed(passed->id, plan_);
    if (std::holds_alternative<RedisReplied>(input)) --replies_due_;
    forward(receiver_of(input), input, now, out);
  }
  follow_lock(now, out);
  follow_job(now, out);
}

uint32_t BuggyCaller::receiver_of(const Input& input) const {
  if (std::holds_alternative<RedisReplied>(input)) return asking_;
  const auto* passed = std::get_if<DeadlinePassed>(&input);
  const bool is_lease =
      passed != nullptr && (passed->id == DeadlineId::kExtend || passed->id == DeadlineId::kLeaseOver);
  return is_lease ? 0 : current();
}

void BuggyCaller::run_line(TimeUs now, Outputs& out) {
  require(ready(), "a lock's caller was advanced while blocked; check ready() first");
  if (const std::optional<uint32_t> lock = ready_lock()) return forward(*lock, NextLine{}, now, out);
  if (job_.ready()) {
    const size_t first = out.size();
    job_.next_line(plan_, now, token(), out);
    if (const auto* several = std::get_if<MultiLock>(&locks_.front())) several->add_tokens(out[first]);
    return;
  }
  out.emplace_back(Notice{.kind = NoticeKind::kFailed, .detail = is_unlocked() ? kNotOwner : kWrongThread});
  phase_ = is_unlocked() ? Phase::kReleaseThrew : Phase::kLeaked;
}

void BuggyCaller::forward(uint32_t lock, const Input& input, TimeUs now, Outputs& out) {
  size_t next = out.size();
  std::visit([&](auto& machine) { machine.handle(input, now, out); }, locks_[lock]);
  for (; next < out.size(); ++next) {
    if (std::holds_alternative<SendToRedis>(out[next])) {
      asking_ = lock;
      ++replies_due_;
    }
    const auto* notice = std::get_if<Notice>(&out[next]);
    const bool timed_out = notice != nullptr && notice->kind == NoticeKind::kTimedOut && phase_ == Phase::kOutside;
    if (timed_out && bugs_.ignore_failed_acquire && !plan_.until_told) {
      phase_ = Phase::kUnlockedWork;
      job_.begin(plan_);
    }
  }
}

void BuggyCaller::follow_lock(TimeUs now, Outputs& out) {
  if (phase_ == Phase::kSecondAcquire) {
    // It succeeds only after the first lease has run out. If it gives up, the caller skips the job.
    const bool succeeded = belief_of(1) == Belief::kHolding;
    if (!succeeded && line_of(1) != 0) return;
    locks_.erase(locks_.begin() + (succeeded ? 0 : 1));
    asking_ = 0;
    phase_ = Phase::kOutside;
    if (!succeeded) forward(0, Command{CommandKind::kRelease}, now, out);
  }
  const bool holds = belief_of(0) == Belief::kHolding || belief_of(0) == Belief::kSuspended;
  if (holds && phase_ == Phase::kOutside && locks_.size() > 1) {
    phase_ = Phase::kSecondAcquire;
    forward(1, Start{}, now, out);
  } else if (holds && phase_ == Phase::kOutside) {
    phase_ = Phase::kWork;
    if (!plan_.until_told) job_.begin(plan_, checks_token_);
  } else if (!holds && (phase_ == Phase::kWork || phase_ == Phase::kWrongRelease || phase_ == Phase::kLeaked)) {
    phase_ = Phase::kOutside;
    job_.stop();
  }
}

void BuggyCaller::follow_job(TimeUs now, Outputs& out) {
  const bool is_early = bugs_.inner_release_frees || (bugs_.release_before_commit && job_.is_at_last_write(plan_));
  if (phase_ == Phase::kWork && !plan_.until_told && (!job_.runs() || (is_early && !keeps_lock()))) release(now, out);
  if (job_.runs()) return;
  job_.stop();
  if (phase_ == Phase::kCommit) phase_ = Phase::kOutside;
  if (phase_ == Phase::kUnlockedWork) phase_ = bugs_.never_release ? Phase::kOutside : Phase::kUnlockedRelease;
}

void BuggyCaller::release(TimeUs now, Outputs& out) {
  if (keeps_lock()) {
    phase_ = bugs_.never_release ? Phase::kLeaked : Phase::kWrongRelease;
    return;
  }
  phase_ = job_.runs() ? Phase::kCommit : Phase::kOutside;
  forward(0, Command{CommandKind::kRelease}, now, out);
}

std::optional<uint32_t> BuggyCaller::ready_lock() const {
  if (phase_ == Phase::kCommit && is_in_own_code()) return std::nullopt;  // The next round waits for the commit.
  for (uint32_t lock = 0; replies_due_ == 0 && lock <= current(); ++lock) {
    if (std::visit([](const auto& machine) { return machine.ready(); }, locks_[lock])) return lock;
  }
  return std::nullopt;
}

/// False during a call to the lock.
bool BuggyCaller::is_in_own_code() const {
  if (phase_ == Phase::kWork) return belief_of(0) == Belief::kHolding && line_id(line_of(0)) == "work";
  if (phase_ == Phase::kCommit) return belief_of(0) != Belief::kReleasing;
  return phase_ == Phase::kWrongRelease || is_unlocked();
}

bool BuggyCaller::has_own_line() const {
  return is_in_own_code() && (job_.ready() || phase_ == Phase::kWrongRelease || phase_ == Phase::kUnlockedRelease);
}

bool BuggyCaller::blocked() const {
  const auto* lock = std::get_if<FairLock>(&locks_.front());
  return lock != nullptr && lock->blocked();
}

bool BuggyCaller::has_watchdog() const {
  const auto* lock = std::get_if<RedisLock>(&locks_.front());
  return lock != nullptr && lock->has_watchdog();
}

bool BuggyCaller::ended() const {
  return !is_in_own_code() && std::visit([](const auto& lock) { return lock.ended(); }, locks_[current()]);
}

Belief BuggyCaller::belief_of(uint32_t lock) const {
  return std::visit([](const auto& machine) { return machine.belief(); }, locks_[lock]);
}

Belief BuggyCaller::belief() const {
  if (phase_ == Phase::kReleaseThrew) return Belief::kFailed;
  return is_unlocked() || is_freed_early() ? Belief::kHolding : belief_of(current());
}

int64_t BuggyCaller::token() const {
  return is_unlocked() ? -1 : std::visit([](const auto& lock) { return lock.token(); }, locks_.front());
}

const std::string& BuggyCaller::node() const {
  return std::visit([](const auto& lock) -> const std::string& { return lock.node(); }, locks_[current()]);
}

const std::string& BuggyCaller::waits_for() const {
  return std::visit([](const auto& lock) -> const std::string& { return lock.waits_for(); }, locks_[current()]);
}

int32_t BuggyCaller::rounds_done() const {
  return std::visit([](const auto& lock) { return lock.rounds_done(); }, locks_[current()]);
}

int32_t BuggyCaller::locks_held() const {
  const auto* several = std::get_if<MultiLock>(&locks_.front());
  return several == nullptr ? 0 : several->locks_held();
}

bool BuggyCaller::awaits(DeadlineId id) const {
  const auto* several = std::get_if<MultiLock>(&locks_.front());
  return job_.awaits(id) || (several != nullptr && several->awaits(id));
}

CallSite BuggyCaller::call_site() const {
  switch (phase_) {
    case Phase::kSecondAcquire: return CallSite::kSecondAcquire;
    case Phase::kWork: return bugs_.release_before_commit ? CallSite::kInTransaction : CallSite::kNone;
    case Phase::kCommit: return is_freed_early() ? CallSite::kFreedEarly : CallSite::kUncommitted;
    case Phase::kLeaked: return bugs_.never_release ? CallSite::kNotReleased : CallSite::kOtherThread;
    case Phase::kReleaseThrew: return CallSite::kReleaseThrew;
    default: return is_unlocked() ? CallSite::kAcquireFailed : CallSite::kNone;
  }
}

int BuggyCaller::line_of(uint32_t lock) const {
  return std::visit([](const auto& machine) { return static_cast<int>(machine.line()); }, locks_[lock]);
}

int BuggyCaller::line() const {
  if (const std::optional<uint32_t> lock = ready_lock()) return line_of(*lock);
  if (!is_in_own_code()) return phase_ == Phase::kLeaked ? 0 : line_of(current());
  std::string_view id = job_.runs() || phase_ == Phase::kWork ? "work" : "release";
  if (job_.step() == JobStep::kCheck || job_.step() == JobStep::kChecking) id = "check";
  if (job_.is_writing()) id = "write";
  int number = 1;
  while (!line_id(number).empty() && line_id(number) != id) ++number;
  return number;
}

std::string_view BuggyCaller::line_id(int number) const {
  return std::visit([&](const auto& lock) { return lock.line_id(number); }, locks_.front());
}

Listing BuggyCaller::listing() const {
  Listing lines = std::visit([](const auto& lock) { return lock.listing(); }, locks_.front());
  for (ListingLine& line : lines) {
    const auto mark = [&](bool has_bug, std::string_view id, std::string pseudo) {
      if (!has_bug || line.id != id) return;
      line.pseudo = std::move(pseudo);
      line.mistake = true;
    };
    mark(bugs_.ignore_failed_acquire, "work", "acquired or not: " + line.pseudo);
    mark(locks_.size() > 1, "work", "acquire again; " + line.pseudo);
    mark(bugs_.inner_release_frees, "work", "inner acquire and release (frees the lock); " + line.pseudo);
    mark(bugs_.release_before_commit, "write", "after the release: " + line.pseudo + "; commit");
    mark(bugs_.release_from_other_thread, "release", "release in another thread: throws");
    mark(bugs_.never_release, "release", "(no release)");
  }
  return lines;
}

}  // namespace lockstep::recipes
