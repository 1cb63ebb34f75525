// The fixes that the course teaches, and what each is said to prevent.
#pragma once

#include <map>
#include <nlohmann/json_fwd.hpp>
#include <set>
#include <string>
#include <vector>

#include "course/drills/drill.h"
#include "course/lesson/lesson.h"
#include "trace/summary/harms.h"

namespace lockstep::fixes {

/// A lesson's claim, with the verdict that it has in the fixed run.
struct Promise {
  course::Claim claim;
  bool holds = true;
};

/// Texts that every learner is shown, by place: "L18/summary", "L49/payment-recorded" or "D06/check-tokens".
using Texts = std::map<std::string, i18n::Text>;

/// A set-up that a lesson, a review or a drill shows as right.
struct Fix {
  std::string id;  ///< of the lesson or review, or such as "D06/check-tokens"
  std::vector<scenario::Scenario> setups = {};
  std::set<trace::Invariant> protects = {};
  std::set<trace::HarmKind> admits = {};  ///< the lesson shows these harms in the fixed run itself
  std::vector<Promise> promises = {};
  Texts texts = {};
};

/// It protects what the lesson's other segments damage. `entry` is the lesson's member of fixes.json.
Fix fix_of(const course::Lesson& lesson, const nlohmann::json& entry);

/// One for each remedy that is scored as a cure of some fault.
std::vector<Fix> cures_of(const course::Drill& drill);

/// The promises that this run breaks.
std::vector<Promise> broken_in(const trace::Trace& run, const std::vector<Promise>& promises);

}  // namespace lockstep::fixes
