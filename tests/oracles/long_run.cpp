#include "oracles/long_run.h"

#include <stdexcept>

#include "oracles/clients.h"
#include "play/run.h"
#include "scenario/reading.h"

namespace lockstep::oracles {
namespace {

constexpr TimeUs kQuiet = 60 * kSecond;  // longer than every job, lease and timeout of the generator
constexpr TimeUs kFirstLimit = 90 * kSecond;
constexpr TimeUs kLastLimit = 1000 * kSecond;  // All finite work fits in, so what goes on here is a livelock.

bool is_progress(const trace::Trace& run, const trace::Event& event) {
  using Kind = trace::EventKind;
  const auto works_for_ever = [&](const std::string& client) {
    return options_as<recipes::ShardWorkerOptions>(spec_in(run, client)) != nullptr;
  };
  switch (event.kind) {
    case Kind::kIntervened:
    case Kind::kStarted:
    case Kind::kAcquired:
    case Kind::kLost:
    case Kind::kReleased:
    case Kind::kCancelled:
    case Kind::kFailed:
    case Kind::kAdopted:
    case Kind::kTaskChanged:
    case Kind::kResourceRead: return true;
    case Kind::kTimedOut: {
      const auto* queue = options_as<recipes::FairLockOptions>(spec_in(run, event.lane));
      return queue == nullptr || !queue->retry_after_timeout || queue->caller.ignore_failed_acquire;
    }
    case Kind::kWriteAccepted:
    case Kind::kWriteRefused: return !works_for_ever(event.data.peer);
    case Kind::kDeadline:
      return (event.data.what == "work done" || event.data.what == "work stopped") && !works_for_ever(event.lane);
    case Kind::kInput: return event.data.what == "accepted" && !works_for_ever(event.lane);
    default: return false;
  }
}

TimeUs last_progress_of(const trace::Trace& run) {
  for (int64_t index = run.size() - 1; index >= 0; --index) {
    if (is_progress(run, run.event(index))) return run.time_at(index);
  }
  return 0;
}

}  // namespace

LongRun play_long(Json scenario) {
  auto read = scenario::scenario_from_json(scenario, "generated", "");
  if (!read) throw std::invalid_argument(scenario::describe(read.problems().front()));
  scenario::Scenario& played = read.value();
  played.time_max_us = kFirstLimit;
  for (const scenario::Step& step : played.steps) played.time_max_us += step.after_us;
  for (;; played.time_max_us *= 2) {
    trace::Ending ending;
    LongRun run = {.scenario = {}, .trace = play::play_to_end(played, &ending)};
    run.last_progress_us = last_progress_of(run.trace);
    run.is_cut_off = ending.kind == trace::EndKind::kTimeUp;
    const bool is_quiet = !run.is_cut_off || run.last_progress_us + kQuiet <= played.time_max_us;
    if (!is_quiet && played.time_max_us < kLastLimit) continue;
    scenario["time_max_ms"] = played.time_max_us / kMillisecond;
    run.scenario = std::move(scenario);
    return run;
  }
}

Json without_steps_after(const LongRun& run, int64_t event) {
  int64_t actions = 0;
  for (int64_t index = 0; index <= event; ++index) {
    if (run.trace.kind_at(index) == trace::EventKind::kIntervened) ++actions;
  }
  Json shorter = run.scenario;
  shorter["steps"] = Json::array();
  while (actions > 0) {
    const Json& step = run.scenario.at("steps").at(shorter["steps"].size());
    actions -= std::ssize(step.at("do"));
    shorter["steps"].push_back(step);
  }
  return shorter;
}

Json with_releases(const LongRun& run, const std::vector<std::string>& clients) {
  TimeUs last_step_us = 0;
  for (int64_t index = 0; index < run.trace.size(); ++index) {
    if (run.trace.kind_at(index) == trace::EventKind::kIntervened) last_step_us = run.trace.time_at(index);
  }
  Json step = {{"after_ms", (run.last_progress_us + kQuiet - last_step_us) / kMillisecond}};
  for (const std::string& client : clients) step["do"].push_back("release " + client);
  Json longer = without_steps_after(run, run.trace.size() - 1);
  longer["steps"].push_back(step);
  return longer;
}

std::vector<scenario::Intervention> actions_in(const trace::Trace& run) {
  std::vector<scenario::Intervention> actions;
  for (int64_t index = 0; index < run.size(); ++index) {
    if (run.kind_at(index) != trace::EventKind::kIntervened) continue;
    const trace::EventData data = run.event(index).data;
    if (data.error.empty()) actions.push_back(scenario::intervention_named(data.what).value());
  }
  return actions;
}

}  // namespace lockstep::oracles
