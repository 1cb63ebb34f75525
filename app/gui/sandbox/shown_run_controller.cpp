// Keeps ShownRun current, so that the browser's address has the faults that are on the screen.
#include <memory>
#include <optional>
#include <utility>

#include "gui/model/controller.h"
#include "gui/model/signals.h"
#include "gui/sandbox/sandbox.h"
#include "gui/sandbox/scenario_edits.h"
#include "gui/sandbox/shown_run.h"
#include "platform/host.h"
#include "scenario/reading.h"
#include "trace/faults.h"

namespace lockstep::gui {
namespace {

/// Owns ShownRun, and computes it again only when the run gets another fault or is replaced.
class ShownRunController final : public Controller {
 public:
  explicit ShownRunController(Workspace& workspace) : Controller(workspace) {
    workspace.models.publish(shown_);
    on<cmd::DocumentReplaced>([this] {
      shown_ = {};
      seen_.reset();
    });
  }

  void after_frame(double /*seconds*/) override {
    if (platform::host().scenario_link == nullptr) return;
    const int64_t last_fault = has_injected_faults(document()) ? trace::last_fault_in(tape().trace()) : trace::kNoEvent;
    const RunKey run = {document().past(), last_fault};
    if (std::exchange(seen_, run) != run) shown_.scenario = scenario_of_run();
  }

 private:
  using RunKey = std::pair<uint64_t, int64_t>;  // Document::past(), and the last injected fault

  nlohmann::json scenario_of_run() const {
    const bool in_sandbox = workspace_.models.get<SandboxStatus>().shown;
    if (in_sandbox && shows_counterexample(document())) {
      const auto scripted = scenario_of_counterexample(document());
      return scripted ? scripted.value() : nlohmann::json();
    }
    if (!has_injected_faults(document())) return nullptr;
    if (in_sandbox) return with_faults_of(*tape().run(), workspace_.models.get<Sandbox>().source);
    if (!document().is_course_file()) return nullptr;  // The content of a user's file stays out of the address.
    return with_faults_of(*tape().run(), scenario::scenario_to_json(tape().scenario()));
  }

  ShownRun shown_;
  std::optional<RunKey> seen_;
};

}  // namespace

std::unique_ptr<Controller> shown_run_controller(Workspace& workspace, const GuiOptions& /*options*/) {
  return std::make_unique<ShownRunController>(workspace);
}

}  // namespace lockstep::gui
