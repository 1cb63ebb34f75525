#include "play/idle.h"

#include <algorithm>
#include <set>
#include <string>
#include <tuple>

namespace lockstep::play {
namespace {

bool is_heartbeat_event(const trace::Event& event) {
  const std::string& what = event.data.what;
  return what == "ping" || what == "pong" || what == "PING";
}

/// Whether such an event can occur again and again without changing anything.
bool can_repeat_idly(const trace::Event& event) {
  using Kind = trace::EventKind;
  const std::string& what = event.data.what;
  switch (event.kind) {
    case Kind::kLine:
    case Kind::kInput:
    case Kind::kSent:
    case Kind::kArrived:
    case Kind::kDropped:
    case Kind::kRead: return true;
    case Kind::kDeadline: return what != recipes::name_of(recipes::DeadlineId::kWorkDone);
    case Kind::kKeyChanged: return what == "extend" || what == "receive";
    default: return false;
  }
}

/// After the last change, each repeatable event counts once: a client must still learn the result and start to wait.
int64_t last_progress_in(const trace::Trace& whole) {
  int64_t last = whole.size() - 1;
  while (last != trace::kNoEvent && can_repeat_idly(whole.event(last))) --last;
  std::set<std::tuple<std::string, trace::EventKind, std::string, std::string, trace::Belief>> seen;
  trace::Cursor cursor(whole);
  for (int64_t index = last + 1; index < whole.size(); ++index) {
    const trace::Event event = whole.event(index);
    if (is_heartbeat_event(event) || event.data.what.starts_with(recipes::kObsoletePrefix)) continue;
    cursor.seek(index);
    const trace::ClientRow* client = trace::find(cursor.snapshot().clients, event.lane);
    const trace::Belief belief = client == nullptr ? trace::Belief::kIdle : client->belief;
    if (seen.emplace(event.lane, event.kind, event.data.what, event.data.path, belief).second) last = index;
  }
  while (!whole.ends_moment(last)) ++last;
  return last;
}

int64_t first_missed_step(const trace::Trace& whole) {
  int64_t index = trace::kNoEvent;
  const auto find_next = [&](const std::string& action) {
    while (++index < whole.size()) {
      if (whole.kind_at(index) == trace::EventKind::kIntervened && whole.event(index).data.what == action) return true;
    }
    return false;
  };
  int64_t number = 0;
  for (const scenario::Step& step : whole.header().scenario.steps) {
    ++number;
    for (const scenario::Intervention& action : step.actions) {
      if (!find_next(scenario::name_of(action))) return number;
    }
  }
  return 0;
}

Outlook outlook_in(const trace::Trace& whole) {
  return {last_progress_in(whole), whole.size() - 1, whole.last().time_us, first_missed_step(whole)};
}

}  // namespace

Outlook outlook_of(const Run& run) { return run.ended() ? outlook_in(run.trace()) : outlook_in(run.whole()); }

bool is_idle(const Run& run, const Outlook& outlook) {
  if (run.position() < outlook.last_progress || run.position() >= outlook.last_event) return false;
  const std::optional<sim::World> world = run.world();
  if (!world) return false;
  for (const sim::Process& process : world->processes) {
    for (const sim::Deadline& deadline : process.deadlines) {
      if (sim::app_runs(process) && deadline.at_us > outlook.end_us) return false;
    }
  }
  const std::vector<sim::Enabled> pending = sim::enabled(*world);
  return std::all_of(pending.begin(), pending.end(), [&](const auto& one) { return one.due_us <= outlook.end_us; });
}

}  // namespace lockstep::play
