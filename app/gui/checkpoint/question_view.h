// Asks one checkpoint question, and shows its verdict.
#pragma once

#include <optional>
#include <string>
#include <tuple>
#include <vector>

#include "course/assessment/checkpoint.h"
#include "gui/panels/panel.h"
#include "gui/widgets/text_field.h"

namespace lockstep::gui {

/// The situation that a question starts from, if its template names one. The text alone is always enough.
class QuestionPicture {
 public:
  void draw(const Ui& ui, const course::CheckpointQuestion& question);

 private:
  using Key = std::tuple<std::string, float, i18n::Language, int>;
  Key key_;
  scene::Scene scene_;
};

/// The position, the setup and the question itself.
void draw_checkpoint_question(const Frame& frame, const course::Checkpoint& checkpoint, size_t index,
                              QuestionPicture* picture = nullptr);
void draw_checkpoint_verdict(const Frame& frame, const course::CheckpointQuestion& question,
                             const course::CheckpointAnswer& given);

/// Holds what has been entered so far. Use a new one for each question.
class CheckpointInput {
 public:
  /// Returns the answer in the frame in which it is submitted or skipped.
  std::optional<course::CheckpointAnswer> draw(const Frame& frame, const course::CheckpointQuestion& question);
  nlohmann::json save() const;
  void restore(const nlohmann::json& saved);

 private:
  std::optional<course::CheckpointAnswer> draw_number(const Frame& frame);
  std::optional<course::CheckpointAnswer> draw_options(const Frame& frame, const course::CheckpointQuestion& question);
  std::optional<course::CheckpointAnswer> draw_order(const Frame& frame, const course::CheckpointQuestion& question);

  std::vector<std::string> selected_;  // ids: one option, or an ordering
  Typed typed_;
};

}  // namespace lockstep::gui
