// Advances the running LongTask in each frame, and shows its progress.
#include <utility>

#include "gui/model/controller.h"
#include "gui/model/long_task.h"
#include "gui/model/signals.h"
#include "gui/model/time_slices.h"

namespace lockstep::gui {
namespace {

class LongTaskController final : public Controller {
 public:
  explicit LongTaskController(Workspace& workspace) : Controller(workspace) {
    workspace.models.publish(running_);
    on<cmd::StartLongTask>([this](const auto& command) {
      running_.task = command.task;
      slices_ = {};
    });
    on<cmd::CancelLongTask>([this] { take_task(); });
    on<cmd::DocumentReplaced>([this] { take_task(); });
  }

  void update(double /*seconds*/) override {
    if (!busy()) return;
    if (slices_.advance(*running_.task)) return workspace_.notice(running_.task->progress());
    take_task()->finish();
  }

  bool busy() const override { return running_.task != nullptr; }

 private:
  std::shared_ptr<LongTask> take_task() {
    if (busy()) view_.notice.clear();
    return std::exchange(running_.task, nullptr);
  }

  RunningTask running_;
  TimeSlices slices_;
};

}  // namespace

std::unique_ptr<Controller> long_task_controller(Workspace& workspace, const GuiOptions& /*options*/) {
  return std::make_unique<LongTaskController>(workspace);
}

}  // namespace lockstep::gui
