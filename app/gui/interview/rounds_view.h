// A mock interview in three rounds, from the first question to the report.
#pragma once

#include <memory>
#include <optional>

#include "course/study/interview_rounds.h"
#include "gui/interview/answer_view.h"
#include "gui/interview/drills/drill_view.h"
#include "gui/interview/practice_view.h"
#include "gui/interview/review/review_view.h"
#include "gui/widgets/walk.h"

namespace lockstep::gui {

class RoundsView {
 public:
  explicit RoundsView(course::InterviewRounds interview) : interview_(std::move(interview)) {}
  /// Continues from save(). Throws nlohmann::json::exception for anything else.
  RoundsView(const Frame& frame, const nlohmann::json& saved);

  nlohmann::json save() const;
  std::optional<float> width_em() const;
  bool shows_review() const { return interview_.round() == course::Round::kReview; }
  /// Advances the clock, until the report.
  void pass(TimeUs time);
  /// Also scrolls the page. Returns false once the report is closed; cards to retry are handed to `practice`.
  bool draw(const Frame& frame, PracticeView& practice);
  bool shows_report() const { return interview_.round() == course::Round::kReport; }

 private:
  enum class Leave : uint8_t { kNo, kRound, kInterview };

  /// It stands still while the learner marks an answer and reads the feedback.
  bool runs_clock() const;
  /// Also asks for a frame when the text changes.
  std::string time_left_text(const Frame& frame) const;
  void draw_clock(const Frame& frame);
  void add_leave_buttons(const Frame& frame, ButtonRow& buttons, bool has_keys);
  void draw_card(const Frame& frame, const course::Card& card);
  void draw_review(const Frame& frame);
  void draw_incident(const Frame& frame);
  bool draw_report(const Frame& frame, PracticeView& practice);
  /// Returns false if one of them closes the report.
  bool draw_report_buttons(const Frame& frame, PracticeView& practice);
  void begin_next();

  course::InterviewRounds interview_;
  AnswerView answer_;
  std::optional<ReviewView> review_;
  std::shared_ptr<DrillView> drill_;
  Walk walk_;
  Leave leave_ = Leave::kNo;  // requested in this frame
};

}  // namespace lockstep::gui
