#include "live/worker/curator_application.h"

#include <cstdlib>
#include <variant>

namespace lockstep::live {

using recipes::NoticeKind;
using trace::Belief;

CuratorApplication::CuratorApplication(CuratorProcess& curator, const scenario::ClientSpec& spec,
                                       const recipes::Recipe& listing)
    : curator_(curator),
      listing_(listing),
      plan_(recipes::curator_plan_of(spec.options).value_or(recipes::CuratorPlan())),
      job_plan_(spec.job) {}

void CuratorApplication::handle(const recipes::Input& input, TimeUs now, recipes::Outputs& out) {
  if (std::holds_alternative<recipes::NextLine>(input)) next_line(now, out);
  if (const auto* arrived = std::get_if<recipes::ReplyArrived>(&input)) on_answer(arrived->reply.data, out);
  if (const auto* change = std::get_if<recipes::SessionChanged>(&input)) on_session(change->state, out);
  if (const auto* command = std::get_if<recipes::Command>(&input)) on_command(command->kind, out);
  if (const auto* passed = std::get_if<recipes::DeadlinePassed>(&input)) job_.deadline_passed(passed->id, job_plan_);
  if (const auto* reply = std::get_if<recipes::ResourceReplied>(&input)) {
    if (job_.replied(job_plan_, *reply, state_.token) == recipes::Job::Verdict::kRefused) lose(out);
  }
  if (phase_ != Phase::kWork || job_plan_.until_told || job_.runs()) return;
  if (!plan_.reentrant) return begin_release();
  phase_ = plan_.releases > 0 ? Phase::kLeave : Phase::kEnded;
}

bool CuratorApplication::ready() const {
  if (state_.belief == Belief::kSuspended) return false;
  if (phase_ == Phase::kWork) return job_.ready();
  return phase_ == Phase::kAcquire || phase_ == Phase::kReenter || phase_ == Phase::kLeave || phase_ == Phase::kRelease;
}

void CuratorApplication::next_line(TimeUs now, recipes::Outputs& out) {
  switch (phase_) {
    case Phase::kAcquire:
      phase_ = Phase::kAcquiring;
      if (plan_.try_once) return curator_.send("acquire -1");
      return curator_.send("acquire " + std::to_string((plan_.acquire_timeout_us + kMillisecond - 1) / kMillisecond));
    case Phase::kReenter: curator_.call("reenter"); return enter();
    case Phase::kWork: return job_.next_line(job_plan_, now, state_.token, out);
    case Phase::kLeave:
      if (++releases_ == acquires_) return begin_release();
      if (releases_ > acquires_) {
        phase_ = Phase::kReleasing;
        return curator_.send("extra");
      }
      if (releases_ == plan_.releases) phase_ = Phase::kEnded;
      return curator_.call("leave");
    case Phase::kRelease: phase_ = Phase::kReleasing; return curator_.send("release");
    default: return;
  }
}

void CuratorApplication::on_answer(const std::string& answer, recipes::Outputs& out) {
  const std::string argument = answer.substr(answer.find(' ') + 1);
  state_.waits_for.clear();
  if (answer.starts_with("node ")) {
    state_.belief = Belief::kAcquiring;
    state_.node = argument;
  } else if (answer.starts_with("waits ")) {
    state_.belief = Belief::kWaiting;
    state_.waits_for = argument;
  } else if (answer.starts_with("acquired ")) {
    state_.token = std::strtoll(argument.c_str(), nullptr, 10);
    notify(Belief::kHolding, NoticeKind::kAcquired, out);
    enter();
  } else if (answer == "threw") {
    phase_ = Phase::kEnded;
    state_.call_site = trace::CallSite::kReleaseThrew;
    notify(Belief::kFailed, NoticeKind::kFailed, out, recipes::kNotOwner);
  } else if (answer == "timeout" || answer == "cancelled" || answer == "released") {
    phase_ = Phase::kEnded;
    state_.node.clear();
    if (answer == "timeout") {
      return notify(Belief::kTimedOut, NoticeKind::kTimedOut, out, plan_.try_once ? recipes::kTriedOnce : "");
    }
    if (answer == "cancelled") return notify(Belief::kCancelled, NoticeKind::kCancelled, out);
    const bool lost = state_.belief == Belief::kLost;
    if (!lost && release_failure_.empty()) {
      notify(Belief::kReleased, NoticeKind::kReleased, out);
    } else if (!lost) {
      notify(Belief::kReleased, NoticeKind::kLost, out, release_failure_);
    }
    if (lost ? plan_.requeues : ++state_.rounds_done < plan_.rounds) begin_round();
    if (plan_.reentrant && releases_ == acquires_ && releases_ < plan_.releases) phase_ = Phase::kLeave;
  }
}

void CuratorApplication::on_session(zk::SessionState session, recipes::Outputs& out) {
  const bool connected = session == zk::SessionState::kConnected;
  if (phase_ == Phase::kConnecting && connected) return begin_round();
  if (session == zk::SessionState::kExpired && phase_ > Phase::kAcquiring && release_failure_.empty()) {
    release_failure_ = phase_ == Phase::kReleasing ? recipes::kReleaseUnconfirmed : recipes::kReleaseRefused;
  }
  if (!plan_.listens || !holds()) return;
  if (session == zk::SessionState::kExpired) return lose(out);
  notify(connected ? Belief::kHolding : Belief::kSuspended, connected ? NoticeKind::kConfirmed : NoticeKind::kSuspended,
         out);
}

void CuratorApplication::on_command(recipes::CommandKind command, recipes::Outputs& out) {
  if (command == recipes::CommandKind::kRelease) {
    if (holds()) begin_release();
  } else if (phase_ == Phase::kAcquiring) {
    curator_.send("cancel");
  } else if (phase_ < Phase::kAcquiring) {
    on_answer("cancelled", out);
  }
}

/// Call after each successful acquire().
void CuratorApplication::enter() {
  phase_ = ++acquires_ < plan_.acquires ? Phase::kReenter : Phase::kWork;
  if (phase_ == Phase::kWork && !job_plan_.until_told) job_.begin(job_plan_);
}

void CuratorApplication::begin_round() {
  phase_ = Phase::kAcquire;
  state_.belief = Belief::kAcquiring;
  acquires_ = releases_ = 0;
  release_failure_ = {};
}

void CuratorApplication::begin_release() {
  job_.stop();
  phase_ = Phase::kRelease;
  state_.belief = Belief::kReleasing;
}

void CuratorApplication::lose(recipes::Outputs& out) {
  begin_release();  // Curator keeps its hold count until release() is called.
  notify(Belief::kLost, NoticeKind::kLost, out);
}

void CuratorApplication::notify(Belief belief, NoticeKind kind, recipes::Outputs& out, std::string_view detail) {
  state_.belief = belief;
  out.emplace_back(recipes::Notice{.kind = kind, .token = state_.token, .detail = detail});
}

std::string_view CuratorApplication::line_id() const {
  switch (phase_) {
    case Phase::kAcquire: return "create";
    case Phase::kAcquiring:
      if (state_.node.empty()) return "create";
      return state_.belief == Belief::kWaiting ? "wait" : "list";
    case Phase::kReenter: return "reenter";
    case Phase::kWork:
      return job_.step() == recipes::JobStep::kWrite || job_.step() == recipes::JobStep::kWriting ? "write" : "work";
    case Phase::kLeave: return "leave";
    case Phase::kRelease:
    case Phase::kReleasing: return "release";
    default: return {};
  }
}

AppState CuratorApplication::state() const {
  AppState shown = state_;
  shown.line = line_id().empty() ? 0 : recipes::line_named(listing_, line_id());
  shown.at_line = ready();
  shown.works = state_.belief == Belief::kHolding && job_.works();
  if (plan_.reentrant && holds()) shown.hold_count = acquires_ - releases_;
  if (phase_ == Phase::kEnded && state_.belief == Belief::kHolding) shown.call_site = trace::CallSite::kNotReleased;
  return shown;
}

}  // namespace lockstep::live
