#include "recipes/multi_lock.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "recipes/bug.h"
#include "recipes/without_job.h"

namespace lockstep::recipes {
namespace {

// The other lines are the fair lock's.
constexpr int kMultiNextLine = 7;
constexpr int kMultiWorkLine = 8;
constexpr int kMultiWriteLine = 9;

}  // namespace

std::vector<std::string> MultiLockOptions::locks_in_order() const {
  std::vector<std::string> paths = locks;
  if (order == LockOrder::kSorted) std::sort(paths.begin(), paths.end());
  return paths;
}

MultiLock::MultiLock(const Setting& setting, const Options& options) : plan_(setting.job), gap_us_(options.gap_us) {
  const std::vector<std::string> paths = options.locks_in_order();
  require(!paths.empty(), "a multi-lock needs at least one lock");
  fenced_ = static_cast<uint32_t>(std::min_element(paths.begin(), paths.end()) - paths.begin());
  Setting one = without_job(setting);
  for (const std::string& path : paths) {
    one.path = path;
    locks_.emplace_back(one, FairLockOptions{.acquire_timeout_us = options.acquire_timeout_us});
  }
}

void MultiLock::handle(const Input& input, TimeUs now, Outputs& out) {
  if (ended()) return;
  const bool was_suspended = belief() == Belief::kSuspended;
  const Phase before = phase_;
  dispatch(input, now, out);
  if (job_.step() == JobStep::kFinished) begin_release(Belief::kReleased);
  continue_release(now, out);
  if (phase_ == Phase::kGap && before != phase_) out.emplace_back(SetDeadline{DeadlineId::kWorkDone, now + gap_us_});
  if (!was_suspended && belief() == Belief::kSuspended) out.emplace_back(Notice{NoticeKind::kSuspended, token()});
  if (was_suspended && belief() == Belief::kHolding) out.emplace_back(Notice{NoticeKind::kConfirmed, token()});
}

void MultiLock::dispatch(const Input& input, TimeUs now, Outputs& out) {
  std::visit(overloaded{
                 [&](const NextLine&) { run_line(now, out); },
                 [&](const ReplyArrived&) {
                   if (asking_ != kNoLock) forward(std::exchange(asking_, kNoLock), input, now, out);
                 },
                 [&](const SessionChanged&) {
                   for (uint32_t lock = 0; lock < locks_.size(); ++lock) forward(lock, input, now, out);
                 },
                 [&](const DeadlinePassed& passed) {
                   if (passed.id == DeadlineId::kAcquireTimeout) return forward(current_, input, now, out);
                   if (phase_ == Phase::kGap) phase_ = Phase::kNext;
                   job_.deadline_passed(passed.id, plan_);
                 },
                 [&](const Command& command) {
                   const bool releases = command.kind == CommandKind::kRelease;
                   if (releases && phase_ == Phase::kHeld) begin_release(Belief::kReleased);
                   if (!releases && phase_ < Phase::kHeld) begin_release(Belief::kCancelled);
                 },
                 [&](const ResourceReplied& reply) {
                   if (job_.replied(plan_, reply, token()) != Job::Verdict::kRefused) return;
                   out.emplace_back(Notice{NoticeKind::kLost, token()});
                   begin_release(Belief::kLost);
                 },
                 [&](const auto&) { forward(current_, input, now, out); },
             },
             input);
}

void MultiLock::run_line(TimeUs now, Outputs& out) {
  require(ready(), "a multi-lock was advanced while blocked; check ready() first");
  if (const uint32_t lock = ready_lock(); lock != kNoLock) return forward(lock, NextLine{}, now, out);
  if (phase_ == Phase::kHeld) {
    const size_t first = out.size();
    job_.next_line(plan_, now, token(), out);
    return add_tokens(out[first]);
  }
  phase_ = Phase::kAcquire;
  forward(++current_, Start{}, now, out);
}

void MultiLock::add_tokens(Output& output) const {
  auto* request = std::get_if<SendToResource>(&output);
  if (request == nullptr || request->token < 0) return;
  for (const FairLock& lock : locks_) request->tokens.push_back(lock.token());
}

void MultiLock::forward(uint32_t lock, const Input& input, TimeUs now, Outputs& out) {
  Outputs effects;
  locks_[lock].handle(input, now, effects);
  for (Output& effect : effects) {
    if (std::holds_alternative<SendRequest>(effect)) asking_ = lock;
    if (auto* notice = std::get_if<Notice>(&effect)) {
      if (!on_notice(notice->kind, !notice->detail.empty())) continue;
      if (notice->detail.empty()) notice->detail = kOneOfSeveral;
      notice->lock = locks_[lock].setting().path;
    }
    out.push_back(std::move(effect));
  }
}

bool MultiLock::on_notice(NoticeKind kind, bool has_detail) {
  const bool has_failed = phase_ == Phase::kRelease && outcome_ != Belief::kReleased;
  switch (kind) {
    case NoticeKind::kAcquired:
      phase_ = gap_us_ > 0 ? Phase::kGap : Phase::kNext;
      if (current_ + 1 < locks_.size()) return true;
      phase_ = Phase::kHeld;
      if (!plan_.until_told) job_.begin(plan_);
      return true;
    case NoticeKind::kLost:  // With a detail, it is about a release that was under way.
      if (!has_failed && !has_detail) begin_release(Belief::kLost);
      return true;
    case NoticeKind::kTimedOut:
    case NoticeKind::kFailed:
      if (!has_failed) begin_release(kind == NoticeKind::kFailed ? Belief::kFailed : Belief::kTimedOut);
      return !has_failed;
    default: return kind == NoticeKind::kReleased;
  }
}

void MultiLock::begin_release(Belief outcome) {
  phase_ = Phase::kRelease;
  outcome_ = outcome;
  job_.stop();
}

void MultiLock::continue_release(TimeUs now, Outputs& out) {
  for (; phase_ == Phase::kRelease; --current_) {
    // A lock ignores a command that does not apply to it, or that it has had before.
    forward(current_, Command{CommandKind::kRelease}, now, out);
    forward(current_, Command{CommandKind::kCancel}, now, out);
    if (!locks_[current_].ended()) return;
    if (current_ > 0) continue;
    phase_ = Phase::kEnded;
    if (outcome_ == Belief::kCancelled) out.emplace_back(Notice{NoticeKind::kCancelled});
    return;
  }
}

/// After a reconnect, each held lock verifies its node.
uint32_t MultiLock::ready_lock() const {
  for (uint32_t lock = 0; asking_ == kNoLock && lock <= current_; ++lock) {
    if (locks_[lock].ready()) return lock;
  }
  return kNoLock;
}

bool MultiLock::ready() const {
  return ready_lock() != kNoLock || phase_ == Phase::kNext || (belief() == Belief::kHolding && job_.ready());
}

bool MultiLock::awaits(DeadlineId id) const {
  if (id == DeadlineId::kAcquireTimeout) return phase_ == Phase::kAcquire;
  return phase_ == Phase::kGap || job_.awaits(id);
}

int32_t MultiLock::locks_held() const {
  const auto holds = [](const FairLock& lock) { return lock.belief() == Belief::kHolding; };
  return static_cast<int32_t>(std::find_if_not(locks_.begin(), locks_.end(), holds) - locks_.begin());
}

Belief MultiLock::belief() const {
  switch (phase_) {
    case Phase::kAcquire: return locks_[current_].belief();
    case Phase::kGap:
    case Phase::kNext: return Belief::kAcquiring;
    case Phase::kHeld: return locks_held() == std::ssize(locks_) ? Belief::kHolding : Belief::kSuspended;
    case Phase::kRelease: return outcome_ == Belief::kLost ? Belief::kLost : Belief::kReleasing;
    case Phase::kEnded: break;
  }
  return outcome_;
}

int MultiLock::line() const {
  if (const uint32_t lock = ready_lock(); lock != kNoLock) return static_cast<int>(locks_[lock].line());
  if (phase_ == Phase::kGap || phase_ == Phase::kNext) return kMultiNextLine;
  if (phase_ != Phase::kHeld) return static_cast<int>(locks_[current_].line());
  return job_.is_writing() ? kMultiWriteLine : kMultiWorkLine;
}

std::string_view MultiLock::line_id(int number) {
  if (number == kMultiNextLine) return "next";
  return number == kMultiWorkLine ? "work" : FairLock::line_id(number);
}

Listing MultiLock::listing() const {
  std::string names;
  for (const FairLock& lock : locks_) names.append(names.empty() ? "" : ", ").append(zk::name_in(lock.setting().path));
  Listing lines = locks_.front().listing();
  const auto work = lines.begin() + (kMultiNextLine - 1);
  work->number = kMultiWorkLine;
  lines.insert(work, {kMultiNextLine, "next", "path = next of [" + names + "]; if any: goto 1",
                      "if (paths.hasNext()) { path = paths.next(); continue; }"});
  lines.back().pseudo = "delete each node, last one first";
  return lines;
}

}  // namespace lockstep::recipes
