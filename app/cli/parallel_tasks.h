// Runs the independent parts of a command on all processor cores.
#pragma once

#include <string>

#include "base/task_runner.h"

namespace lockstep {

/// While its tasks run, it shows `activity` and the share of them that is done. It rethrows a task's exception.
base::TaskRunner parallel_runner(std::string activity);

}  // namespace lockstep
