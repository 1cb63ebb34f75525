// The reductions for recipes other than the fair lock change no finding and no counterexample's length.
#include <string>
#include <utility>
#include <vector>

#include "explore/worlds_of.h"

using namespace lockstep;

namespace {

scenario::Scenario reduction_case(const char* json) {
  const auto scenario = scenario::scenario_from_json(nlohmann::json::parse(json), "test", "");
  if (!scenario) FAIL(scenario::describe(scenario.problems().front()));
  return scenario.value();
}

struct ReducedSearch {
  ReducedSearch(const scenario::Scenario& scenario, const explore::Shortcuts& shortcuts) {
    explore::Search search(scenario, {}, shortcuts);
    finish(search);
    states = search.progress().worlds;
    for (const explore::Finding& finding : search.findings())
      findings.emplace_back(finding.found, finding.story.size());
  }

  uint64_t states = 0;
  std::vector<std::pair<bool, size_t>> findings;
};

}  // namespace

TEST_CASE("each recipe has the same findings in fewer states than without any reduction", "[slow]") {
  const char* text = GENERATE(
      R"({"clients": [{"ids": {"prefix": "C", "count": 2}, "recipe": "semaphore", "job": {"writes": [1]}}],
          "lock_data": "1", "resource": {"rule": "none"}, "faults": {"pause": 1}})",
      R"({"clients": [{"ids": {"prefix": "C", "count": 2}, "recipe": "semaphore", "job": {"writes": [1]}}],
          "lock_data": "1", "resource": {"rule": "greater_or_equal"}, "faults": {"cut": 1}})",
      R"({"clients": [{"ids": {"prefix": "C", "count": 3}, "recipe": "semaphore"}], "lock_data": "2", "faults": {}})",
      R"({"clients": [{"ids": {"prefix": "C", "count": 2}, "recipe": "semaphore",
                       "options": {"rounds": 2, "after_expiry": "requeue"}}],
          "lock_data": "1", "faults": {"expire": 1}})",
      R"({"clients": [{"ids": {"prefix": "C", "count": 2}, "recipe": "leader_election", "job": {"writes": [1]},
                       "options": {"term": "while_working", "stop_ms": 100}}],
          "resource": {"rule": "greater_or_equal"}, "faults": {"cut": 1}})",
      R"({"clients": [{"ids": {"prefix": "C", "count": 2}, "recipe": "billing_run"}],
          "resource": {"tasks": ["T1", "T2"]}, "faults": {"pause": 1}})",
      R"({"clients": [{"ids": {"prefix": "C", "count": 2}, "recipe": "task_worker"}],
          "resource": {"tasks": ["T1", "T2"]}, "faults": {"pause": 1}})",
      R"({"clients": [{"id": "A", "job": {"writes": [1]}},
                      {"id": "B", "options": {"token": "uuid"}, "job": {"writes": [1]}}],
          "resource": {"rule": "greater_or_equal"}, "faults": {"pause": 1}})",
      R"({"clients": [{"ids": {"prefix": "C", "count": 2}, "job": {"writes": [1]}},
                      {"id": "E", "recipe": "console", "options": {"commands": ["ls -w /lock"]}}],
          "lock_path": "/lock", "resource": {"rule": "none"}, "faults": {"cut C1-zk1": 1}})");
  INFO(text);
  const scenario::Scenario scenario = reduction_case(text);
  const ReducedSearch reduced(scenario, {});
  const ReducedSearch plain(scenario, {.symmetry = false, .ranks = false, .forgets = false});
  CHECK(reduced.findings == plain.findings);
  CHECK(reduced.states < plain.states);
}

TEST_CASE("the order in which clients are listed changes no finding") {
  const ReducedSearch sorted(reduction_case(R"({"resource": {"rule": "none"}, "faults": {}, "clients": [
      {"id": "A", "job": {"changes": [-2]}}, {"id": "B", "job": {"changes": [-3]}}]})"),
                             {});
  const ReducedSearch reversed(reduction_case(R"({"resource": {"rule": "none"}, "faults": {}, "clients": [
      {"id": "B", "job": {"changes": [-2]}}, {"id": "A", "job": {"changes": [-3]}}]})"),
                               {});
  CHECK(reversed.findings == sorted.findings);
}

TEST_CASE("semaphores are interchangeable, including the locks inside them") {
  const scenario::Scenario scenario = reduction_case(
      R"({"clients": [{"ids": {"prefix": "C", "count": 3}, "recipe": "semaphore"}], "lock_data": "2", "faults": {}})");
  const ReducedSearch folded(scenario, {});
  const ReducedSearch whole(scenario, {.symmetry = false});
  // Three clients have six orders, and few states look the same in two of them.
  CHECK(whole.states <= 6 * folded.states);
  CHECK(whole.states > 5 * folded.states);
}

TEST_CASE("workers that keep taking tasks from each other have finitely many states") {
  const scenario::Scenario scenario = reduction_case(
      R"({"clients": [{"ids": {"prefix": "C", "count": 2}, "recipe": "task_worker", "options": {"lease_ms": 500},
                       "job": {"work_ms": 800}}],
          "resource": {"tasks": ["T1", "T2"]}, "faults": {}})");
  const ReducedSearch reduced(scenario, {});
  CHECK(reduced.findings == ReducedSearch(scenario, {.symmetry = false, .forgets = false}).findings);
}
