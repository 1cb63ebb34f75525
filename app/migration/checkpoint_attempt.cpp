#include "migration/checkpoint_attempt.h"

#include <algorithm>
#include <array>
#include <string>
#include <string_view>

#include <nlohmann/json.hpp>

namespace lockstep::migration {
namespace {

/// The templates that only edition 0.3.0 has. Its other templates ask the same questions in edition 0.4.0.
constexpr auto kTemplatesReplacedIn040 = std::to_array<std::string_view>({
    "advisory",
    "bills",
    "blocked-queue",
    "can-lose-sale",
    "can-wait-forever",
    "concurrent-edits",
    "creation-order",
    "election",
    "ephemeral-owner",
    "expiry-times",
    "fair-order",
    "find-holder",
    "half-done",
    "holder-after-fault",
    "leader-turns",
    "lease",
    "lock-granularity",
    "lost-delete",
    "multi-rollback",
    "negotiated-timeout",
    "ownership-check",
    "partial-fix",
    "partition",
    "quorum",
    "readers",
    "reentrant-count",
    "throughput",
    "timed-acquire",
    "timeout-cleanup",
    "timeouts-order",
    "turns",
    "two-elections",
    "versions",
    "watchdog-stops",
    "which-watch",
    "who-is-notified",
    "woken-not-first",
});

bool was_replaced_in_040(const nlohmann::json& topic) {
  return topic.is_string() && std::find(kTemplatesReplacedIn040.begin(), kTemplatesReplacedIn040.end(),
                                        topic.get<std::string>()) != kTemplatesReplacedIn040.end();
}

std::string edition_of_attempt(const nlohmann::json& attempt) {
  const nlohmann::json topics = attempt.value("topics", nlohmann::json::array());
  if (topics.empty()) return "0.2.0";
  return std::any_of(topics.begin(), topics.end(), was_replaced_in_040) ? "0.3.0" : "0.4.0";
}

}  // namespace

void add_checkpoint_editions(nlohmann::json& progress) {
  if (!progress.contains("checkpoints")) return;
  for (nlohmann::json& attempt : progress.at("checkpoints")) {
    const bool was_started = attempt.contains("attempt") && attempt.at("attempt") != 0;
    if (was_started && !attempt.contains("edition")) attempt["edition"] = edition_of_attempt(attempt);
  }
}

}  // namespace lockstep::migration
