#include "explore/standstill.h"

#include <algorithm>
#include <iterator>
#include <set>
#include <string>

#include "explore/model.h"
#include "explore/numbers.h"
#include "explore/scope.h"
#include "explore/unfolding.h"
#include "explore/walk.h"

namespace lockstep::explore {
namespace {

/// Sets the clock back to 0: of what lies ahead, how far ahead it lies is kept; of what has been, nothing.
class ClockReset {
 public:
  explicit ClockReset(TimeUs now) : now_(now) {}

  template <class Integer>
  void number(Stands member, Integer& number) {
    if constexpr (sizeof(Integer) == sizeof(TimeUs)) {
      const auto time = static_cast<TimeUs>(number);
      if (time == sim::kNever) return;
      if (member == Stands::kDueTime) number = static_cast<Integer>(std::max<TimeUs>(1, time - now_));
      if (member == Stands::kClaimEnd) number = static_cast<Integer>(std::max<TimeUs>(0, time - now_));
      if (member == Stands::kTimestamp) number = 0;
    }
  }

 private:
  TimeUs now_;
};

/// Work takes no time where the clock stands still, and who is at it is done.
void end_work(sim::Process& process) {
  for (sim::Deadline& deadline : process.deadlines) {
    if (deadline.id == recipes::DeadlineId::kWorkDone) deadline.at_us = 0;
  }
  FieldSetter no_time{Stands::kWorkTime, 0};
  walk(process.recipe, no_time);
}

/// Numbers of a long run are too high for ranks as numbers.h keeps them: first they are listed, then made small.
class Shrinking {
 public:
  explicit Shrinking(const Numbering& numbering) : numbering_(numbering) {}

  void shrink() { lists_ = false; }

  template <class Integer>
  void number(Stands member, Integer& number) {
    std::set<int64_t>* known = set_of(member);
    if (known == nullptr || number < 0 || is_hashed_token(member, static_cast<int64_t>(number))) return;
    if (lists_) known->insert(static_cast<int64_t>(number));
    if (!lists_) number = static_cast<Integer>(rank_in(*known, static_cast<int64_t>(number)));
  }
  void text(Stands /*member*/, std::string& text) {
    const int64_t number = numbering_.sequences ? number_behind(text) : -1;
    if (number < 0) return;
    if (lists_) sequences_.insert(number);
    if (!lists_) replace_number_behind(text, rank_in(sequences_, number));
  }

 private:
  static int32_t rank_in(const std::set<int64_t>& known, int64_t number) {
    return static_cast<int32_t>(std::distance(known.begin(), known.find(number)));
  }
  std::set<int64_t>* set_of(Stands stands) {
    Numbers masks;  // only to ask which kind it is
    const uint64_t* mask = mask_of(numbering_, stands, masks);
    if (mask == &masks.zxids) return &zxids_;
    if (mask == &masks.sequences) return &sequences_;
    return mask == &masks.claims ? &claims_ : nullptr;
  }

  Numbering numbering_;
  bool lists_ = true;
  std::set<int64_t> zxids_ = {0};
  std::set<int64_t> sequences_;
  std::set<int64_t> claims_ = {0, 1};
};

}  // namespace

std::optional<sim::World> standstill(const scenario::Scenario& scenario, sim::World world) {
  const Scope scope = scope_of(scenario);
  const bool alone = world.servers.size() == 1 && scenario.servers.size() == 1 && !sim::has_redis(world);
  // While the server is down no time passes for any session, and what it would do next is not known to the explorer.
  const bool serves = world.servers.front().process == trace::Process::kRunning;
  if (!alone || !serves || !scope.is_whole() || world.processes.size() != scenario.clients.size()) return std::nullopt;
  const Model model(scenario);
  ClockReset reset(world.now_us);
  walk(world, reset);
  world.scenario = model.first_world().scenario;
  for (uint32_t client = 0; client < world.processes.size(); ++client) {
    if (works_alone(scenario.clients[client])) end_work(world.processes[client]);
  }
  Unfolding(world).settle_all();
  Shrinking shrinking(numbering_of(model.scenario()));
  walk(world, shrinking);
  shrinking.shrink();
  walk(world, shrinking);
  forget_story(world);
  return world;
}

}  // namespace lockstep::explore
