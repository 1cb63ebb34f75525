#include "chaos/chaos.h"

#include <cstdlib>
#include <fstream>
#include <iostream>
#include <sstream>

#include "chaos/holdings.h"
#include "chaos/storm.h"
#include "live/run/live_run.h"
#include "live/zookeeper/txnlog.h"
#include "live/system/monotonic.h"
#include "trace/formats/text.h"
#include "trace/json.h"

namespace lockstep::chaos {
namespace {

constexpr uint64_t kSeedsWithoutVerdictMax = 2;

/// A storm as it was played for real, and what did not hold.
struct Played {
  trace::Trace trace;
  std::vector<Violation> violations;
  bool diverged = false;
};

scenario::Result<Played> play(const scenario::Scenario& scenario, const std::string& program) {
  std::vector<Holdings> servers;
  live::LiveOptions live{.program = program};
  live.on_played = [&](const std::vector<std::string>& addresses) {
    for (const std::string& address : addresses) servers.push_back(holdings_of(address, scenario.lock_path));
  };
  auto trace = live::play_live(scenario, live);
  if (!trace) return trace.problems();
  Played played{.trace = std::move(trace.value())};
  played.violations = judge(played.trace, scenario.resource.rule);
  for (Violation& violation : judge(servers, played.trace)) played.violations.push_back(std::move(violation));
  played.diverged = minority_diverged(servers, played.trace);
  return played;
}

/// Leaves the recording beside the program, and says where.
std::string keep(const trace::Trace& trace, uint64_t seed, const std::string& program) {
  const std::string path = program.substr(0, program.rfind('/') + 1) + "chaos-" + std::to_string(seed) + ".jsonl";
  std::ofstream file(path, std::ios::binary);
  trace::write_json_lines(trace, file);
  return path;
}

std::string told(const Played& played, uint64_t seed, const std::string& program) {
  std::string text;
  for (const Violation& violation : played.violations) text += told(violation, played.trace);
  return text + "to look at it:  " + program + " open " + keep(played.trace, seed, program) +
         "\nonce more:      tests/chaos/run --seed " + std::to_string(seed) + "\n";
}

std::string summary(const Played& played) {
  const trace::Snapshot& last = played.trace.last();
  const trace::Counters& counts = last.counters;
  std::ostringstream text;
  text << trace::time_text(last.time_us) << ", " << last.clients.size() << " clients, " << counts.grants << " grants, "
       << counts.sessions_expired << " sessions expired, " << counts.stale_writes_refused << " stale writes refused, "
       << counts.stale_writes_accepted << " accepted: " << (played.violations.empty() ? "all held" : "FAILED");
  return text.str();
}

/// Plays one storm, and puts into the verdict what came of it. False: that ends it all.
bool add_storm(const StormOptions& options, const ChaosOptions& chaos, Verdict& verdict) {
  const bool checked = options.rule != scenario::RegisterRule::kNone;
  const auto tell = [&](const std::string& what) {
    if (!chaos.progress) return;
    std::cerr << "storm " << options.seed << (checked ? "" : ", without the check") << ": " << what << std::endl;
  };
  const auto played = play(storm(options), chaos.program);
  if (!played) {
    const scenario::Problem& problem = played.problems().front();
    tell(problem.message);
    if (problem.message.starts_with(live::kLostCommitted)) return true;  // Nothing can be said of its clients then.
    if (problem.message == live::kInterrupted) verdict.signal = std::atoi(problem.file.c_str());
    verdict.text = "storm " + std::to_string(options.seed) + ": " + scenario::describe(problem) + "\n";
    return false;
  }
  if (played.value().diverged) {
    tell("no verdict, because one server's tree differs from the others'");
    return true;
  }
  ++verdict.storms;
  tell(summary(played.value()));
  if (played.value().violations.empty()) return true;
  verdict.text = told(played.value(), options.seed, chaos.program);
  return false;
}

}  // namespace

Verdict chaos(const ChaosOptions& options) {
  Verdict verdict;
  const TimeUs until = live::monotonic_us() + options.time_us;
  for (uint64_t seed = options.seed; verdict.storms == 0 || live::monotonic_us() < until; ++seed) {
    if (verdict.storms == 0 && seed - options.seed == kSeedsWithoutVerdictMax) {
      verdict.text = "no run of the first " + std::to_string(kSeedsWithoutVerdictMax) + " seeds got a verdict\n";
      return verdict;
    }
    for (const auto rule : {scenario::RegisterRule::kGreaterOrEqual, scenario::RegisterRule::kNone}) {
      if (!add_storm({.seed = seed, .rule = rule}, options, verdict)) return verdict;
    }
  }
  verdict.held = true;
  return verdict;
}

}  // namespace lockstep::chaos
