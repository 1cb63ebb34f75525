// The app side of a process: the recipe takes inputs and runs its lines, one step at a time.
#include <algorithm>

#include "recipes/deadlines.h"
#include "recipes/traits.h"
#include "sim/effects.h"
#include "trace/names.h"

namespace lockstep::sim {
namespace {

using trace::EventData;
using trace::EventKind;

void set_deadline(std::vector<Deadline>& deadlines, const Deadline& deadline) {
  const auto same =
      std::find_if(deadlines.begin(), deadlines.end(), [&](const Deadline& one) { return one.id == deadline.id; });
  if (same == deadlines.end()) {
    deadlines.push_back(deadline);
  } else {
    *same = deadline;
  }
}

/// What belongs to the step itself, before its event is told: deadlines, and a new session.
void prepare(World& world, uint32_t client, const recipes::Outputs& outputs, Effects& fx) {
  for (const recipes::Output& output : outputs) {
    if (const auto* deadline = std::get_if<recipes::SetDeadline>(&output)) {
      set_deadline(world.processes[client].deadlines, {deadline->id, deadline->at, fx.next()});
    } else if (std::holds_alternative<recipes::OpenSession>(output)) {
      open_session(world, client, fx.next(), fx);
    }
  }
}

void send_to_resource(World& world, uint32_t client, const recipes::SendToResource& send, int64_t cause, Effects& fx) {
  Process& process = world.processes[client];
  Packet packet{.kind = PacketKind::kToResource, .incarnation = process.incarnation};
  packet.to_resource = send;
  if (!send.read_only) ++process.writes_sent;
  fx.touch_client(client);
  fx.send(link_to_resource(world, client), std::move(packet), cause);
}

void announce(World& world, uint32_t client, const recipes::Notice& notice, int64_t cause, Effects& fx) {
  fx.emit({LaneKind::kClient, client}, trace::event_kind_of(notice.kind), cause, [&](EventData& data) {
    data.what = notice.detail;
    data.token = notice.token;
    data.path = notice.lock.empty() ? recipes::node(world.processes[client].recipe) : notice.lock;
    if (notice.error != zk::Error::kOk) data.error = zk::name_of(notice.error);
  });
}

/// What follows from the step, after its event was told: messages and notices.
void act(World& world, uint32_t client, const recipes::Outputs& outputs, int64_t cause, Effects& fx) {
  for (const recipes::Output& output : outputs) {
    std::visit(overloaded{
                   [&](const recipes::SendRequest& send) { submit(world, client, send.request, cause, fx); },
                   [&](const recipes::SendToResource& send) { send_to_resource(world, client, send, cause, fx); },
                   [&](const recipes::Notice& notice) { announce(world, client, notice, cause, fx); },
                   [](const recipes::SetDeadline&) {},
                   [](const recipes::OpenSession&) {},
                   [&](const recipes::CloseSession&) { close_handle(world, client, cause, fx); },
                   [&](const recipes::SendTask& send) {
                     Packet packet{.kind = PacketKind::kToTasks, .incarnation = world.processes[client].incarnation};
                     packet.task = Shared<TaskMessage>({.request = send.request});
                     fx.send(link_to_resource(world, client), std::move(packet), cause);
                   },
                   [&](const recipes::SendToRedis& send) { ask_redis(world, client, send, cause, fx); },
               },
               output);
  }
}

bool is_for_watchdog(const QueuedInput& queued) { return std::holds_alternative<recipes::RedisReplied>(queued.input); }

bool is_first_step_pending(const Process& process) {
  if (process.first_step != FirstStep::kInputs) return process.next.line_us != kNever;
  const auto is_watch = [](const QueuedInput& one) { return std::holds_alternative<recipes::WatchFired>(one.input); };
  return process.next.input_us != kNever && std::any_of(process.inputs.begin(), process.inputs.end(), is_watch);
}

/// Only its watchdog runs.
bool renews_while_hung(const Process& process) {
  return process.state == trace::Process::kHung && recipes::has_watchdog(process.recipe);
}

QueuedInput take_input(Process& process) {
  if (app_runs(process)) return process.inputs.pop();
  const auto reply = std::find_if(process.inputs.begin(), process.inputs.end(), is_for_watchdog);
  QueuedInput queued = std::move(*reply);
  process.inputs.erase(reply);
  return queued;
}

}  // namespace

const Deadline* first_deadline(const Process& process) {
  const bool is_hung = process.state == trace::Process::kHung;
  if (is_hung && !renews_while_hung(process)) return nullptr;
  const Deadline* first = nullptr;
  for (const Deadline& deadline : process.deadlines) {
    if (is_hung && deadline.id != recipes::DeadlineId::kExtend) continue;
    if (first == nullptr || deadline.at_us < first->at_us) first = &deadline;
  }
  return first;
}

AppDues app_dues(const Process& process) {
  if (!app_runs(process) && !renews_while_hung(process)) return {kNever, kNever, kNever};
  const Deadline* deadline = first_deadline(process);
  AppDues dues = {process.next.input_us, process.next.line_us, deadline == nullptr ? kNever : deadline->at_us};
  if (!app_runs(process)) {
    if (std::none_of(process.inputs.begin(), process.inputs.end(), is_for_watchdog)) dues.input_us = kNever;
    if (!recipes::renews_lease_next(process.recipe)) dues.line_us = kNever;
    return dues;
  }
  // Of steps that are due together, an input comes first and a deadline last.
  if (process.first_step == FirstStep::kLine) {
    dues.deadline_us = std::max(dues.deadline_us, dues.line_us);
  } else if (process.first_step == FirstStep::kInputs) {
    dues.line_us = std::max(dues.line_us, dues.input_us);
  }
  return dues;
}

void schedule_steps(World& world, uint32_t client) {
  Process& process = world.processes[client];
  const auto plan = [&](bool able, TimeUs& next) {
    if (!able) {
      next = kNever;
    } else if (next == kNever) {
      next = world.now_us + drawn(world.scenario->step, world.scenario->seed, client, process.steps++);
    }
  };
  plan(!process.library.socket.empty(), process.next.io_us);
  plan(!process.inputs.empty() && recipes::listens(process.recipe), process.next.input_us);
  plan(recipes::ready(process.recipe), process.next.line_us);
  if (!is_first_step_pending(process)) process.first_step = FirstStep::kAny;
}

void tell(World& world, uint32_t client, recipes::Input input, int64_t cause, Effects& fx) {
  world.processes[client].inputs.push_back({std::move(input), cause});
  schedule_steps(world, client);
  fx.touch_client(client);
}

void start_process(World& world, uint32_t client, int64_t cause, Effects& fx) {
  Process& process = world.processes[client];
  const scenario::ClientSpec& spec = world.scenario->clients[client];
  process.state = trace::Process::kRunning;
  process.since_us = world.now_us;
  ++process.incarnation;
  process.recipe = scenario::recipe_of(*world.scenario, spec, process.incarnation);
  process.inputs = {};  // A database's reply may have arrived after the crash.
  process.next = {kNever, kNever, kNever};
  process.redis.resize(world.redis->masters.size());
  if (!has_redis(world)) open_session(world, client, cause, fx);
  fx.touch_client(client);
  recipes::Outputs outputs;
  recipes::handle(process.recipe, recipes::Start{}, world.now_us, outputs);
  prepare(world, client, outputs, fx);
  process.library.timer_cause = process.state_cause = process.line_cause = fx.next();
  const int64_t started = fx.emit({LaneKind::kClient, client}, EventKind::kStarted, cause, [](EventData&) {});
  act(world, client, outputs, started, fx);
  schedule_steps(world, client);
}

void run_input(World& world, uint32_t client, Effects& fx) {
  Process& process = world.processes[client];
  const QueuedInput queued = take_input(process);
  process.next.input_us = kNever;
  recipes::Outputs outputs;
  recipes::handle(process.recipe, queued.input, world.now_us, outputs);
  prepare(world, client, outputs, fx);
  fx.touch_client(client);
  const int64_t taken = fx.emit({LaneKind::kClient, client}, EventKind::kInput, queued.cause, [&](EventData& data) {
    data.what = trace::input_name(queued.input);
    if (const auto* fired = std::get_if<recipes::WatchFired>(&queued.input)) data.path = fired->path;
    if (const auto* arrived = std::get_if<recipes::ReplyArrived>(&queued.input)) {
      data.zxid = zk::newest_change(arrived->reply.stat);
      data.what += recipes::read_of(process.recipe, arrived->reply);
    }
  });
  process.line_cause = taken;
  act(world, client, outputs, taken, fx);
  schedule_steps(world, client);
  fx.touch_client(client);
}

void run_line(World& world, uint32_t client, Effects& fx) {
  Process& process = world.processes[client];
  const int line = recipes::line(process.recipe);
  recipes::Outputs outputs;
  recipes::handle(process.recipe, recipes::NextLine{}, world.now_us, outputs);
  process.next.line_us = kNever;
  process.first_step = FirstStep::kAny;
  prepare(world, client, outputs, fx);
  fx.touch_client(client);
  const int64_t ran = fx.emit({LaneKind::kClient, client}, EventKind::kLine, process.line_cause, [&](EventData& data) {
    data.line = line;
    data.what = recipes::line_id(process.recipe, line);
  });
  process.line_cause = ran;
  act(world, client, outputs, ran, fx);
  schedule_steps(world, client);
  fx.touch_client(client);
}

void run_deadline(World& world, uint32_t client, Effects& fx) {
  Process& process = world.processes[client];
  const Deadline deadline = *first_deadline(process);
  std::erase_if(process.deadlines, [&](const Deadline& one) { return one.id == deadline.id; });
  if (process.first_step == FirstStep::kLine) process.first_step = FirstStep::kAny;  // A replay has chosen otherwise.
  recipes::Outputs outputs;
  const bool awaited = recipes::awaits(process.recipe, deadline.id);
  recipes::handle(process.recipe, recipes::DeadlinePassed{deadline.id}, world.now_us, outputs);
  prepare(world, client, outputs, fx);
  fx.touch_client(client);
  const int64_t passed = fx.emit({LaneKind::kClient, client}, EventKind::kDeadline, deadline.cause,
                                 [&](EventData& data) { data.what = recipes::deadline_name(deadline.id, awaited); });
  process.line_cause = passed;
  act(world, client, outputs, passed, fx);
  schedule_steps(world, client);
  fx.touch_client(client);
}

}  // namespace lockstep::sim
