#include "explore/search.h"

#include <algorithm>
#include <bit>
#include <numeric>

#include "explore/coverage.h"
#include "explore/fault_targets.h"
#include "recipes/bug.h"
#include "scenario/locks.h"

namespace lockstep::explore {
namespace {

constexpr uint16_t kBefore = UINT16_MAX;  // no move: it was so when the search began

// What a world is like, in the bits that Happened leaves.
constexpr uint32_t kTooManyHold = 1u << 16;
constexpr uint32_t kSomebodyFailed = 1u << 17;
constexpr uint32_t kBilledTwice = 1u << 18;
constexpr uint32_t kSecondServed = 1u << 19;
constexpr uint32_t kNobodyLeads = 1u << 20;

constexpr std::pair<uint32_t, Property> kTold[] = {
    {kDoubleWrite, Property::kNoDoubleWrite},     {kWriteWithoutLock, Property::kWriteWithoutLock},
    {kWriteUnderWork, Property::kWriteUnderWork}, {kRepeatedWrite, Property::kWrittenOnce},
    {kLostChange, Property::kNoLostChange},       {kTooManyHold, Property::kOneHolder},
    {kSomebodyFailed, Property::kNobodyFails},    {kBilledTwice, Property::kBilledOnce},
    {kAcceptedWrite, Property::kWriteAccepted},   {kSecondServed, Property::kLockChangesHands},
    {kNobodyLeads, Property::kSomebodyLeads},     {kLockLeftBehind, Property::kLockFreed},
    {kRejectedValidWrite, Property::kValidWritePasses}};

/// Symmetry swaps only clients that take the same locks, so this holds in every state.
std::vector<std::pair<std::string, uint32_t>> clients_by_lock(const scenario::Scenario& scenario) {
  std::vector<std::pair<std::string, uint32_t>> locks;
  for (const std::string& path : scenario::locks_of(scenario)) {
    uint32_t clients = 0;
    for (size_t client = 0; client < scenario.clients.size(); ++client)
      clients |= (scenario::lock_bits_of(scenario, scenario.clients[client]) >> locks.size() & 1) << client;
    locks.emplace_back(path, clients);
  }
  return locks;
}

}  // namespace

bool can_explore(const scenario::Scenario& scenario) { return !refusal_of(scenario); }

Outcome outcome_of(const Finding& finding, bool complete) {
  const bool always = kind_of(finding.property) == Kind::kAlways;
  if (finding.found) return always ? Outcome::kBroken : Outcome::kOccurs;
  if (!complete) return Outcome::kUnseen;
  return always ? Outcome::kHolds : Outcome::kNever;
}

Search::Search(const scenario::Scenario& scenario, const Limits& limits, const Shortcuts& shortcuts,
               const std::vector<Move>& begin, std::optional<sim::World> from)
    : model_(scenario, std::move(from), shortcuts.links, shortcuts.forgets),
      limits_(limits),
      steps_(model_, shortcuts.remembers, shortcuts.ranks),
      symmetry_(model_, steps_.parts()),
      uses_symmetry_(shortcuts.symmetry && symmetry_.is_there()),
      first_(steps_.first()),
      every_fault_(all_faults(model_.scenario())),
      locks_(clients_by_lock(model_.scenario())),
      at_once_(limits.threads > 1 ? 4096 : 32),
      worker_(limits.threads > 1 ? std::make_unique<Worker>() : nullptr),
      worlds_(first_.size(), shortcuts.covers),
      origins_{{}},
      by_depth_{1} {
  first_[kFaultsSlot] = all_faults(scenario);
  go_before(begin);
  state_ = first_;
  if (uses_symmetry_) symmetry_.sort(state_);
  bool is_new = false;
  worlds_.add(state_.data(), worlds_.hash(state_.data()), is_new);
  const Look look = look_at(state_);
  tell_of(look.told, 0, 0);
  waiting_.push_back(look.waiting);
  all_moves_.resize((model_.moves().size() + 63) / 64);
  paid_by_.assign(scenario.faults.size(), all_moves_);
  for (size_t move = 0; move < model_.moves().size(); ++move) {
    const uint64_t bit = uint64_t{1} << move % 64;
    const int32_t fault = model_.moves()[move].fault;
    all_moves_[move / 64] |= bit;
    const std::optional<scenario::Intervention>& what = model_.moves()[move].intervention;
    is_certain_.push_back(fault == kFree ||
                          (what->action == scenario::Action::kRestart && always_restarts(scenario, what->target)));
    if (fault != kFree) paid_by_[static_cast<size_t>(fault)][move / 64] |= bit;
  }
}

void Search::go_before(const std::vector<Move>& begin) {
  const std::vector<Move>& moves = model_.moves();
  tell_of(look_at(first_).told, 0, kBefore);
  for (const Move& move : begin) {
    const auto found = std::find(moves.begin(), moves.end(), move);
    require(found != moves.end(), "the search prefix has a transition that the scenario does not allow");
    const auto at = static_cast<uint16_t>(found - moves.begin());
    const Step step = steps_.step(first_, at);
    require(is_left(first_[kFaultsSlot], move.fault) && step.possible,
            "the search prefix has a transition that is not enabled");
    tell_of(step.happened, 0, kBefore);
    follow(first_, at, step);
    tell_of(look_at(first_).told, 0, kBefore);
  }
}

std::vector<Move> Search::choices() const {
  std::vector<Move> choices;
  for (uint16_t at = 0; at < model_.moves().size(); ++at) {
    const Move& move = model_.moves()[at];
    if (is_left(first_[kFaultsSlot], move.fault) && steps_.step(first_, at).possible) choices.push_back(move);
  }
  return choices;
}

int32_t Search::left(size_t fault) const { return times_left(first_[kFaultsSlot], fault); }

void Search::tell_of(uint32_t happened, uint32_t number, uint16_t move) {
  if ((happened & kRejectedWrite) != 0) saw_rejected_write_ = true;
  for (const auto& [what, property] : kTold) {
    if ((happened & what) != 0) note(property, number, move);
  }
}

/// What comes next in some worlds is found first, if there are two threads beside the taking in of what was found before.
/// That changes nothing: worlds are taken in in the order in which they would come one by one.
bool Search::advance(uint64_t worlds) {
  while (worlds > 0) {
    if (worlds_.size() >= limits_.worlds_max || !has_room()) return false;
    if (found_.parents.empty()) {
      choose(explored_, worlds, found_);
      if (found_.parents.empty()) return false;
      find(found_);
    }
    worlds -= std::min<uint64_t>(worlds, found_.ends.size());
    if (worker_ != nullptr) {
      choose(explored_ + static_cast<uint32_t>(found_.ends.size()), worlds, next_found_);
      worker_->start([this] { find(next_found_); });
    }
    const bool goes_on = take(found_);
    if (worker_ != nullptr) worker_->wait();
    found_.clear();
    if (!goes_on) {
      next_found_.clear();
      return false;
    }
    std::swap(found_, next_found_);
  }
  return true;
}

/// For what comes of two times as many worlds as are chosen at once.
bool Search::has_room() const {
  return progress().bytes + worlds_.bytes_for(2 * at_once_ * model_.moves().size()) <= limits_.bytes_max;
}

/// Copies the worlds from `first` on, `most` at most, into a batch: its own, so that nobody else is looked at.
void Search::choose(uint32_t first, uint64_t most, Batch& batch) {
  batch.clear();
  const uint64_t end = std::min<uint64_t>({worlds_.size(), first + most, first + at_once_});
  for (uint32_t number = first; number < end; ++number) {
    worlds_.get(number, next_);
    batch.parents.insert(batch.parents.end(), next_.begin(), next_.end());
  }
}

/// Looks at nothing that take() changes.
void Search::find(Batch& batch) {
  const size_t width = first_.size();
  for (size_t at = 0; at < batch.parents.size(); at += width) {
    state_.assign(&batch.parents[at], &batch.parents[at] + width);
    find_successors(batch);
    batch.ends.push_back(batch.successors.size());
  }
}

void Search::find_successors(Batch& batch) {
  possible_ = all_moves_;
  for (size_t fault = 0; fault < paid_by_.size(); ++fault) {
    if (is_left(state_[kFaultsSlot], static_cast<int32_t>(fault))) continue;
    for (size_t i = 0; i < possible_.size(); ++i) possible_[i] &= ~paid_by_[fault][i];
  }
  steps_.rule_out(state_, possible_);
  for (size_t i = 0; i < possible_.size(); ++i) {
    for (uint64_t left = possible_[i]; left != 0; left &= left - 1) {
      const auto move = static_cast<uint16_t>(64 * i + static_cast<size_t>(std::countr_zero(left)));
      const Step step = steps_.step(state_, move);
      if (!step.possible) continue;
      successor_ = state_;
      follow(successor_, move, step);
      const uint32_t places = uses_symmetry_ ? symmetry_.sort(successor_) : 0;
      const Look look = look_at(successor_);
      batch.successors.push_back(
          {worlds_.hash(successor_.data()), step.happened | look.told, look.waiting, places, move});
      batch.states.insert(batch.states.end(), successor_.begin(), successor_.end());
    }
  }
}

/// Worlds are looked up in a table far larger than any cache: what is needed soon is fetched meanwhile. False: there are as
/// many worlds as there may be.
bool Search::take(const Batch& batch) {
  constexpr size_t kSoon = 12;
  const std::vector<Successor>& successors = batch.successors;
  size_t next = 0;
  for (const size_t end : batch.ends) {
    if (worlds_.size() >= limits_.worlds_max) return false;
    ways_from_.push_back(ways_on_.size());
    for (; next < end; ++next) {
      if (next + 2 * kSoon < successors.size()) worlds_.expect(successors[next + 2 * kSoon].hash);
      if (next + kSoon < successors.size()) worlds_.expect_state(successors[next + kSoon].hash);
      take(successors[next], &batch.states[next * first_.size()]);
    }
    ++explored_;
  }
  return true;
}

/// Takes in where a move of the world being explored leads.
void Search::take(const Successor& successor, const uint32_t* state) {
  const uint32_t number = explored_;
  ++moves_;
  tell_of(successor.told, number, successor.move);
  bool is_new = false;
  const uint32_t reached = worlds_.add(state, successor.hash, is_new);
  if (is_new) {
    const auto depth = static_cast<uint16_t>(origins_[number].depth + 1);
    origins_.push_back({number, successor.move, depth});
    if (by_depth_.size() <= depth) by_depth_.resize(depth + 1u);
    ++by_depth_[depth];
    waiting_.push_back(successor.waiting);
  }
  if (!is_certain_[successor.move] && (successor.told & kFailedOver) == 0) return;
  ways_on_.push_back(reached);
  if (uses_symmetry_) ways_places_.push_back(successor.places);
}

void Search::follow(State& state, uint16_t move, const Step& step) const {
  state[kFaultsSlot] -= once(model_.moves()[move].fault);
  for (const Write& write : step.writes) state[write.slot] = write.part;
  if (step.changes_numbers) steps_.parts().rank(state);
}

Search::Look Search::look_at(const State& state) const {
  Look look;
  uint32_t holders = 0;
  uint32_t served = 0;
  uint32_t candidates = 0;
  uint32_t dropouts = 0;
  bool failed = false;
  for (size_t slot = kFirstClientSlot; slot < state.size(); ++slot) {
    const ClientTraits& traits = steps_.parts().traits(state[slot]);
    const uint32_t bit = 1u << (slot - kFirstClientSlot);
    if (traits.waits) look.waiting |= bit;
    // The reply to a connect request is a notification too: it says whether the session has expired.
    if (traits.holds_awake && !(traits.connects && steps_.parts().answers(state[kServerSlot]))) holders |= bit;
    if (traits.was_served) served |= bit;
    if (traits.is_candidate) candidates |= bit;
    if (traits.dropped_out) dropouts |= bit;
    failed = failed || traits.failed;
  }
  for (const auto& [path, clients] : locks_) {
    if (std::popcount(holders & clients) > 1 && are_too_many(state, holders & clients, path)) look.told |= kTooManyHold;
    if (std::popcount(served & clients) > 1) look.told |= kSecondServed;
    if ((dropouts & clients) != 0 && (candidates & clients) == 0) look.told |= kNobodyLeads;
  }
  if (failed && state[kFaultsSlot] == every_fault_) look.told |= kSomebodyFailed;
  if (steps_.parts().bills_twice(state[kDatabaseSlot])) look.told |= kBilledTwice;
  return look;
}

/// Readers share the lock; a semaphore has as many holders as permits.
bool Search::are_too_many(const State& state, uint32_t holders, const std::string& lock) const {
  const PartStore& parts = steps_.parts();
  if (std::popcount(holders) <= parts.permits(state[kServerSlot], lock)) return false;
  for (size_t slot = kFirstClientSlot; slot < state.size(); ++slot) {
    if ((holders >> (slot - kFirstClientSlot) & 1) != 0 && !parts.traits(state[slot]).reads) return true;
  }
  return false;
}

void Search::note(Property property, uint32_t number, uint16_t move) {
  constexpr size_t kExamplesMax = 64;
  std::vector<Moment>& decided = decided_[static_cast<size_t>(property)];
  if (decided.size() < kExamplesMax) decided.push_back({number, move});
}

std::optional<std::vector<Move>> Search::example(Property property, size_t number) const {
  const std::vector<Moment>& decided = decided_[static_cast<size_t>(property)];
  if (number >= decided.size()) return std::nullopt;
  std::vector<uint16_t> moves = moves_to(decided[number].number);
  if (decided[number].move != kBefore) moves.push_back(decided[number].move);
  return told(moves);
}

/// A client that waits has a way on if some world can be reached from here in which it waits no more.
std::optional<Search::Stuck> Search::first_stuck() const {
  std::vector<uint32_t> stuck(waiting_.begin(), waiting_.end());  // bits of those for whom none has been found yet
  bool changed = true;
  while (changed) {
    changed = false;
    for (size_t number = stuck.size(); number-- > 0;) {  // Most ways lead to later worlds.
      const uint64_t end = number + 1 < ways_from_.size() ? ways_from_[number + 1] : ways_on_.size();
      uint32_t left = stuck[number];
      for (uint64_t way = ways_from_[number]; way < end && left != 0; ++way) {
        left &= uses_symmetry_ ? symmetry_.before(stuck[ways_on_[way]], ways_places_[way]) : stuck[ways_on_[way]];
      }
      changed = changed || left != stuck[number];
      stuck[number] = left;
    }
  }
  // A deadlock is certain some steps before its cycle is complete. Prefer the first state in which nothing can move.
  for (uint32_t number = 0; locks_.size() > 1 && number < stuck.size(); ++number) {
    const uint64_t end = number + 1 < ways_from_.size() ? ways_from_[number + 1] : ways_on_.size();
    if (stuck[number] != 0 && ways_from_[number] == end) return Stuck{number, stuck[number]};
  }
  const auto first = std::find_if(stuck.begin(), stuck.end(), [](uint32_t clients) { return clients != 0; });
  if (first == stuck.end()) return std::nullopt;
  return Stuck{static_cast<uint32_t>(first - stuck.begin()), *first};
}

std::vector<uint16_t> Search::moves_to(uint32_t number) const {
  std::vector<uint16_t> moves;
  for (; number != 0; number = origins_[number].parent) moves.push_back(origins_[number].move);
  std::reverse(moves.begin(), moves.end());
  return moves;
}

/// With the names that everybody has from the beginning, whatever places they took on the way.
std::vector<Move> Search::told(const std::vector<uint16_t>& moves, Places* at_end) const {
  std::vector<Move> story;
  State state = first_;
  Places who(model_.scenario().clients.size());  // by place: who stands there
  std::iota(who.begin(), who.end(), 0);
  const auto take_places = [&] {
    if (!uses_symmetry_) return;
    const Places& places = symmetry_.places(symmetry_.sort(state));
    const Places before = who;
    for (uint32_t client = 0; client < places.size(); ++client) who[places[client]] = before[client];
  };
  take_places();
  for (const uint16_t move : moves) {
    story.push_back(model_.moves()[uses_symmetry_ ? symmetry_.moved(move, who) : move]);
    follow(state, move, steps_.step(state, move));
    take_places();
  }
  if (at_end != nullptr) *at_end = who;
  return story;
}

std::vector<Finding> Search::findings() const {
  std::vector<Finding> findings;
  bool has_stuck = false;
  for (const auto& [property, kind, name, zh, en] : kProperties) {
    const bool is_leak = property == Property::kLockFreed && has_found(property) && !has_stuck;
    if (!is_leak && !is_asked(property, model_.scenario())) continue;
    if (property == Property::kValidWritePasses && !has_found(property)) continue;
    if (property == Property::kWriteAccepted && (!saw_rejected_write_ || has_found(property))) continue;
    Finding finding{.property = property};
    if (std::optional<std::vector<Move>> shortest = example(property, 0)) {
      finding.found = true;
      finding.story = std::move(*shortest);
    }
    if (property == Property::kNobodyStuck && is_complete()) {
      if (const std::optional<Stuck> stuck = first_stuck()) {
        Places who;
        finding.found = has_stuck = true;
        finding.story = told(moves_to(stuck->number), &who);
        for (size_t place = 0; place < who.size(); ++place) {
          if ((stuck->clients >> place & 1) != 0) finding.stuck.push_back(model_.scenario().clients[who[place]].id);
        }
        std::sort(finding.stuck.begin(), finding.stuck.end());
      }
    }
    findings.push_back(std::move(finding));
  }
  return findings;
}

std::optional<uint64_t> Search::worlds_expected() const {
  if (is_complete()) return worlds_.size();
  if (explored_ == worlds_.size()) return std::nullopt;
  const size_t whole = origins_[explored_].depth;  // All worlds that are so many moves away have been found.
  if (whole < 3 || by_depth_[whole] * 10 > by_depth_[whole - 1] * 9) return std::nullopt;
  if (by_depth_[whole - 1] >= by_depth_[whole - 2] || by_depth_[whole - 2] >= by_depth_[whole - 3]) return std::nullopt;
  const uint64_t seen = std::accumulate(by_depth_.begin(), by_depth_.begin() + static_cast<ptrdiff_t>(whole) + 1, 0ull);
  // As if each number were the same part of the one before.
  return std::max<uint64_t>(worlds_.size(),
                            seen + by_depth_[whole] * by_depth_[whole] / (by_depth_[whole - 1] - by_depth_[whole]));
}

Progress Search::progress() const {
  constexpr uint64_t kProgramBytes = uint64_t{28} << 20;  // before it begins, and what large pages round up
  const uint64_t bytes = kProgramBytes + worlds_.bytes() + steps_.bytes() + origins_.size() * sizeof(Origin) +
                         (2 * waiting_.size() + ways_on_.size() + ways_places_.size()) * sizeof(uint32_t) +
                         ways_from_.size() * sizeof(uint64_t);
  return {worlds_.size(), explored_, moves_, origins_.back().depth, bytes};
}

}  // namespace lockstep::explore
