#include "play/counterexample/redis_story.h"

#include <algorithm>

#include "explore/leases.h"
#include "recipes/traits.h"
#include "sim/effects.h"

namespace lockstep::play {
namespace {

using explore::awaits_redis;
using explore::MoveKind;
using recipes::DeadlineId;
using sim::Mover;

bool is_able(const sim::World& world, uint32_t client) {
  return sim::due_of(world, Mover::kLine, client) != sim::kNever;
}

/// The watchdog works beside the story.
bool is_about_to_extend(const sim::Process& process) { return recipes::renews_lease_next(process.recipe); }

}  // namespace

bool RedisTeller::make(const explore::Move& move) {
  if (move.kind == MoveKind::kRun || move.kind == MoveKind::kSend) return run_line(move.client);
  if (move.kind == MoveKind::kArrive && end_of_expired_keys() > world().now_us) {
    const std::string link = sim::link_name(world(), sim::link_to_resource(world(), move.client));
    interfere({scenario::Action::kDeliver, link, {}}, end_of_expired_keys());  // Only an intervention can wait.
  }
  const bool is_told = move.kind == MoveKind::kIntervene && move.intervention->action != scenario::Action::kDeliver;
  if (is_told) interfere(*move.intervention, end_of_expired_keys());  // All else takes its time.
  return true;
}

bool RedisTeller::run_line(uint32_t client) {
  const sim::Process& process = world().processes[client];
  const auto rests = [&] { return !is_able(world(), client) && explore::deadline_of(process, DeadlineId::kRetry); };
  while (rests() && choose({.mover = Mover::kDeadline, .index = client})) continue;
  // Its watchdog may come first, and then the line is another one.
  const auto is_next = [&] { return is_able(world(), client) && !is_about_to_extend(process); };
  while (go_on(is_next() ? sim::due_of(world(), Mover::kLine, client) : sim::kNever)) continue;
  return is_next() && choose({.mover = Mover::kLine, .index = client});
}

bool RedisTeller::is_chosen_by_nobody(const sim::Enabled& one) const {
  const uint32_t index = one.choice.index;
  switch (one.choice.mover) {
    case Mover::kInput: return true;
    case Mover::kDeliver: return !is_told_later(index);
    case Mover::kIo: return !awaits_redis(story().processes[index]) && is_quiet(index);
    case Mover::kLine: return is_about_to_extend(world().processes[index]);
    case Mover::kDeadline: return comes_by_itself(index);
    case Mover::kServer: return has_run_out(index);
    case Mover::kStart:
    case Mover::kExpire: return false;
  }
  return false;
}

/// The client's next deadline, unless the story has still to come to it. A watchdog asks all the time; what it would learn
/// is another thing.
bool RedisTeller::comes_by_itself(uint32_t client) const {
  const DeadlineId next = sim::first_deadline(world().processes[client])->id;
  const bool is_over = explore::deadline_of(story().processes[client], next) == nullptr;
  if (is_over) return is_quiet(client);  // What it waits for may be why.
  return next == DeadlineId::kExtend && !explore::is_behind_time(story().processes[client]) &&
         !explore::comes_meanwhile(story(), client, next);
}

/// Nothing is under way to the client, or from it, that can arrive.
bool RedisTeller::is_quiet(uint32_t client) const {
  for (uint32_t link = sim::first_link_of(world(), client); link <= sim::link_from_resource(world(), client); ++link) {
    if (sim::due_of(world(), Mover::kDeliver, link) != sim::kNever && !is_told_later(link)) return false;
  }
  const sim::Process& process = world().processes[client];
  return sim::app_runs(process) ? process.inputs.empty() : sim::app_dues(process).input_us == sim::kNever;
}

/// What a master has changed, and the story has not told its replica yet; or a slow database request.
bool RedisTeller::is_told_later(uint32_t link) const {
  const sim::Link& timed = world().links[link];
  if (timed.kind == sim::LinkKind::kClientResource) return timed.queue.size() <= story().links[link].queue.size();
  const sim::PacketKind kind = world().links[link].queue.front().packet->kind;
  const bool is_told = kind == sim::PacketKind::kRedisChanges || kind == sim::PacketKind::kRedisCopy;
  return is_told && !story().links[link].queue.empty();
}

/// The story says that the lock is free here.
bool RedisTeller::has_run_out(uint32_t server) const {
  const sim::RedisServer& redis = world().redis->nodes[server].redis;
  return !redis.is_replica() && redis.keys().count(world().scenario->lock_path) != 0 &&
         !explore::holder_at(story(), server);
}

/// When the keys that have expired in the counterexample have expired here too. A paused server has no timer for that.
TimeUs RedisTeller::end_of_expired_keys() const {
  TimeUs end_us = 0;
  for (uint32_t server = 0; server < world().servers.size(); ++server) {
    if (!has_run_out(server)) continue;
    end_us = std::max(end_us, world().redis->nodes[server].redis.expires_at().value_or(0));
  }
  return end_us;
}

/// It runs or hangs, and is not yet where the story has it.
bool RedisTeller::is_behind(uint32_t client) const {
  const sim::Process& here = world().processes[client];
  const sim::Process& there = story().processes[client];
  if (!sim::io_runs(here) || !sim::io_runs(there)) return false;
  const bool has_to_answer =
      sim::app_dues(here).input_us != sim::kNever || (is_able(world(), client) && is_about_to_extend(here));
  return has_to_answer || recipes::belief(here.recipe) != recipes::belief(there.recipe) ||
         recipes::ended(here.recipe) != recipes::ended(there.recipe) ||
         (awaits_redis(here) && !awaits_redis(there)) || is_able(world(), client) != is_able(story(), client);
}

bool RedisTeller::is_busy() const {
  for (uint32_t link = 0; link < world().links.size(); ++link) {
    if (sim::due_of(world(), Mover::kDeliver, link) != sim::kNever && !is_told_later(link)) return true;
  }
  for (uint32_t server = 0; server < world().servers.size(); ++server) {
    if (explore::holder_at(world(), server) != explore::holder_at(story(), server)) return true;
  }
  for (uint32_t client = 0; client < world().processes.size(); ++client) {
    if (is_behind(client)) return true;
  }
  return false;
}

}  // namespace lockstep::play
