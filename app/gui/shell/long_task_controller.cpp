// Advances the running LongTask in each frame, and shows its progress.
#include <optional>
#include <string>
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
    if (view_.notice != progress_ && !view_.notice.empty()) postponed_ = {view_.notice, view_.notice_style};
    if (slices_.advance(*running_.task)) {
      progress_ = running_.task->progress();
      return workspace_.notice(progress_);
    }
    const std::optional<Notice> postponed = postponed_;
    const std::shared_ptr<LongTask> task = take_task();
    if (postponed) workspace_.notice(postponed->text, postponed->style);
    task->finish();
  }

  bool busy() const override { return running_.task != nullptr; }

 private:
  struct Notice {
    std::string text;
    NoticeStyle style;
  };

  std::shared_ptr<LongTask> take_task() {
    postponed_.reset();
    if (busy()) view_.notice.clear();
    return std::exchange(running_.task, nullptr);
  }

  RunningTask running_;
  TimeSlices slices_;
  std::string progress_;             // the notice that this controller set last
  std::optional<Notice> postponed_;  // another notice, which the progress has replaced
};

}  // namespace

std::unique_ptr<Controller> long_task_controller(Workspace& workspace, const GuiOptions& /*options*/) {
  return std::make_unique<LongTaskController>(workspace);
}

}  // namespace lockstep::gui
