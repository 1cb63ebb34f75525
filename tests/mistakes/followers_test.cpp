// Mistakes of those who follow or change a node that everybody reads: what counts is which number is there in the end,
// and which one is in use.
#include "support/harm.h"
#include "trace/conditions.h"

using namespace lockstep;

namespace {

struct Following {
  Mistake mistake;
  const char* at;  // a pointer into the last snapshot
  int64_t harmed;
  int64_t right;
};

const Following kFollowings[] = {
    // 100, and two changes: +10 and +5.
    {{"change-any-version",
      {},
      R"([["/clients/0/options/any_version", false], ["/clients/1/options/any_version", false]])"},
     "",
     105,
     115},
    // 100, and one change by +10, whose reply was lost.
    {{"change-repeated", {}, R"([["/clients/0/options/lost_change_reply", "look"]])"}, "", 120, 110},
    // Somebody has typed 1O0.
    {{"broken-config-adopted", {}, R"([["/clients/1/options/no_check", false]])"}, "/resources/db/value", 0, 100},
    // 110, 120 and 130 were published.
    {{"watched-once", {}, R"([["/clients/1/options/watch_once", false]])"}, "/resources/db/value", 110, 130},
    // 120 was published while whoever follows was busy with 110.
    {{"watched-apart", {}, R"([["/clients/1/options/watch_apart", false]])"}, "/resources/db/value", 110, 120},
};

/// What the pointer shows at the end; empty: the number in the node itself.
int64_t number_at_end(const scenario::Scenario& scenario, std::string_view pointer) {
  const trace::Trace trace = play::play_to_end(scenario);
  if (pointer.empty()) return std::stoll(trace.last().znodes.at(scenario.lock_path).data);
  return std::get<int64_t>(trace::value_at(trace.last(), trace.lock_path(), pointer));
}

}  // namespace

TEST_CASE("each mistake with a followed node leaves a wrong number, and the right way the right one") {
  for (const Following& one : kFollowings) {
    CAPTURE(one.mistake.file);
    CHECK(number_at_end(kept_scenario("mistakes", one.mistake.file), one.at) == one.harmed);
    CHECK(number_at_end(repaired("mistakes", one.mistake), one.at) == one.right);
    if (*one.at == '\0') {
      check_reported("mistakes", one.mistake);
      continue;
    }
    // The copy that a client uses is not checked, and the judge must not call it right.
    const trace::Trace run = play::play_to_end(kept_scenario("mistakes", one.mistake.file));
    CHECK(trace::judge(run).standing(trace::Invariant::kData, run.size() - 1) != trace::Standing::kHolds);
  }
}

TEST_CASE("who polls hears of every change that lasts, only later, and asks all the time") {
  scenario::Scenario scenario = kept_scenario("mistakes", "watched-apart");
  for (const TimeUs poll_us : {100 * kMillisecond, kSecond}) {
    std::get<recipes::ConfigWatchOptions>(scenario.clients[1].options) = {.poll_us = poll_us};
    const trace::Trace trace = play::play_to_end(scenario);
    CHECK(trace.last().resources.at("db").value == 120);
    int64_t reads = 0;
    for (int64_t i = 0; i < trace.size(); ++i) {
      const trace::Event event = trace.event(i);
      CHECK_FALSE((event.kind == trace::EventKind::kWatchFired && event.data.peer == "B"));
      reads += event.kind == trace::EventKind::kSent && event.lane == "B" && event.data.what == "getData" ? 1 : 0;
    }
    CAPTURE(poll_us, reads);
    CHECK(reads >= (poll_us == kSecond ? 4 : 30));
    CHECK(reads <= 6 * kSecond / poll_us + 1);
  }
}

TEST_CASE("who takes a task over asks the provider first, or bills twice where the provider does not know keys") {
  for (const char* file : {"billed-twice", "taken-over-unasked"}) {
    CAPTURE(file);
    const Mistake mistake = {
        file, {}, R"([["/clients/0/options/bill_unasked", false], ["/clients/1/options/bill_unasked", false]])"};
    scenario::Scenario harmed = kept_scenario("mistakes", file);
    const trace::Snapshot twice = play::play_to_end(harmed).last();
    CHECK(trace::facts_of(twice, harmed.lock_path).tasks_overbilled == 1);
    check_reported("mistakes", mistake);
    harmed.resource.bills_keys_once = true;
    for (const scenario::Scenario& scenario : {harmed, repaired("mistakes", mistake)}) {
      const trace::Facts facts = trace::facts_of(play::play_to_end(scenario).last(), scenario.lock_path);
      CHECK(facts.tasks_unfinished == 0);
      CHECK(facts.tasks_unbilled == 0);
      CHECK(facts.tasks_overbilled == 0);
    }
  }
}

TEST_CASE("workers that die at any line leave no task behind, and none is billed twice where the provider knows it") {
  for (const char* recipe : {"task_worker", "billing_run"}) {
    for (const char* line : {"claim", "check", "work", "bill", "finish"}) {
      for (int visit = 1; visit <= 3; ++visit) {
        INFO(recipe << " dies at " << line << " " << visit);
        const nlohmann::json json = {
            {"clients",
             {{{"id", "A"}, {"recipe", recipe}, {"job", {{"work_ms", 100}}}},
              {{"id", "B"}, {"recipe", recipe}, {"start_ms", 150}, {"job", {{"work_ms", 100}}}}}},
            {"resource", {{"tasks", {"one", "two", "three", "four"}}}},
            {"steps", {{{"at_line", {{"client", "A"}, {"line", line}, {"visit", visit}}}, {"do", {"crash A"}}}}},
            {"time_max_ms", 60000}};
        const auto scenario = scenario::scenario_from_json(json, "test", "");
        REQUIRE(scenario);
        const trace::Facts facts =
            trace::facts_of(play::play_to_end(scenario.value()).last(), scenario.value().lock_path);
        CHECK(facts.tasks_unfinished == 0);
        CHECK(facts.tasks_unbilled == 0);
        CHECK(facts.tasks_overbilled == 0);
      }
    }
  }
}
