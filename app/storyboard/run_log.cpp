#include "storyboard/run_log.h"

#include <algorithm>

#include "recipes/traits.h"
#include "scenario/locks.h"
#include "scene/motion/event_scan.h"
#include "scene/stage/stage_census.h"
#include "trace/quorum.h"

namespace lockstep::storyboard {
namespace {

/// Of a commit or a rejected request: whether a client has asked ZooKeeper to change a znode's data.
bool writes_znode(const trace::EventData& data) {
  return !data.peer.empty() && (data.what == zk::name_of(zk::Op::kSetData) || data.what == zk::name_of(zk::Op::kMulti));
}

/// The judge reports an interrupted job.
bool is_plain_response(const trace::Trace& run, const trace::Event& event) {
  const std::optional<motion::KeyEvent> response = motion::response_event(run, event);
  return response && response->topic != motion::Topic::kEarlyStop;
}

/// The judge reports a failed release.
bool is_plain_loss(const trace::EventData& data) {
  return data.what != recipes::kReleaseRefused && data.what != recipes::kReleaseUnconfirmed;
}

/// The other risks only color a light.
bool is_logged(const trace::Trace& run, const trace::Harm& risk) {
  using trace::HarmKind;
  // A release that throws has a mark of its own.
  if (risk.kind == HarmKind::kFailedRelease) return run.kind_at(risk.event) != trace::EventKind::kFailed;
  return risk.kind == HarmKind::kInterruptedJob || risk.kind == HarmKind::kStaleWrite;
}

/// As the picture counts it: whether a majority could elect a leader, even if it has not done so yet.
bool has_quorum_at(const trace::Trace& run, int64_t position) {
  const trace::Snapshot now = run.snapshot(position);
  std::vector<std::string> running;
  int64_t voters = 0;
  for (const scenario::ServerSpec& spec : run.header().scenario.servers) {
    if (spec.observer || !spec.replica_of.empty()) continue;
    ++voters;
    const trace::ServerRow* row = trace::find(now.servers, spec.id);
    if (row != nullptr && row->process == trace::Process::kRunning) running.push_back(spec.id);
  }
  if (scene::has_independent_servers(run.header().scenario)) return 2 * std::ssize(running) > voters;
  return 2 * trace::most_votes(now, running) > voters;
}

std::optional<MarkKind> registration_mark(const trace::EventData& read) {
  if (!read.what.starts_with("claim")) return std::nullopt;
  return read.what == "claim" ? MarkKind::kRoutine : MarkKind::kChange;
}

std::optional<MarkKind> mark_kind_of(const trace::Trace& run, int64_t index) {
  using trace::EventKind;
  const auto change_if = [](bool is_one) { return is_one ? std::optional(MarkKind::kChange) : std::nullopt; };
  switch (run.kind_at(index)) {
    case EventKind::kAcquired:
    case EventKind::kAdopted:
    case EventKind::kTaskChanged:
    case EventKind::kTimedOut:
    case EventKind::kWriteAccepted: return MarkKind::kRoutine;
    case EventKind::kCommitted:
      return writes_znode(run.event(index).data) ? std::optional(MarkKind::kRoutine) : std::nullopt;
    case EventKind::kFailedRequest: return change_if(writes_znode(run.event(index).data));
    case EventKind::kInput:
    case EventKind::kCancelled: return change_if(is_plain_response(run, run.event(index)));
    case EventKind::kLost: return change_if(is_plain_loss(run.event(index).data));
    case EventKind::kReleased: return change_if(motion::unnoticed_release(run, run.event(index)).has_value());
    case EventKind::kSuspended:
    case EventKind::kFailed:
    case EventKind::kConfirmed: return MarkKind::kChange;
    case EventKind::kSessionExpired: return change_if(!run.event(index).data.peer.empty());
    case EventKind::kResourceRead: return registration_mark(run.event(index).data);
    case EventKind::kWriteRefused:
      if (run.event(index).data.what == trace::kBelowZero) return MarkKind::kChange;
      return MarkKind::kFenced;  // Any other is a harm.
    case EventKind::kRoleChanged: return change_if(run.event(index).data.what == "LEADING");
    case EventKind::kKeyChanged: return change_if(run.event(index).data.what == "expire");
    case EventKind::kIntervened:
      return run.event(index).data.error.empty() ? std::optional(MarkKind::kFault) : std::nullopt;
    default: return std::nullopt;
  }
}

}  // namespace

size_t picture_clients_max(const scenario::Scenario& played) {
  const auto is_console = [](const scenario::ClientSpec& client) {
    return recipes::traits_of(client.options).is_console;
  };
  const bool is_tree = std::all_of(played.clients.begin(), played.clients.end(), is_console);
  return is_tree || scenario::has_own_locks(played) ? kUnfoldedClientsMax : kPictureClientsMax;
}

size_t client_count(const trace::Trace& run) {
  return std::max(run.header().scenario.clients.size(), run.last().clients.size());
}

bool fits_picture(const trace::Trace& run) {
  const scenario::Scenario& played = run.header().scenario;
  return !played.clients.empty() && !played.servers.empty() && client_count(run) <= picture_clients_max(played) &&
         played.servers.size() <= kPictureServersMax;
}

scene::Role Mark::role() const {
  using scene::Role;
  constexpr Role kRoles[] = {Role::kTextDim, Role::kText, Role::kWarn, Role::kWarn, Role::kOk, Role::kDanger};
  return kRoles[static_cast<size_t>(kind)];
}

void RunLog::extend(bool has_ended) {
  read_until(run_.size());
  if (has_ended) judge_.finish();
  add_findings();
}

void RunLog::read_until(int64_t end) {
  for (; events_ < std::min(end, run_.size()); ++events_) {
    judge_.read(events_);
    if (const auto kind = mark_kind_of(run_, events_); kind && !is_reported_by_judge()) add({events_, *kind});
    const std::optional<Mark> mark = queue_marks_.read(run_, events_);
    if (mark && !(mark->topic == MarkTopic::kOutside && is_reported_by_judge())) add(*mark);
    add_quorum_change();
    add_findings();
  }
}

void RunLog::add_quorum_change() {
  const scenario::Scenario& played = run_.header().scenario;
  const trace::EventKind kind = run_.kind_at(events_);
  if (kind != trace::EventKind::kIntervened && kind != trace::EventKind::kServing) return;
  const bool needs_majority = !scenario::uses_redis(played) || scene::has_independent_servers(played);
  if (played.servers.size() < 2 || !needs_majority || has_quorum_at(run_, events_) == has_quorum_) return;
  has_quorum_ = !has_quorum_;
  add({.event = events_,
       .kind = MarkKind::kChange,
       .quorum = has_quorum_ ? QuorumChange::kRegained : QuorumChange::kLost});
}

void RunLog::wait_until(TimeUs now_us) {
  judge_.wait_until(now_us);
  add_findings();
}

/// Whether a new finding says more about the current event than its own mark would.
bool RunLog::is_reported_by_judge() const {
  for (size_t index = harms_; index < harms().size(); ++index) {
    if (trace::invariant_of(harms()[index].kind) == trace::Invariant::kData) return true;
    if (harms()[index].kind == trace::HarmKind::kForeignDelete) return true;
  }
  for (size_t index = risks_; index < judge_.risks().size(); ++index) {
    if (judge_.risks()[index].kind == trace::HarmKind::kStaleWrite) return true;
  }
  return false;
}

void RunLog::add_findings() {
  for (; risks_ < judge_.risks().size(); ++risks_) {
    const trace::Harm& risk = judge_.risks()[risks_];
    if (is_logged(run_, risk)) add({risk.event, MarkKind::kRisk, risks_});
  }
  for (; harms_ < harms().size(); ++harms_) add({harms()[harms_].event, MarkKind::kHarm, harms_});
}

void RunLog::add(Mark mark) {
  if (mark.kind == MarkKind::kFault) seen_ = 0;
  if (mark.kind >= MarkKind::kFenced) {
    const uint64_t bit =
        mark.kind == MarkKind::kHarm ? uint64_t{2} << static_cast<uint32_t>(harms()[mark.harm].kind) : 1;
    mark.repeats = (seen_ & bit) != 0;
    seen_ |= bit;
  }
  marks_.push_back(mark);
}

std::span<const Mark> RunLog::marks(int64_t position) const {
  const auto end =
      std::partition_point(marks_.begin(), marks_.end(), [&](const Mark& one) { return one.event <= position; });
  return {marks_.data(), static_cast<size_t>(end - marks_.begin())};
}

std::vector<int64_t> RunLog::stops() const {
  std::vector<int64_t> events;
  for (const Mark& mark : marks_) {
    if (events.empty() || ((mark.is_notable() || &mark == &marks_.back()) && mark.event != events.back()))
      events.push_back(mark.event);
  }
  return events.empty() ? std::vector{run_.size() - 1} : events;
}

int64_t RunLog::outcome() const {
  constexpr int kWeights[] = {1, 4, 3};  // by invariant
  constexpr int kFencedWeight = 2;
  std::pair<int, int64_t> worst = {0, trace::kNoEvent};
  for (const Mark& mark : marks_) {
    if (!mark.decides()) continue;
    const int weight = mark.kind == MarkKind::kHarm
                           ? kWeights[static_cast<size_t>(trace::invariant_of(harms()[mark.harm].kind))]
                           : kFencedWeight;
    worst = std::max(worst, {weight, mark.event});
  }
  return worst.second;
}

}  // namespace lockstep::storyboard
