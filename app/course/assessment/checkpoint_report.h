// A checkpoint as text and as JSON.
#pragma once

#include <ostream>

#include <nlohmann/json_fwd.hpp>

#include "course/assessment/checkpoint.h"

namespace lockstep::course {

/// How to give an answer of this kind: "Answer with a whole number."
Text answer_instruction(const CheckpointQuestion& question);

void write_checkpoint(const Checkpoint& checkpoint, bool with_answers, trace::Language language, std::ostream& out);
nlohmann::json checkpoint_to_json(const Checkpoint& checkpoint, bool with_answers, trace::Language language);

}  // namespace lockstep::course
