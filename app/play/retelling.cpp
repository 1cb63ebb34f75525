#include "play/retelling.h"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "i18n/messages.h"
#include "play/cue.h"
#include "play/run.h"
#include "trace/facts.h"

namespace lockstep::play {
namespace {

using scenario::Action;
using scenario::Intervention;
using scenario::Scenario;
using scenario::Step;
using trace::EventKind;
using trace::Trace;

/// A script that holds for a whole class comes from a run that one can still follow.
constexpr int64_t kStoryMax = 200'000;
/// So many schedules are tried at once: a script that only a lucky one keeps to is a bad one.
constexpr uint64_t kSchedules = 8;
constexpr uint64_t kSchedulesMax = 64;

// ---- The story -----------------------------------------------------------------------------------

using Deeds = std::vector<std::string>;

/// What happened to the lock and to the resource, in its order; and what each client was told of its own, in another.
struct Plot {
  Deeds common;
  std::map<std::string, Deeds> own;
  int64_t believers = 0;  ///< the most that ever took themselves for holders at once
  int64_t workers = 0;    ///< likewise, that worked at once
  int64_t stuck = 0;      ///< who waits at the end, and for ever
};

Plot plot_of(const Trace& trace) {
  Plot plot;
  trace::Cursor cursor(trace);
  for (int64_t i = 0; i < trace.size(); ++i) {
    const EventKind kind = trace.kind_at(i);
    const std::string name(trace::name_of(kind));
    switch (kind) {
      case EventKind::kAcquired: plot.common.push_back(name + " " + trace.lane_at(i)); break;
      case EventKind::kWriteAccepted:
      case EventKind::kWriteRefused:
      case EventKind::kTaskChanged: {
        const trace::EventData data = trace.event(i).data;
        plot.common.push_back(name + " " + data.what + " " + data.path + " " + data.peer + " " +
                              std::to_string(data.value) + (data.stale ? " stale" : ""));
        break;
      }
      case EventKind::kReleased:
      case EventKind::kLost:
      case EventKind::kTimedOut:
      case EventKind::kCancelled:
      case EventKind::kFailed: plot.own[trace.lane_at(i)].push_back(name); break;
      default: break;
    }
    if (kind != EventKind::kLine) continue;
    cursor.seek(i);
    const auto& clients = cursor.snapshot().clients;
    plot.workers = std::max<int64_t>(
        plot.workers,
        std::count_if(clients.begin(), clients.end(), [](const auto& client) { return client.second.works; }));
  }
  plot.believers = trace.last().counters.believers_max;
  plot.stuck = trace::facts_of(trace.last(), trace.lock_path()).stuck_waiters;
  return plot;
}

/// Whether these are the first deeds of all; or, if others may come between, whether they are among them in this order.
bool are_in(const Deeds& deeds, const Deeds& all, bool others_between) {
  if (!others_between) return all.size() >= deeds.size() && std::equal(deeds.begin(), deeds.end(), all.begin());
  size_t next = 0;
  for (const std::string& deed : all) {
    if (next < deeds.size() && deeds[next] == deed) ++next;
  }
  return next == deeds.size();
}

/// The explorer leaves out what a story does not need, and no clock does.
bool is_shortened(const Trace& story) { return story.header().source == trace::Source::kExplored; }

bool tells(const Trace& run, const Plot& plot, bool shortened) {
  const Plot told = plot_of(run);
  if (!are_in(plot.common, told.common, shortened)) return false;
  for (const auto& [client, deeds] : plot.own) {
    const auto found = told.own.find(client);
    if (found == told.own.end() || !are_in(deeds, found->second, shortened)) return false;
  }
  return told.believers >= plot.believers && told.workers >= plot.workers && told.stuck >= plot.stuck;
}

// ---- When something was done ---------------------------------------------------------------------

const scenario::ClientSpec* client_in(const Scenario& scenario, const std::string& id) {
  const auto found = std::find_if(scenario.clients.begin(), scenario.clients.end(),
                                  [&](const scenario::ClientSpec& client) { return client.id == id; });
  return found == scenario.clients.end() ? nullptr : &*found;
}

/// A trigger, and the event with which it has come.
struct Trigger {
  Step step;
  int64_t since = trace::kNoEvent;

  bool is_empty() const { return step.when.empty() && step.at_line.empty(); }
};

/// The line that a client is about to run at the end of `index`.
Trigger line_of(const Trace& story, const std::string& id, int64_t index) {
  const scenario::ClientSpec* client = client_in(story.header().scenario, id);
  if (client == nullptr) return {};
  std::map<int32_t, int32_t> visits;
  int32_t line = 0;  // 0: it stands at none
  int64_t since = trace::kNoEvent;
  trace::Cursor cursor(story);
  for (int64_t at = 0; at <= index; ++at) {
    cursor.seek(at);
    const trace::ClientRow* row = trace::find(cursor.snapshot().clients, id);
    const int32_t now = row != nullptr && row->at_line ? row->line : 0;
    if (now != line) since = at;
    if (now != line && now != 0) ++visits[now];
    line = now;
  }
  if (line == 0) return {};
  Trigger trigger{.step = {}, .since = since};
  trigger.step.client = id;
  trigger.step.at_line = recipes::line_id(scenario::recipe_of(story.header().scenario, *client), line);
  trigger.step.visit = visits[line];
  return trigger;
}

/// Whether the client's library is told this, though its application may stand still.
bool reaches_library(EventKind kind) { return kind == EventKind::kDisconnected || kind == EventKind::kExpired; }

/// What one would wait for to do something just before event `index`: the last thing that has happened since `from`, be it
/// that `client` has come to a line. Those who are `held` do nothing that one could wait for.
Trigger trigger_before(const Trace& story, int64_t from, int64_t index, const std::string& client,
                       const std::set<std::string>& held = {}) {
  const Trigger line = line_of(story, client, index - 1);
  for (int64_t at = index - 1; at > std::max(from, line.since); --at) {
    if (held.count(story.lane_at(at)) > 0 && !reaches_library(story.kind_at(at))) continue;
    const std::vector<scenario::Condition> conditions = cue(story, from, at);
    if (conditions.empty()) continue;
    Trigger trigger{.step = {}, .since = at};
    trigger.step.when = conditions;
    return trigger;
  }
  return line;
}

std::optional<Intervention> intervention_at(const Trace& story, int64_t index) {
  if (story.kind_at(index) != EventKind::kIntervened) return {};
  const trace::EventData data = story.event(index).data;
  if (data.error == trace::kNotPossible) return {};
  return scenario::intervention_named(data.what);
}

// ---- A run as it was played ----------------------------------------------------------------------

/// The interventions, each at its very time after what came before it.
std::vector<Step> played_steps(const Trace& story) {
  std::vector<Step> steps;
  int64_t from = trace::kNoEvent;
  for (int64_t i = 0; i < story.size(); ++i) {
    const std::optional<Intervention> done = intervention_at(story, i);
    if (!done) continue;
    Trigger trigger = trigger_before(story, from, i, done->target);
    const int64_t since = std::max(from, trigger.since);
    trigger.step.after_us = story.time_at(i) - (since == trace::kNoEvent ? 0 : story.time_at(since));
    from = i;
    if (trigger.is_empty() && trigger.step.after_us == 0 && !steps.empty()) {
      steps.back().actions.push_back(*done);
      continue;
    }
    trigger.step.actions = {*done};
    steps.push_back(std::move(trigger.step));
  }
  return steps;
}

// ---- A story without a clock ---------------------------------------------------------------------

/// Lets one client move at a time, as the story does: all others stand still.
class TurnTaking {
 public:
  /// `by_target`: what somebody does to a client waits for that client to come to its line; else for whoever has moved
  /// last, which is surer and reads worse.
  TurnTaking(const Trace& story, bool by_target) : story_(story), by_target_(by_target) {}

  std::vector<Step> steps() {
    mover_ = next_mover(0);
    hold_all_but_first();
    for (int64_t i = 0; i < story_.size(); ++i) {
      if (const auto done = intervention_at(story_, i)) {
        interfere(i, *done);
      } else if (moves(i) && story_.lane_at(i) != mover_) {
        begin_step(i, mover_);
        turn_to(story_.lane_at(i));
      }
    }
    begin_step(story_.size(), mover_);
    for (const std::string& client : held_) act({Action::kFree, client, {}});
    return std::move(steps_);
  }

 private:
  bool moves(int64_t index) const {
    const EventKind kind = story_.kind_at(index);
    return kind == EventKind::kLine || kind == EventKind::kDeadline;
  }
  std::string next_mover(int64_t index) const {
    while (index < story_.size() && !moves(index)) ++index;
    return index < story_.size() ? story_.lane_at(index) : mover_;
  }

  bool runs(const std::string& client) const {
    const trace::Snapshot now = story_.snapshot(from_);
    const trace::ClientRow* row = trace::find(now.clients, client);
    return row != nullptr && row->process == trace::Process::kRunning;
  }

  void hold_all_but_first() {
    const std::vector<scenario::ClientSpec>& clients = story_.header().scenario.clients;
    for (const scenario::ClientSpec& client : clients) {
      if (client.id == mover_) continue;
      const std::string process = "/clients/" + client.id + "/process";
      steps_.emplace_back();
      steps_.back().when = {{process, scenario::Test::kIs, std::string(trace::name_of(trace::Process::kRunning))}};
      hold(client.id);
    }
  }

  /// What is done next is done just before event `index`.
  void begin_step(int64_t index, const std::string& client) {
    Trigger trigger = trigger_before(story_, from_, index, client, held_);
    from_ = index - 1;
    if (!trigger.is_empty()) steps_.push_back(std::move(trigger.step));
  }
  void act(const Intervention& what) { steps_.back().actions.push_back(what); }
  void hold(const std::string& client) {
    if (held_.insert(client).second) act({Action::kHang, client, {}});
  }
  void turn_to(const std::string& client) {
    if (runs(mover_)) hold(mover_);
    if (held_.erase(client) > 0) act({Action::kFree, client, {}});
    mover_ = client;
  }

  void interfere(int64_t index, const Intervention& what) {
    begin_step(index, by_target_ ? what.target : mover_);
    act(what);
    from_ = index;
    const bool stops = what.action == Action::kPause || what.action == Action::kCrash;
    const bool goes_on = what.action == Action::kResume || what.action == Action::kRestart;
    if (stops) held_.erase(what.target);
    const std::string next = next_mover(index);
    if (next != mover_ && runs(mover_)) hold(mover_);
    if (!goes_on) return;
    if (next != what.target) return hold(what.target);
    mover_ = next;
  }

  const Trace& story_;
  bool by_target_;
  std::vector<Step> steps_;
  std::string mover_;
  std::set<std::string> held_;
  int64_t from_ = trace::kNoEvent;
};

// ---- Finding the plainest ------------------------------------------------------------------------

class Retelling {
 public:
  explicit Retelling(const Trace& story) : story_(story), plot_(plot_of(story)) {}

  std::optional<Scenario> find(Delays delays) {
    Scenario scenario = story_.header().scenario;
    // Whoever interferes late prolongs the run.
    scenario.time_max_us = std::max(scenario.time_max_us, (story_.last().time_us / kSecond + 1) * kSecond);
    scenario.steps = is_shortened(story_) ? TurnTaking(story_, false).steps() : played_steps(story_);
    if (delays == Delays::kExact) keep_order(scenario);
    if (!choose_schedules(scenario)) return {};
    if (is_shortened(story_)) {
      Scenario plainer = scenario;
      plainer.steps = TurnTaking(story_, true).steps();
      prefer(scenario, std::move(plainer));
      start_in_turn(scenario);
      let_go(scenario);
    }
    if (delays == Delays::kRounded) wait_less(scenario);
    for (const uint64_t seed : schedules_) {
      scenario.seed = seed;
      if (works(scenario)) return scenario;
    }
    return {};
  }

 private:
  bool works(const Scenario& scenario) const { return tells(play_to_end(scenario), plot_, is_shortened(story_)); }

  /// How many of the story's first events the scenario repeats in the same order.
  int64_t repeated_events(const Scenario& scenario) const {
    const Trace run = play_to_end(scenario);
    int64_t i = 0;
    while (i < std::min(run.size(), story_.size()) && run.kind_at(i) == story_.kind_at(i) &&
           run.lane_at(i) == story_.lane_at(i))
      ++i;
    return i;
  }

  /// A step runs before other events of the same microsecond, so a fault that followed them is scheduled one later.
  void keep_order(Scenario& scenario) const {
    int64_t best = repeated_events(scenario);
    for (size_t step = 0; step < scenario.steps.size() && best < story_.size(); ++step) {
      Scenario later = scenario;
      ++later.steps[step].after_us;
      const int64_t repeated = repeated_events(later);
      if (repeated <= best) continue;
      best = repeated;
      scenario = std::move(later);
    }
  }

  /// By how many of the schedules the story is told.
  size_t score(Scenario scenario) const {
    return static_cast<size_t>(std::count_if(schedules_.begin(), schedules_.end(), [&](uint64_t seed) {
      scenario.seed = seed;
      return works(scenario);
    }));
  }

  /// A simulated run has its own schedule. Of others nobody knows which, so several are tried; if none of the first will
  /// do, the first that does is the only one. False: there is none.
  bool choose_schedules(const Scenario& scenario) {
    schedules_ = {scenario.seed};
    const bool simulated = story_.header().source == trace::Source::kSimulated;
    for (uint64_t seed = 1; schedules_.size() < kSchedules && !simulated; ++seed) {
      if (seed != scenario.seed) schedules_.push_back(seed);
    }
    if ((surely_ = score(scenario)) > 0) return true;
    surely_ = 1;
    for (uint64_t seed = 1; seed <= kSchedulesMax && !simulated; ++seed) {
      schedules_ = {seed};
      if (score(scenario) > 0) return true;
    }
    return false;
  }

  /// Takes the other scenario if the story is told about as surely by it.
  bool prefer(Scenario& scenario, Scenario other) {
    if (4 * score(other) < 3 * surely_) return false;
    scenario = std::move(other);
    return true;
  }

  /// Lets clients go that need not stand still, or lets them start later instead.
  void let_go(Scenario& scenario) {
    while (let_one_go(scenario)) continue;
  }
  bool let_one_go(Scenario& scenario) {
    for (size_t step = scenario.steps.size(); step-- > 0;) {
      const std::vector<Intervention> actions = scenario.steps[step].actions;
      for (size_t i = 0; i < actions.size(); ++i) {
        if (actions[i].action != Action::kHang) continue;
        if (prefer(scenario, without_hold(scenario, step, i))) return true;
      }
    }
    return false;
  }

  /// Without this hold and its end, and without steps that have nothing else to do.
  static Scenario without_hold(Scenario scenario, size_t step, size_t action) {
    std::vector<Step>& steps = scenario.steps;
    const Intervention end = {Action::kFree, steps[step].actions[action].target, {}};
    steps[step].actions.erase(steps[step].actions.begin() + static_cast<ptrdiff_t>(action));
    for (size_t i = step; i < steps.size(); ++i) {
      const auto found = std::find(steps[i].actions.begin(), steps[i].actions.end(), end);
      if (found == steps[i].actions.end()) continue;
      steps[i].actions.erase(found);
      break;
    }
    std::erase_if(steps, [](const Step& one) { return one.actions.empty(); });
    return scenario;
  }

  /// The clients start one after the other, as the story first moves them, instead of standing still at the start.
  void start_in_turn(Scenario& scenario) {
    constexpr TimeUs kApart = 200 * kMillisecond;
    Scenario apart = scenario;
    std::set<std::string> started;
    for (int64_t i = 0; i < story_.size(); ++i) {
      const std::string& lane = story_.lane_at(i);
      if (story_.kind_at(i) != EventKind::kLine || !started.insert(lane).second) continue;
      const auto spec = std::find_if(apart.clients.begin(), apart.clients.end(),
                                     [&](const scenario::ClientSpec& client) { return client.id == lane; });
      if (spec == apart.clients.end()) continue;
      spec->start_us = kApart * static_cast<TimeUs>(started.size() - 1);
      const Intervention hold = {Action::kHang, lane, {}};
      const auto first = std::find_if(apart.steps.begin(), apart.steps.end(),
                                      [&](const Step& step) { return step.actions.front() == hold; });
      const auto index = static_cast<size_t>(first - apart.steps.begin());
      if (started.size() > 1) apart = without_hold(std::move(apart), index, 0);
    }
    prefer(scenario, std::move(apart));
  }

  /// Takes times out that the story does not need, or makes them round.
  void wait_less(Scenario& scenario) {
    for (size_t step = 0; step < scenario.steps.size(); ++step) {
      const TimeUs exact = scenario.steps[step].after_us;
      for (const TimeUs unit : {exact + 1, kSecond, 100 * kMillisecond, 10 * kMillisecond, kMillisecond}) {
        if (exact == 0) break;
        Scenario rounder = scenario;
        rounder.steps[step].after_us = exact / unit * unit;
        if (prefer(scenario, std::move(rounder))) break;
      }
    }
  }

  const Trace& story_;
  Plot plot_;
  std::vector<uint64_t> schedules_;
  size_t surely_ = 0;  // the score of the first script
};

}  // namespace

bool tells(const Trace& run, const Trace& story) { return tells(run, plot_of(story), is_shortened(story)); }

scenario::Result<Scenario> retold(const Trace& story) { return retold(story, Delays::kRounded); }

scenario::Result<Scenario> retold(const Trace& story, Delays delays) {
  scenario::Problem problem;
  if (story.size() > kStoryMax) {
    problem.message = i18n::diagnostic("error.play.too_long_for_script", story.size(), kStoryMax);
    return problem;
  }
  if (const auto scenario = Retelling(story).find(delays)) return *scenario;
  problem.message = i18n::diagnostic("error.play.not_reproducible");
  return problem;
}

}  // namespace lockstep::play
