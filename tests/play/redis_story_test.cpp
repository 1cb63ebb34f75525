// What the explorer makes of Redis locks happens with a clock, too: any moves that are possible without one, not only
// the shortest stories, lead to the same end.
#include <random>

#include <nlohmann/json.hpp>

#include "explore/leases.h"
#include "explore/search.h"
#include "play/counterexample/story.h"
#include "scenario/reading.h"
#include "support/catch.h"
#include "trace/formats/text.h"

using namespace lockstep;
using nlohmann::json;

namespace {

struct Yard {
  const char* faults;
  const char* options;
  int64_t work_ms;
  bool has_replica = false;
};
const Yard kYards[] = {
    {R"({"pause": 1})", R"({"plain_delete": true})", 100},
    {R"({"pause": 1, "hang": 1})", R"({"token": "with_grant", "rounds": 2})", 100},
    {R"({"pause": 1})", R"({"token": "counter", "no_watchdog": true, "believe_beyond_ttl": true})", 100},
    {R"({"hold A>r1": 1, "cancel": 1})", R"({"plain_delete": true})", 100},
    {R"({"cut": 1, "hold": 1})", "{}", 100},
    {R"({"cut r1>A": 1, "pause": 1})", "{}", 100},
    {R"({"crash": 1, "restart": 1})", "{}", 100},
    {R"({"cut": 1, "pause": 1})", "{}", 8000},
    {R"({"pause": 1})", R"({"no_watchdog": true})", 8000},
    {R"({"jump r1 5000": 1})", "{}", 100},
    {R"({"hang": 1, "cut": 1})", "{}", 100},
    {R"({"hang": 1, "jump r1 5000": 1})", "{}", 100},
    {R"({"hang": 1})", "{}", 8000},
    {R"({"pause": 1})", R"({"acquire_timeout_ms": 3000, "rounds": 2})", 100},
    {R"({"pause": 1, "cut": 1})", R"({"refused_extend": "take_again", "fixed_value": true})", 100},
    {R"({"cut r1-r2": 1, "promote": 1})", R"({"watchdog_outlives_release": true})", 100, true},
    {R"({"promote": 1, "pause": 1})", "{}", 100, true},
};

scenario::Scenario scenario_of(const Yard& yard) {
  json all = {{"servers", {"r1"}}, {"faults", json::parse(yard.faults)}, {"clients", json::array()}};
  if (yard.has_replica) all["servers"].push_back({{"id", "r2"}, {"replica_of", "r1"}});
  json options = json::parse(yard.options);
  options["ttl_ms"] = 5000;
  for (const char* id : {"A", "B", "C"}) {
    all["clients"].push_back({{"id", id},
                              {"recipe", "redis_lock"},
                              {"options", options},
                              {"job", {{"work_ms", yard.work_ms}, {"writes", {1}}}}});
  }
  const auto scenario = scenario::scenario_from_json(all, "test", "");
  if (!scenario) FAIL(scenario::describe(scenario.problems().front()));
  return scenario.value();
}

struct Walk {
  std::vector<explore::Move> moves;
  sim::World end;
};

Walk walk(const scenario::Scenario& scenario, uint64_t seed, size_t length) {
  std::mt19937_64 bits(seed);
  const explore::Model model(scenario);
  Walk walk{.end = model.first_world()};
  std::vector<int32_t> left;
  for (const scenario::AllowedFault& fault : scenario.faults) left.push_back(fault.at_most);
  while (walk.moves.size() < length) {
    std::vector<explore::Move> possible;
    for (const explore::Move& move : model.moves()) {
      const bool is_left = move.fault == explore::kFree || left[static_cast<size_t>(move.fault)] > 0;
      if (is_left && model.is_possible(walk.end, move)) possible.push_back(move);
    }
    if (possible.empty()) break;
    const explore::Move& move = possible[bits() % possible.size()];
    if (move.fault != explore::kFree) --left[static_cast<size_t>(move.fault)];
    model.make(walk.end, move);
    explore::forget_story(walk.end);
    walk.moves.push_back(move);
  }
  return walk;
}

/// Who believes what, whose the lock is, and which token the resource has seen.
std::string seen(const sim::World& world) {
  std::string text;
  for (const sim::Process& process : world.processes) {
    text += std::string(recipes::name_of(recipes::belief(process.recipe))) + " ";
  }
  const auto holder = explore::holder_at(world, world.redis->masters.front());
  return text + (holder ? world.scenario->clients[*holder].id : "-") + " " + std::to_string(world.resource->token_max);
}

std::string seen(const trace::Trace& trace) {
  const trace::Snapshot& last = trace.last();
  std::string text;
  for (const auto& [id, client] : last.clients) text += std::string(recipes::name_of(client.belief)) + " ";
  std::string holder = "-";
  for (const auto& [id, key] : last.keys) {
    const bool is_there = key.expires_us < 0 || key.expires_us > trace.time_at(trace.size() - 1);
    const trace::ServerRow* server = trace::find(last.servers, key.server);
    if (key.key == "/locks/sku-1" && is_there && server->leader == key.server) holder = key.owner;
  }
  return text + holder + " " + std::to_string(last.resources.begin()->second.token_max);
}

}  // namespace

TEST_CASE("whatever Redis locks do without a clock, they do with one") {
  constexpr uint64_t kSeeds = 60;
  for (const Yard& yard : kYards) {
    const scenario::Scenario scenario = scenario_of(yard);
    for (uint64_t seed = 1; seed <= kSeeds; ++seed) {
      const Walk walked = walk(scenario, seed, 5 + seed % 20);
      std::string moves;
      for (const explore::Move& move : walked.moves) moves += explore::Model(scenario).name_of(move) + "\n";
      INFO(yard.faults << ", " << yard.options << ", seed " << seed << "\n" << moves);
      REQUIRE(seen(play::tell(scenario, walked.moves)) == seen(walked.end));
    }
  }
}
