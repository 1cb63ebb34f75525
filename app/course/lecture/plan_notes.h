// Reads a lecture plan and its assignment, for the notes that `lockstep lecture` and the Teach page save.
#pragma once

#include <string>
#include <vector>

#include "course/lecture/speaker_notes.h"

namespace lockstep::lecture {

scenario::Result<std::vector<NoteLine>> notes_of_plan_file(const std::string& file, i18n::Language language,
                                                           const DrawSteps& draw_steps = {});

}  // namespace lockstep::lecture
