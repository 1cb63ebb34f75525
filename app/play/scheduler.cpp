#include "play/scheduler.h"

#include <algorithm>
#include <utility>

namespace lockstep::play {
namespace {

constexpr int kIndexBits = 32;

uint64_t who(sim::Mover mover, uint32_t index) { return static_cast<uint64_t>(mover) << kIndexBits | index; }
sim::Mover mover_of(uint64_t who) { return static_cast<sim::Mover>(who >> kIndexBits); }
uint32_t index_of(uint64_t who) { return static_cast<uint32_t>(who); }

}  // namespace

void Scheduler::Heap::push(const Due& due) {
  size_t hole = size_++;
  if (hole == 0 || (hole + 3) % kBelow == 0) fours_.emplace_back();
  while (hole > 0) {
    const size_t parent = (hole - 1) / kBelow;
    if (!(due < at(parent))) break;
    at(hole) = at(parent);
    hole = parent;
  }
  at(hole) = due;
}

void Scheduler::Heap::pop() {
  const Due last = std::exchange(at(--size_), Due{});
  if (size_ == 0 || (size_ + 3) % kBelow == 0) fours_.pop_back();
  if (size_ == 0) return;
  size_t hole = 0;
  while (hole + 1 < fours_.size()) {
    const Four& below = fours_[hole + 1];  // Places that are free are due never.
    size_t least = 0;
    for (size_t i = 1; i < kBelow; ++i) {
      if (below[i] < below[least]) least = i;
    }
    if (!(below[least] < last)) break;
    at(hole) = below[least];
    hole = kBelow * hole + 1 + least;
  }
  at(hole) = last;
}

Scheduler::Scheduler(const sim::World& world) {
  for (uint32_t client = 0; client < world.processes.size(); ++client) look_at_client(world, client);
  for (uint32_t link = 0; link < world.links.size(); ++link) look(world, sim::Mover::kDeliver, link);
  const auto expiries = static_cast<uint32_t>(world.sessions.size() * world.servers.size());
  for (uint32_t expiry = 0; expiry < expiries; ++expiry) look(world, sim::Mover::kExpire, expiry);
  for (uint32_t server = 0; server < world.servers.size(); ++server) look(world, sim::Mover::kServer, server);
}

Scheduler::Known& Scheduler::known(sim::Mover mover, uint32_t index) {
  const auto in = [index](auto& all) -> auto& {
    if (index >= all.size()) all.resize(index + 1);
    return all[index];
  };
  switch (mover) {
    case sim::Mover::kDeliver: return in(links_);
    case sim::Mover::kExpire: return in(expiries_);
    case sim::Mover::kServer: return in(servers_);
    default: break;
  }
  const auto place = std::find(kClientMovers.begin(), kClientMovers.end(), mover) - kClientMovers.begin();
  return in(clients_)[static_cast<size_t>(place)];
}

void Scheduler::look(const sim::World& world, sim::Mover mover, uint32_t index) {
  Known& known = this->known(mover, index);
  known.due_us = sim::due_of(world, mover, index);
  if (known.due_us < known.entry_us) enter(known, mover, index);
}

void Scheduler::enter(Known& known, sim::Mover mover, uint32_t index) {
  known.entry_us = known.due_us;
  if (known.due_us != sim::kNever) heap_.push({known.due_us, who(mover, index)});
}

void Scheduler::look_at_client(const sim::World& world, uint32_t client) {
  if (client >= clients_.size()) clients_.resize(client + 1);
  auto& known = clients_[client];
  const auto dues = sim::dues_of_client(world, client);
  for (size_t i = 0; i < dues.size(); ++i) {
    known[i].due_us = dues[i];
    if (dues[i] < known[i].entry_us) enter(known[i], kClientMovers[i], client);
  }
}

std::optional<sim::Enabled> Scheduler::next(const sim::World& world) {
  while (!heap_.empty()) {
    const Due due = heap_.top();
    const sim::Mover mover = mover_of(due.who);
    const uint32_t index = index_of(due.who);
    Known& known = this->known(mover, index);
    if (known.due_us == due.at_us) {
      return sim::Enabled{{.mover = mover, .index = index}, std::max(due.at_us, world.now_us)};
    }
    heap_.pop();
    if (known.entry_us == due.at_us) enter(known, mover, index);
  }
  return std::nullopt;
}

void Scheduler::renew(const sim::World& world, const sim::Moved& moved) {
  for (const uint32_t client : moved.clients) look_at_client(world, client);
  for (const uint32_t link : moved.links) look(world, sim::Mover::kDeliver, link);
  for (const uint32_t expiry : moved.expiries) look(world, sim::Mover::kExpire, expiry);
  for (const uint32_t server : moved.servers) look(world, sim::Mover::kServer, server);
}

}  // namespace lockstep::play
