// The mock interview: what it is to be about, the questions against the clock, and the report.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "course/study/mock_interview.h"
#include "gui/interview/practice_view.h"
#include "gui/interview/rounds_view.h"
#include "gui/model/panel.h"
#include "gui/widgets/button_row.h"

namespace lockstep::gui {

class MockView {
 public:
  /// True from the first question until the report is closed.
  bool running() const { return interview_ || rounds_; }
  /// nullptr before the start, and in the single round of version 1 drive scripts.
  const RoundsView* rounds() const { return rounds_ ? &*rounds_ : nullptr; }
  /// Advances the clock of a running interview. Until the first call, draw() does that.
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
  void draw_problem_choice(const Frame& frame);
  void draw_clock(const Frame& frame);
  void add_stop(ButtonRow& row, const Frame& frame);
  void draw_answering(const Frame& frame);
  void draw_ticking(const Frame& frame, const course::Card& card);
  void draw_follow_up(const Frame& frame, const course::Card& card);
  void draw_report(const Frame& frame, PracticeView& practice);

  std::set<std::string> left_out_;  // topics that are not asked about
  int32_t minutes_ = 20;
  std::optional<course::MockInterview> interview_;
  std::vector<bool> said_;
  bool follow_up_open_ = false;  // what should have been said is shown
  course::FinalProblem problem_ = course::FinalProblem::kIncident;
  uint64_t started_ = 0;  // interviews in this window
  std::optional<RoundsView> rounds_;
  bool is_paced_ = false;  // pass() has been called
};

}  // namespace lockstep::gui
