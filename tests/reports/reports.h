// The reports that come from a mistake: what goes wrong with it, and the scenario without it.
#pragma once

#include "support/harm.h"

namespace lockstep {

inline constexpr Mistake kReports[] = {
    {"curator-45", Harm::kNeverServed, R"([["/clients/0/options/unanswered_create", "clean_up"]])"},
    {"curator-79", Harm::kNeverServed, R"([["/clients/0/options/unanswered_create", "clean_up"]])"},
    {"curator-205", Harm::kNeverServed, R"([["/clients/1/options/lost_delete_reply", "repeat"]])"},
    {"curator-444", Harm::kNeverTold, R"([["/clients/0/options/after_reconnect", "look_again"]])"},
    {"curator-495", Harm::kNeverServed, R"([["/clients/1/options/block_in_callback", false]])"},
    {"curator-498", Harm::kTwoHolders, R"([["/clients/0/options/old_session", "forget"]])"},
    {"curator-537", Harm::kTwoAtWork, R"([["/clients/1/options/work_unelected", false]])"},
    {"curator-696", Harm::kTwoAtWork, R"([["/clients/0/options/old_session", "forget"]])"},
    {"curator-724", Harm::kNeverServed, R"([["/clients/0/options/missing_parent", "create"]])"},
    {"helix-641", Harm::kNeverServed, R"([["/clients/0/options/old_session", "forget"]])"},
    {"helix-1118", Harm::kStaleAccepted, R"([["/clients/2/options", {"sync_first": true}]])"},
    {"kafka-6082", Harm::kOverwritten, R"([["/clients/0/options/any_version", false]])"},
    {"kazoo-170", Harm::kNeverServed, R"([["/clients/1/options/after_reconnect", "look_again"]])"},
    {"nanoca-32", Harm::kLosesLock, R"([["/clients/1/job/claim_first", true]])"},
    {"redisson-6510", Harm::kLosesLock,
     R"([["/clients/0/recipe", "fair_lock"], ["/clients/0/options", {"rounds": 3}],
         ["/clients/1/recipe", "fair_lock"], ["/clients/1/options", {}]])"},
    {"release-from-other-thread", Harm::kNeverServed, R"([["/clients/0/options/release_from_other_thread", false]])"},
    {"restart-adopts-old-node", Harm::kTwoHolders, R"([["/clients/0/options/adopt_by_client_id", false]])"},
    {"retries-run-out", Harm::kNeverServed, R"([["/clients/0/options/retry_for_ms", 0]])"},
    {"standby-leaves-election", Harm::kNobodyLeads, R"([["/clients/1/options/leave_on_disconnect", false]])"},
    {"twitter-commons-20", Harm::kNeverServed, R"([["/clients/1/options/ignore_session_events", false]])"},
    {"zookeeper-4372", Harm::kTwoHolders,
     R"([["/clients/0/options/last_number", "refuse"], ["/clients/1/options/last_number", "refuse"]])"},
    {"zookeeper-4372-stuck", Harm::kTwoHolders,
     R"([["/clients/0/options/last_number", "refuse"], ["/clients/1/options/last_number", "refuse"]])"},
};

}  // namespace lockstep
