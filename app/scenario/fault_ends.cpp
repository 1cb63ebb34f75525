#include "scenario/fault_ends.h"

#include <algorithm>

#include "scenario/actions.h"

namespace lockstep::scenario {
namespace {

/// A partition has no reverse of its own.
Intervention end_of(const Intervention& fault, const Scenario& scenario) {
  if (const std::optional<Action> reverse = info_of(fault.action).reverse) return {*reverse, fault.target, {}};
  const std::string& server = scenario.servers.front().id;
  const bool is_one_link =
      scenario.servers.size() == 1 && members_of(fault.target).size() == 1 && fault.target != server;
  return is_one_link ? Intervention{Action::kHeal, two_way_link(fault.target, server), {}} : heal_all();
}

/// Whether nothing is left for `end` to undo, so that it would only cut a later fault short.
bool makes_needless(const Intervention& done, const Intervention& end) {
  if (done == end || (done == heal_all() && end.action == Action::kHeal)) return true;
  const bool continues_process = end.action == Action::kResume || end.action == Action::kFree;
  return continues_process && done.action == Action::kCrash && done.target == end.target;
}

}  // namespace

bool can_end(Action action) { return action == Action::kPartition || info_of(action).reverse.has_value(); }

void FaultEnds::note(const Intervention& done, bool was_possible, TimeUs now_us, int64_t event,
                     const Scenario& scenario) {
  for (TimedFault& fault : faults_) {
    if (!fault.is_pending || !makes_needless(done, fault.end)) continue;
    fault.is_pending = false;
    if (done == fault.end && now_us >= fault.due_us) fault.end_event = event;
  }
  if (was_possible && done.lasts_us > 0 && can_end(done.action))
    faults_.push_back({event, done.lasts_us, now_us + done.lasts_us, end_of(done, scenario)});
}

std::optional<TimeUs> FaultEnds::due() const {
  const TimedFault* fault = earliest();
  return fault == nullptr ? std::nullopt : std::optional(fault->due_us);
}

bool FaultEnds::will_resume(const std::string& process) const {
  const Intervention resume = {Action::kResume, process, {}};
  return std::any_of(faults_.begin(), faults_.end(),
                     [&](const TimedFault& fault) { return fault.is_pending && fault.end == resume; });
}

const TimedFault* FaultEnds::earliest() const {
  const TimedFault* found = nullptr;
  for (const TimedFault& fault : faults_) {
    if (fault.is_pending && (found == nullptr || fault.due_us < found->due_us)) found = &fault;
  }
  return found;
}

}  // namespace lockstep::scenario
