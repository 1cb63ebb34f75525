// Who is who in a snapshot, worked out once. It walks the snapshot's rows and looks up little, so that a thousand
// clients cost little.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "recipes/behavior.h"
#include "recipes/traits.h"
#include "scene/stage/stage.h"
#include "trace/facts.h"

namespace lockstep::scene {

/// A client that takes part. Points into the snapshot and the scenario.
struct Member {
  std::string_view id;
  const trace::ClientRow* row = nullptr;
  const scenario::ClientSpec* spec = nullptr;  ///< nullptr: not in the scenario
  int64_t place = -1;                          ///< in the queue, from 0; -1: it has no node there
};

struct Census {
  trace::Truth truth;
  std::vector<Member> members;                             ///< in the scenario's order, then whoever else
  std::vector<std::pair<std::string_view, size_t>> by_id;  ///< sorted; see member_named
};

/// The snapshot and the scenario must outlive it.
Census census_of(const trace::Snapshot& snapshot, const scenario::Scenario& scenario);

/// The defaults for a client that is not in the scenario.
inline recipes::Behavior behavior_of(const Member& member) {
  return member.spec == nullptr ? recipes::Behavior() : recipes::behavior_of(member.spec->options);
}

/// nullptr if there is none.
const Member* member_named(const Census& census, std::string_view id);

/// Redlock's masters never talk to each other.
bool has_independent_servers(const scenario::Scenario& scenario);
/// Whether the recipe of any client has this trait.
bool any_client(const scenario::Scenario& scenario, bool recipes::Traits::*trait);

}  // namespace lockstep::scene
