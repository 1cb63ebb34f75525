#include "play/counterexample/teller.h"

#include <algorithm>
#include <utility>

#include "explore/leases.h"
#include "explore/slow_requests.h"
#include "scenario/locks.h"

namespace lockstep::play {
namespace {

constexpr TimeUs kMoveMax = 600 * kSecond;

/// The counterexample says which database requests are slow. The others must not be.
scenario::Scenario with_fast_database(scenario::Scenario scenario) {
  scenario::Latency& latency = scenario.resource_link;
  if (explore::has_slow_database(scenario)) latency.max_us = latency.min_us;
  return scenario;
}

}  // namespace

Teller::Teller(const scenario::Scenario& scenario, explore::Links links)
    : Teller(scenario, links, explore::on_one_server(scenario)) {}

Teller::Teller(const scenario::Scenario& scenario, explore::Links links, const scenario::Scenario& played)
    : model_(scenario, {}, links),
      explored_(model_.first_world()),
      history_(with_fast_database(played), trace::Source::kExplored) {}

trace::Trace Teller::tell(const std::vector<explore::Move>& story, std::vector<int64_t>* begins) {
  Replay replayed = replay(story);
  if (begins != nullptr) begins->insert(begins->end(), replayed.begins.begin(), replayed.begins.end());
  return std::move(replayed.trace);
}

Replay Teller::replay(const std::vector<explore::Move>& story) {
  std::vector<int64_t> begins;
  bool made = true;
  for (uint32_t client = 0; client < world().processes.size(); ++client) {
    history_.choose({.mover = sim::Mover::kStart, .index = client});
    settle();
  }
  for (const explore::Move& move : story) {
    began_us_ = world().now_us;
    begins.push_back(history_.trace().size());
    const bool resends = move.intervention && move.disruption.interrupted == explore::Interrupted::kWriteResent;
    made = made && (resends ? resend_write(move.client, *move.intervention) : make(move));
    if (!made) continue;
    model_.make(explored_, move);
    explore::forget_story(explored_);
    settle();
  }
  const bool faithful = made && matches_story();
  return {history_.take_trace(), *world().scenario, history_.choices(), std::move(begins), faithful};
}

bool Teller::resend_write(uint32_t client, scenario::Intervention stall) {
  using scenario::Action;
  const auto timer = [&] { return explore::deadline_of(world().processes[client], recipes::DeadlineId::kNoAnswer); };
  if (!make({.kind = explore::MoveKind::kRun, .client = client}) || timer() == nullptr) return false;
  const TimeUs due_us = timer()->at_us;
  interfere(stall);
  while (go_on(due_us)) continue;
  stall.action = stall.action == Action::kPause ? Action::kResume : Action::kFree;
  interfere(stall, due_us);
  while (timer() != nullptr && force({.mover = sim::Mover::kDeadline, .index = client})) continue;
  return force({.mover = sim::Mover::kLine, .index = client});
}

bool Teller::matches_story() const {
  for (uint32_t client = 0; client < world().processes.size(); ++client) {
    const sim::Process& expected = explored_.processes[client];
    if (expected.state == trace::Process::kNotStarted) continue;  // The explorer has retired it.
    const recipes::Recipe& actual = world().processes[client].recipe;
    if (recipes::belief(actual) != recipes::belief(expected.recipe)) return false;
    if (recipes::works(actual) != recipes::works(expected.recipe)) return false;
    if (!sim::has_redis(world()) && recipes::line(actual) != recipes::line(expected.recipe)) return false;
  }
  const auto znodes = [](const sim::World& one) {
    std::vector<size_t> counts;
    for (const std::string& path : scenario::locks_of(*one.scenario)) {
      const sim::Znode* lock = sim::truth(one).tree.find(path);
      counts.push_back(lock == nullptr ? 0 : lock->by_age.size());
    }
    return counts;
  };
  return znodes(world()) == znodes(explored_) && world().resource->last_writer == explored_.resource->last_writer;
}

bool Teller::force(const sim::Choice& choice) {
  if (sim::due_of(world(), choice.mover, choice.index) == sim::kNever) return false;
  history_.choose(choice);
  return true;
}

bool Teller::go_on(TimeUs until_us) {
  sim::Choice first;
  TimeUs first_us = std::min(until_us, began_us_ + kMoveMax);
  bool any = false;
  for (const sim::Enabled& one : sim::enabled(world())) {
    const TimeUs due =
        sim::due_of(world(), one.choice.mover, one.choice.index);  // Of two that are overdue one was first.
    if (due >= first_us || !is_chosen_by_nobody(one)) continue;
    first = one.choice;
    first_us = due;
    any = true;
  }
  if (any) history_.choose(first);
  return any;
}

bool Teller::choose(const sim::Choice& choice) {
  const auto due = [&] { return sim::due_of(world(), choice.mover, choice.index); };
  if (due() == sim::kNever) return false;
  while (due() != sim::kNever && go_on(due())) continue;
  return force(choice);
}

void Teller::settle() {
  while (is_busy() && go_on(sim::kNever)) continue;
}

}  // namespace lockstep::play
