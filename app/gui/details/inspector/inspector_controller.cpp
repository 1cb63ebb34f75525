// Owns View::inspected.
#include <algorithm>
#include <memory>
#include <vector>

#include "gui/details/inspector/things.h"
#include "gui/model/commands/display.h"
#include "gui/model/commands/navigation.h"
#include "gui/model/controller.h"
#include "gui/model/interventions.h"
#include "gui/model/signals.h"

namespace lockstep::inspector {
namespace {

/// Inspecting a client's thing selects the client, and selecting another client inspects it instead.
class InspectorController final : public gui::Controller {
 public:
  explicit InspectorController(gui::Workspace& workspace) : Controller(workspace) {
    on<gui::cmd::Inspect>([this](const gui::cmd::Inspect& command) { inspect(command.thing); });
    on<gui::cmd::InspectNext>([this](const gui::cmd::InspectNext& command) { inspect_next(command.is_forward); });
    on<gui::cmd::NextClient>([this] { follow_selection(); });
    on<gui::cmd::PreviousClient>([this] { follow_selection(); });
    on<gui::cmd::SelectClient>([this] { follow_selection(); });
    on<gui::cmd::DocumentReplaced>([this] { view_.inspected.reset(); });
  }

 private:
  void inspect(const scene::Thing& thing) {
    view_.inspected = thing;
    if (thing.kind == scene::ThingKind::kOther || thing.kind == scene::ThingKind::kFoldedClients)
      view_.inspected.reset();
    workspace_.select_client(gui::owner_of(document().snapshot(), thing));
    if (!view_.presenter.on()) workspace_.run(gui::cmd::ShowTab{gui::Tab::kInspect});
  }

  void inspect_next(bool is_forward) {
    std::vector<scene::Thing> things = things_around(view_.chosen, document().snapshot());
    if (things.empty()) return;
    if (!is_forward) std::reverse(things.begin(), things.end());
    auto next = std::find(things.begin(), things.end(), view_.inspected);
    if (next != things.end()) ++next;
    inspect(next == things.end() ? things.front() : *next);
  }

  void follow_selection() {
    if (view_.tab == gui::Tab::kInspect) view_.inspected = scene::Thing{scene::ThingKind::kClient, view_.chosen};
  }
};

}  // namespace
}  // namespace lockstep::inspector

namespace lockstep::gui {

std::unique_ptr<Controller> inspector_controller(Workspace& workspace, const GuiOptions& /*options*/) {
  return std::make_unique<inspector::InspectorController>(workspace);
}

}  // namespace lockstep::gui
