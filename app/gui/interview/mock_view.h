// The mock interview: what it is to be about, the questions against the clock, and the report.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "gui/interview/practice_view.h"
#include "gui/interview/rounds_view.h"
#include "gui/model/panel.h"

namespace lockstep::gui {

class MockView {
 public:
  /// True from the first question until the report is closed.
  bool running() const { return rounds_.has_value(); }
  /// nullptr before the start.
  const RoundsView* rounds() const { return rounds_ ? &*rounds_ : nullptr; }
  /// Advances the clock of a running interview.
  void pass(TimeUs time);
  /// What is to be repeated afterwards is handed to `practice`.
  void draw(const Frame& frame, PracticeView& practice);

  /// Does nothing during an interview.
  void close_report() {
    if (rounds_ && rounds_->shows_report()) rounds_.reset();
  }
  /// Which topics, how long, and the way in.
  void draw_setup(const Frame& frame);

  nlohmann::json save() const;
  void restore(const Frame& frame, const nlohmann::json& saved);

 private:
  void draw_earlier(const Frame& frame);
  void begin(const Frame& frame);
  void draw_settings(const Frame& frame);
  void draw_problem_choice(const Frame& frame);

  std::set<std::string> left_out_;  // topics that are not asked about
  int32_t minutes_ = 20;
  course::FinalProblem problem_ = course::FinalProblem::kIncident;
  bool shows_all_earlier_ = false;
  uint64_t started_ = 0;  // interviews in this window
  std::optional<RoundsView> rounds_;
};

}  // namespace lockstep::gui
