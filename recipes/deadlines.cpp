#include "recipes/deadlines.h"

#include <variant>

namespace lockstep::recipes {

bool awaits(const Recipe& recipe, DeadlineId id) {
  return std::visit(
      [id](const auto& machine) {
        const bool acquires = machine.belief() == Belief::kAcquiring || machine.belief() == Belief::kWaiting;
        if (id == DeadlineId::kAcquireTimeout && !acquires) return false;
        if constexpr (requires { machine.awaits(id); }) {
          return machine.awaits(id);
        } else {
          return true;
        }
      },
      recipe);
}

std::string deadline_name(DeadlineId id, bool awaited) {
  return std::string(awaited ? "" : kObsoletePrefix).append(name_of(id));
}

}  // namespace lockstep::recipes
