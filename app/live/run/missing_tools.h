// Names a tool that a run would lack, so that the window can say so before the run starts.
#pragma once

#include <cstdint>
#include <optional>

#include "base/problem.h"

namespace lockstep::live {

enum class Tool : uint8_t { kZookeeper, kRedis, kCurator, kJavaCompiler, kPython };

/// kPython includes kazoo, and starts the interpreter. The others normally only look for files.
std::optional<scenario::Problem> missing_tool(Tool tool);

}  // namespace lockstep::live
