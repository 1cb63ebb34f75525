// What the learner can open next is called this in the contents, on the home page and in the study plan.
#pragma once

#include <string>

#include "course/study/study_plan.h"
#include "gui/model/panel.h"
#include "gui/study/path/up_next.h"

namespace lockstep::gui {

/// An entry of the study plan, as it is listed.
struct PlanItem {
  std::string id;
  std::string title;
  std::string file = {};  ///< of a lesson or code review
};

PlanItem plan_item(const Frame& frame, const course::PlanEntry& entry);
/// "Code review: The wallet"
std::string plan_entry_title(const Frame& frame, const course::PlanEntry& entry);

/// Empty if nothing is next.
std::string up_next_title(const Frame& frame, const UpNext& up_next);
/// The title, or if it is empty, that nothing is left to do.
std::string title_or_all_done(const Frame& frame, const std::string& title);
/// Of what cmd::Continue opens now. If nothing is next, it says so.
std::string continue_title(const Frame& frame);

}  // namespace lockstep::gui
