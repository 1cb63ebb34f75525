// Creates a process with its command line, environment and standard handles.
#pragma once

#include <string>

#include "live/system/process.h"
#include "platform/windows/process_start.h"

namespace lockstep::live {

/// The process starts suspended, and in `job` unless that is null. It inherits only these handles.
/// Returns 0, or a Windows error code.
DWORD launch_suspended(const ProcessOptions& options, const platform::StandardHandles& handles, HANDLE job,
                       PROCESS_INFORMATION& created);

}  // namespace lockstep::live
