// Each mistake does its harm in its scenario, and the same scenario without the mistake does none. README.md tells
// which is which.
#include "support/harm.h"

using namespace lockstep;

namespace {

const Mistake kMistakes[] = {
    {"believe-wake-up", Harm::kTwoHolders, R"([["/clients/2/options/believe_wake_up", false]])"},
    {"vanished-taken-for-lock", Harm::kTwoHolders, R"([["/clients/2/options/vanished_predecessor", "look_again"]])"},
    {"vanished-ignored", Harm::kNeverServed, R"([["/clients/1/options/vanished_predecessor", "look_again"]])"},
    {"forget-early-events", Harm::kNeverServed, R"([["/clients/1/options/forget_early_events", false]])"},
    {"ignore-session-events", Harm::kTwoHolders, R"([["/clients/0/options/ignore_session_events", false]])"},
    {"believe-after-reconnect", Harm::kTwoHolders, R"([["/clients/0/options/after_reconnect", "look_again"]])"},
    {"sort-by-whole-name", Harm::kTwoHolders,
     R"([["/clients/0/options/queue_order", "number"], ["/clients/1/options/queue_order", "number"]])"},
    {"find-unsynced", Harm::kNeverServed, R"([["/clients/0/options/lost_create_reply", "find_own"]])"},
    {"create-again", Harm::kNeverServed, R"([["/clients/0/options/lost_create_reply", "find_own"]])"},
    {"release-smallest", Harm::kNeverServed, R"([["/clients/1/options/released_node", "own"]])"},
    {"leave-node-on-timeout", Harm::kNeverServed, R"([["/clients/1/options/leave_node_on_timeout", false]])"},
    {"readers-wait-for-all-writers", Harm::kNeverServed, R"([["/clients/1/options/blockers", "earlier"]])"},
    {"permit-unnoticed", Harm::kNeverServed,
     R"([["/clients/0/options/crowd", "at_gate"], ["/clients/1/options/crowd", "at_gate"],
         ["/clients/2/options/crowd", "at_gate"]])"},
    {"parent-race", Harm::kGivesUp, R"([["/clients/1/options/fail_on_parent_race", false]])"},
    {"old-work-left-running", Harm::kTwoAtWork, R"([["/clients/0/options/old_work", "await"]])"},
    {"work-carried-on", Harm::kTwoAtWork, R"([["/clients/0/options/when_suspended", "cancel"]])"},
    {"released-too-rarely", Harm::kNeverServed, R"([["/clients/0/options/releases", 2]])"},
    {"count-kept-after-expiry", Harm::kTwoHolders, R"([["/clients/0/options/count_after_loss", "forget"]])"},
    {"release-before-commit", Harm::kStaleAccepted, R"([["/clients/0/options/release_before_commit", false]])"},
    {"failed-acquire-ignored", Harm::kTwoHolders, R"([["/clients/1/options/ignore_failed_acquire", false]])"},
    {"not-reentrant", Harm::kNeverServed, R"([["/clients/0/options/not_reentrant", false]])"},
    {"check-in-client", Harm::kStaleAccepted, R"([["/resource/rule", "greater_or_equal"]])"},
    {"token-uuid", Harm::kStaleAccepted,
     R"([["/clients/0/options/token", "czxid"], ["/clients/1/options/token", "czxid"]])"},
    {"token-clock", Harm::kStaleAccepted,
     R"([["/clients/0/options/token", "czxid"], ["/clients/1/options/token", "czxid"]])"},
    {"redis-plain-delete", Harm::kTwoHolders, R"([["/clients/0/options/plain_delete", false]])"},
    {"redis-fixed-value", Harm::kTwoHolders,
     R"([["/clients/0/options/fixed_value", false], ["/clients/1/options/fixed_value", false]])"},
    {"redis-believe-beyond-ttl", Harm::kTwoHolders, R"([["/clients/0/options/believe_beyond_ttl", false]])"},
    {"redis-no-watchdog", Harm::kLosesLock, R"([["/clients/0/options/no_watchdog", false]])"},
    {"redis-watchdog-outlives", Harm::kNeverServed, R"([["/clients/0/options/watchdog_outlives_release", false]])"},
    {"redis-refusal-ignored", Harm::kNeverTold, R"([["/clients/0/options/refused_extend", "lose"]])"},
    {"redlock-late-count", Harm::kTwoHolders, R"([["/clients/0/options/ignore_elapsed", false]])"},
};

}  // namespace

TEST_CASE("each mistake does its harm, and none is done without it") {
  for (const Mistake& mistake : kMistakes) check_mistake("mistakes", mistake);
}

TEST_CASE("whoever takes a lapsed Redis lock again never hears that somebody else has worked meanwhile") {
  const auto belief_of_first = [](const scenario::Scenario& scenario) {
    return play::play_to_end(scenario).last().clients.at("A").belief;
  };
  const Mistake mistake = {"redis-taken-again", {}, R"([["/clients/0/options/refused_extend", "lose"]])"};
  CHECK(belief_of_first(kept_scenario("mistakes", mistake.file)) == trace::Belief::kReleased);
  CHECK(belief_of_first(repaired("mistakes", mistake)) == trace::Belief::kLost);
  CHECK_FALSE(reported_in(play::play_to_end(kept_scenario("mistakes", mistake.file))).empty());
}

TEST_CASE("what no option of a Redis lock can prevent: a failover, a clock that jumps, a master that forgets") {
  for (const char* file : {"redis-failover", "redis-clock-jump", "redlock-restart"}) {
    CAPTURE(file);
    const trace::Trace trace = play::play_to_end(kept_scenario("mistakes", file));
    CHECK(trace.last().counters.believers_max == 2);
    CHECK(reported_in(trace).contains({trace::HarmKind::kTwoHolders, true}));
    CHECK(trace::facts_of(trace.last(), trace.lock_path()).dangerous == 1);
  }
}
