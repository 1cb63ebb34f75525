#include "play/fault_script.h"

#include <algorithm>

#include "scenario/client_spec.h"
#include "trace/facts.h"
#include "trace/faults.h"

namespace lockstep::play {
namespace {

constexpr const char* kWriteLine = "write";
constexpr const char* kCreateLine = "create";

int32_t write_line_of(const scenario::Scenario& played, const std::string& client) {
  return recipes::line_named(scenario::recipe_of(played, spec_of(played, client)), kWriteLine);
}

int32_t create_line_of(const scenario::Scenario& played, const std::string& client) {
  return recipes::line_named(scenario::recipe_of(played, spec_of(played, client)), kCreateLine);
}

bool is_about_to_run(const trace::ClientRow& row, int32_t line) {
  return row.process == trace::Process::kRunning && row.at_line && row.line == line;
}

/// Makes `step` wait for what the fault's client was doing. Returns when that began, but not before `earliest_us`.
TimeUs anchor_to_work(const trace::Trace& run, const trace::Event& fault, TimeUs earliest_us, scenario::Step& step) {
  const std::string& client = fault.lane;
  const scenario::Scenario& played = run.header().scenario;
  trace::Cursor cursor(run);
  cursor.seek(fault.index - 1);
  const trace::ClientRow* row = trace::find(cursor.snapshot().clients, client);
  if (row == nullptr) return earliest_us;
  const bool loses_reply =
      fault.data.what == scenario::name_of({scenario::Action::kCut, row->server + ">" + client, {}}) &&
      is_about_to_run(*row, create_line_of(played, client));
  if (!loses_reply && (!row->works || row->process != trace::Process::kRunning)) return earliest_us;
  if (loses_reply || is_about_to_run(*row, write_line_of(played, client))) {
    step.when = {{"/time_us", scenario::Test::kMin, fault.time_us - spec_of(played, client).job.work_us / 2}};
    step.client = client;
    step.at_line = loses_reply ? kCreateLine : kWriteLine;
    step.visit = 0;
    return fault.time_us;
  }
  int64_t since = fault.index - 1;
  while (since >= 0 && (run.kind_at(since) != trace::EventKind::kAcquired || run.lane_at(since) != client)) --since;
  if (since < 0 || run.time_at(since) < earliest_us) return earliest_us;
  cursor.seek(since);
  while (!cursor.snapshot().clients.at(client).works) cursor.seek(++since);
  step.when = {{"/time_us", scenario::Test::kMin, run.time_at(since)},
               {"/clients/" + client + "/works", scenario::Test::kIs, true}};
  return run.time_at(since);
}

int64_t failed_faults_before(const trace::Trace& run, int64_t end) {
  int64_t count = 0;
  for (int64_t index = 0; index < end; ++index) {
    if (run.kind_at(index) == trace::EventKind::kIntervened && !run.event(index).data.error.empty()) ++count;
  }
  return count;
}

}  // namespace

bool prepares_write(const trace::Trace& run, const trace::Snapshot& now, const std::string& client) {
  const trace::ClientRow* row = trace::find(now.clients, client);
  if (row == nullptr || row->process != trace::Process::kRunning || !(row->works || trace::believes_to_hold(*row)))
    return false;
  const recipes::JobPlan& job = spec_of(run.header().scenario, client).job;
  if (job.writes.empty() || job.until_told) return false;
  const int32_t write = write_line_of(run.header().scenario, client);
  return row->line == write ? row->at_line : row->line < write;
}

void seek_write(Run& run, const std::string& client) {
  const int32_t write = write_line_of(run.scenario(), client);
  const TimeUs latest_us = run.snapshot().time_us + spec_of(run.scenario(), client).job.work_us + kSecond;
  const auto goes_on = [&](const trace::ClientRow& row) {
    return (row.works || trace::believes_to_hold(row)) && !(row.at_line && row.line == write);
  };
  while (goes_on(run.snapshot().clients.at(client)) && run.snapshot().time_us < latest_us && run.step_forward())
    continue;
}

bool creates_node(const scenario::Scenario& played, const std::string& client) {
  return create_line_of(played, client) != 0;
}

bool seek_create(Run& run, const std::string& client) {
  constexpr TimeUs kPatienceUs = 60 * kSecond;
  const int32_t create = create_line_of(run.scenario(), client);
  const int64_t start = run.position();
  const TimeUs latest_us = run.snapshot().time_us + kPatienceUs;
  do {
    const trace::ClientRow& row = run.snapshot().clients.at(client);
    if (is_about_to_run(row, create) && row.connection == trace::Connection::kConnected) return true;
  } while (run.snapshot().time_us < latest_us && run.step_forward());
  run.seek(start);
  return false;
}

Run run_continuing(const trace::Trace& source, int64_t position) {
  scenario::Scenario played = source.header().scenario;
  played.steps.clear();
  Run run(std::move(played));
  for (int64_t index = 0; index <= position; ++index) {
    if (source.kind_at(index) != trace::EventKind::kIntervened) continue;
    const trace::Event event = source.event(index);
    const std::optional<scenario::Intervention> fault = trace::fault_of(event);
    if (!fault || !event.data.error.empty()) continue;
    // A fault without an effect has an event in the source, but none here.
    run.seek(index - 1 - failed_faults_before(source, index));
    static_cast<void>(run.inject(*fault, event.time_us));
  }
  run.seek(position - failed_faults_before(source, position + 1));
  run.forget_undo();
  return run;
}

FaultScript fault_script_of(const Run& played, std::span<const int64_t> left_out) {
  const trace::Trace& run = played.trace();
  const std::vector<scenario::TimedFault>& timed = played.fault_ends().faults();
  FaultScript script;
  TimeUs last_us = 0;
  for (int64_t index = 0; index < run.size(); ++index) {
    if (run.kind_at(index) != trace::EventKind::kIntervened) continue;
    if (std::find(left_out.begin(), left_out.end(), index) != left_out.end()) continue;
    const trace::Event event = run.event(index);
    std::optional<scenario::Intervention> fault = trace::fault_of(event);
    const auto ends_here = [&](const scenario::TimedFault& one) { return one.end_event == index; };
    if (!fault || std::any_of(timed.begin(), timed.end(), ends_here)) continue;
    for (const scenario::TimedFault& one : timed) {
      if (one.event == index) fault->lasts_us = one.lasts_us;
    }
    if (fault->action == scenario::Action::kAddClient) {
      if (event.data.error.empty()) script.added.emplace_back(fault->target, event.time_us);
    } else if (!script.steps.empty() && event.time_us <= last_us &&
               script.steps.back().actions.front().lasts_us == fault->lasts_us) {
      script.steps.back().actions.push_back(*fault);
    } else {
      scenario::Step& step = script.steps.emplace_back();
      const bool ends_fault = fault->action == scenario::Action::kHeal || fault->action == scenario::Action::kLetGo;
      const TimeUs from_us = ends_fault ? last_us : anchor_to_work(run, event, last_us, step);
      // A step runs before the other events of its microsecond, unless one of them triggers it.
      last_us = event.time_us + (from_us < event.time_us && !run.ends_moment(index - 1) ? 1 : 0);
      step.after_us = std::max<TimeUs>(0, last_us - from_us);
      step.actions = {*fault};
    }
  }
  const std::vector<scenario::Step>& own = played.scenario().steps;
  const auto next =
      script.steps.insert(script.steps.end(), own.end() - static_cast<ptrdiff_t>(played.steps_left()), own.end());
  if (const std::optional<TimeUs> due_us = played.step_due())
    *next = {.after_us = std::max<TimeUs>(0, *due_us - last_us), .actions = next->actions};
  return script;
}

}  // namespace lockstep::play
