#include "play/idle.h"

#include <nlohmann/json.hpp>

#include "scenario/reading.h"
#include "support/catch.h"

namespace lockstep::idle_test {

/// A holds the lock until it is told to release it, and B waits. `changes` maps JSON pointers to values.
static play::Run blocked_run(const std::string& changes) {
  auto source = nlohmann::json::parse(
      R"({"clients": [{"id": "A", "job": {"until_told": true}}, {"id": "B", "start_ms": 300, "job": {"until_told": true}}]})");
  const auto values = nlohmann::json::parse("{" + changes + "}");
  for (const auto& change : values.items()) source[nlohmann::json::json_pointer(change.key())] = change.value();
  const auto read = scenario::scenario_from_json(source, "", "");
  REQUIRE(read.ok());
  return play::Run(read.value());
}

static bool seek_idle(play::Run& run) {
  const play::Outlook outlook = play::outlook_of(run);
  run.seek(outlook.last_progress);
  return play::is_idle(run, outlook);
}

TEST_CASE("a run becomes idle once everything pending has happened") {
  const std::string ensemble = R"("/servers": ["zk1", "zk2", "zk3"])";
  const std::string redis = R"("/servers": ["r1", {"id": "r2", "replica_of": "r1"}],
                               "/clients/0/recipe": "redis_lock", "/clients/1/recipe": "redis_lock")";
  const auto fault = [](const std::string& name) {
    return R"("/steps": [{"after_ms": 40000, "do": [")" + name + "\"]}]";
  };
  struct Case {
    std::string changes;
    TimeUs from_s;
    TimeUs to_s;
  };
  const std::vector<Case> cases = {
      {"", 0, 1},
      {ensemble, 0, 1},
      {redis, 0, 5},
      {R"("/clients/1/options/acquire_timeout_ms": 50000)", 50, 51},
      {R"("/clients/0/options/acquire_timeout_ms": 50000)", 0, 1},
      {R"("/clients/1/start_ms": 70000)", 70, 71},
      {R"("/clients/0/job": {"work_ms": 60000})", 60, 61},
      {R"("/steps": [{"when": [{"at": "/time_us", "min": 90000000}], "do": ["hang A"]}])", 90, 93},
      {fault("pause A"), 44, 49},
      {fault("cut A-zk1"), 44, 55},
      {fault("crash zk1"), 40, 42},
      {ensemble + "," + fault("pause zk3"), 48, 75},
      {redis + "," + fault("crash A"), 46, 55}};
  for (const Case& one : cases) {
    INFO(one.changes);
    play::Run run = blocked_run(one.changes);
    CHECK(seek_idle(run));
    CHECK(run.snapshot().time_us >= one.from_s * kSecond);
    CHECK(run.snapshot().time_us < one.to_s * kSecond);
    CHECK(play::outlook_of(run).missed_step == 0);
    CHECK_FALSE(run.jump_forward());
  }
}

TEST_CASE("a run that finishes or is cut short by the time limit is not idle") {
  for (const char* changes :
       {R"("/clients/0/job": {}, "/clients/1/job": {})", R"("/clients/0/job": {"work_ms": 200000})",
        R"("/clients/1/start_ms": 200000)", R"("/clients/1/options/acquire_timeout_ms": 200000)",
        R"("/steps": [{"after_ms": 117000, "do": ["pause A"]}])"}) {
    INFO(changes);
    play::Run run = blocked_run(changes);
    CHECK_FALSE(seek_idle(run));
  }
}

TEST_CASE("an idle run names the script step that it misses, and continues after a fault") {
  play::Run run =
      blocked_run(R"("/steps": [{"when": [{"at": "/clients/B/belief", "is": "holding"}], "do": ["hang B"]}])");
  REQUIRE(seek_idle(run));
  CHECK(run.snapshot().watches.size() == 1);
  CHECK(play::outlook_of(run).missed_step == 1);
  REQUIRE_FALSE(run.intervene("crash A").has_value());
  CHECK(seek_idle(run));
  CHECK(run.snapshot().clients.at("B").process == trace::Process::kHung);
  CHECK(run.branches().size() == 1);
}

}  // namespace lockstep::idle_test
