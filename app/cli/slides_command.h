// `lockstep draw --slides`: a lecture plan as a PDF.
#pragma once

#include <string>

#include "cli/commands.h"

namespace lockstep {

/// Uses the command's file, output, theme and language. `site` is as in lecture::homework_slide().
int slides_command(const DrawCommand& command, const std::string& site);

}  // namespace lockstep
