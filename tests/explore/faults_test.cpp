// Server faults, partitions and leases are explored; whatever is not modeled is refused by name.
#include <fstream>

#include "explore/coverage.h"
#include "explore/verdict.h"
#include "explore/worlds_of.h"
#include "play/counterexample/story.h"

namespace lockstep {
namespace {

scenario::Scenario parse_case(const nlohmann::json& text) {
  const auto parsed = scenario::scenario_from_json(text, "test", "");
  if (!parsed) FAIL(scenario::describe(parsed.problems().front()));
  return parsed.value();
}

scenario::Scenario read_case(const std::string& name) {
  return parse_case(
      nlohmann::json::parse(std::ifstream(scenario::data_folder() + "/tests/explore/cases/" + name + ".json")));
}

/// Two identical clients, A and B, and servers zk1, zk2, ...
scenario::Scenario on_servers(int servers, const char* faults, const char* client = "{}") {
  nlohmann::json text = {{"faults", nlohmann::json::parse(faults)}, {"resource", {{"tasks", {"t"}}}}};
  for (int i = 1; i <= servers; ++i) text["servers"].push_back("zk" + std::to_string(i));
  for (const char* id : {"A", "B"}) text["clients"].emplace_back(nlohmann::json::parse(client))["id"] = id;
  return parse_case(text);
}

/// The names of the violated properties. Each counterexample must replay.
std::string violations(const scenario::Scenario& scenario) {
  REQUIRE(explore::can_explore(scenario));
  explore::Search search(scenario);
  finish(search);
  std::string names;
  for (const explore::Finding& finding : search.findings()) {
    if (finding.holds()) continue;
    names.append(names.empty() ? "" : " ").append(name_of(finding.property));
    INFO(told(search, finding));
    CHECK(play::replay(scenario, finding.story).faithful);
  }
  return names;
}

/// The line that says that no client waits forever.
std::string progress_verdict(const scenario::Scenario& scenario) {
  return explore::verdict_line({.property = explore::Property::kNobodyStuck}, scenario, i18n::Language::kEn);
}

}  // namespace

TEST_CASE("the correct lock survives a partition and the crash of one server in three") {
  CHECK(violations(read_case("one-of-three-crashes")).empty());
  CHECK(violations(read_case("partition-ends")).empty());
  CHECK(violations(on_servers(3, R"({"crash zk3": 1, "partition A": 1})")).empty());
  CHECK(violations(on_servers(1, R"({"partition zk1": 1})")).empty());
}

TEST_CASE("clients wait forever exactly when no quorum is left") {
  CHECK(violations(read_case("server-crash-and-pause")) == "nobody_stuck");
  const char* two_crash = R"({"crash zk1": 1, "crash zk2": 1})";
  CHECK(violations(on_servers(3, two_crash)) == "nobody_stuck");
  CHECK(violations(on_servers(4, two_crash)) == "nobody_stuck");
  CHECK(violations(on_servers(5, two_crash)).empty());
  scenario::Scenario with_observer = on_servers(4, two_crash);
  with_observer.servers.front().observer = true;
  CHECK(violations(with_observer).empty());
}

TEST_CASE("a crash that leaves a quorum still breaks clients that mishandle a disconnect") {
  for (const char* crash : {R"({"crash zk1": 1})", R"({"crash zk3": 1})"}) {
    CHECK(violations(on_servers(3, crash, R"({"options": {"lost_create_reply": "create_again"}})")) == "nobody_stuck");
    CHECK(violations(on_servers(3, crash, R"({"options": {"lost_delete_reply": "take_for_done"}})")) == "nobody_stuck");
  }
}

TEST_CASE("a held link or a paused server can expire a session") {
  for (const char* fault : {R"({"hold A>zk1": 1})", R"({"pause zk1": 1})"}) {
    CHECK(
        violations(on_servers(1, fault, R"({"options": {"ignore_session_events": true}})")).starts_with("one_holder"));
    CHECK(violations(on_servers(1, fault)).empty());
  }
}

TEST_CASE("a task is billed twice if its lease expires during a pause") {
  scenario::Scenario workers = on_servers(1, R"({"pause": 1})", R"({"recipe": "task_worker"})");
  CHECK(violations(workers) == "billed_once");
  workers.resource.bills_keys_once = true;
  CHECK(violations(workers).empty());
}

TEST_CASE("a client that stalls before it reads the database's reply writes twice") {
  const char* resends = R"({"job": {"writes": [1], "resend_ms": 500}})";
  // The second copy can still be in flight when the reply to the first lets the client release.
  CHECK(violations(on_servers(1, R"({"hang": 1})", resends)) == "no_double_write written_once");
}

TEST_CASE("a change of the children during a cut is reported after the reconnect") {
  for (const char* faults : {R"({"cut zk1>A": 1})", R"({"hold zk1>A": 1})", R"({"cut": 1})"}) {
    CAPTURE(faults);
    CHECK(violations(on_servers(1, faults, R"({"options": {"watch": "children"}})")).empty());
  }
}

TEST_CASE("faults that are not modeled are refused by name") {
  for (const char* fault :
       {"pause zk1", "cut zk1-zk2", "cut A-zk2", "hold A>zk1", "partition zk3,A", "add C", "deliver A>db", "promote"}) {
    const i18n::Text refusal =
        explore::refusal_of(on_servers(3, nlohmann::json{{fault, 1}}.dump().c_str())).value_or(i18n::Text{});
    CHECK_THAT(refusal.en, Catch::Matchers::Contains(fault));
    CHECK_THAT(refusal.zh, Catch::Matchers::Contains(fault));
  }
}

TEST_CASE("promoting a replica is a recovery once its master has crashed") {
  scenario::Scenario failover = read_case("promotion-counts-as-fault");
  CHECK(violations(failover).empty());
  CHECK_THAT(progress_verdict(failover), Catch::Matchers::Contains("a replica replaces a crashed master"));
  std::string assumptions;
  for (const explore::Abstraction& one : explore::abstractions_of(failover)) assumptions += one.text.en + one.text.zh;
  CHECK_THAT(assumptions, Catch::Matchers::Contains("cut r1>A") && !Catch::Matchers::Contains("zk1"));

  failover.faults = {{.action = scenario::Action::kCrash, .target = "r1"}};
  CHECK(violations(failover) == "nobody_stuck");
  failover.faults = {{.action = scenario::Action::kCrash, .target = "r2"}, {.action = scenario::Action::kPromote}};
  CHECK(violations(failover) == "nobody_stuck");
}

TEST_CASE("a verdict says that a cut loses no request, if a client would mishandle the loss") {
  scenario::Scenario forgetful = read_case("cut-never-loses-delete");
  const auto names_assumption = Catch::Matchers::Contains("a request sent during a cut still arrives");
  CHECK(violations(forgetful).empty());
  CHECK_THAT(progress_verdict(forgetful), names_assumption);
  CHECK_THAT(progress_verdict(on_servers(1, R"({"cut": 1})")), !names_assumption);

  // This is how the assumption says to lift it.
  forgetful.faults = on_servers(1, R"({"crash zk1": 1, "restart zk1": 1})").faults;
  CHECK(violations(forgetful) == "nobody_stuck");
}

TEST_CASE("a scripted fault is either not allowed or not modeled") {
  using scenario::Action;
  scenario::Scenario scripted = read_case("warning-names-refused-fault");
  scripted.steps.push_back({.actions = {{Action::kCrash, "zk2", {}},
                                        {Action::kRestart, "zk2", {}},
                                        {Action::kAddClient, "C", {}},
                                        {Action::kPause, "A", {}},
                                        {Action::kResume, "A", {}},
                                        {Action::kRelease, "A", {}},
                                        {Action::kHeal, "all", {}}}});
  const explore::UntriedSteps untried = explore::untried_steps(scripted);
  CHECK(untried.not_allowed == "crash zk2, restart zk2");
  CHECK(untried.not_modeled == "add C, partition zk1,A");
}

TEST_CASE("an example that the scenario's timing rules out gives way to one that replays") {
  for (const char* name : {"unconfirmed-adopted-node", "unconfirmed-server-pause"}) {
    const scenario::Scenario timed = read_case(name);
    explore::Search search(timed);
    finish(search);
    const auto unconfirmed = [&](const std::vector<explore::Finding>& findings) {
      return std::count_if(findings.begin(), findings.end(), [&](const explore::Finding& finding) {
        return finding.found && !play::replay(timed, finding.story).faithful;
      });
    };
    CAPTURE(name);
    CHECK(unconfirmed(search.findings()) == 1);
    CHECK(unconfirmed(play::playable_findings(search, timed)) == 0);
  }
}

TEST_CASE("paths that look like generated node names are explored as they are") {
  for (const char* path : {"/order-0000000099/lock", "/a_c_b", "/_c_00000000-0000-0000-0000-000000000000"}) {
    scenario::Scenario odd = on_servers(1, "{}");
    odd.lock_path = path;
    CHECK(violations(odd).empty());
  }
}

TEST_CASE("a state with too many zxids ends the search as incomplete") {
  for (const int depth : {58, 70}) {
    scenario::Scenario deep = on_servers(1, "{}");
    for (int i = 0; i <= depth; ++i) deep.lock_path += "/x";
    explore::Search search(deep);
    while (search.advance(1000)) continue;
    CHECK(search.ran_out_of_ranks());
    CHECK_FALSE(search.is_complete());
  }
}

TEST_CASE("enough identical clients are kept to exceed a semaphore's permits") {
  const auto text = nlohmann::json::parse(
      R"({"lock_data": "3", "clients": [{"ids": {"prefix": "C", "count": 9}, "recipe": "semaphore"}]})");
  CHECK(explore::scope_of(parse_case(text)).scenario.clients.size() == 4);
}

}  // namespace lockstep
