// The study plan's list of mistakes in walkthroughs.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "course/study/study_plan.h"
#include "gui/model/panel.h"

namespace lockstep::gui {

/// Shows each mistake as the walkthrough asked it, above the card that practises it.
class MistakesView {
 public:
  /// Returns the card that was clicked, as an entry.
  std::optional<course::PlanEntry> draw(const Frame& frame);

 private:
  /// After its lesson's number.
  std::string question_text(const Frame& frame, const std::string& round);

  std::map<std::string, course::Text> questions_;  // by round, so that no frame reads a file again
};

}  // namespace lockstep::gui
