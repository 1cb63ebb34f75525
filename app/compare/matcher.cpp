#include "compare/matcher.h"

#include <algorithm>

namespace lockstep::play {
namespace {

using sim::Mover;
using trace::EventKind;

/// How many reads at a time may have come before or after a commit, as far as the recording tells.
constexpr size_t kReadersMax = 12;

/// Collects what a choice makes observable.
class Watcher final : public sim::Observer {
 public:
  explicit Watcher(const Observed& observed) : observed_(observed) {}
  void on_event(const sim::World&, trace::Event& event, const sim::Touched&, const sim::Judged&) override {
    if (auto seen = observation_of(event, observed_)) seen_.push_back(std::move(*seen));
  }
  const std::vector<Observation>& seen() const { return seen_; }

 private:
  const Observed& observed_;
  std::vector<Observation> seen_;
};

}  // namespace

std::optional<Matcher::Step> Matcher::step_of(const State& state, const sim::Choice& choice) const {
  ++steps_;
  Watcher watcher(observed_);
  Step step{
      .choice = choice, .world = state.world, .heads = state.heads, .zxids = state.zxids, .sessions = state.sessions};
  sim::apply(step.world, choice, &watcher);
  for (const Observation& seen : watcher.seen()) {
    const Observation* wanted = head(step.heads, seen.lane);
    // A simulated restart is instant, but a recording can end before the real process has started.
    if (wanted == nullptr && choice.intervention && seen.kind == EventKind::kStarted) continue;
    if (wanted == nullptr || !same(*wanted, seen, step.zxids, step.sessions)) {
      if (wanted != nullptr) note_parting(state, step.heads, *wanted);
      return std::nullopt;
    }
    if (wanted->zxid != 0 && !wanted->is_reply()) step.zxids.pair(wanted->zxid, seen.zxid);
    if (wanted->kind == EventKind::kSessionOpened) step.sessions.pair(wanted->peer, seen.peer);
    ++step.heads[seen.lane];
  }
  step.told = !watcher.seen().empty();
  if (steps_down_too_early(state, step)) return std::nullopt;
  return step;
}

void Matcher::note_parting(const State& state, const Heads& heads, const Observation& wanted) const {
  if (state.next >= observations_.size() || !is_produced(heads, state.next)) return;
  parted_[state.next] = std::max(parted_[state.next], wanted.event);
}

void Matcher::take(State& state, Step&& step) {
  state.world = std::move(step.world);
  state.heads = std::move(step.heads);
  state.zxids = std::move(step.zxids);
  state.sessions = std::move(step.sessions);
  state.choices.push_back(std::move(step.choice));
}

bool Matcher::make_silently(State& state, const sim::Choice& choice) const {
  std::optional<Step> step = step_of(state, choice);
  if (!step || step->told) return false;
  take(state, std::move(*step));
  return true;
}

const Observation* Matcher::head(const Heads& heads, const std::string& lane, size_t further) const {
  const auto all = lanes_.find(lane);
  if (all == lanes_.end()) return nullptr;
  const auto made = heads.find(lane);
  const size_t place = (made == heads.end() ? 0 : made->second) + further;
  return place < all->second.size() ? &observations_[all->second[place]] : nullptr;
}

bool Matcher::is_produced(const Heads& heads, size_t index) const {
  const std::vector<size_t>& all = lanes_.at(observations_[index].lane);
  const auto made = heads.find(observations_[index].lane);
  const size_t count = made == heads.end() ? 0 : made->second;
  return count > static_cast<size_t>(std::lower_bound(all.begin(), all.end(), index) - all.begin());
}

uint32_t Matcher::client_of(const Observation& wanted) const {
  const std::string peer = wanted.peer.substr(0, wanted.peer.rfind('#'));
  const std::string lane = wanted.lane.substr(0, wanted.lane.rfind(kLibrary));
  const auto& clients = now_.world.scenario->clients;
  for (uint32_t i = 0; i < clients.size(); ++i) {
    if (clients[i].id == lane || clients[i].id == peer) return i;
  }
  return UINT32_MAX;
}

bool Matcher::go_on() {
  for (; now_.next < observations_.size(); ++now_.next) {
    if (is_produced(now_.heads, now_.next)) continue;
    const Observation& wanted = observations_[now_.next];
    fork_at_settling(wanted);
    if (changes_data(wanted.kind)) {
      wait_for_older_reads(wanted);
      fork_at_commit(wanted);
    }
    if (wanted.kind == EventKind::kLine) fork_at_line(wanted);
    if (wanted.kind == EventKind::kIntervened) fork_at_intervention();
    catch_up(now_, wanted);
    bring_verdict(now_, wanted);
    bring_inputs_before(now_, wanted);
    if (!reach(now_, now_.next) && !hasten(now_, now_.next)) return false;
  }
  return true;
}

void Matcher::fork_at_settling(const Observation& wanted) {
  const bool again = resumed(Place::kSettling);
  const int32_t epoch = epoch_without_quorum(now_.world);
  if (epoch == 0 || again) return settle(now_, wanted.time_us);
  State before = now_;
  settle(now_, wanted.time_us);
  if (epoch_without_quorum(now_.world) == epoch) return;
  before.held = before.next;
  forks_.push_back({.place = Place::kSettling, .state = std::move(before)});
}

void Matcher::fork_at_line(const Observation& line) {
  if (resumed(Place::kLine)) return;
  const Observation* told = head(now_.heads, line.lane + kLibrary);
  const bool lost = told != nullptr && (told->kind == EventKind::kDisconnected || told->kind == EventKind::kExpired);
  if (!lost || told->time_us > line.time_us + kLibrarySkew) return;
  forks_.push_back({.place = Place::kLine, .state = now_, .library = static_cast<size_t>(told - observations_.data())});
}

void Matcher::fork_at_intervention() {
  if (resumed(Place::kIntervention)) return;
  State instead = now_;
  if (bring_next_write(instead)) forks_.push_back({.place = Place::kIntervention, .state = std::move(instead)});
  const int32_t epoch = epoch_without_quorum(now_.world);
  if (epoch == 0 || epoch == now_.deposed_epoch) return;
  forks_.push_back({.place = Place::kIntervention, .state = now_});
  forks_.back().state.deposed_epoch = epoch;
}

void Matcher::fork_at_commit(const Observation& commit) {
  if (resumed(Place::kCommit)) return;
  for (const uint32_t client : readers_of(now_, commit, Served::kBefore)) serve_read(now_, client);
  Fork fork{.state = now_, .readers = readers_of(now_, commit, Served::kUnknown)};
  if (fork.readers.empty()) return;
  if (fork.readers.size() > kReadersMax) fork.readers.resize(kReadersMax);
  fork.masks = masks_of(now_, fork.readers, commit.time_us);
  const uint32_t mask = fork.masks.back();
  fork.masks.pop_back();
  serve_first(now_, fork.readers, mask);
  if (!fork.masks.empty()) forks_.push_back(std::move(fork));
}

void Matcher::take_back() {
  Fork& fork = forks_.back();
  now_ = fork.state;
  resumed_ = fork.place;
  if (fork.library != SIZE_MAX) {
    const size_t library = fork.library;
    forks_.pop_back();
    (void)reach(now_, library);
    return;
  }
  if (fork.masks.empty()) return forks_.pop_back();
  const uint32_t mask = fork.masks.back();
  fork.masks.pop_back();
  const std::vector<uint32_t> readers = fork.readers;
  if (fork.masks.empty()) forks_.pop_back();
  serve_first(now_, readers, mask);
}

}  // namespace lockstep::play
