// One code review: the learner marks a line, picks a fix and reads the explanation.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>

#include "course/lesson/lesson.h"
#include "gui/model/panel.h"
#include "gui/player/stop/content.h"
#include "gui/widgets/button_row.h"

namespace lockstep::gui {

class ReviewView {
 public:
  /// When the run of the chosen fix plays. A run would lead out of a mock interview.
  enum class Runs : uint8_t { kAtOnce, kOnRequest };

  ReviewView(const course::Lesson& lesson, course::Review review, Runs runs);

  const std::string& id() const { return id_; }
  const course::Review& review() const { return review_; }
  const course::ReviewAnswers& answers() const { return answers_; }
  bool is_complete() const { return answers_.is_complete(review_); }

  nlohmann::json save() const;
  void restore(const nlohmann::json& saved);

  /// The caller adds its own controls, and shows it.
  stop::Content content(const Frame& frame);

 private:
  void select_with_arrows(const Frame& frame);
  void preview_with_arrows(const Frame& frame);
  void answer_line(const Frame& frame, size_t line);
  /// The first answer is judged where its run ends. A later one only shows the fix.
  void answer_fix(const Frame& frame, size_t fix);
  void add_buttons(const Frame& frame, const std::string& onward, stop::Content& content);

  std::string id_;
  std::string file_;
  course::Text title_;
  course::Review review_;
  bool plays_answer_;
  course::ReviewAnswers answers_;
  bool asks_fix_ = false;  // the learner has gone on from the verdict on the line
  size_t selected_line_ = 0;
  std::optional<size_t> shown_fix_;  // as a diff in the listing
  size_t followed_line_ = 0;         // that the listing last scrolled to
};

}  // namespace lockstep::gui
