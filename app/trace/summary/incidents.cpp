#include "trace/summary/incidents.h"

#include <utility>

#include "recipes/passwords.h"
#include "recipes/traits.h"
#include "trace/formats/text.h"

namespace lockstep::trace {
namespace {

/// `base` plus the change from `from` to `to`, limited to the range of the type.
int64_t with_change(int64_t base, int64_t from, int64_t to) {
  return recipes::added(base, static_cast<int64_t>(static_cast<uint64_t>(to) - static_cast<uint64_t>(from)));
}

/// Whether a job that is no longer running after this event of its client has completed.
bool completes_job(const Event& event, Belief belief) {
  const std::string& what = event.data.what;
  if (event.kind == EventKind::kDeadline) return what == recipes::name_of(recipes::DeadlineId::kWorkDone);
  if (event.kind == EventKind::kInput) return what == "accepted" || what == "value";
  if (event.kind == EventKind::kLine) return belief == Belief::kHolding;  // It completed during a disconnect.
  return true;  // An external program reports nothing about its job.
}

}  // namespace

std::string full_path_for(std::string_view command, const Snapshot& now) {
  const std::optional<zk::Request> request = recipes::request_of(command);
  if (!request) return {};
  for (const zk::Request& op : request->ops.empty() ? std::vector<zk::Request>{*request} : request->ops) {
    if (op.path.empty() || find(now.znodes, op.path) != nullptr) continue;
    for (const auto& [path, node] : now.znodes) {
      if (zk::parent_of(path) == zk::parent_of(op.path) && short_name(path) == zk::name_in(op.path)) return path;
    }
  }
  return {};
}

IncidentFinder::IncidentFinder(const Trace& trace)
    : trace_(trace), expected_value_(trace.header().scenario.resource.initial_value) {
  for (const scenario::ClientSpec& spec : trace.header().scenario.clients) {
    const recipes::Traits traits = recipes::traits_of(spec.options);
    newcomer_ = {.computes_writes = spec.job.sum == recipes::Sum::kByClient,
                 .has_job = traits.contends && !traits.needs_tasks && !spec.job.until_told,
                 .elects = traits.elects,
                 .commands = traits.commands};
    clients_[spec.id] = newcomer_;
  }
}

IncidentFinder::Client& IncidentFinder::client_named(const std::string& id) {
  return clients_.try_emplace(id, newcomer_).first->second;
}

void IncidentFinder::read_event(int64_t index, const Snapshot& now) {
  switch (trace_.kind_at(index)) {
    case EventKind::kLine: return read_line(trace_.event(index));
    case EventKind::kInput:
      if (client_named(trace_.lane_at(index)).sent_command) read_reply(trace_.event(index), now);
      return;
    case EventKind::kResourceRead: return read_value(trace_.event(index));
    case EventKind::kWriteAccepted: return read_write(trace_.event(index), now);
    case EventKind::kTimedOut: return read_attempt(index, true, now.counters.grants);
    case EventKind::kAcquired:
    case EventKind::kStarted: return read_attempt(index, false, now.counters.grants);
    case EventKind::kFailed:
    case EventKind::kSuspended:
    case EventKind::kLost: return read_notice(trace_.event(index));
    default: return;
  }
}

void IncidentFinder::read_row(int64_t index, std::string_view table, std::string_view id, const Snapshot& now) {
  if (table == "clients") {
    if (const ClientRow* row = find(now.clients, id)) follow_job(index, std::string(id), *row);
  } else if (table == "znodes") {
    const ZnodeRow* node = find(now.znodes, id);
    const SessionRow* session = node == nullptr ? nullptr : find(now.sessions, node->owner);
    if (node == nullptr || session != nullptr) follow_owner(index, id, node == nullptr ? nullptr : &session->client);
  } else if (table == "keys") {
    const KeyRow* key = find(now.keys, id);
    follow_owner(index, id, key == nullptr ? nullptr : &key->owner);
  }
}

/// Call when an acquire times out or succeeds, and when the client restarts.
void IncidentFinder::read_attempt(int64_t index, bool timed_out, int64_t grants) {
  constexpr int32_t kStarvingTimeouts = 3;
  Client& client = client_named(trace_.lane_at(index));
  client.timeouts = timed_out ? client.timeouts + 1 : 0;
  if (client.timeouts == 1) client.grants_before = grants;
  if (!client.starvation && client.timeouts >= kStarvingTimeouts && grants > client.grants_before) {
    client.starvation = found_.starvations.size();
    found_.starvations.push_back({trace_.lane_at(index), index});
  }
  if (!client.starvation) return;
  Starvation& starvation = found_.starvations[*client.starvation];
  starvation.timeouts = std::max(starvation.timeouts, client.timeouts);
  if (timed_out) return;
  starvation.ends_at = index;
  client.starvation.reset();
}

void IncidentFinder::read_notice(const Event& event) {
  const std::string& detail = event.data.what;
  if (detail == recipes::kReleaseRefused || detail == recipes::kReleaseUnconfirmed || detail == recipes::kWrongThread ||
      detail == recipes::kNotOwner) {
    found_.failed_releases.push_back(event);
  }
  Client& client = client_named(event.lane);
  if (detail == recipes::kJobCancelled && client.job_runs) client.cancelled_us = event.time_us;
}

void IncidentFinder::read_line(const Event& event) {
  Client& client = client_named(event.lane);
  client.checks_token = event.data.what == "check";
  if (event.data.line < 1 || event.data.line > std::ssize(client.commands)) return;
  const std::string text = recipes::masked_command(client.commands[static_cast<size_t>(event.data.line - 1)]);
  const bool quits = !recipes::request_of(text);
  client.sent_command = quits ? std::nullopt : std::optional(found_.commands.size());
  found_.commands.push_back({.event = event, .text = text, .result = quits ? "Ok" : ""});
}

void IncidentFinder::read_reply(const Event& event, const Snapshot& now) {
  constexpr std::string_view kPrefix = "reply ";
  Client& client = client_named(event.lane);
  if (!client.sent_command || !event.data.what.starts_with(kPrefix)) return;
  OperatorCommand& command = found_.commands[*client.sent_command];
  client.sent_command.reset();
  command.event = event;
  command.result = event.data.what.substr(kPrefix.size());
  if (command.result == zk::name_of(zk::Error::kNoNode)) command.full_path = full_path_for(command.text, now);
}

void IncidentFinder::read_value(const Event& event) {
  Client& client = client_named(event.data.peer);
  const bool returns_value = event.data.what.empty() || event.data.what == "claim";
  if (client.computes_writes && returns_value && !client.checks_token) client.value_read = event.data.value;
}

void IncidentFinder::read_write(const Event& event, const Snapshot& now) {
  Client& client = client_named(event.data.peer);
  if (client.value_read) {
    expected_value_ = with_change(expected_value_, *client.value_read, event.data.value);
  } else if (!event.data.what.starts_with("add")) {
    expected_value_ = event.data.value;
  } else if (!event.data.what.ends_with(kAgain)) {
    expected_value_ = recipes::added(expected_value_, event.data.value);
  }
  if (client.value_read && !resource_.last_writer.empty() && *client.value_read != resource_.value)
    found_.lost_updates.push_back({.write = event, .overwritten = resource_.last_writer, .expected = expected_value_});
  if (client.value_read) client.value_read = event.data.value;  // A retry of this write changes nothing more.
  if (const ResourceRow* row = find(now.resources, event.lane)) resource_ = *row;
}

void IncidentFinder::follow_job(int64_t index, const std::string& id, const ClientRow& row) {
  Client& client = client_named(id);
  if (!client.has_job) return;
  const bool crashed = row.process == Process::kCrashed;
  // A disconnected lock holder pauses its job, whereas a leader cancels it.
  const bool paused = client.job_runs && !client.elects && row.belief == Belief::kSuspended;
  const bool runs = !crashed && (row.works || paused);
  const bool ran = std::exchange(client.job_runs, runs);
  // A leader can start its next job in the step in which the cancelled one stops.
  const bool replaced = ran && runs && client.elects && trace_.kind_at(index) == EventKind::kDeadline &&
                        trace_.lane_at(index) == id &&
                        trace_.event(index).data.what == recipes::name_of(recipes::DeadlineId::kWorkStopped);
  if (replaced || (ran && !runs && (crashed || !completes_job(trace_.event(index), row.belief)))) {
    client.stopped_job = found_.stopped_jobs.size();
    found_.stopped_jobs.push_back({.client = id,
                                   .stopped_us = client.cancelled_us.value_or(trace_.time_at(index)),
                                   .crashed = crashed && !client.cancelled_us});
  }
  if (replaced || !runs) client.cancelled_us.reset();
  if (runs && client.stopped_job) {
    found_.stopped_jobs[*client.stopped_job].restarted_us = trace_.time_at(index);
    client.stopped_job.reset();
  }
}

/// `owner` is null if the event removed the znode or key.
void IncidentFinder::follow_owner(int64_t index, std::string_view id, const std::string* owner) {
  if (owner != nullptr) {
    owners_.insert_or_assign(std::string(id), *owner);
    return;
  }
  const auto known = owners_.find(id);
  if (known == owners_.end()) return;
  const std::string last_owner = std::move(owners_.extract(known).mapped());
  const EventKind kind = trace_.kind_at(index);
  if (last_owner.empty() || (kind != EventKind::kCommitted && kind != EventKind::kKeyChanged)) return;
  Event event = trace_.event(index);
  if (event.data.peer.empty() || (event.data.what != "delete" && event.data.what != "multi")) return;
  if (event.data.peer != last_owner) {
    if (kind == EventKind::kCommitted) event.data.path = id;
    found_.foreign_deletes.push_back({std::move(event), last_owner});
  } else if (client_named(last_owner).timeouts > 0) {
    found_.late_cleanups.insert(index);
  }
}

}  // namespace lockstep::trace
