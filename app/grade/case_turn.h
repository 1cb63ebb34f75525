// Lets a case run while no other does, in any grading run of this process.
#pragma once

#include <atomic>
#include <cstdint>

namespace lockstep::grade {

/// The right to run one case. Shared turns overlap each other, and a turn alone overlaps none.
class CaseTurn {
 public:
  enum class Kind : uint8_t { kShared, kAlone };

  /// Waits for the turn, or until `cancel` is set. No shared turn begins while a case waits to run alone.
  CaseTurn(Kind kind, const std::atomic<bool>& cancel);
  ~CaseTurn();
  CaseTurn(const CaseTurn&) = delete;
  CaseTurn& operator=(const CaseTurn&) = delete;

  /// Whether no other turn has overlapped this one so far.
  bool was_alone() const;

 private:
  Kind kind_;
  int64_t number_ = 0;
  bool began_alone_ = false;
};

}  // namespace lockstep::grade
