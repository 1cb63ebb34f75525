#include "course/drills/incident.h"

#include <algorithm>
#include <set>
#include <sstream>

#include "course/script/branch.h"
#include "recipes/fields.h"
#include "trace/facts.h"
#include "trace/summary/judge.h"

namespace lockstep::course {
namespace {

/// Whoever is on call, at ZooKeeper's command line.
constexpr const char* kOperator = "op";
constexpr TimeUs kBeforeActing = 1 * kMillisecond;  // so that what is done comes after the call
constexpr TimeUs kBeforeTyping = 2 * kMillisecond;
constexpr TimeUs kBetweenCommands = 200 * kMillisecond;

bool is_harmed(const Stretch& stretch) { return stretch.damaged || stretch.has_unfenced_conflict(); }

/// Adds what the judge finds after event `first`, up to `last`.
void add_harms(const trace::Trace& trace, int64_t first, int64_t last, Stretch& stretch) {
  trace::Judge judge(trace);
  for (int64_t index = 0; index <= last; ++index) judge.read(index);
  for (const trace::Harm& harm : judge.harms()) {
    const trace::Invariant invariant = trace::invariant_of(harm.kind);
    // A rejected write changes nothing. Nor is it a conflict if the operator deletes the node of a dead client.
    if (invariant == trace::Invariant::kData && harm.event > first)
      stretch.damaged |= harm.kind != trace::HarmKind::kValidWriteRejected;
    if (invariant == trace::Invariant::kExclusion && harm.ends_at > first) stretch.conflict |= harm.clients.size() > 1;
  }
  // A stale write that leaves the value right has still passed the database's check.
  for (const trace::Harm& risk : judge.risks())
    stretch.damaged |= risk.kind == trace::HarmKind::kStaleWrite && risk.event > first;
}

/// 1 if it has become better by more than chance, -1 if worse: hand-offs by a quarter, troubles by half.
int gain(Measure measure, const Stretch& alone, const Stretch& after) {
  const auto by_quarter = [](int64_t before, int64_t now) {
    return 4 * now > 5 * before ? 1 : 4 * before > 5 * now ? -1 : 0;
  };
  const auto by_half = [](int64_t before, int64_t now) { return 2 * now < before ? 1 : 2 * before < now ? -1 : 0; };
  switch (measure) {
    case Measure::kGrants: return by_quarter(alone.grants, after.grants);
    case Measure::kServed: return by_quarter(alone.served, after.served);
    case Measure::kWatchEvents:  // for each hand-off
      return by_half(alone.watch_events * after.grants, after.watch_events * alone.grants);
    case Measure::kLost: return by_half(alone.lost, after.lost);
    case Measure::kStaleWrites: return by_half(alone.stale_writes, after.stale_writes);
  }
  return 0;
}

}  // namespace

size_t fault_drawn(const Drill& drill, uint64_t seed, int32_t turn) {
  const uint64_t chance = hash_combine(seed, hash_of(drill.id));
  const size_t count = drill.faults.size();
  size_t fault = hash_combine(chance, 0) % count;
  for (int32_t i = 1; i <= turn; ++i)
    fault = (fault + 1 + hash_combine(chance, static_cast<uint64_t>(i)) % (count - 1)) % count;
  return fault;
}

std::string name_of(const Case& one) {
  const std::string fault = one.drill->id + "/" + one.drill->faults[one.fault].id;
  return one.remedy ? fault + "/" + one.drill->remedies[*one.remedy].id : fault;
}

std::optional<Case> case_named(const std::vector<Drill>& drills, const std::string& name) {
  for (const Drill& drill : drills) {
    for (size_t fault = 0; fault < drill.faults.size(); ++fault) {
      if (name_of(Case{&drill, fault}) == name) return Case{&drill, fault};
      for (size_t remedy = 0; remedy < drill.remedies.size(); ++remedy) {
        if (name_of(Case{&drill, fault, remedy}) == name) return Case{&drill, fault, remedy};
      }
    }
  }
  return std::nullopt;
}

// ---- What has happened ---------------------------------------------------------------------------

Stretch stretch_of(const trace::Trace& trace, TimeUs from_us, TimeUs to_us) {
  const int64_t first = trace.index_at(from_us);
  const int64_t last = trace.index_at(to_us);
  trace::Cursor cursor(trace);
  cursor.seek(first);
  const trace::Counters start = cursor.snapshot().counters;
  Stretch stretch;
  std::set<std::string> served;
  for (int64_t index = first; index <= last; ++index) {
    cursor.seek(index);
    const trace::EventKind kind = trace.kind_at(index);
    if (index > first && kind == trace::EventKind::kAcquired) served.insert(trace.lane_at(index));
    if (index > first && kind == trace::EventKind::kLost) ++stretch.lost;
    const auto& clients = cursor.snapshot().clients;
    const int64_t writers = std::count_if(clients.begin(), clients.end(), [](const auto& client) {
      return client.second.works && client.second.process != trace::Process::kCrashed;
    });
    if (trace.ends_moment(index)) stretch.writers = std::max(stretch.writers, writers);
  }
  const trace::Facts end = trace::facts_of(cursor.snapshot(), trace.lock_path());
  stretch.grants = end.counters.grants - start.grants;
  stretch.served = static_cast<int64_t>(served.size());
  stretch.waiters = end.waiters;
  stretch.stale_writes = end.counters.stale_writes_accepted - start.stale_writes_accepted;
  stretch.refused_writes = end.counters.writes_refused - start.writes_refused;
  stretch.expired = end.counters.sessions_expired - start.sessions_expired;
  stretch.watch_events = end.counters.watch_events - start.watch_events;
  const auto& resources = cursor.snapshot().resources;
  stretch.checked = std::all_of(resources.begin(), resources.end(), [](const auto& resource) {
    return resource.second.rule != trace::RegisterRule::kNone;
  });
  add_harms(trace, first, last, stretch);
  return stretch;
}

Effect effect_of(Measure measure, const Stretch& alone, const Stretch& after) {
  if (is_harmed(after)) return Effect::kHarm;
  if (after.grants == 0) return Effect::kStands;
  const bool helps_itself = !is_harmed(alone) && alone.grants > 0;
  if (!helps_itself) return Effect::kBetter;
  if (after.broken_off > 0) return Effect::kWorse;
  // First what the call is about, then the rest.
  for (const Measure one : {measure, Measure::kServed, Measure::kGrants, Measure::kLost, Measure::kWatchEvents}) {
    const int change = gain(one, alone, after);
    if (change != 0) return change > 0 ? Effect::kBetter : Effect::kWorse;
  }
  return Effect::kSame;
}

// ---- The run -------------------------------------------------------------------------------------

Incident::Incident(Drill drill, size_t fault)
    : drill_(std::move(drill)), fault_(fault), run_(drill_.faults[fault].scenario) {
  run_.seek_time(drill_.call_us);
}

std::optional<ClueLines> Incident::find(const Clue& clue) const {
  for (const ClueWording wording : clue_wordings()) {
    if (const auto lines = find_clue(clue, content_for(clue, trace(), drill_.call_us, wording))) return lines;
  }
  return std::nullopt;
}

bool Incident::shows(const Clue& clue) const { return find(clue).has_value() == clue.there; }

bool Incident::shows(const Clue& clue, ClueWording wording) const {
  return find_clue(clue, content_for(clue, trace(), drill_.call_us, wording)).has_value() == clue.there;
}

std::string Incident::excerpt(const Clue& clue) const {
  const std::optional<ClueLines> found = clue.there ? find(clue) : std::nullopt;
  if (!found) return {};
  std::istringstream text(read_out(clue.in));
  std::string head;
  std::string lines;
  size_t count = 0;  // of the lines so far, without continuations
  for (std::string line; std::getline(text, line);) {
    if (!is_continuation(clue.in, line) && count++ > found->last) break;
    if (count > found->first) {
      lines += line + "\n";
    } else if (line.empty()) {
      head.clear();
    } else if (head.empty()) {
      head = line + "\n";
    }
  }
  return head + lines;
}

HeadOfQueue Incident::head() const {
  const trace::Snapshot& now = run_.snapshot();
  const std::string& path = run_.trace().lock_path();
  const std::vector<std::string> queue = trace::queue_of(now, path);
  if (queue.empty()) return {};
  const std::string first = node_path(path, queue.front());
  const trace::SessionRow* session = trace::find(now.sessions, trace::find(now.znodes, first)->owner);
  return {first, session == nullptr ? std::string() : session->client};
}

/// With somebody at the command line, if anything is typed there.
scenario::Scenario Incident::scenario_with(size_t number) const {
  const Remedy& remedy = drill_.remedies[number];
  scenario::Scenario scenario = remedy.changed.empty() ? fault().scenario : remedy.changed[fault_];
  if (remedy.commands.empty()) return scenario;
  recipes::ConsoleOptions console{.commands = {}, .rest_us = kBetweenCommands};
  for (const std::string& command : remedy.commands) console.commands.push_back(filled(command, head()));
  scenario.clients.push_back({.id = kOperator, .options = console, .start_us = drill_.call_us + kBeforeTyping});
  return scenario;
}

play::Run Incident::run(std::optional<size_t> remedy) const {
  play::Run run(remedy ? scenario_with(*remedy) : fault().scenario);
  run.seek_time(drill_.call_us);
  if (!remedy) return run;
  // What is not possible in this case, such as stopping what does not run, is left out.
  for (const std::string& name : drill_.remedies[*remedy].interventions)
    static_cast<void>(run.intervene(filled(name, head()), drill_.call_us + kBeforeActing));
  return run;
}

int64_t Incident::broken_off_by(const Remedy& remedy) const {
  return std::count_if(remedy.interventions.begin(), remedy.interventions.end(), [&](const std::string& name) {
    const auto one = scenario::intervention_named(filled(name, head()));
    if (!one || one->action != scenario::Action::kCrash) return false;
    const trace::ClientRow* client = trace::find(run_.snapshot().clients, one->target);
    return client != nullptr && client->works && client->process == trace::Process::kRunning;
  });
}

bool Incident::can_do(size_t remedy) const {
  const Remedy& one = drill_.remedies[remedy];
  const bool changes = !one.changed.empty() && one.changed[fault_] != fault().scenario;
  return changes || !one.commands.empty() || run(remedy).can_undo();
}

std::optional<int64_t> Incident::decided_at() const {
  const std::optional<int64_t> index = script::first_moment(trace(), fault().decided);
  if (!index || *index > run_.position()) return std::nullopt;
  // Of what happens at once, that which a person would name.
  for (int64_t same = *index; same < trace().size() && trace().time_at(same) == trace().time_at(*index); ++same) {
    if (trace::is_mark(trace().kind_at(same))) return same;
  }
  return index;
}

Stretch Incident::before() const {
  return stretch_of(trace(), std::max<TimeUs>(0, drill_.call_us - drill_.watch_us), drill_.call_us);
}

Stretch Incident::after(std::optional<size_t> remedy) const {
  play::Run run = this->run(remedy);
  run.simulate_until(drill_.call_us + drill_.watch_us);
  Stretch stretch = stretch_of(run.trace(), drill_.call_us, drill_.call_us + drill_.watch_us);
  if (remedy) stretch.broken_off = broken_off_by(drill_.remedies[*remedy]);
  return stretch;
}

}  // namespace lockstep::course
