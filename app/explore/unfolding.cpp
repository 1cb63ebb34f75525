#include "explore/unfolding.h"

#include <algorithm>

#include "explore/leases.h"
#include "explore/numbers.h"
#include "recipes/behavior.h"
#include "recipes/traits.h"
#include "scenario/locks.h"
#include "sim/effects.h"
#include "sim/ensemble.h"

namespace lockstep::explore {
namespace {

using sim::Mover;

/// Whether a later holder has written before this one, which has lost the lock. Tokens tell, unless they have no order;
/// then whoever else wrote last is taken for the later one.
bool is_overtaken(const sim::World& world, const sim::Judged& judged) {
  if (sim::has_redis(world)) return judged.overtaken;
  if (tokens_have_order(*world.scenario)) return judged.token < judged.token_max_before;
  return judged.writer_before >= 0 && static_cast<uint32_t>(judged.writer_before) != judged.client;
}

/// A client can own the lock again by the time that a write of its last turn arrives.
bool is_of_earlier_grant(const sim::World& world, const sim::Judged& write) {
  if (!scenario::contends(world.scenario->clients[write.client]) || write.token < 0) return false;
  const recipes::Recipe& recipe = world.processes[write.client].recipe;
  const recipes::Belief belief = recipes::belief(recipe);
  if (belief == recipes::Belief::kAcquiring || belief == recipes::Belief::kWaiting) return true;
  const int64_t token = recipes::token(recipe);
  return token >= 0 && token != write.token && !scenario::has_own_locks(*world.scenario);
}

/// Whether the event rejects the write or the token of a client that has a right to it, as trace::Judge sees it.
bool rejects_rightful_client(const sim::World& world, const trace::Event& event, const sim::Judged& judged) {
  if (event.kind == trace::EventKind::kWriteRefused)
    return !judged.stale && event.data.what != trace::kBelowZero && !is_of_earlier_grant(world, judged);
  if (event.kind != trace::EventKind::kResourceRead || event.data.what != "claim refused") return false;
  uint32_t client = 0;
  while (world.scenario->clients[client].id != event.data.peer) ++client;
  return recipes::token(world.processes[client].recipe) == event.data.token && sim::holds_its_locks(world, client);
}

constexpr TimeUs kAges = 1'000'000'000'000'000;

/// Puts the times that a part remembers so far back.
struct Ageing {
  TimeUs by_us = kAges;

  template <class Integer>
  void number(Stands member, Integer& number) const {
    if (member == Stands::kLeaseStart) number -= static_cast<Integer>(by_us);
    if (member == Stands::kKeyExpiry) number -= static_cast<Integer>(by_us / kMillisecond);
  }
};

}  // namespace

Unfolding::Unfolding(sim::World& world, Links links, bool forgets)
    : world_(world),
      links_(links),
      forgets_(forgets),
      asks_for_changes_(!forgets || asks_for_changes(*world.scenario)) {
  world.events = world.messages = 1;  // Whatever is from before has 0.
}

bool Unfolding::wants(trace::EventKind kind) const {
  return kind == trace::EventKind::kSessionOpened || kind == trace::EventKind::kWriteAccepted ||
         kind == trace::EventKind::kWriteRefused || kind == trace::EventKind::kResourceRead;
}

void Unfolding::on_event(const sim::World& world, trace::Event& event, const sim::Touched&, const sim::Judged& judged) {
  if (rejects_rightful_client(world, event, judged)) happened_ |= kRejectedValidWrite;
  if (event.kind == trace::EventKind::kResourceRead) return;
  if (event.kind == trace::EventKind::kWriteAccepted && judged.repeated) happened_ |= kRepeatedWrite;
  if (event.kind == trace::EventKind::kWriteAccepted && judged.overwrites) happened_ |= kLostChange;
  if (event.kind == trace::EventKind::kWriteAccepted) happened_ |= kAcceptedWrite;
  if (event.kind == trace::EventKind::kSessionOpened) {
    opened_session_ = true;
  } else if (event.kind == trace::EventKind::kWriteRefused) {
    happened_ |= kRejectedWrite;
  } else if (judged.stale) {
    happened_ |= kWriteWithoutLock;
    if (is_overtaken(world, judged)) happened_ |= kDoubleWrite;
    if (judged.under_work) happened_ |= kWriteUnderWork;
  }
}

void Unfolding::apply(const sim::Choice& choice) {
  if (!asks_for_changes_ && choice.mover == Mover::kDeliver) {
    // The client's last zxid was forgotten. Left at 0, it would make every watched node look changed.
    sim::Packet& packet = *world_.links[choice.index].queue.front().packet;
    if (packet.kind == sim::PacketKind::kSetWatches) packet.zxid = world_.servers.front().database.zxid;
  }
  sim::apply(world_, choice, this, &moved_);
  // The search itself tries what a client can do first after a stop.
  if (!choice.intervention) return;
  for (const Awake& one : met_) world_.processes[one.client].first_step = sim::FirstStep::kAny;
}

/// A client begins to take part. Whoever stood still may have a backlog, which it reads when it is told to.
Unfolding::Awake& Unfolding::meet(uint32_t client) {
  const auto met = std::find_if(met_.begin(), met_.end(), [&](const Awake& one) { return one.client == client; });
  if (met != met_.end()) return *met;
  for (const uint32_t link : {sim::link_to_server(world_, client, 0), sim::link_to_resource(world_, client)}) {
    const bool is_in_flight = sim::due_of(world_, Mover::kDeliver, link) != sim::kNever;
    if (is_in_flight && world_.links[link].queue.front().number == 0) slow_.push_back(link);
  }
  const sim::Fifo<sim::Unread>& socket = world_.processes[client].library.socket;
  return met_.emplace_back(Awake{.client = client, .reads = socket.empty() || socket.front().number != 0});
}

/// While a library is connected and has read everything, its newest zxid is kept as 0: pings tell it the server's. If only
/// the coming and going of nodes matters, of which it learns however long it was away, it is 0 until it connects again.
void Unfolding::remember_zxid(uint32_t client) {
  sim::Library& library = world_.processes[client].library;
  const sim::LibraryState needs_it = asks_for_changes_ ? sim::LibraryState::kConnected : sim::LibraryState::kConnecting;
  if (library.last_zxid == 0 && library.state == needs_it) {
    library.last_zxid = world_.servers.front().database.zxid;
  }
}

void Unfolding::start(uint32_t client) {
  apply({.mover = Mover::kStart, .index = client});
  settle();
}

void Unfolding::settle_all() {
  for (uint32_t client = 0; client < world_.processes.size(); ++client) {
    meet(client);
    world_.processes[client].first_step = sim::FirstStep::kAny;
    if (world_.processes[client].state == trace::Process::kNotStarted) apply({.mover = Mover::kStart, .index = client});
    moved_.clients.push_back(client);
    for (uint32_t link = sim::first_link_of(world_, client); link <= sim::link_from_resource(world_, client); ++link)
      moved_.links.push_back(link);
  }
  slow_.clear();
  settle();
}

/// Of several deadlines this one comes first.
void Unfolding::pass(uint32_t client, recipes::DeadlineId deadline) {
  for (sim::Deadline& one : world_.processes[client].deadlines) {
    if (one.id == deadline) one.at_us = INT64_MIN;
  }
  apply({.mover = Mover::kDeadline, .index = client});
}

/// Time stands still, so a token that was just read from the clock is advanced past all earlier readings.
void Unfolding::stamp_clock_token(uint32_t client) {
  const recipes::RecipeOptions& options = world_.scenario->clients[client].options;
  if (recipes::traits_of(options).token != recipes::TokenSource::kClock) return;
  recipes::Recipe& recipe = world_.processes[client].recipe;
  const int64_t reading = recipes::behavior_of(options).clock_ahead_us / kMillisecond;
  if (recipes::belief(recipe) != recipes::Belief::kHolding || recipes::token(recipe) != reading) return;
  FieldSetter setting{Stands::kToken, reading + ++world_.servers.front().explorer.clock_reads};
  walk(recipe, setting);
}

void Unfolding::run_line(uint32_t client) {
  meet(client);
  const bool rests = sim::due_of(world_, Mover::kLine, client) == sim::kNever;
  if (rests) pass(client, recipes::DeadlineId::kRetry);  // It asks again.
  // A second Redis lock still has to wait if the first one's request is unanswered.
  if (!rests || sim::due_of(world_, Mover::kLine, client) != sim::kNever) apply({.mover = Mover::kLine, .index = client});
  settle();
}

void Unfolding::send(uint32_t client, uint32_t link) {
  slow_.push_back(link);
  run_line(client);
}

void Unfolding::arrive(uint32_t client, uint32_t link) {
  meet(client);
  if (link != sim::link_to_resource(world_, client)) std::erase(slow_, link);  // What the library sent since follows.
  apply({.mover = Mover::kDeliver, .index = link});
  settle();
}

/// Who connects is answered at once: until then it can do nothing else.
bool Unfolding::stays_under_way(uint32_t index) const {
  if (links_ == Links::kAtomic) return std::find(slow_.begin(), slow_.end(), index) != slow_.end();
  const sim::Link& link = world_.links[index];
  if (link.queue.empty()) return false;
  const sim::PacketKind kind = link.queue.front().packet->kind;
  return kind != sim::PacketKind::kConnect && kind != sim::PacketKind::kConnectReply;
}

void Unfolding::hear(uint32_t client) {
  meet(client).reads = true;
  moved_.clients.push_back(client);
  settle();
}

void Unfolding::pass_deadline(uint32_t client) {
  meet(client);
  const sim::Process& process = world_.processes[client];
  const sim::Deadline next = sim::has_redis(world_) ? *next_deadline(world_, client) : earliest_deadline(process);
  pass(client, next.id);
  if (sim::has_redis(world_) && next.id == recipes::DeadlineId::kAcquireTimeout) let_pass(next.at_us);
  if (sim::has_redis(world_) && next.id == recipes::DeadlineId::kWorkDone) use_up_lease(client, next.at_us);
  settle();
}

/// Its work has taken so much of what nobody extends.
void Unfolding::use_up_lease(uint32_t client, TimeUs time) {
  for (sim::Deadline& deadline : world_.processes[client].deadlines) {
    if (deadline.id == recipes::DeadlineId::kLeaseOver) deadline.at_us -= time;
  }
  Ageing ageing{.by_us = time};
  for (uint32_t server = 0; server < world_.redis->nodes.size(); ++server) {
    if (holder_at(world_, server) == client) walk(world_.redis->nodes[server].redis, ageing);
  }
}

void Unfolding::give_up_connection(uint32_t client) {
  meet(client);
  if (sim::has_redis(world_)) {
    for (sim::RedisLine& line : world_.processes[client].redis) line.until_us = 0;
    apply({.mover = Mover::kIo, .index = client});
    return settle();
  }
  remember_zxid(client);
  sim::Library& library = world_.processes[client].library;
  library.heard_us = -library.timeout_us;
  if (library.state != sim::LibraryState::kConnected) library.alive_us = -kAges;  // Local expiry.
  apply({.mover = Mover::kIo, .index = client});
  library.heard_us = library.alive_us = 0;
  settle();
}

void Unfolding::expire(uint32_t session) {
  const uint32_t client = world_.sessions[session].client;
  const sim::Process& process = world_.processes[client];
  sim::Link& replies = world_.links[sim::link_from_server(world_, client, 0)];
  // By now a running library has abandoned the handshake whose reply is held.
  if (replies.held && sim::io_runs(process) && process.library.state == sim::LibraryState::kHandshake &&
      process.library.session == world_.sessions[session].id) {
    replies.queue = {};
  }
  world_.servers.front().tracker[session].expires_us = 0;
  apply({.mover = Mover::kExpire, .index = sim::expiry_number(world_, 0, session)});
  settle();
}

void Unfolding::lose_lease(uint32_t client) {
  meet(client);
  const TimeUs at = deadline_of(world_.processes[client], recipes::DeadlineId::kLeaseOver)->at_us;
  if (at < 0) {
    pass(client, recipes::DeadlineId::kLeaseOver);
    return settle();
  }
  let_pass(at);
  for (uint32_t server = 0; server < world_.servers.size() && !reaches_server(world_, client); ++server) {
    if (holder_at(world_, server) == client) end_key(server);  // There is no time to let go before.
  }
  settle();
}

void Unfolding::run_out(uint32_t client) {
  let_pass(ttl_of(world_, client));
  settle();
}

/// So much time goes by for everybody, and what is due by then comes. Whoever stands still finds out later.
void Unfolding::let_pass(TimeUs time) {
  let_keys_run_out(time);
  for (uint32_t client = 0; client < world_.processes.size(); ++client) {
    sim::Process& process = world_.processes[client];
    meet(client);
    for (sim::Deadline& deadline : process.deadlines) {
      if (deadline.at_us > time || !comes_meanwhile(world_, client, deadline.id)) continue;
      const bool passes = deadline.id == recipes::DeadlineId::kExtend ? sim::io_runs(process) : sim::app_runs(process);
      deadline.at_us = passes ? 0 : kOverdue;
      moved_.clients.push_back(client);
    }
    const bool has_answers_to_come = !process.inputs.empty() || process.redis.front().waits;
    if (!has_answers_to_come || time < ttl_of(world_, client)) continue;
    Ageing ageing;
    walk(process.recipe, ageing);
  }
}

void Unfolding::let_keys_run_out(TimeUs time) {
  std::vector<sim::RedisNode>& nodes = world_.redis->nodes;
  std::vector<uint32_t> where;
  for (uint32_t server = 0; server < nodes.size(); ++server) {
    const std::optional<uint32_t> holder = holder_at(world_, server);
    if (!holder || ttl_of(world_, *holder) > time) continue;
    if (can_run_out(world_, *holder, nodes[server].redis.is_replica() ? nodes[server].master : server))
      where.push_back(server);
  }
  for (const uint32_t server : where) end_key(server);
}

void Unfolding::end_key(uint32_t server) {
  Ageing ageing;
  walk(world_.redis->nodes[server].redis, ageing);
  moved_.servers.push_back(server);
}

void Unfolding::intervene(const scenario::Intervention& intervention, std::optional<uint32_t> client) {
  const uint32_t first = client.value_or(0);
  const auto end = client ? *client + 1 : static_cast<uint32_t>(world_.processes.size());
  for (uint32_t one = first; one < end; ++one) {
    meet(one);
    remember_zxid(one);
  }
  apply({.intervention = intervention});
  for (uint32_t one = first; one < end; ++one) {
    moved_.clients.push_back(one);
    for (uint32_t link = sim::first_link_of(world_, one); link <= sim::link_from_resource(world_, one); ++link) {
      moved_.links.push_back(link);
    }
  }
  if (intervention.action == scenario::Action::kJump) {
    for (uint32_t server = 0; server < world_.servers.size(); ++server) {
      if (is_cut_short(world_, server)) end_key(server);
    }
  }
  const bool of_all = sim::has_redis(world_) && !client;
  for (uint32_t link = 0; of_all && link < sim::first_link_of(world_, 0); ++link) moved_.links.push_back(link);
  settle();
}

void Unfolding::begin_request(const Disruption& disruption) {
  std::vector<std::pair<uint32_t, sim::Fifo<sim::InFlight>>> before;
  for (uint32_t client = 0; client < world_.processes.size(); ++client) {
    if ((disruption.clients >> client & 1) == 0) continue;
    meet(client);
    remember_zxid(client);
    const uint32_t link = sim::link_from_server(world_, client, 0);
    before.emplace_back(link, world_.links[link].queue);
  }
  apply({.mover = Mover::kLine, .index = disruption.requester});
  if (disruption.interrupted != Interrupted::kReplyLost) return;
  const uint32_t requests = sim::link_to_server(world_, disruption.requester, 0);
  while (!world_.links[requests].queue.empty()) apply({.mover = Mover::kDeliver, .index = requests});
  for (auto& [link, queue] : before) world_.links[link].queue = std::move(queue);  // Drops the reply and the events.
}

void Unfolding::resend_write(uint32_t client) {
  meet(client);
  apply({.mover = Mover::kLine, .index = client});
  pass(client, recipes::DeadlineId::kNoAnswer);
  if (sim::due_of(world_, Mover::kLine, client) != sim::kNever) apply({.mover = Mover::kLine, .index = client});
  settle();
}

void Unfolding::disconnect(uint32_t clients) {
  for (uint32_t client = 0; client < world_.processes.size(); ++client) {
    if ((clients >> client & 1) == 0) continue;
    meet(client);
    remember_zxid(client);
    sim::Effects effects(world_, this, &moved_);
    sim::close_connection(world_, 0, client, true, trace::kNoEvent, effects);
  }
  settle();
}

void Unfolding::resume_late(const scenario::Intervention& resume, uint32_t client, Interrupted interrupted) {
  meet(client);
  apply({.intervention = resume});
  sim::Library& library = world_.processes[client].library;
  library.heard_us = -library.timeout_us;
  if (interrupted != Interrupted::kNone) apply({.mover = Mover::kLine, .index = client});
  give_up_connection(client);
}

void Unfolding::resume_server(const scenario::Intervention& resume, const std::vector<uint32_t>& overdue) {
  apply({.intervention = resume});
  for (const uint32_t session : overdue) {
    world_.servers.front().tracker[session].expires_us = 0;
    apply({.mover = Mover::kExpire, .index = sim::expiry_number(world_, 0, session)});
  }
  settle();
}

/// Messages arrive before anybody acts on them. Whatever may have become able to move is in moved_.
void Unfolding::settle() {
  const bool has_redis = sim::has_redis(world_);
  while (!moved_.links.empty() || !moved_.clients.empty() || (has_redis && !moved_.servers.empty())) {
    if (!moved_.links.empty()) {
      const uint32_t link = moved_.links.back();
      const bool late = has_redis && is_told_late(world_, world_.links[link]);
      if (late) late_.push_back(link);
      const bool stays = late || stays_under_way(link);
      if (stays || sim::due_of(world_, Mover::kDeliver, link) == sim::kNever) {
        moved_.links.pop_back();
      } else {
        apply({.mover = Mover::kDeliver, .index = link});
      }
    } else if (has_redis && !moved_.servers.empty()) {
      if (!settle_server()) moved_.servers.pop_back();
    } else if (!settle_client(meet(moved_.clients.back()))) {
      moved_.clients.pop_back();
    }
  }
  if (opened_session_) settle_sessions();
  for (const uint32_t link : late_) settle_replica(link);
  for (const Awake& one : met_) {
    if (has_left_lock_behind(one.client)) happened_ |= kLockLeftBehind;
    if (has_redis) {
      settle_lease(one.client);
    } else if (!forgets_ || !retire(one.client)) {
      stamp_clock_token(one.client);
      settle_numbers(one.client);
      if (forgets_) settle_attempts(one.client);
    }
  }
}

/// What whoever is awake does without being asked: read, connect, take what it is told, and end work that takes no time.
bool Unfolding::settle_client(Awake& one) {
  sim::Process& process = world_.processes[one.client];
  sim::Library& library = process.library;
  if (sim::io_runs(process) && one.reads) {
    const bool connects = library.state == sim::LibraryState::kConnecting && one.attempts > 0;
    if (connects) {
      library.connect_at_us = 0;
      --one.attempts;
    }
    if (connects || !library.socket.empty()) {
      remember_zxid(one.client);
      apply({.mover = Mover::kIo, .index = one.client});
      const bool answered =
          library.state == sim::LibraryState::kConnected || library.state == sim::LibraryState::kExpired;
      if (answered) one.attempts = 1;
      return true;
    }
  }
  if (!sim::app_runs(process)) return settle_watchdog(one.client);
  if (!process.inputs.empty() && recipes::listens(process.recipe))
    return apply({.mover = Mover::kInput, .index = one.client}), true;
  const bool extends = recipes::renews_lease_next(process.recipe) &&
                       sim::due_of(world_, Mover::kLine, one.client) != sim::kNever;
  if (extends) return apply({.mover = Mover::kLine, .index = one.client}), true;  // The watchdog works beside it.
  for (sim::Deadline& deadline : process.deadlines) {  // Work takes time only if a lease can end under it.
    const bool works = sim::has_redis(world_) && deadline.id == recipes::DeadlineId::kWorkDone;
    if (works && is_extended(world_, one.client)) deadline.at_us = 0;
  }
  const auto passes = [](const sim::Deadline& deadline) { return deadline.at_us == 0; };
  if (!std::any_of(process.deadlines.begin(), process.deadlines.end(), passes)) return false;
  return apply({.mover = Mover::kDeadline, .index = one.client}), true;
}

/// The watchdog of a client that hangs takes its replies, and renews the lease when that is due.
bool Unfolding::settle_watchdog(uint32_t client) {
  for (const Mover mover : {Mover::kInput, Mover::kLine, Mover::kDeadline}) {
    if (sim::due_of(world_, mover, client) != 0) continue;
    apply({.mover = mover, .index = client});
    return true;
  }
  return false;
}

/// A Redis server deletes what has expired.
bool Unfolding::settle_server() {
  const uint32_t server = moved_.servers.back();
  if (sim::due_of(world_, Mover::kServer, server) > 0) return false;
  return apply({.mover = Mover::kServer, .index = server}), true;
}

/// However much a replica has still to be told, it will have what its master has.
void Unfolding::settle_replica(uint32_t index) {
  sim::Link& link = world_.links[index];
  const sim::RedisNode& from = world_.redis->nodes[link.from];
  const bool listens = world_.redis->nodes[link.server].master == link.from;
  link.queue.clear();
  if (!listens && world_.redis->masters[from.group] != link.from) return;
  sim::RedisMessage message{.copy = from.redis.copy()};
  sim::Packet packet{.kind = sim::PacketKind::kRedisCopy, .redis = sim::Shared(std::move(message))};
  link.queue.push_back({.packet = sim::Box<sim::Packet>(std::move(packet))});
}

}  // namespace lockstep::explore
