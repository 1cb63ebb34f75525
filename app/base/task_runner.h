// Lets the caller of a long job decide how its independent parts run: in turn, or on several threads.
#pragma once

#include <cstddef>
#include <functional>

namespace lockstep::base {

using IndexedTask = std::function<void(size_t index)>;
/// Calls the task once for each index below `count`, and returns when all calls have. They may run at the same time.
using TaskRunner = std::function<void(size_t count, const IndexedTask& task)>;

inline void run_in_turn(size_t count, const IndexedTask& task) {
  for (size_t index = 0; index < count; ++index) task(index);
}

}  // namespace lockstep::base
