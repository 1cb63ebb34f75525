// A checkpoint's question as a lesson, to present it or to explain its answer. Its address takes the place of a file name.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "course/assessment/checkpoint.h"

namespace lockstep::course {

inline constexpr std::string_view kCheckpointScheme = "checkpoint:";

struct QuestionAddress {
  std::string chapter;
  uint64_t seed = 0;
  size_t index = 0;       ///< from 0
  bool explains = false;  ///< the run with the answer, instead of the question
};

/// "checkpoint:06-fencing/7/2" is the second question for seed 7, and "checkpoint:06-fencing/7/2/answer" explains it.
std::string address_text(const QuestionAddress& address);
std::optional<QuestionAddress> parse_question_address(const std::string& text);
/// Replaces each "checkpoint:CHAPTER" with the addresses of its questions, for presenting them in turn.
scenario::Result<std::vector<std::string>> with_checkpoint_questions(const std::vector<std::string>& files,
                                                                     uint64_t seed);

/// The setup, at the moment of its labelled picture if it has one.
Beat situation_step(const CheckpointQuestion& question);
/// A question is one step with a multiple-choice prediction. An explanation has the question as its first step, and the
/// answer at the deciding event as its second.
scenario::Result<Lesson> checkpoint_lesson(const std::string& address);
/// The explanation of a question that has been made already.
Lesson explanation_lesson(const Checkpoint& checkpoint, size_t index);

}  // namespace lockstep::course
