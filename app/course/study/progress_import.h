// Combines a learner's progress with a file from another computer or from an earlier day.
#pragma once

#include "course/study/progress.h"

namespace lockstep::course {

/// merged(), except that a checkpoint that is half done stays open. Attempts are numbered on each computer separately,
/// so their numbers do not say which came later.
Progress with_imported(const Progress& own, const Progress& imported);

}  // namespace lockstep::course
