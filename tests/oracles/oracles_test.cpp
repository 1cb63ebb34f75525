// The judge against independent oracles. See "The judge" in docs/dev/testing.md.
#include <cstdlib>
#include <iostream>
#include <set>
#include <sstream>

#include "oracles/comparison.h"
#include "oracles/progress.h"
#include "scenario/actions.h"
#include "support/catch.h"

namespace lockstep::oracles {
namespace {

constexpr uint64_t kQuickSeeds = 600;
constexpr uint64_t kAllSeeds = 2000;

/// The recipes, bugs and actions that have occurred.
using Coverage = std::set<std::string>;

std::string label_of(const std::string& recipe, const std::string& option, const Json& value) {
  return recipe + " " + option + " " + value.dump();
}

void cover(const LongRun& run, Coverage& seen) {
  for (const Json& client : run.scenario.at("clients")) {
    const std::string recipe = client.at("recipe");
    seen.insert(recipe);
    for (const auto& option : client.at("options").items()) seen.insert(label_of(recipe, option.key(), option.value()));
  }
  for (const scenario::Intervention& done : actions_in(run.trace)) seen.emplace(scenario::info_of(done.action).word);
  seen.insert(progress_at_end(run).truth == Truth::kBroken ? "stuck" : "not stuck");
}

Coverage check_seeds(uint64_t first, uint64_t count) {
  Coverage seen;
  for (uint64_t seed = first; seed < first + count; ++seed) {
    const Json generated = generate(seed);
    CAPTURE(seed);
    const LongRun run = play_long(generated);
    cover(run, seen);
    const Disagreements found = compare(run, is_healthy(seed));
    for (const auto& [kind, time_us] : found) {
      const Json shown = count == 1 && !is_healthy(seed) ? reduced(generated, kind) : run.scenario;
      // Catch2 would break the JSON's lines, even inside strings.
      std::cout << "seed " << seed << ": " << kind << " at " << time_us / kMillisecond << " ms\n"
                << shown.dump() << "\n";
    }
    CHECK(found.empty());
  }
  return seen;
}

}  // namespace

TEST_CASE("the judge agrees with the oracles on a sample") {
  uint64_t first = 0;
  uint64_t count = kQuickSeeds;
  if (const char* chosen = std::getenv("LOCKSTEP_ORACLE_SEEDS")) std::istringstream(chosen) >> first >> count;
  check_seeds(first, count);
}

TEST_CASE("the judge agrees with the oracles on rare blockages") {
  check_seeds(GENERATE(3153U, 4853U, 5019U, 5378U, 6182U, 6858U, 6975U, 7635U, 8121U, 8235U, 8459U, 9227U, 9885U), 1);
}

TEST_CASE("the judge agrees with the oracles on every recipe, bug and fault", "[slow]") {
  const Coverage seen = check_seeds(0, kAllSeeds);
  Coverage wanted = {"stuck", "not stuck"};
  for (const std::string_view name : recipes::Shelf::kNames) {
    const std::string recipe(name);
    wanted.insert(recipe);
    for (const Bug& bug : bugs_of(recipe)) wanted.insert(label_of(recipe, bug.option, bug.value));
  }
  for (const scenario::ActionInfo& action : scenario::action_table()) wanted.emplace(action.word);
  for (const std::string& one : wanted) {
    CAPTURE(one);
    CHECK(seen.contains(one));
  }
}

}  // namespace lockstep::oracles
