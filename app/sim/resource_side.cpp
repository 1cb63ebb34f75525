// What the resource does with a packet that has arrived: judge and write in one step, and answer.
#include <algorithm>

#include "recipes/queue.h"
#include "scenario/lock_tokens.h"
#include "scenario/locks.h"
#include "sim/effects.h"

namespace lockstep::sim {
namespace {

bool owns(const World& world, uint32_t client, const std::string& path) {
  uint32_t session = 0;
  const Znode* node = truth(world).tree.find(path);
  return session_index(world, node->stat.ephemeral_owner, session) && world.sessions[session].client == client;
}

/// Whether, in truth, the client holds the lock now: it owns the oldest node, or a reader's before which there are only
/// readers; of a semaphore one of the oldest, as many as there are permits.
bool holds_lock(const World& world, uint32_t client, const std::string& path) {
  const Znode* parent = truth(world).tree.find(path);
  if (parent == nullptr) return false;
  int32_t free = recipes::permits_in(parent->data);
  for (const auto& [czxid, name] : parent->by_age) {
    int32_t number = 0;
    if (!zk::sequence_of(name, number)) continue;  // It takes no part.
    const bool reads = recipes::is_reader(name);
    if ((free > 0 || reads) && owns(world, client, path + "/" + name)) return true;
    if (--free <= 0 && !reads) return false;
  }
  const std::string single = path + "/" + std::string(recipes::SingleNodeLock::kNodeName);
  return truth(world).tree.find(single) != nullptr && owns(world, client, single);
}

bool holds_in_truth(const World& world, uint32_t client) {
  const scenario::ClientSpec& spec = world.scenario->clients[client];
  if (!scenario::has_own_locks(spec)) return holds_lock(world, client, world.scenario->lock_path);
  const std::vector<std::string> paths = scenario::locks_of(*world.scenario, spec);
  return std::all_of(paths.begin(), paths.end(), [&](const auto& path) { return holds_lock(world, client, path); });
}

bool share_a_lock(const scenario::Scenario& scenario, uint32_t one, uint32_t other) {
  const auto bits = [&](uint32_t client) { return scenario::lock_bits_of(scenario, scenario.clients[client]); };
  return (bits(one) & bits(other)) != 0;
}

/// Whether who sends this write has no right to it any more: it does not hold the lock, or works by an old version.
bool is_stale(const World& world, uint32_t client, const recipes::SendToResource& write) {
  if (has_redis(world)) return !holds_by_redis(world, client);
  const recipes::Belief belief = recipes::belief(world.processes[client].recipe);
  const bool contends = scenario::contends(world.scenario->clients[client]);  // A crashed client believes nothing.
  if (contends && !recipes::owns_nothing(belief)) return !holds_in_truth(world, client);
  if (write.token == -1) return false;  // It works by nothing that could be old.
  const Znode* followed = truth(world).tree.find(world.scenario->lock_path);
  return followed == nullptr || write.token < followed->stat.version;
}

/// Whether somebody else who does hold the lock is at work.
bool is_somebody_at_work(const World& world, uint32_t but) {
  for (uint32_t client = 0; client < world.processes.size(); ++client) {
    // In this order: whoever explores this looks at nobody's process but the holder's.
    if (client == but || !holds_its_locks(world, client) || !share_a_lock(*world.scenario, client, but)) continue;
    if (recipes::works(world.processes[client].recipe)) return true;
  }
  return false;
}

/// With Redis: whether somebody has written already who got the lock later than this client, whose write is accepted now.
bool is_overtaken(World& world, uint32_t client) {
  const int64_t grant = world.processes[client].redis.front().grant;
  if (grant < world.redis->written) return true;
  world.redis->written = grant;
  return false;
}

}  // namespace

bool holds_its_locks(const World& world, uint32_t client) {
  return has_redis(world) ? holds_by_redis(world, client) : holds_in_truth(world, client);
}

void arrive_at_resource(World& world, uint32_t client, const Packet& packet, int64_t cause, Effects& fx) {
  Register& row = *world.resource;
  int64_t* lock_token = nullptr;
  recipes::SendToResource write = packet.to_resource;
  std::vector<std::string> locks;
  const scenario::LockTokens tokens = {locks, write.tokens};
  if (!row.lock_tokens.empty()) {
    locks = scenario::locks_of(*world.scenario, world.scenario->clients[client]);
    std::string lock = scenario::fenced_lock_of(*world.scenario, world.scenario->clients[client]);
    tokens.select_outdated(row.lock_tokens, lock, write.token);
    lock_token = &row.lock_tokens.try_emplace(lock, -1).first->second;
    row.token_max = *lock_token;
    fx.touch_resource();
  }
  Packet answer{.kind = PacketKind::kFromResource, .incarnation = packet.incarnation};
  answer.to_resource.read_only = packet.to_resource.read_only;
  const Lane lane{LaneKind::kResource, 0};
  int64_t judged_event = cause;
  const bool repeated = !write.read_only && is_repeated(row, client, packet.incarnation, write.serial);
  if (repeated && row.knows_requests && row.forced == ForcedVerdict::kNone) {
    answer.from_resource.accepted = true;
    judged_event = fx.emit(lane, trace::EventKind::kResourceRead, cause, [&](trace::EventData& data) {
      data.what = "known";
      data.peer = world.scenario->clients[client].id;
      data.value = row.value;
      data.token = write.token;
    });
  } else if (write.read_only) {
    if (client < row.unseen.size()) row.unseen[client] = 0;
    const bool accepted = !write.claims() || claim(row, write.token);
    answer.from_resource.accepted = accepted;
    answer.to_resource.token = write.token;
    if (write.claims()) fx.touch_resource();
    judged_event = fx.emit(lane, trace::EventKind::kResourceRead, cause, [&](trace::EventData& data) {
      if (write.claims()) data.what = accepted ? "claim" : "claim refused";
      data.peer = world.scenario->clients[client].id;
      data.value = row.value;
      data.token = write.claims() ? write.token : row.token_max;
    });
  } else {
    Judged judged{.client = client,
                  .token = write.token,
                  .value = write.value,
                  .adds = write.adds,
                  .stale = is_stale(world, client, write),
                  .token_max_before = row.token_max,
                  .writer_before = row.last_writer};
    judged.under_work = judged.stale && is_somebody_at_work(world, client);
    const bool is_below_zero = world.scenario->resource.never_negative && goes_below_zero(row, write);
    judged.accepted = !is_below_zero && judge(row, write);
    judged.overtaken = judged.accepted && has_redis(world) && is_overtaken(world, client);
    judged.repeated = judged.accepted && repeated;
    if (judged.accepted && client < row.unseen.size()) {
      const bool derived = world.scenario->clients[client].job.sum == recipes::Sum::kByClient;
      judged.overwrites = derived && row.unseen[client] != 0;
      std::fill(row.unseen.begin(), row.unseen.end(), uint8_t{1});
      row.unseen[client] = 0;
    }
    answer.from_resource.accepted = judged.accepted;
    if (judged.accepted) row.last_writer = static_cast<int32_t>(client);
    if (judged.accepted && client < row.requests.size()) row.requests[client] = {packet.incarnation, write.serial};
    ++row.rows;
    fx.touch_resource();
    fx.touch_ledger(judged);
    const auto kind = judged.accepted ? trace::EventKind::kWriteAccepted : trace::EventKind::kWriteRefused;
    judged_event = fx.emit(lane, kind, cause, [&](trace::EventData& data) {
      if (write.adds) data.what = "add";
      if (judged.repeated) data.what += std::string(write.adds ? " " : "").append(trace::kAgain);
      if (is_below_zero) data.what = trace::kBelowZero;
      data.peer = world.scenario->clients[client].id;
      data.token = write.token;
      data.value = write.value;
      data.stale = judged.stale;
    });
  }
  if (lock_token != nullptr) *lock_token = row.token_max;
  if (answer.from_resource.accepted) tokens.raise(row.lock_tokens);
  answer.from_resource.read_only = write.read_only;
  answer.from_resource.value = row.value;
  answer.from_resource.token_max = row.token_max;
  fx.send(link_from_resource(world, client), std::move(answer), judged_event);
}

void arrive_at_tasks(World& world, uint32_t client, const Packet& packet, int64_t cause, Effects& fx) {
  const tasks::Request& request = packet.task->request;
  size_t task = 0;
  int32_t bills = 0;
  const tasks::Reply reply = apply(*world.tasks, request, client, world.now_us, task, bills);
  if (task < world.tasks->tasks.size()) {
    fx.touch_task(static_cast<uint32_t>(task));
    cause = fx.emit({LaneKind::kResource, 0}, trace::EventKind::kTaskChanged, cause, [&](trace::EventData& data) {
      data.what = outcome_of(request, reply, bills);
      data.path = world.tasks->tasks[task].key;
      data.peer = world.scenario->clients[client].id;
    });
  }
  Packet answer{.kind = PacketKind::kFromTasks, .incarnation = packet.incarnation};
  answer.task = Shared<TaskMessage>({.request = request, .reply = reply});
  fx.send(link_from_resource(world, client), std::move(answer), cause);
}

}  // namespace lockstep::sim
