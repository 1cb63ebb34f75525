// The settings that most questions need. The form shows them first, in this order.
#pragma once

#include <algorithm>
#include <array>
#include <string_view>

namespace lockstep::gui::sandbox {

inline constexpr auto kCommonMembers = std::to_array<std::string_view>({"name",
                                                                        "recipe",
                                                                        "count",
                                                                        "locks",
                                                                        "order",
                                                                        "commands",
                                                                        "rule",
                                                                        "session_timeout_ms",
                                                                        "ttl_ms",
                                                                        "lease_ms",
                                                                        "acquire_timeout_ms",
                                                                        "gap_ms",
                                                                        "start_ms",
                                                                        "work_ms",
                                                                        "writes",
                                                                        "changes",
                                                                        "rounds",
                                                                        "initial",
                                                                        "observer",
                                                                        "replica_of",
                                                                        "tick_ms",
                                                                        "lock_path",
                                                                        "lock_data",
                                                                        "seed",
                                                                        "time_max_ms"});

inline bool is_common(std::string_view member) {
  return std::find(kCommonMembers.begin(), kCommonMembers.end(), member) != kCommonMembers.end();
}

}  // namespace lockstep::gui::sandbox
