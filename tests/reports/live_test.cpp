// The reports that a real server can be brought to, told by real processes on real servers. README.md says which, and
// why the others cannot.
#include "reports/reports.h"

#if LOCKSTEP_WITH_LIVE

#include <unistd.h>

#include <algorithm>
#include <cstring>
#include <iterator>
#include <map>
#include <optional>

#include "chaos/holdings.h"
#include "live/run/live_run.h"
#include "support/built_files.h"
#include "trace/conditions.h"
#include "trace/formats/text.h"

using namespace lockstep;

namespace {

using nlohmann::json;
using Conditions = std::vector<scenario::Condition>;

json reports_json(const std::string& name) {
  return json::parse(scenario::read_file(kept_file("reports", name)).value());
}

scenario::Scenario parsed_scenario(const json& source, const std::string& name) {
  auto read = scenario::scenario_from_json(source, name, "");
  if (!read) FAIL(scenario::describe(read.problems().front()));
  return std::move(read.value());
}

/// The report's scenario with its entry in live_scripts.json applied. Clients start at once, and sessions last 20 ticks,
/// the longest that a server grants, unless the entry says otherwise.
json live_source(const std::string& file, const json& script) {
  json source = reports_json(file);
  source.update({{"tick_ms", 500}, {"time_max_ms", 60'000}});
  for (json& client : source["clients"]) client.update({{"start_ms", 0}, {"session_timeout_ms", 10'000}});
  const json changes = script.value("changes", json::object());
  for (const auto& [pointer, value] : changes.items()) source[json::json_pointer(pointer)] = value;
  if (script.contains("steps")) source["steps"] = script["steps"];
  return source;
}

Conditions conditions_in(json source, const json& conditions) {
  source["steps"] = json::array({{{"when", conditions}, {"do", json::array({"heal all"})}}});
  return parsed_scenario(source, "live_scripts").steps.front().when;
}

struct LiveOutcome {
  std::string ending;  ///< the conditions that held first, "harmed" or "safe", or else "undecided"
  trace::Trace trace;
};

LiveOutcome play_until_decided(json source, const json& script, const char* own_steps) {
  for (const json& step : script.value(own_steps, json::array())) source["steps"].push_back(step);
  const scenario::Scenario scenario = parsed_scenario(source, "live_scripts");
  std::map<std::string, Conditions> endings;
  for (const char* name : {"harmed", "safe"}) endings[name] = conditions_in(source, script.at(name));
  std::optional<std::string> ending;
  auto awaited_input = script.value("after_input", std::vector<std::string>());
  live::LiveOptions options{.program = built::kBinary};
  options.on_event = [&](const trace::Trace& trace, int64_t index) {
    const trace::Event event = trace.event(index);
    if (event.kind == trace::EventKind::kInput && awaited_input == std::vector{event.lane, event.data.what}) {
      awaited_input.clear();
    }
    if (ending || !awaited_input.empty()) return;
    const trace::Snapshot now = trace.snapshot(index);
    const auto holds = [&](const scenario::Condition& one) { return trace::holds(one, now, scenario.lock_path); };
    for (const auto& [name, conditions] : endings) {
      if (!ending && std::all_of(conditions.begin(), conditions.end(), holds)) ending = name;
    }
  };
  live::LiveRun run(scenario, options);
  for (run.start(); !ending && !run.finished(); usleep(5000)) run.poll();
  run.stop();
  run.poll();
  for (const scenario::Problem& problem : run.problems()) FAIL(scenario::describe(problem));
  return {ending.value_or("undecided"), run.trace()};
}

std::string told(const trace::Trace& trace) {
  std::string text;
  for (int64_t i = 0; i < trace.size(); ++i) {
    text += trace::time_text(trace.time_at(i)) + "  " + trace::sentence(trace.event(i), trace::Language::kEn) + "\n";
  }
  return text;
}

const Mistake& report_of(const char* file) {
  return *std::find_if(std::begin(kReports), std::end(kReports),
                       [&](const Mistake& report) { return std::strcmp(report.file, file) == 0; });
}

/// One run with the bug and one without. Both stop at the same conditions, so the second shows that these tell them apart.
void check_live(const char* file) {
  CAPTURE(file);
  const Mistake& report = report_of(file);
  const json script = reports_json("live_scripts").at(file);
  json source = live_source(file, script);
  {
    const LiveOutcome wrong = play_until_decided(source, script, "buggy_steps");
    INFO(told(wrong.trace));
    REQUIRE(wrong.ending == "harmed");
    CHECK(is_harmed(wrong.trace, report.harm));
  }
  for (const json& change : json::parse(report.repair)) {
    source[json::json_pointer(change.at(0).get<std::string>())] = change.at(1);
  }
  const LiveOutcome right = play_until_decided(source, script, "repaired_steps");
  INFO(told(right.trace));
  REQUIRE(right.ending == "safe");
  for (const Harm harm : {report.harm, Harm::kNeverServed, Harm::kNeverTold}) CHECK_FALSE(is_harmed(right.trace, harm));
}

/// No server keeps the node of a client that has died. C can lock only after the script's last step.
void check_no_orphan(const char* file) {
  CAPTURE(file);
  const scenario::Scenario scenario = parsed_scenario(live_source(file, reports_json("live_scripts").at(file)), file);
  std::vector<chaos::Holdings> servers;
  live::LiveOptions options{.program = built::kBinary};
  options.on_played = [&](const std::vector<std::string>& addresses) {
    for (const std::string& address : addresses) servers.push_back(chaos::holdings_of(address, scenario.lock_path));
  };
  const auto trace = live::play_live(scenario, options);
  if (!trace) FAIL(scenario::describe(trace.problems().front()));
  INFO(told(trace.value()));
  for (const char* id : {"B", "C"}) CHECK(trace.value().last().clients.at(id).belief == trace::Belief::kReleased);
  CHECK(servers.size() == scenario.servers.size());
  for (const chaos::Holdings& server : servers) {
    CHECK(server.trouble.empty());
    CHECK(server.nodes.empty());
  }
}

}  // namespace

TEST_CASE("on a real server: a lost reply to a create") { check_live("curator-45"); }
TEST_CASE("on a real server: an interrupt before the reply to a create") { check_live("curator-79"); }
TEST_CASE("on a real server: a delete that is cut short") { check_live("curator-205"); }
TEST_CASE("on a real server: a node of the session before", "[slow]") {
  check_live("curator-498");
  check_live("curator-696");
}
TEST_CASE("on a real server: an election without its parent") { check_live("curator-724"); }
TEST_CASE("on a real server: a create that waits out the end of its session") { check_live("helix-641"); }
TEST_CASE("on a real server: a waiter whose session ends") { check_live("twitter-commons-20"); }
TEST_CASE("on a real server: a callback that waits") { check_live("curator-495"); }
TEST_CASE("on a real server: work that begins before it leads") { check_live("curator-537"); }
TEST_CASE("on a real server: a plan from somebody who led") { check_live("kafka-6082"); }
TEST_CASE("on a real server: a resource that wants the very token") { check_live("nanoca-32"); }
TEST_CASE("on a real server: a counter that begins again") { check_live("redisson-6510"); }
TEST_CASE("on a real server: a release from another thread") { check_live("release-from-other-thread"); }
TEST_CASE("on a real server: a restarted client and its old node", "[slow]") { check_live("restart-adopts-old-node"); }
TEST_CASE("on a real server: retries that run out", "[slow]") { check_live("retries-run-out"); }
TEST_CASE("on a real server: a standby that leaves", "[slow]") { check_live("standby-leaves-election"); }
TEST_CASE("on real servers: a plan from a server that is behind", "[slow]") { check_live("helix-1118"); }
TEST_CASE("on real servers: a partition, and two leaders", "[slow]") { check_live("curator-444"); }
TEST_CASE("on real servers: no ephemeral outlives its session when a follower was away, or a leader deposed",
          "[slow]") {
  check_no_orphan("zookeeper-2355");
  check_no_orphan("zookeeper-4837");
}

#endif
