// `lockstep draw --slides`: a lecture plan as a PDF.
#pragma once

#include "cli/commands.h"

namespace lockstep {

/// Uses the command's file, output, theme and language.
int slides_command(const DrawCommand& command);

}  // namespace lockstep
