// Keeps a copy of the sandbox's unsaved edits on disk, for when the program ends without a chance to ask.
#include <string>
#include <utility>

#include "gui/model/controller.h"
#include "gui/model/saved_json.h"
#include "gui/sandbox/sandbox.h"
#include "platform/output.h"

namespace lockstep::gui {
namespace {

class RecoveryController final : public Controller {
 public:
  explicit RecoveryController(Workspace& workspace) : Controller(workspace) {
    on<cmd::LoadSandbox>([this] {
      if (!std::exchange(announced_, true) && path_exists(first_path()) && copy_.path != first_path())
        notify("sandbox.recovered", file_name_of(first_path()));
    });
  }

  void after_frame(double /*seconds*/) override {
    const Sandbox& sandbox = workspace_.models.get<Sandbox>();
    const bool needed = sandbox.source != sandbox.saved.content && !workspace_.models.get<SandboxStatus>().may_quit;
    if (needed ? sandbox.source == copy_.content : copy_.path.empty()) return;
    // The user may have opened the copy or saved over it, here or in another window.
    if (is_same_file(copy_.path, sandbox.saved.path) || json_in_file(copy_.path) != copy_.content) copy_ = {};
    if (needed) {
      copy_ = {copy_.path.empty() ? scenario::free_name(first_path()) : copy_.path, sandbox.source};
      if (const auto problem = write_scenario_file(copy_)) report(*problem);
    } else if (!copy_.path.empty()) {
      if (const auto problem = delete_own_file(std::exchange(copy_, {}).path)) report(*problem);
    }
  }

  void save_state(nlohmann::json& /*screen*/) override {
    view_.saved["autosave"] = copy_.path.empty() ? nlohmann::json() : nlohmann::json(copy_.path);
  }

  /// The restored sandbox keeps its copy, unless that has other edits than the sandbox.
  void restore_state(const nlohmann::json& /*screen*/) override {
    resume::read_part(view_.saved, "autosave", [&](const nlohmann::json& path) {
      const ScenarioFile copy = {path.get<std::string>(), json_in_file(path.get<std::string>())};
      const nlohmann::json& source = workspace_.models.get<Sandbox>().source;
      if (source.is_object() && copy.content.is_object() && without_script(copy.content) == without_script(source))
        copy_ = copy;
    });
  }

 private:
  /// Only the restored sandbox has the injected faults.
  static nlohmann::json without_script(nlohmann::json source) {
    source.erase("steps");
    source.erase("time_max_ms");
    return source;
  }

  static std::string first_path() { return own_scenarios_folder() + "/autosave.json"; }

  ScenarioFile copy_;
  bool announced_ = false;
};

}  // namespace

std::unique_ptr<Controller> recovery_controller(Workspace& workspace, const GuiOptions& /*options*/) {
  return std::make_unique<RecoveryController>(workspace);
}

}  // namespace lockstep::gui
