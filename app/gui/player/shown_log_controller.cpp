// Owns ShownLog.
#include <memory>

#include "gui/model/controller.h"
#include "gui/model/long_task.h"
#include "gui/model/signals.h"
#include "gui/player/shown_log.h"

namespace lockstep::gui {
namespace {

class ShownLogController final : public Controller {
 public:
  explicit ShownLogController(Workspace& workspace) : Controller(workspace) {
    workspace.models.publish(log_);
    on<cmd::DocumentReplaced>([this] { log_ = {}; });
  }

  /// A log that no task reads any more would hide the timeline for good.
  void after_frame(double /*seconds*/) override {
    if (log_.is_behind() && workspace_.models.get<RunningTask>().task == nullptr) log_ = {};
  }

 private:
  ShownLog log_;
};

}  // namespace

std::unique_ptr<Controller> shown_log_controller(Workspace& workspace, const GuiOptions& /*options*/) {
  return std::make_unique<ShownLogController>(workspace);
}

}  // namespace lockstep::gui
