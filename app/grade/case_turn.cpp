#include "grade/case_turn.h"

#include <chrono>
#include <condition_variable>
#include <mutex>

namespace lockstep::grade {
namespace {

/// The turns of the whole process.
struct Turns {
  std::mutex mutex;
  std::condition_variable ended;
  int running = 0;
  int alone = 0;  // running or waiting
  int64_t begun = 0;
};

Turns& all_turns() {
  static Turns turns;
  return turns;
}

}  // namespace

CaseTurn::CaseTurn(Kind kind, const std::atomic<bool>& cancel) : kind_(kind) {
  constexpr std::chrono::milliseconds kCancelInterval(50);
  Turns& turns = all_turns();
  std::unique_lock lock(turns.mutex);
  if (kind == Kind::kAlone) ++turns.alone;
  const int& ahead = kind == Kind::kAlone ? turns.running : turns.alone;
  while (ahead > 0 && !cancel) turns.ended.wait_for(lock, kCancelInterval);
  began_alone_ = turns.running == 0;
  ++turns.running;
  number_ = ++turns.begun;
}

CaseTurn::~CaseTurn() {
  Turns& turns = all_turns();
  const std::lock_guard lock(turns.mutex);
  --turns.running;
  if (kind_ == Kind::kAlone) --turns.alone;
  turns.ended.notify_all();
}

bool CaseTurn::was_alone() const {
  Turns& turns = all_turns();
  const std::lock_guard lock(turns.mutex);
  return began_alone_ && turns.begun == number_;
}

}  // namespace lockstep::grade
