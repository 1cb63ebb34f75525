// What a bug in the code that calls a mutex is doing at this moment. See "Bugs at the call site" in docs/recipes.md.
#pragma once

#include <cstdint>
#include <string_view>

namespace lockstep::recipes {

enum class CallSite : uint8_t {
  kNone,
  kInTransaction,  ///< it holds the lock, and will release it before the commit
  kUncommitted,    ///< it has begun to release the lock, and has not committed
  kAcquireFailed,  ///< it works although acquire() returned false
  kReleaseThrew,   ///< release() threw, because it did not own the lock
  kNotReentrant,   ///< it holds a lock that is not reentrant
  kSecondAcquire,  ///< it acquires that lock again
  kNotReleased,    ///< it has ended, and still holds the lock
};

std::string_view name_of(CallSite site);

}  // namespace lockstep::recipes
