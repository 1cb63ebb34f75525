// Works out the calls that create, lock and unlock an object of a lock class.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/problem.h"
#include "grade/adapt/arguments.h"
#include "grade/adapt/inventory.h"
#include "grade/adaptation.h"

namespace lockstep::grade::adapt {

/// What a step of a plan does; see README.md.
enum class StepKind : uint8_t {
  kCreate,
  kSet,
  kCall,
  kBegin,
  kEnd,
  kWatch,
  kLock,
  kUnlock,
  kToken,
  kPoll,
  kTry,
  kSignal,
  kChecked,
  kTryChecked,
  kContext,
  kReusable,
  kWait,
  kOther,
  kOtherChecked
};

/// As the runners read it.
std::string step_word(StepKind kind);

/// A step of a plan.
struct PlanStep {
  std::string kind;  ///< a step_word()
  std::string name = {};
  std::vector<std::pair<Parameter, Argument>> arguments = {};
  bool is_static = false;
  std::string result = {};
  bool has_alternatives = false;  ///< another constructor or factory could have been called

  bool is(StepKind wanted) const { return kind == step_word(wanted); }
  /// Its values that are not a client, an address or a path, as "NAME = VALUE".
  Words guesses() const;
};

struct LockCalls {
  Words steps;  ///< for the runner; see README.md
  // The same, as code for the user to read.
  Words setup;
  std::string lock;
  std::string unlock;
  std::vector<PlanStep> plan = {};                 ///< also those with an argument that cannot be supplied
  std::optional<scenario::Problem> obstacle = {};  ///< the first such argument that is needed
  std::vector<OtherMethod> other_methods = {};
  Words untried_methods = {};
};

/// Whether any of these steps passes a client or an address.
bool supplies_connection(const std::string& steps);

/// Plans the calls of these methods, and goes on after an obstacle. An empty name leaves that method out.
LockCalls draft_calls(const Inventory& inventory, const Class& type, const std::string& lock,
                      const std::string& unlock);

}  // namespace lockstep::grade::adapt
