// Reads assignments for the window: a short one at once, and a long one as a LongTask.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "course/assessment/assignment.h"
#include "gui/model/long_task.h"

namespace lockstep::gui {

class Workspace;

class AssignmentReading {
 public:
  using Use = std::function<void(assessment::Assignment)>;

  explicit AssignmentReading(Workspace& workspace) : workspace_(workspace) {}

  /// Calls `use` unless the file is wrong or the user cancels. A problem that is found after this call becomes a notice.
  std::vector<scenario::Problem> start(const std::string& file, Use use);
  bool is_running() const { return !task_.expired(); }

 private:
  Workspace& workspace_;
  std::weak_ptr<LongTask> task_;
};

}  // namespace lockstep::gui
