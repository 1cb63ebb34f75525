// Storms in the simulator, where a run takes milliseconds: by the hundred.
#include <algorithm>

#include "chaos/checks.h"
#include "chaos/holdings.h"
#include "chaos/storm.h"
#include "play/run.h"
#include "support/catch.h"
#include "support/fair_lock.h"

using namespace lockstep;
using namespace lockstep::chaos;
using scenario::RegisterRule;

TEST_CASE("in the simulator, what must hold holds in every storm") {
  for (uint64_t seed = 1; seed <= 200; ++seed) {
    CAPTURE(seed);
    const trace::Trace trace = play::play_to_end(storm({.seed = seed}));
    for (const Violation& violation : judge(trace, RegisterRule::kGreaterOrEqual)) FAIL_CHECK(told(violation, trace));
  }
}

TEST_CASE("what makes the lock faster holds in every storm, too", "[slow]") {
  for (uint64_t seed = 201; seed <= 600; ++seed) {
    CAPTURE(seed);
    scenario::Scenario scenario = storm({.seed = seed});
    for (scenario::ClientSpec& client : scenario.clients) {
      fair_lock(client).one_flight = seed % 3 != 0;
      fair_lock(client).trust_head_deleted = seed % 3 != 1;
    }
    const trace::Trace trace = play::play_to_end(scenario);
    for (const Violation& violation : judge(trace, RegisterRule::kGreaterOrEqual)) FAIL_CHECK(told(violation, trace));
  }
}

TEST_CASE("without the register's check every storm has a stale write accepted, and accepted tokens fall", "[slow]") {
  for (uint64_t seed = 1; seed <= 200; ++seed) {
    CAPTURE(seed);
    const trace::Trace trace = play::play_to_end(storm({.seed = seed, .rule = RegisterRule::kNone}));
    CHECK(trace.last().counters.stale_writes_accepted > 0);
    const std::vector<Violation> violations = judge(trace, RegisterRule::kGreaterOrEqual);
    REQUIRE(violations.size() == 1);
    CHECK(violations.front().check == "accepted tokens never fall");
    CHECK(judge(trace, RegisterRule::kNone).empty());
  }
}

namespace {

using recipes::FairLockOptions;

/// A mistake that every client makes, and the check that must find it. (Those that need an event within the moment
/// between two requests are not here: ../mistakes has a scenario for each.)
struct Mistake {
  const char* name;
  void (*make)(FairLockOptions&);
  const char* check;
};

constexpr const char* kEarly = "nobody is granted the lock early";
constexpr const char* kStuck = "once faults have stopped everybody comes to an end";

const Mistake kMistakes[] = {
    {"believe_wake_up", [](FairLockOptions& lock) { lock.believe_wake_up = true; }, kEarly},
    {"whole_name", [](FairLockOptions& lock) { lock.queue_order = recipes::QueueOrder::kWholeName; }, kEarly},
    {"leave_node_on_timeout", [](FairLockOptions& lock) { lock.leave_node_on_timeout = true; }, kStuck},
    {"smallest", [](FairLockOptions& lock) { lock.released_node = recipes::ReleasedNode::kSmallest; }, kStuck},
    {"create_again", [](FairLockOptions& lock) { lock.lost_create_reply = recipes::LostCreateReply::kCreateAgain; },
     kStuck},
};

bool finds(const Mistake& mistake, uint64_t seed) {
  scenario::Scenario scenario = storm({.seed = seed});
  for (scenario::ClientSpec& client : scenario.clients) mistake.make(fair_lock(client));
  const trace::Trace trace = play::play_to_end(scenario);
  const std::vector<Violation> violations = judge(trace, RegisterRule::kGreaterOrEqual);
  return std::any_of(violations.begin(), violations.end(),
                     [&](const Violation& violation) { return violation.check == mistake.check; });
}

}  // namespace

TEST_CASE("storms bring to light what a recipe does wrong") {
  for (const Mistake& mistake : kMistakes) {
    CAPTURE(mistake.name);
    uint64_t seed = 1;
    while (seed <= 100 && !finds(mistake, seed)) ++seed;
    CHECK(seed <= 100);
  }
}

TEST_CASE("only a minority that differs from the trace counts as a diverged server") {
  const trace::Trace trace = play::play_to_end(storm({.seed = 1}));
  const Holdings right = {.lock = trace.last().znodes.at(trace.lock_path()).stat};
  REQUIRE(judge({right}, trace).empty());
  Holdings ahead = right;
  ++ahead.lock.cversion;
  CHECK(minority_diverged({right, right, ahead}, trace));
  CHECK_FALSE(minority_diverged({right, right, right}, trace));
  CHECK_FALSE(minority_diverged({right, ahead, ahead}, trace));
  CHECK_FALSE(minority_diverged({right, right, {.trouble = "cannot be asked"}}, trace));
}
