// What `play --brief` says about releases, timeouts, jobs, writes and operators.
#include <algorithm>
#include <nlohmann/json.hpp>
#include <sstream>
#include <string>
#include <vector>

#include "migration/server_name.h"
#include "play/run.h"
#include "scenario/reading.h"
#include "support/catch.h"
#include "support/scenario_file.h"
#include "trace/formats/text.h"
#include "trace/json.h"
#include "trace/summary/summary.h"
#include "trace/summary/summary_text.h"

using namespace lockstep;

namespace {

using nlohmann::json;
using trace::EventKind;

json case_named(const std::string& name) {
  return json::parse(scenario::read_file(kept_file("summary/cases", name)).value());
}

scenario::Scenario scenario_from(const json& source) {
  const auto read = scenario::scenario_from_json(source, "test", "");
  if (!read) FAIL(scenario::describe(read.problems().front()));
  return read.value();
}

/// A simulated run and its text.
class Report {
 public:
  explicit Report(const json& source) : run_(play::play_to_end(scenario_from(source))) {
    std::ostringstream brief;
    trace::write_key_events(run_, trace::Language::kEn, brief);
    trace::write_summary(run_, "", trace::Language::kEn, brief);
    brief_ = brief.str();
    std::ostringstream full;
    trace::write_text(run_, trace::Language::kEn, full);
    full_ = full.str();
  }

  const trace::Trace& run() const { return run_; }
  const std::string& brief() const { return brief_; }
  bool says(const std::string& text) const { return brief_.contains(text); }
  bool logs(const std::string& text) const { return full_.contains(text); }
  trace::Incidents incidents() const { return trace::summarize(run_).incidents; }

  std::vector<trace::Event> events(const std::string& lane, EventKind kind) const {
    std::vector<trace::Event> found;
    for (int64_t i = 0; i < run_.size(); ++i) {
      if (run_.kind_at(i) == kind && run_.lane_at(i) == lane) found.push_back(run_.event(i));
    }
    return found;
  }

  /// Whether a znode or key of this client remains at the end.
  bool has_leftover(const std::string& client) const {
    const trace::Snapshot& end = run_.last();
    const auto owns_node = [&](const auto& node) { return node.second.owner.starts_with(client + "#"); };
    const auto owns_key = [&](const auto& key) { return key.second.owner == client; };
    return std::any_of(end.znodes.begin(), end.znodes.end(), owns_node) ||
           std::any_of(end.keys.begin(), end.keys.end(), owns_key);
  }

 private:
  trace::Trace run_;
  std::string brief_;
  std::string full_;
};

/// A holds the lock for three seconds, and B asks for it after half a second.
json contest(const std::string& recipe, const json& options_of_b = json::object()) {
  json source = {{"clients",
                  {{{"id", "A"}, {"recipe", recipe}, {"job", {{"work_ms", 3000}}}},
                   {{"id", "B"}, {"recipe", recipe}, {"start_ms", 500}, {"options", options_of_b}}}},
                 {"time_max_ms", 40000}};
  if (recipe == "semaphore") source["lock_data"] = "1";
  if (recipe == "redlock") source["servers"] = {"r1", "r2", "r3"};
  return source;
}

std::vector<std::string> lock_recipes() {
  return {"fair_lock", "zk_lock", "reentrant_mutex", "semaphore", "single_node_lock", "redis_lock", "redlock"};
}

/// The path of the node with which A holds the lock.
std::string node_of_a(const json& source) { return Report(source).events("A", EventKind::kAcquired).at(0).data.path; }

json operator_running(const std::vector<std::string>& commands) {
  return {{"id", "Op"}, {"recipe", "console"}, {"start_ms", 1000}, {"options", {{"commands", commands}}}};
}

}  // namespace

TEST_CASE("a release that Redis refuses is not a release") {
  json source = case_named("redis-release-refused");
  if (GENERATE(false, true)) {
    source["servers"] = {"r1", "r2", "r3"};
    for (json& client : source["clients"]) {
      client["recipe"] = "redlock";
      client["options"].erase("no_watchdog");
    }
  }
  const Report report(source);
  INFO(report.brief());
  CHECK(report.says("A had already lost the lock; nothing was released"));
  CHECK(!report.logs("has released"));
  CHECK(!report.logs("zk1"));
  CHECK(report.events("A", EventKind::kLost).size() == 1);
}

TEST_CASE("a release that Redis does not answer is unconfirmed") {
  json source = contest(GENERATE("redis_lock", "redlock"));
  source["steps"] = json::parse(R"([{"at_line": {"client": "A", "line": "release"}, "do": ["partition A"]}])");
  const Report report(source);
  INFO(report.brief());
  CHECK(report.says("A stops using the lock, but its release is not confirmed"));
  CHECK(report.events("A", EventKind::kReleased).empty());
  CHECK(report.events("B", EventKind::kReleased).size() == 1);
}

TEST_CASE("a release that finds its znode deleted is not a release, and the next round follows") {
  const std::string recipe = GENERATE("fair_lock", "semaphore", "single_node_lock");
  json source = contest(recipe);
  source["clients"][0]["options"] = {{"rounds", 2}};
  source["clients"].push_back(operator_running({"delete " + node_of_a(source)}));
  const Report report(source);
  INFO(report.brief());
  CHECK(report.says("Op deletes " + node_of_a(source) + ", which belongs to A"));
  CHECK(report.says("A had already lost the lock; nothing was released (NoNode)"));
  CHECK(report.events("A", EventKind::kAcquired).size() == 2);
  CHECK(report.events("A", EventKind::kReleased).size() == 1);
}

TEST_CASE("NoNode after a delete whose response was lost is a release") {
  json source = contest(GENERATE("fair_lock", "single_node_lock"));
  source["clients"][0]["session_timeout_ms"] = 20000;
  source["steps"] = json::parse(R"([{"at_line": {"client": "A", "line": "release"}, "do": ["cut zk1>A"]},
      {"when": [{"at": "/clients/A/connection", "is": "connecting"}], "do": ["heal zk1>A"]}])");
  const Report report(source);
  INFO(report.brief());
  CHECK(report.events("A", EventKind::kDisconnected).size() == 1);
  CHECK(report.events("A", EventKind::kReleased).size() == 1);
  CHECK(report.incidents().failed_releases.empty());
}

TEST_CASE("a client that ignores a failed release thinks it has released, and the run says otherwise") {
  const auto [recipe, options] = GENERATE(table<std::string, std::string>(
      {{"fair_lock", R"({"ignore_session_events": true})"},
       {"fair_lock", R"({"ignore_session_events": true, "lost_delete_reply": "take_for_done"})"},
       {"reentrant_mutex", R"({"count_after_loss": "keep"})"}}));
  json source = contest(recipe);
  source["clients"][0]["options"] = json::parse(options);
  source["steps"] = json::parse(R"([{"after_ms": 1000, "do": ["expire A"]}])");
  const Report report(source);
  INFO(report.brief());
  CHECK(report.events("A", EventKind::kReleased).empty());
  CHECK(report.incidents().failed_releases.size() == 1);
  CHECK(report.run().last().clients.at("A").belief == trace::Belief::kReleased);
}

TEST_CASE("the default Redis server keeps the name zk1 in files that use it") {
  json source = case_named("redis-release-refused");
  CHECK(scenario_from(source).servers.at(0).id == "r1");
  const json lesson = {{"scenario", source}, {"claims", {{{"at", "/servers/zk1/process"}}}}};
  CHECK(scenario_from(migration::with_server_name(lesson).at("scenario")).servers.at(0).id == "zk1");
  SECTION("in a step") { source["steps"] = json::parse(R"([{"after_ms": 1, "do": ["cut A-zk1"]}])"); }
  SECTION("or that have a client r1") { source["clients"][0]["id"] = "r1"; }
  CHECK(scenario_from(source).servers.at(0).id == "zk1");
}

TEST_CASE("a timeout during an outage is reported at the deadline, and the cleanup follows") {
  json source = case_named("timeout-during-outage");
  const Report report(source);
  INFO(report.brief());
  CHECK(report.says("2.500 s  A times out"));
  REQUIRE(report.incidents().late_cleanups.size() == 1);
  CHECK(report.run().time_at(*report.incidents().late_cleanups.begin()) > 21 * kSecond);
  source["clients"][1]["options"]["report_timeout"] = "after_cleanup";
  CHECK(Report(source).says("21.057 s  A times out"));
}

TEST_CASE("every lock reports a timeout once, at the deadline, whenever its link is cut") {
  const std::string recipe = GENERATE(from_range(lock_recipes()));
  for (int cut_ms = 500; cut_ms < 600; cut_ms += 4) {
    json source = contest(recipe, {{"acquire_timeout_ms", 300}});
    source["steps"] = {{{"after_ms", cut_ms}, {"do", {"partition B"}}}, {{"after_ms", 2000}, {"do", {"heal all"}}}};
    const Report report(source);
    INFO(recipe << " " << cut_ms << "\n" << report.brief());
    const std::vector<trace::Event> timeouts = report.events("B", EventKind::kTimedOut);
    REQUIRE(timeouts.size() == 1);
    CHECK(timeouts[0].time_us == 800 * kMillisecond);
    CHECK(report.events("B", EventKind::kAcquired).empty());
    CHECK(report.run().last().clients.at("B").belief == trace::Belief::kTimedOut);
    if (recipe != "zk_lock") CHECK(!report.has_leftover("B"));  // It does not look for a node whose reply was lost.
  }
}

TEST_CASE("try_once takes a free lock and does not wait for a held one") {
  const std::string recipe = GENERATE(from_range(lock_recipes()));
  json source = contest(recipe, {{"try_once", true}});
  if (recipe == "zk_lock") source["clients"][1]["options"]["queue_order"] = "number";
  const Report held(source);
  INFO(recipe << "\n" << held.brief());
  CHECK(held.says("B does not get the lock on its only attempt"));
  REQUIRE(held.events("B", EventKind::kTimedOut).size() == 1);
  CHECK(held.events("B", EventKind::kTimedOut)[0].time_us < 700 * kMillisecond);
  CHECK(!held.has_leftover("B"));
  source["clients"][1]["start_ms"] = 4000;
  CHECK(Report(source).events("B", EventKind::kReleased).size() == 1);
}

TEST_CASE("a timeout of 0 waits forever") { CHECK(Report(case_named("try-lock-zero")).says("B acquires the lock")); }

TEST_CASE("a mutex that is never released keeps the next client waiting") {
  const Report report(case_named("never-released"));
  INFO(report.brief());
  CHECK(report.says("B: since 0.100 s, behind node lock-0000000000 of client A"));
  CHECK(!report.says("has released"));
}

TEST_CASE("a leader's job is cancelled and starts over") {
  json source = case_named("leader-job-restarts");
  const int stop_ms = GENERATE(0, 300, 2000);
  source["clients"][0]["options"] = {{"stop_ms", stop_ms}};
  const Report report(source);
  INFO(report.brief());
  CHECK(report.says("its job is canceled"));
  const std::vector<trace::StoppedJob> jobs = report.incidents().stopped_jobs;
  REQUIRE(jobs.size() == 1);
  CHECK(jobs[0].stopped_us / (100 * kMillisecond) == 50);
  CHECK(jobs[0].restarted_us.value_or(0) / (100 * kMillisecond) == (stop_ms == 2000 ? 70 : 59));
  source["clients"][0]["options"] = {{"when_suspended", "carry_on"}};
  CHECK(!Report(source).says("cancel"));
}

TEST_CASE("a cancelled job finishes no work") {
  json source = contest(GENERATE("fair_lock", "reentrant_mutex", "semaphore", "single_node_lock", "leader_election"));
  source["steps"] = json::parse(R"([{"after_ms": 1000, "do": ["expire A"]}])");
  source["clients"][1]["job"] = {{"work_ms", 9000}};
  const Report report(source);
  INFO(report.brief());
  CHECK(report.says("A: canceled at"));
  CHECK(!report.logs("A finishes a unit of work"));
  CHECK(report.logs("B finishes a unit of work"));
}

TEST_CASE("a job that only pauses during a disconnect is not cancelled") {
  json source = contest(GENERATE("fair_lock", "reentrant_mutex", "single_node_lock"));
  source["clients"][0]["job"]["work_ms"] = GENERATE(1500, 9000);
  source["steps"] =
      json::parse(R"([{"after_ms": 1000, "do": ["crash zk1"]}, {"after_ms": 1000, "do": ["restart zk1"]}])");
  const Report report(source);
  INFO(report.brief());
  CHECK(report.events("A", EventKind::kSuspended).size() == 1);
  CHECK(report.incidents().stopped_jobs.empty());
}

TEST_CASE("a write that was answered is not said to be retried") {
  json source = contest("fair_lock");
  source["clients"][0]["job"] = {{"writes", {1, 2}}, {"resend_ms", 100}};
  const Report report(source);
  CHECK(report.logs("A ignores a timer"));
  CHECK(!report.logs("will retry"));
}

TEST_CASE("the summary names a lost update") {
  json source = case_named("readers-lose-update");
  const Report report(source);
  INFO(report.brief());
  CHECK(report.says("A: overwrites B's update"));
  CHECK(report.says("the value is 1 instead of 2"));
  SECTION("but none between writers") {
    for (json& client : source["clients"]) client.erase("options");
    CHECK(Report(source).says("Lost updates: none"));
  }
  SECTION("and none if the database adds") {
    for (json& client : source["clients"]) client["job"]["added_by"] = "resource";
    CHECK(Report(source).incidents().lost_updates.empty());
  }
}

TEST_CASE("the summary says that no write was ever accepted") {
  json source = case_named("claimed-without-claim");
  CHECK(Report(source).says("No write was ever accepted: 2 rejected; the rule \"claimed\" requires"));
  for (json& client : source["clients"]) client["job"]["claim_first"] = true;
  CHECK(!Report(source).says("No write"));
  source["steps"] = json::parse(R"([{"after_ms": 1, "do": ["cut A-db"]}])");
  source["time_max_ms"] = 5000;
  CHECK(Report(source).says("No write was ever accepted: none reached the database"));
}

TEST_CASE("an operator's commands are key events") {
  const Report deleted(case_named("operator-deletes-node"));
  INFO(deleted.brief());
  CHECK(deleted.says("Op runs \"delete /locks/sku-1/lock\": Ok"));
  CHECK(deleted.says("Op deletes /locks/sku-1/lock, which belongs to A"));
  CHECK(deleted.says("A deletes /locks/sku-1/lock, which belongs to B"));
  CHECK(deleted.says("A thinks it has released its own lock, but it removed B's"));

  const Report failed(case_named("delete-by-shown-name"));
  INFO(failed.brief());
  const std::string node = failed.events("A", EventKind::kAcquired).at(0).data.path;
  CHECK(failed.says("lock-0000000000\", which fails with NoNode; the node's full name is " + node));

  json source = contest("fair_lock");
  source["clients"].push_back(operator_running({"create /x"}));
  source["steps"] = json::parse(R"([{"at_line": {"client": "Op", "line": "1"}, "do": ["cut zk1>Op"]}])");
  CHECK(Report(source).says("Op runs \"create /x\" and gets no response"));
}

TEST_CASE("add says that it makes a client") {
  CHECK(Report(case_named("add-server")).says("zk4 is added as a new client"));
}

TEST_CASE("the summary lists a holder's rejected write and the clients that gave up") {
  const Report report(json::parse(R"({"resource": {"rule": "greater"}, "clients": [
      {"id": "A", "job": {"writes": [1, 2]}}, {"id": "B", "start_ms": 100, "options": {"acquire_timeout_ms": 300}}]})"));
  INFO(report.brief());
  CHECK(report.says("Rejected writes that were not stale:\n    1."));
  CHECK(report.says("Clients that gave up:\n    0.400 s: B times out"));
}
