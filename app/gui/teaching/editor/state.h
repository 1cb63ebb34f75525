// The teacher's own lecture plans: the commands, and the state that their controller publishes.
#pragma once

#include <cstddef>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "course/lecture/plan_draft.h"

namespace lockstep::editor {

struct OwnPlans {  // NOLINT(bugprone-exception-escape): nlohmann::json
  /// Without their parts, whose lessons would have to be simulated.
  std::vector<lecture::Plan> listed;
  std::set<std::string> without_scenes;  ///< files of `listed`
  std::vector<scenario::Problem> unreadable;
  std::optional<lecture::PlanDraft> draft;
};

}  // namespace lockstep::editor

namespace lockstep::gui::cmd {

struct NewPlan {};
/// Asks for a plan's file, and edits a copy of it.
struct ChoosePlan {};
struct CopyPlan {
  std::string file;
};
struct EditPlan {
  std::string file;
};
struct DeletePlan {
  std::string file;
};

// These act on the plan that is being edited.
struct ChangePlan {
  lecture::PlanChange change;
};
struct UndoPlanChange {};
struct RedoPlanChange {};
struct SavePlanAgain {};
struct SelectPlanEntry {
  size_t entry = 0;
};
/// Adds it after the selected one, as the next two do.
struct AddPlanEntry {  // NOLINT(bugprone-exception-escape): nlohmann::json
  nlohmann::json entry;
};
struct AddSandboxRun {
  std::string file;  ///< empty: asks for one
};
struct AddHomeworkSlide {
  std::string assignment;  ///< its file; empty: asks for one
};

}  // namespace lockstep::gui::cmd
