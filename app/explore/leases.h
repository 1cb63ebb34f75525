// Locks that end by themselves, where the clock stands still: what the time to live of a Redis lock allows just now.
// model.h says it in words.
//
// A client's deadlines tell how things stand: one that extends its lease has a kExtend before it, and one that relies on it
// a kLeaseOver. Deadlines that would change nothing are forgotten (unfolding.h).
#pragma once

#include <cstdint>
#include <optional>

#include "sim/world.h"

namespace lockstep::explore {

/// When a deadline was that has passed while its client stood still, which does not know yet.
constexpr TimeUs kOverdue = -1;
/// Whether it has such deadlines.
bool is_behind_time(const sim::Process& process);

/// Whether the server that it asks hears it.
bool reaches_server(const sim::World& world, uint32_t client);
/// Whether a watchdog extends its lease, and is answered.
bool is_extended(const sim::World& world, uint32_t client);
/// How long its key lives.
TimeUs ttl_of(const sim::World& world, uint32_t client);

/// Null: it has none of this kind before it.
const sim::Deadline* deadline_of(const sim::Process& process, recipes::DeadlineId id);
/// Requires that it has one.
const sim::Deadline& earliest_deadline(const sim::Process& process);

/// Whether it waits for the reply of a Redis server.
bool awaits_redis(const sim::Process& process);

/// Whose key the server has; nullopt: the lock is free there.
std::optional<uint32_t> holder_at(const sim::World& world, uint32_t server);

/// Whether a client that was refused, or not answered, could ask again now and be answered otherwise.
bool can_ask_again(const sim::World& world, uint32_t client);
/// The deadline that can pass now without a silence; null: none. A watchdog's is one if it would learn something.
const sim::Deadline* next_deadline(const sim::World& world, uint32_t client);
/// Whether its lease can be over by its own clock.
bool can_lose_lease(const sim::World& world, uint32_t client);
/// Whether its key can run out on this server; without one: on any that takes itself for a master.
bool can_run_out(const sim::World& world, uint32_t client, uint32_t server);
bool can_run_out(const sim::World& world, uint32_t client);

/// Whether the key on this server ends before a watchdog extends it next, since the server's clock has jumped.
bool is_cut_short(const sim::World& world, uint32_t server);

/// Whether it comes, if it is due, while others do nothing for a long time: a deadline that anything can be done about has
/// been put off by then.
bool comes_meanwhile(const sim::World& world, uint32_t client, recipes::DeadlineId id);

/// Whether what a master has to tell a replica waits: the link is not open, or a failover may come before it.
bool is_told_late(const sim::World& world, const sim::Link& link);

/// Whether the lock's key on this server has no TTL. Requires that there is one.
bool never_expires(const sim::World& world, uint32_t server);

}  // namespace lockstep::explore
