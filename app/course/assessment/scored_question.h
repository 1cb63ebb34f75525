// The questions of a lesson or checkpoint, with the answers that its runs give.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "course/assessment/checkpoint.h"
#include "course/lesson/places.h"

namespace lockstep::assessment {

struct ScoredQuestion {
  size_t number = 0;  ///< from 1: the lesson step that asks it, or its place in the checkpoint
  i18n::Text ask;
  course::CheckpointAnswer right;        ///< of a lesson's question: the number of an option, from 1
  std::vector<i18n::Text> options = {};  ///< of a lesson's question
  std::string topic = {};                ///< of a checkpoint question: the same for all of its variations
  std::string taught_in = {};            ///< of a checkpoint question: a lesson id
  uint64_t digest = 0;                   ///< changes with the meaning of the question, not with its wording
  std::string id = {};                   ///< of the question or its template
  std::vector<uint64_t> meaning = {};  ///< of a lesson's question: the hashes of its pointer and of its options' values

  /// nullptr unless the answer is the number of one of `options`.
  const i18n::Text* option(const course::CheckpointAnswer& answer) const;
};

/// The same question with its options in another order: `order[i]` is the index of the option that comes i-th.
ScoredQuestion with_options_reordered(const ScoredQuestion& question, const std::vector<size_t>& order);

/// The ScoredQuestion::number of a question at this step of the script.
size_t question_number(const course::Lesson& lesson, const course::StepPlace& place);
/// Plays the lesson's script.
std::vector<ScoredQuestion> lesson_questions(const course::Lesson& lesson);
std::vector<ScoredQuestion> checkpoint_questions(const course::Checkpoint& checkpoint);

/// Tells whether two programs have asked the same questions.
std::string digest_of(const std::vector<ScoredQuestion>& questions);

}  // namespace lockstep::assessment
