// Lists the ids by which a lecture plan names steps, options, sliders and questions: `lockstep lecture --ids`.
#pragma once

#include <string>

#include "course/assessment/checkpoint.h"
#include "course/lesson/lesson.h"

namespace lockstep::lecture {

/// A line for each slide, with its number, id and headline. Below it, what a plan can vote on or play there.
std::string lesson_ids_text(const course::Lesson& lesson, i18n::Language language);

/// A line for each question, with its number, id and text.
std::string checkpoint_ids_text(const course::Checkpoint& paper, i18n::Language language);

}  // namespace lockstep::lecture
