// Calling code with a bug, around any lock. It runs the job itself, and tells the lock when to release.
// See "Bugs at the call site" in docs/recipes.md. ReentrantMutex has its own caller, which also counts holds.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "recipes/multi_lock.h"
#include "recipes/redis_lock.h"
#include "recipes/redlock.h"
#include "recipes/semaphore.h"
#include "recipes/single_node_lock.h"

namespace lockstep::recipes {

class BuggyCaller {
 public:
  using Lock = std::variant<FairLock, SingleNodeLock, Semaphore, MultiLock, RedisLock, Redlock>;

  BuggyCaller() = default;
  /// The locks must hold until told. A second one, for Redis only, is acquired while the first is held.
  BuggyCaller(std::vector<Lock> locks, JobPlan plan, CallerBugs bugs, bool checks_token)
      : locks_(std::move(locks)), plan_(std::move(plan)), bugs_(bugs), checks_token_(checks_token) {}

  void handle(const Input& input, TimeUs now, Outputs& out);

  bool ready() const { return ready_lock().has_value() || has_own_line(); }
  bool blocked() const;
  bool has_watchdog() const;
  bool ended() const;
  int line() const;
  Belief belief() const;
  int64_t token() const;
  const std::string& node() const;
  const std::string& waits_for() const;
  int32_t rounds_done() const;
  int32_t locks_held() const;
  bool works() const { return job_.works() && belief() != Belief::kSuspended; }
  bool awaits(DeadlineId id) const;
  CallSite call_site() const;
  /// The lock's, with the caller's bugs marked.
  Listing listing() const;
  std::string_view line_id(int number) const;

  bool operator==(const BuggyCaller&) const = default;

  template <class Self, class Visit>
  static void each_field(Self& self, Visit&& visit) {
    visit("locks", self.locks_);
    visit("plan", self.plan_);
    visit("bugs", self.bugs_);
    visit("checks_token", self.checks_token_);
    visit("phase", self.phase_);
    visit("job", self.job_);
    visit("asking", self.asking_);
    visit("replies_due", self.replies_due_);
  }

 private:
  enum class Phase : uint8_t {
    kOutside,  // the lock is acquiring or releasing
    kSecondAcquire,
    kWork,
    kCommit,  // the rest of the job follows the release
    kWrongRelease,
    kLeaked,
    kUnlockedWork,
    kUnlockedRelease,
    kReleaseThrew,
  };

  void run_line(TimeUs now, Outputs& out);
  void forward(uint32_t lock, const Input& input, TimeUs now, Outputs& out);
  void follow_lock(TimeUs now, Outputs& out);
  void follow_job(TimeUs now, Outputs& out);
  void release(TimeUs now, Outputs& out);
  uint32_t receiver_of(const Input& input) const;
  uint32_t current() const { return phase_ == Phase::kSecondAcquire ? 1 : 0; }
  Belief belief_of(uint32_t lock) const;
  int line_of(uint32_t lock) const;
  std::optional<uint32_t> ready_lock() const;
  bool is_in_own_code() const;
  bool has_own_line() const;
  bool is_unlocked() const { return phase_ == Phase::kUnlockedWork || phase_ == Phase::kUnlockedRelease; }
  bool is_freed_early() const { return phase_ == Phase::kCommit && bugs_.inner_release_frees; }
  bool keeps_lock() const { return bugs_.never_release || bugs_.release_from_other_thread; }

  std::vector<Lock> locks_ = std::vector<Lock>(1);
  JobPlan plan_;
  CallerBugs bugs_;
  bool checks_token_ = false;  // see Job::begin
  Phase phase_ = Phase::kOutside;
  Job job_;
  // Two Redis locks share a connection, so they take turns.
  uint32_t asking_ = 0;
  int32_t replies_due_ = 0;
};

}  // namespace lockstep::recipes
