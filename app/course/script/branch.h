// Plays an option of an act or a pick to its outcome. See "Choices" in docs/directing-lessons.md.
#pragma once

#include <optional>
#include <vector>

#include "base/problem.h"
#include "course/script/direction.h"
#include "trace/summary/harms.h"

namespace lockstep::script {

/// The run that an option leads to. It is always simulated, and ends at the deciding moment.
struct Branch {
  trace::Trace run;
  int64_t from = trace::kNoEvent;             ///< where it is shown from
  std::optional<ChoiceOutcome> outcome = {};  ///< nullopt: none of the option's outcomes holds
  std::vector<trace::Harm> harms = {};        ///< the judge's, without those that had happened before the choice

  int64_t end() const { return run.size() - 1; }
};

/// `position` is that of the option's step in the run of `scenario`. Fails if an action is impossible there.
scenario::Result<Branch> play_choice(const scenario::Scenario& scenario, int64_t position, const Choice& choice);

/// The first event after which all conditions hold.
std::optional<int64_t> first_moment(const trace::Trace& run, const std::vector<scenario::Condition>& conditions);

}  // namespace lockstep::script
