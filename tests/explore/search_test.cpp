// What makes a search shorter changes nothing of what it finds.
#include <span>

#include "explore/relabeling.h"
#include "explore/worlds_of.h"
#include "recipes/guid.h"

using namespace lockstep;
using explore::Finding;
using explore::Search;

namespace {

struct Case {
  int clients;
  const char* faults;
  const char* rule;
  const char* options;
  const char* recipe = "fair_lock";
};

// Small enough to be searched without any shortcut.
const Case kCases[] = {
    {2, R"({"pause": 1})", "none", "{}"},
    {2, R"({"pause": 1, "cut": 1})", "greater_or_equal", R"({"after_reconnect": "believe"})"},
    {2, R"({"crash": 1, "restart": 1})", "greater_or_equal", "{}"},
    {2, R"({"hold": 1, "pause": 1})", "greater_or_equal", "{}"},
    {2, R"({"cut zk1>A": 1})", "greater_or_equal", R"({"lost_create_reply": "create_again"})"},
    {3, R"({"expire": 1})", "none", R"({"believe_wake_up": true})"},
    {3, R"({"cancel": 1})", "greater_or_equal", R"({"released_node": "smallest"})"},
    {2, R"({"pause": 1})", "greater_or_equal", R"({"token": "sequence", "rounds": 2})"},
    {2, "{}", "greater_or_equal", R"({"queue_order": "whole_name"})"},
    {2, R"({"pause": 1})", "greater_or_equal", R"({"token": "uuid"})"},
    {2, R"({"pause": 1})", "greater_or_equal", R"({"token": "counter", "rounds": 2})", "redis_lock"},
    {2, R"({"cut": 1})", "none", R"({"no_watchdog": true, "believe_beyond_ttl": true})", "redis_lock"},
    {3, R"({"hold A>zk1": 1})", "none", R"({"plain_delete": true})", "redis_lock"},
    {2, R"({"pause": 2})", "greater_or_equal", R"({"rounds": 2})"},
    {3, R"({"pause": 1, "expire": 1})", "none", "{}"},
    {2, R"({"pause": 1, "cut": 1})", "none", R"({"after_expiry": "requeue", "old_session": "adopt_node"})"},
    {2, R"({"pause": 1, "cut": 1})", "greater_or_equal", R"({"one_flight": true, "rounds": 2})"},
    {3, R"({"expire": 1, "pause": 1})", "none", R"({"trust_head_deleted": true})"},
    {3, R"({"pause": 1})", "none", R"({"watch": "children"})"},
    {3, R"({"cancel": 1})", "none", R"({"watch": "smallest"})"},
    {3, R"({"cancel": 1})", "none", R"({"forget_early_events": true})"},
    {2, R"({"hang": 1, "cut": 1})", "greater_or_equal", R"({"check_in_client": true})"},
    {3, R"({"cancel": 1, "cut": 1})", "none", R"({"unanswered_create": "forget"})"},
    {2, R"({"crash": 1, "restart": 1})", "none", R"({"lost_delete_reply": "take_for_done"})"},
    {2, R"({"pause": 1})", "greater_or_equal", R"({"token": "clock"})"},
    {2, R"({"pause": 3})", "none", "{}"},
    {2, R"({"hang": 1, "pause": 1})", "none", R"({"believe_wake_up": true})"},
    {2, R"({"pause": 1, "cut": 1})", "none", R"({"vanished_predecessor": "take_for_lock"})"},
};

struct Outcome {
  std::vector<std::pair<bool, size_t>> findings;  // found, and in how many moves
  explore::Progress progress;
};

Outcome outcome(const scenario::Scenario& scenario, const explore::Shortcuts& shortcuts) {
  Search search(scenario, {}, shortcuts);
  while (search.advance(1'000'000)) continue;
  REQUIRE(search.is_complete());
  Outcome outcome{.progress = search.progress()};
  for (const Finding& finding : search.findings()) outcome.findings.emplace_back(finding.found, finding.story.size());
  return outcome;
}

void check_shortcuts(std::span<const Case> cases) {
  uint64_t skipped = 0;
  for (const Case& one : cases) {
    INFO(one.clients << " clients, " << one.faults << ", " << one.rule << ", " << one.options);
    const scenario::Scenario scenario =
        alike(one.clients, nlohmann::json::parse(one.faults), one.rule, nlohmann::json::parse(one.options), one.recipe);
    const Outcome standard = outcome(scenario, {});

    const Outcome uncached = outcome(scenario, {.remembers = false});
    CHECK(standard.progress.worlds == uncached.progress.worlds);
    CHECK(standard.progress.moves == uncached.progress.moves);
    CHECK(standard.progress.depth == uncached.progress.depth);
    CHECK(standard.findings == uncached.findings);

    const Outcome detailed = outcome(scenario, {.forgets = false});
    CHECK(standard.findings == detailed.findings);
    CHECK(standard.progress.worlds <= detailed.progress.worlds);

    const Outcome uncovered = outcome(scenario, {.covers = false});
    CHECK(standard.findings == uncovered.findings);
    CHECK(standard.progress.worlds <= uncovered.progress.worlds);
    skipped += uncovered.progress.worlds - standard.progress.worlds;
  }
  CHECK(skipped > 0);
}

constexpr size_t kQuickCases = 13;  // These have both services, and the smaller searches.

}  // namespace

TEST_CASE("caching steps, forgetting details and skipping covered states each leave the findings unchanged") {
  check_shortcuts(std::span(kCases).first(kQuickCases));
}

TEST_CASE("the shortcuts also leave the findings of larger searches unchanged", "[slow]") {
  check_shortcuts(std::span(kCases).subspan(kQuickCases));
}

TEST_CASE("symmetry changes neither what is found nor how few moves lead there", "[slow]") {
  for (const Case& one : kCases) {
    INFO(one.clients << " clients, " << one.faults << ", " << one.options);
    const scenario::Scenario scenario =
        alike(one.clients, nlohmann::json::parse(one.faults), one.rule, nlohmann::json::parse(one.options), one.recipe);
    // Which worlds stand for others depends on which comes first, so that numbers of worlds tell something only without.
    const Outcome folded = outcome(scenario, {.symmetry = true, .covers = false});
    const Outcome whole = outcome(scenario, {.symmetry = false, .covers = false});
    CHECK(folded.findings == whole.findings);
    // No world is invented: each that is kept stands for at most as many as there are orders of the clients.
    const uint64_t orders = one.clients == 2 ? 2 : 6;
    CHECK(folded.progress.worlds <= whole.progress.worlds);
    CHECK(whole.progress.worlds <= folded.progress.worlds * orders);
  }
}

/// Where it ends without them.
TEST_CASE("ranks change neither what is found nor how few moves lead there") {
  for (const char* faults : {"{}", R"({"pause": 1})", R"({"crash": 1, "restart": 1})"}) {
    for (const char* rule : {"none", "greater_or_equal"}) {
      INFO(faults << ", " << rule);
      const scenario::Scenario scenario = alike(2, nlohmann::json::parse(faults), rule, {{"rounds", 2}});
      const Outcome ranked = outcome(scenario, {});
      const Outcome plain = outcome(scenario, {.ranks = false});
      CHECK(ranked.findings == plain.findings);
      CHECK(ranked.progress.worlds < plain.progress.worlds);
    }
  }
}

TEST_CASE("the same search gives the same, and a bound makes its verdict partial") {
  const scenario::Scenario scenario = alike(2, {{"pause", 1}}, "none");
  Search all(scenario);
  while (all.advance(100)) continue;
  Search again(scenario);
  while (again.advance(1'000'000)) continue;
  CHECK(all.worlds_by_depth() == again.worlds_by_depth());
  CHECK(told(all, all.findings()[0]) == told(again, again.findings()[0]));

  Search bounded(scenario, {.worlds_max = 100});
  while (bounded.advance(10)) continue;
  CHECK_FALSE(bounded.is_complete());
  CHECK(bounded.progress().worlds >= 100);
}

TEST_CASE("clients change places in names of any attempt, and faults know clients whose ids hold a dash") {
  const scenario::Scenario scenario = alike(2, {{"crash", 1}, {"restart", 1}}, "greater_or_equal", {{"rounds", 2}});
  explore::Identities identities(scenario, 1);
  const explore::Places swapped = {1, 0};
  for (const uint32_t start : {1u, 2u}) {
    for (const uint32_t attempt : {0u, 15u, 16u, 200u}) {
      const auto guid = [&](size_t client) {
        return recipes::guid_of(scenario::guid_seed_of(scenario, scenario.clients[client], start), attempt);
      };
      CHECK(identities.guid_in(swapped, guid(0)) == guid(1));
      CHECK(identities.guid_in(swapped, guid(1)) == guid(0));
    }
  }
  scenario::Scenario dashed = alike(2, {{"cut", 1}}, "none");
  dashed.clients[1].id = "A-1";
  const explore::Model model(dashed);
  for (const explore::Move& move : model.moves()) {
    if (move.intervention) CHECK(move.client == (move.intervention->target == "A-1-zk1" ? 1u : 0u));
  }
}

TEST_CASE("a semaphore with one permit has one holder at a time in every interleaving") {
  scenario::Scenario scenario = alike(2, {{"pause", 1}});
  scenario.lock_data = "1";
  for (scenario::ClientSpec& client : scenario.clients) client.options = recipes::SemaphoreOptions{};
  Search search(scenario);
  while (search.advance(1'000'000)) continue;
  REQUIRE(search.is_complete());
  for (const Finding& finding : search.findings()) {
    INFO(explore::name_of(finding.property) << "\n" << told(search, finding));
    CHECK(finding.holds());
  }
}

TEST_CASE("a worker that never stops comes to finitely many worlds: how often it has written is no part of them") {
  const auto scenario = scenario::scenario_from_json(
      {{"clients", {{{"id", "A"}, {"recipe", "shard_worker"}}}}, {"lock_path", "/config/x"}, {"lock_data", "A:1,2"}},
      "test", "");
  REQUIRE(scenario);
  explore::Search search(scenario.value(), {.worlds_max = 10'000});
  while (search.advance(1000)) continue;
  CHECK(search.is_complete());
}

TEST_CASE("workers that share one task have no lock to hand over, and nothing is said of it") {
  const auto scenario = scenario::scenario_from_json(
      {{"clients", {{{"id", "A"}, {"recipe", "task_worker"}}, {{"id", "B"}, {"recipe", "task_worker"}}}},
       {"resource", {{"tasks", {"a"}}}}},
      "test", "");
  REQUIRE(scenario);
  explore::Search search(scenario.value(), {.worlds_max = 10'000});
  while (search.advance(1000)) continue;
  REQUIRE(search.is_complete());
  for (const explore::Finding& finding : search.findings()) {
    CHECK(finding.property != explore::Property::kLockChangesHands);
    CHECK(finding.holds() == (finding.property != explore::Property::kBilledOnce));  // A pause can outlast the lease.
  }
}

TEST_CASE("two threads find the same by the same moves as one") {
  const scenario::Scenario scenario = alike(3, {{"pause", 1}}, "none");
  const auto result = [&](int32_t threads, uint64_t slice) {
    explore::Search search(scenario, {.threads = threads});
    while (search.advance(slice)) continue;
    std::string text = std::to_string(search.progress().worlds) + " " + std::to_string(search.progress().moves) + "\n";
    for (const explore::Finding& finding : search.findings()) text += told(search, finding) + "-\n";
    return text;
  };
  const std::string one = result(1, 1'000'000);
  CHECK(result(2, 1'000'000) == one);
  CHECK(result(2, 777) == one);
  CHECK(result(1, 13) == one);
}

TEST_CASE("workers that a plan gives different shards are not interchangeable") {
  const auto scenario = scenario::scenario_from_json(
      {{"clients", {{{"id", "A"}, {"recipe", "shard_worker"}}, {{"id", "B"}, {"recipe", "shard_worker"}}}},
       {"lock_path", "/config/x"},
       {"lock_data", "A:1,2 B:3"}},
      "test", "");
  REQUIRE(scenario);
  CHECK(outcome(scenario.value(), {}).progress.worlds ==
        outcome(scenario.value(), {.symmetry = false}).progress.worlds);
}
