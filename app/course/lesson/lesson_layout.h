// Describes a lesson to the code that converts old files.
#pragma once

#include "course/lesson/lesson.h"
#include "migration/lesson_layout.h"

namespace lockstep::course {

/// Whether the lesson was read from the installed course, and is not a user's copy with the same id.
bool is_installed_lesson(const Lesson& lesson);

/// What the positions in an old file mean: those of version 0.5.0 for an installed lesson, and otherwise its own.
migration::LessonLayout layout_for_old_files(const Lesson& lesson);

}  // namespace lockstep::course
