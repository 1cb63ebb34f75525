#include "recipes/leader_election.h"

#include "recipes/bug.h"
#include "recipes/without_job.h"

namespace lockstep::recipes {
namespace {

FairLockOptions election_options(const LeaderElectionOptions& options) {
  const int32_t terms = options.term == Term::kWhileWorking ? options.rounds : 1;
  return {.rounds = terms, .after_expiry = options.after_expiry, .old_session = options.old_session};
}

}  // namespace

LeaderElection::LeaderElection(Setting setting, Options options)
    : plan_(setting.job), options_(options), election_(without_job(std::move(setting)), election_options(options)) {}

void LeaderElection::handle(const Input& input, TimeUs now, Outputs& out) {
  if (const auto* passed = std::get_if<DeadlinePassed>(&input)) return on_deadline(*passed, now, out);
  if (const auto* reply = std::get_if<ResourceReplied>(&input)) return on_resource(*reply, now, out);
  if (const auto* command = std::get_if<Command>(&input)) {
    if (command->kind == CommandKind::kRelease) return close(now, out);
  }
  if (std::holds_alternative<NextLine>(input) && !election_.ready()) {
    require(job_.ready(), "a leader was advanced while blocked; check ready() first");
    return job_.next_line(plan_, now, job_token_, out);
  }
  elect(input, now, out);
  const auto* change = std::get_if<SessionChanged>(&input);
  if (options_.leave_on_disconnect && change != nullptr && change->state == zk::SessionState::kDisconnected) {
    elect(Command{CommandKind::kCancel}, now, out);  // A leader ignores it.
  }
}

bool LeaderElection::dropped_out() const {
  if (!ended()) return false;
  if (belief() == Belief::kCancelled) return options_.leave_on_disconnect;
  return belief() == Belief::kFailed || (belief() == Belief::kLost && rounds_done() == 0);
}

void LeaderElection::elect(const Input& input, TimeUs now, Outputs& out) {
  Outputs said;
  election_.handle(input, now, said);
  for (Output& output : said) {
    auto* notice = std::get_if<Notice>(&output);
    const NoticeKind kind = notice == nullptr ? NoticeKind::kFailed : notice->kind;
    const bool heard = notice != nullptr;
    if (heard && notice->detail.empty()) notice->detail = effect_on_job(kind);
    out.push_back(std::move(output));
    if (heard) hear(kind, now, out);
  }
  const bool queues = election_.belief() == Belief::kWaiting && job_.step() == JobStep::kNone;
  if (options_.work_unelected && queues) begin_work(election_.next_token(now));
}

std::string_view LeaderElection::effect_on_job(NoticeKind notice) const {
  if (stopping_ || plan_.until_told) return {};
  if (!job_.runs()) return notice == NoticeKind::kConfirmed ? kJobRestarted : std::string_view();
  const bool cancels = notice == NoticeKind::kSuspended && options_.when_suspended == WhenSuspended::kCancel;
  return cancels || notice == NoticeKind::kLost ? kJobCancelled : std::string_view();
}

void LeaderElection::hear(NoticeKind notice, TimeUs now, Outputs& out) {
  switch (notice) {
    case NoticeKind::kAcquired:
    case NoticeKind::kConfirmed:
      leads_ = true;
      begin_work(election_.token());
      return;
    case NoticeKind::kSuspended:
      if (options_.when_suspended == WhenSuspended::kCancel) cancel_work(now, out);
      return;
    case NoticeKind::kLost:
    case NoticeKind::kReleased:
    case NoticeKind::kTimedOut:
    case NoticeKind::kCancelled:
    case NoticeKind::kFailed: cancel_work(now, out); return;
    case NoticeKind::kAdopted: return;
  }
}

// ---- The work ----------------------------------------------------------------------------------

void LeaderElection::begin_work(int64_t token) {
  if (stopping_ || job_.runs() || plan_.until_told) return;  // Rule 4: the old work ends first.
  job_token_ = token;
  job_.begin(plan_);
}

void LeaderElection::cancel_work(TimeUs now, Outputs& out) {
  leads_ = false;
  if (!job_.runs()) return job_.stop();
  if (stopping_) return;
  stopping_ = true;
  if (options_.stop_us == 0) return work_has_ended(now, out);
  out.push_back(SetDeadline{DeadlineId::kWorkStopped, now + options_.stop_us});
}

void LeaderElection::work_has_ended(TimeUs now, Outputs& out) {
  job_.stop();
  stopping_ = false;
  if (closing_) {
    closing_ = false;
    give_node_up(now, out);
  } else if (leads_) {
    begin_work(election_.token());
  }
}

void LeaderElection::close(TimeUs now, Outputs& out) {
  closing_ = options_.old_work == OldWork::kAwait && job_.runs();
  if (!closing_) give_node_up(now, out);
  cancel_work(now, out);
}

void LeaderElection::give_node_up(TimeUs now, Outputs& out) {
  // One of them is meant for it: it leads, or queues again since it has lost the node meanwhile.
  elect(Command{CommandKind::kRelease}, now, out);
  elect(Command{CommandKind::kCancel}, now, out);
}

void LeaderElection::on_deadline(const DeadlinePassed& passed, TimeUs now, Outputs& out) {
  switch (passed.id) {
    case DeadlineId::kAcquireTimeout: return elect(passed, now, out);
    case DeadlineId::kWorkStopped:
      if (stopping_) work_has_ended(now, out);
      return;
    case DeadlineId::kWorkDone:
    case DeadlineId::kNoAnswer: job_.deadline_passed(passed.id, plan_); break;
    case DeadlineId::kRetry:
    case DeadlineId::kExtend:
    case DeadlineId::kLeaseOver: return;
  }
  if (job_.step() == JobStep::kFinished && stopping_) return work_has_ended(now, out);
  if (job_.step() == JobStep::kFinished && options_.term == Term::kWhileWorking) close(now, out);
}

void LeaderElection::on_resource(const ResourceReplied& reply, TimeUs now, Outputs& out) {
  if (job_.replied(plan_, reply, job_token_) == Job::Verdict::kRefused) {
    // Somebody leads whose token is higher: there is nothing left to work for.
    job_.stop();
    const bool was_stopping = stopping_;
    stopping_ = false;
    if (was_stopping && leads_) return begin_work(election_.token());  // It was the work of an earlier term.
    return close(now, out);
  }
  if (job_.step() == JobStep::kFinished && stopping_) return work_has_ended(now, out);
  if (job_.step() == JobStep::kFinished && options_.term == Term::kWhileWorking) close(now, out);
}

// ---- What it knows of itself -------------------------------------------------------------------

LeaderElectionLine LeaderElection::line() const {
  if (!election_.ready() && job_.runs()) {
    return job_.is_writing() ? LeaderElectionLine::kWrite : LeaderElectionLine::kWork;
  }
  switch (election_.line()) {
    case FairLockLine::kNone: return LeaderElectionLine::kNone;
    case FairLockLine::kCreate: return LeaderElectionLine::kCreate;
    case FairLockLine::kFind: return LeaderElectionLine::kFind;
    case FairLockLine::kList: return LeaderElectionLine::kList;
    case FairLockLine::kLook: return LeaderElectionLine::kLook;
    case FairLockLine::kWatch: return LeaderElectionLine::kWatch;
    case FairLockLine::kWait: return LeaderElectionLine::kWait;
    case FairLockLine::kWork:
    case FairLockLine::kCheck:
    case FairLockLine::kWrite: return LeaderElectionLine::kLead;
    case FairLockLine::kRelease: return LeaderElectionLine::kRelease;
  }
  return LeaderElectionLine::kNone;
}

}  // namespace lockstep::recipes
