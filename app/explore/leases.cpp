#include "explore/leases.h"

#include <algorithm>

#include "recipes/traits.h"
#include "sim/effects.h"

namespace lockstep::explore {
namespace {

using recipes::DeadlineId;
using recipes::RedisLockLine;

/// The server that it asks.
uint32_t server_of(const sim::World& world, uint32_t client) {
  const sim::RedisLine& line = world.processes[client].redis.front();
  return line.open ? line.server : world.redis->masters.front();
}

bool gets_answers(const sim::World& world, uint32_t client) {
  return reaches_server(world, client) &&
         !world.links[sim::link_from_server(world, client, server_of(world, client))].is_blocked();
}

/// Whether it has a line to run, which takes no time worth speaking of.
bool is_busy(const sim::World& world, uint32_t client) {
  return sim::due_of(world, sim::Mover::kLine, client) != sim::kNever;
}

/// When a deadline that it has comes; kNever: it has none of this kind.
TimeUs due_of(const sim::Process& process, DeadlineId id) {
  const sim::Deadline* deadline = deadline_of(process, id);
  return deadline == nullptr ? sim::kNever : deadline->at_us;
}

/// How long the lock's key lives on this server, if nobody extends it; kNever: for ever, or there is none.
TimeUs time_left(const sim::World& world, uint32_t server) {
  const sim::RedisServer& redis = world.redis->nodes[server].redis;
  const auto key = redis.keys().find(world.scenario->lock_path);
  if (key == redis.keys().end() || !key->second.expires_at_ms) return sim::kNever;
  return (*key->second.expires_at_ms - redis.clock_ms(world.now_us)) * kMillisecond;
}

/// When a client that works has no key any more, if nobody extends it.
TimeUs end_of_key(const sim::World& world, uint32_t client) {
  const uint32_t server = server_of(world, client);
  return holder_at(world, server) == client ? time_left(world, server) : sim::kNever;
}

/// Whether the client takes the key on this server for its own. By mistake all may set the same value.
bool is_own(const sim::World& world, uint32_t client, uint32_t server) {
  const std::optional<uint32_t> holder = holder_at(world, server);
  const auto options = recipes::traits_of(world.scenario->clients[client].options).lease.value();
  return holder && (*holder == client || options.fixed_value);
}

/// Whether a watchdog extends the key on this server.
bool is_kept(const sim::World& world, uint32_t server) {
  if (never_expires(world, server)) return true;
  for (uint32_t client = 0; client < world.processes.size(); ++client) {
    const sim::Process& process = world.processes[client];
    const bool extends = sim::io_runs(process) && deadline_of(process, DeadlineId::kExtend) != nullptr;
    if (extends && server_of(world, client) == server && reaches_server(world, client) && is_own(world, client, server))
      return true;
  }
  return false;
}

/// Whether so much time can go by: whoever runs has done by then what it has to do with its key.
bool has_time_for(const sim::World& world, TimeUs time) {
  for (uint32_t server = 0; server < world.redis->nodes.size(); ++server) {
    const std::optional<uint32_t> holder = holder_at(world, server);
    if (!holder || ttl_of(world, *holder) > time || is_kept(world, server)) continue;
    if (!can_run_out(world, *holder, server)) return false;
  }
  return true;
}

TimeUs patience_of(const sim::World& world, uint32_t client) {
  return world.scenario->clients[client].reply_timeout_us;
}

/// Whether its lease can be old already when it lets go: its work takes long, or it has waited in vain for the answer to an
/// extension, and waits for another one now.
bool may_be_late(const sim::World& world, uint32_t client) {
  const TimeUs ttl = ttl_of(world, client);
  return world.scenario->clients[client].job.work_us > 0 || 2 * patience_of(world, client) >= ttl - ttl / 3;
}

}  // namespace

bool reaches_server(const sim::World& world, uint32_t client) {
  const uint32_t server = server_of(world, client);
  return !world.links[sim::link_to_server(world, client, server)].is_blocked() &&
         world.servers[server].process == trace::Process::kRunning;
}

bool is_extended(const sim::World& world, uint32_t client) {
  const sim::Process& process = world.processes[client];
  return sim::io_runs(process) && deadline_of(process, DeadlineId::kExtend) != nullptr && gets_answers(world, client);
}

TimeUs ttl_of(const sim::World& world, uint32_t client) {
  return recipes::traits_of(world.scenario->clients[client].options).lease.value().ttl_us;
}

bool never_expires(const sim::World& world, uint32_t server) { return time_left(world, server) == sim::kNever; }

bool is_behind_time(const sim::Process& process) {
  return std::any_of(process.deadlines.begin(), process.deadlines.end(),
                     [](const sim::Deadline& deadline) { return deadline.at_us < 0; });
}

const sim::Deadline* deadline_of(const sim::Process& process, DeadlineId id) {
  const auto found = std::find_if(process.deadlines.begin(), process.deadlines.end(),
                                  [&](const sim::Deadline& deadline) { return deadline.id == id; });
  return found == process.deadlines.end() ? nullptr : &*found;
}

const sim::Deadline& earliest_deadline(const sim::Process& process) {
  return *std::min_element(process.deadlines.begin(), process.deadlines.end(),
                           [](const auto& one, const auto& other) { return one.at_us < other.at_us; });
}

bool awaits_redis(const sim::Process& process) {
  return std::any_of(process.redis.begin(), process.redis.end(), [](const sim::RedisLine& line) { return line.waits; });
}

std::optional<uint32_t> holder_at(const sim::World& world, uint32_t server) {
  const sim::RedisKeys& keys = world.redis->nodes[server].redis.keys();
  const auto key = keys.find(world.scenario->lock_path);
  if (key == keys.end() || time_left(world, server) < 0) return std::nullopt;
  return world.redis->setters.at(key->second.data).client;
}

bool can_ask_again(const sim::World& world, uint32_t client) {
  const sim::Process& process = world.processes[client];
  if (!sim::app_runs(process) || deadline_of(process, DeadlineId::kRetry) == nullptr) return false;
  if (is_behind_time(process)) return false;  // It looks at its clock before.
  const uint32_t server = server_of(world, client);
  const bool was_refused = recipes::line(process.recipe) == static_cast<int>(RedisLockLine::kWait);
  if (!was_refused || world.servers[server].process != trace::Process::kRunning) return gets_answers(world, client);
  return !holder_at(world, server) || !gets_answers(world, client);
}

const sim::Deadline* next_deadline(const sim::World& world, uint32_t client) {
  const sim::Process& process = world.processes[client];
  if (!sim::io_runs(process)) return nullptr;
  if (!sim::app_runs(process)) {
    const sim::Deadline* renewal = sim::first_deadline(process);
    return renewal != nullptr && comes_meanwhile(world, client, renewal->id) ? renewal : nullptr;
  }
  const sim::Deadline* next = nullptr;
  const auto can_pass = [&](const sim::Deadline& deadline) {
    switch (deadline.id) {
      case DeadlineId::kRetry:
      case DeadlineId::kLeaseOver: return false;  // These are moves of their own.
      case DeadlineId::kExtend: return comes_meanwhile(world, client, deadline.id);
      case DeadlineId::kWorkDone:
        return deadline.at_us < std::min(due_of(process, DeadlineId::kLeaseOver), end_of_key(world, client));
      case DeadlineId::kAcquireTimeout: return has_time_for(world, deadline.at_us);
      case DeadlineId::kNoAnswer:
      case DeadlineId::kWorkStopped: break;
    }
    return true;
  };
  for (const sim::Deadline& deadline : process.deadlines) {
    if (can_pass(deadline) && (next == nullptr || deadline.at_us < next->at_us)) next = &deadline;
  }
  return next;
}

bool can_lose_lease(const sim::World& world, uint32_t client) {
  const sim::Process& process = world.processes[client];
  const TimeUs end = due_of(process, DeadlineId::kLeaseOver);
  if (!sim::app_runs(process) || end == sim::kNever) return false;
  return end < 0 ||
         (!is_busy(world, client) && !is_extended(world, client) && end <= due_of(process, DeadlineId::kWorkDone));
}

bool can_run_out(const sim::World& world, uint32_t client, uint32_t server) {
  if (holder_at(world, server) != client || is_kept(world, server)) return false;
  const sim::Process& process = world.processes[client];
  if (!sim::app_runs(process) || server_of(world, client) != server) return true;
  if (recipes::belief(process.recipe) == recipes::Belief::kHolding) {
    return !is_busy(world, client) && deadline_of(process, DeadlineId::kLeaseOver) == nullptr &&
           end_of_key(world, client) <= due_of(process, DeadlineId::kWorkDone);
  }
  switch (static_cast<RedisLockLine>(recipes::line(process.recipe))) {
    case RedisLockLine::kSet: return !awaits_redis(process) || patience_of(world, client) >= ttl_of(world, client);
    case RedisLockLine::kFind: return !reaches_server(world, client);
    case RedisLockLine::kRelease:
      return !is_busy(world, client) && (!awaits_redis(process) || may_be_late(world, client));
    default: return true;
  }
}

bool can_run_out(const sim::World& world, uint32_t client) {
  for (uint32_t server = 0; server < world.redis->nodes.size(); ++server) {
    if (!world.redis->nodes[server].redis.is_replica() && can_run_out(world, client, server)) return true;
  }
  return false;
}

bool is_cut_short(const sim::World& world, uint32_t server) {
  const std::optional<uint32_t> holder = holder_at(world, server);
  return holder && time_left(world, server) <= ttl_of(world, *holder) / 3;
}

bool comes_meanwhile(const sim::World& world, uint32_t client, DeadlineId id) {
  if (id == DeadlineId::kRetry || id == DeadlineId::kWorkDone) return false;
  if (!sim::io_runs(world.processes[client])) return true;
  switch (id) {
    case DeadlineId::kExtend:  // It changes something only if the key is somebody else's by now, or nobody's.
      return is_extended(world, client) && !is_own(world, client, server_of(world, client));
    case DeadlineId::kLeaseOver: return !is_extended(world, client);
    default: return true;
  }
}

bool is_told_late(const sim::World& world, const sim::Link& link) {
  if (link.kind != sim::LinkKind::kServerServer || link.queue.empty()) return false;
  const std::vector<scenario::AllowedFault>& faults = world.scenario->faults;
  const bool fails_over = std::any_of(faults.begin(), faults.end(), [](const scenario::AllowedFault& fault) {
    return fault.action == scenario::Action::kPromote;
  });
  const sim::PacketKind kind = link.queue.front().packet->kind;
  return (fails_over || link.is_blocked()) &&
         (kind == sim::PacketKind::kRedisChanges || kind == sim::PacketKind::kRedisCopy);
}

}  // namespace lockstep::explore
