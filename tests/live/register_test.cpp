// The rules of the register, as the database itself decides them and as the simulated one does.
#include "live/worker/register_database.h"
#include "scenarios.h"
#include "sim/register.h"
#include "support/catch.h"

using namespace lockstep;
using namespace lockstep::live_tests;
using scenario::RegisterRule;

namespace {

/// What comes to the register, in this order, each with its number as its value.
const std::vector<live::RegisterWrite> kRequests = {
    {.token = 5},                 //
    {.token = 5},                 //
    {.token = 4},                 //
    {.token = 6, .claim = true},  //
    {.token = 5},                 // late: who has claimed has not written yet
    {.token = 4, .claim = true},  //
    {.token = 6},                 //
    {.token = 7},                 // without a claim
};

/// Tells which were accepted, by the database and the simulated register alike.
std::string accepted_by(RegisterRule rule) {
  const Scratch scratch;
  scenario::ResourceSpec spec;
  spec.rule = rule;
  spec.initial_value = 100;
  auto database = live::RegisterDatabase::open(scratch.path() + "/db", spec);
  REQUIRE(database.ok());
  sim::Register simulated = {.rule = rule, .value = spec.initial_value};
  std::string results;
  for (live::RegisterWrite request : kRequests) {
    request.value = static_cast<int64_t>(results.size());
    live::RegisterVerdict verdict;
    REQUIRE(database.value().write(request, verdict));
    const auto& [accepted, repeated, before, after] = verdict;
    CHECK(after.value == (accepted && !request.claim ? request.value : before.value));
    CHECK(after.token_max == (accepted ? std::max(before.token_max, request.token) : before.token_max));
    CHECK_FALSE(repeated);
    const bool simulated_accepts = request.claim
                                       ? sim::claim(simulated, request.token)
                                       : sim::judge(simulated, {.token = request.token, .value = request.value});
    CHECK(simulated_accepts == accepted);
    CHECK(simulated.value == after.value);
    CHECK(simulated.token_max == after.token_max);
    results += accepted ? 'y' : 'n';
  }
  return results;
}

}  // namespace

TEST_CASE("each rule accepts what it should", "[live]") {
  CHECK(accepted_by(RegisterRule::kNone) == "yyyyyyyy");
  CHECK(accepted_by(RegisterRule::kGreater) == "ynnynnny");         // not even who has claimed may write
  CHECK(accepted_by(RegisterRule::kGreaterOrEqual) == "yynynnyy");  //
  CHECK(accepted_by(RegisterRule::kClaimed) == "nnnynnyn");
}

TEST_CASE("a write that comes again is done again, unless the database knows requests", "[live]") {
  for (const bool knows : {false, true}) {
    CAPTURE(knows);
    const Scratch scratch;
    scenario::ResourceSpec spec;
    spec.rule = RegisterRule::kGreaterOrEqual;
    spec.initial_value = 100;
    spec.knows_requests = knows;
    auto database = live::RegisterDatabase::open(scratch.path() + "/db", spec);
    REQUIRE(database.ok());
    const live::RegisterWrite sale = {.token = 5, .value = -30, .adds = true, .request = "A 1 1"};
    for (const int64_t value : {70, knows ? 70 : 40}) {
      live::RegisterVerdict verdict;
      REQUIRE(database.value().write(sale, verdict));
      CHECK(verdict.accepted);
      CHECK(verdict.repeated == (verdict.before.value != 100));
      CHECK(verdict.after.value == value);
    }
    live::RegisterVerdict next;
    REQUIRE(database.value().write({.token = 5, .value = -10, .adds = true, .request = "A 1 2"}, next));
    CHECK_FALSE(next.repeated);
    CHECK(next.after.value == next.before.value - 10);
  }
}

TEST_CASE("a value that must never be negative rejects the write that would take it below 0", "[live]") {
  const Scratch scratch;
  scenario::ResourceSpec spec;
  spec.rule = RegisterRule::kGreaterOrEqual;
  spec.initial_value = 1;
  spec.never_negative = true;
  auto database = live::RegisterDatabase::open(scratch.path() + "/db", spec);
  REQUIRE(database.ok());
  const auto outcome = [&](const live::RegisterWrite& write) {
    live::RegisterVerdict verdict;
    REQUIRE(database.value().write(write, verdict));
    const std::string word = verdict.accepted ? "accepted" : "rejected";
    const bool is_below_zero = database.value().goes_below_zero(write, verdict.before);
    return word + (is_below_zero ? " below zero " : " ") + std::to_string(verdict.after.value);
  };
  CHECK(outcome({.token = 5, .value = -1, .adds = true}) == "accepted 0");
  CHECK(outcome({.token = 6, .value = -1, .adds = true}) == "rejected below zero 0");
  CHECK(outcome({.token = 6, .value = -1}) == "rejected below zero 0");
  CHECK(outcome({.token = 4, .value = 3, .adds = true}) == "rejected 0");
  CHECK(outcome({.token = 5, .value = 3, .adds = true}) == "accepted 3");
}

TEST_CASE("requests are remembered for one run: in a database that is kept the next one counts anew", "[live]") {
  const Scratch scratch;
  scenario::ResourceSpec spec;
  spec.initial_value = 100;
  spec.knows_requests = true;
  for (const int64_t value : {70, 40}) {
    auto database = live::RegisterDatabase::open(scratch.path() + "/db", spec);
    REQUIRE(database.ok());
    live::RegisterVerdict verdict;
    REQUIRE(database.value().write({.value = -30, .adds = true, .request = "A 1 1"}, verdict));
    CHECK_FALSE(verdict.repeated);
    CHECK(verdict.after.value == value);
  }
}

TEST_CASE("a database that cannot be is named", "[live]") {
  const auto database = live::RegisterDatabase::open("/nowhere/db", {});
  REQUIRE_FALSE(database.ok());
  CHECK(database.problems().front().file == "/nowhere/db");
  CHECK(database.problems().front().kind == scenario::ProblemKind::kEnvironment);
}
