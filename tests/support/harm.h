// A scenario that does its harm with one mistake switched on, and none with the right recipe.
#pragma once

#include <algorithm>
#include <cstdint>
#include <set>
#include <string>
#include <utility>

#include "play/run.h"
#include "support/catch.h"
#include "support/scenario_file.h"
#include "trace/facts.h"
#include "trace/summary/judge.h"
#include "trace/trace.h"

namespace lockstep {

enum class Harm : uint8_t {
  kTwoHolders,     ///< two clients believe at the same time that they hold the lock
  kStaleAccepted,  ///< the resource takes a write from a client that does not hold the lock
  kNeverServed,    ///< the last client is never served, though nobody works any more
  kTwoAtWork,      ///< two clients work at the same time, whatever they believe
  kGivesUp,        ///< the last client gives up with an error, though nothing is wrong
  kLosesLock,      ///< the last client loses the lock, though nothing is wrong
  kOverwritten,    ///< what the last client has published is replaced by what somebody had in hand before
  kNeverTold,      ///< at the end a client still believes that it holds a lock which it does not hold
  kNobodyLeads,    ///< at the end no client thinks that it leads
};

struct Mistake {
  const char* file;
  Harm harm;
  const char* repair;  ///< [pointer, value] each: what the scenario says with the right recipe
};

/// tests/FOLDER/FILE.json with the repair put in.
inline scenario::Scenario repaired(const std::string& folder, const Mistake& mistake) {
  nlohmann::json json = nlohmann::json::parse(scenario::read_file(kept_file(folder, mistake.file)).value());
  for (const auto& change : nlohmann::json::parse(mistake.repair)) {
    json[nlohmann::json::json_pointer(change.at(0).get<std::string>())] = change.at(1);
  }
  auto read = scenario::scenario_from_json(json, mistake.file, "");
  if (!read) FAIL(scenario::describe(read.problems().front()));
  return std::move(read.value());
}

inline bool is_harmed(const trace::Trace& trace, Harm harm) {
  const trace::Snapshot& last = trace.last();
  const auto belief_of_last = [&] { return last.clients.at(trace.header().scenario.clients.back().id).belief; };
  switch (harm) {
    case Harm::kTwoHolders: return last.counters.believers_max > 1;
    case Harm::kStaleAccepted: return last.counters.stale_writes_accepted > 0;
    case Harm::kNeverServed:
      return belief_of_last() == trace::Belief::kWaiting && trace::facts_of(last, trace.lock_path()).workers == 0;
    case Harm::kTwoAtWork:
      for (int64_t i = 0; i < trace.size(); ++i) {
        if (trace::facts_of(trace.snapshot(i), trace.lock_path()).workers > 1) return true;
      }
      return false;
    case Harm::kGivesUp: return belief_of_last() == trace::Belief::kFailed;
    case Harm::kLosesLock: return belief_of_last() == trace::Belief::kLost;
    case Harm::kOverwritten: {
      const auto& options = std::get<recipes::ShardWorkerOptions>(trace.header().scenario.clients.back().options);
      return last.znodes.at(trace.lock_path()).data != options.changes.back();
    }
    case Harm::kNobodyLeads: return last.counters.believers == 0;
    case Harm::kNeverTold: return trace::facts_of(last, trace.lock_path()).dangerous > 0;
  }
  return false;
}

/// A kind of finding, and whether it lasts to the end of its run.
using Reported = std::set<std::pair<trace::HarmKind, bool>>;

/// The judge's violations or, if it finds none, the risks that remain at the end.
inline Reported reported_in(const trace::Trace& run) {
  const trace::Judge judge = trace::judge(run);
  Reported found;
  for (const trace::Harm& harm : judge.harms()) found.emplace(harm.kind, harm.lasts_at(run.size() - 1));
  if (!found.empty()) return found;
  for (const trace::Harm& risk : judge.risks()) {
    if (risk.lasts_at(run.size() - 1)) found.emplace(risk.kind, true);
  }
  return found;
}

/// The judge reports something with the mistake that it does not report without it.
inline void check_reported(const std::string& folder, const Mistake& mistake) {
  const Reported with = reported_in(play::play_to_end(kept_scenario(folder, mistake.file)));
  const Reported without = reported_in(play::play_to_end(repaired(folder, mistake)));
  CHECK_FALSE(std::includes(without.begin(), without.end(), with.begin(), with.end()));
}

/// Plays it both ways.
inline void check_mistake(const std::string& folder, const Mistake& mistake) {
  CAPTURE(mistake.file);
  CHECK(is_harmed(play::play_to_end(kept_scenario(folder, mistake.file)), mistake.harm));
  const trace::Trace right = play::play_to_end(repaired(folder, mistake));
  for (const Harm harm : {mistake.harm, Harm::kStaleAccepted, Harm::kNeverServed, Harm::kNeverTold}) {
    CHECK_FALSE(is_harmed(right, harm));
  }
  check_reported(folder, mistake);
}

}  // namespace lockstep
