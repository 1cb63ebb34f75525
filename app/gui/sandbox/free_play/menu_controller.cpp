// Opens and closes the menus of the things in a picture.
#include <imgui.h>

#include <algorithm>
#include <tuple>

#include "gui/model/commands/display.h"
#include "gui/model/commands/faults.h"
#include "gui/model/commands/lesson.h"
#include "gui/model/commands/navigation.h"
#include "gui/model/commands/pair_commands.h"
#include "gui/model/controller.h"
#include "gui/model/signals.h"
#include "gui/model/templates.h"
#include "gui/sandbox/free_play/state.h"

namespace lockstep::free_play {
namespace {

namespace cmd = gui::cmd;

/// Owns the open menu. Playback waits while one is open.
class MenuController final : public gui::Controller {
 public:
  explicit MenuController(gui::Workspace& workspace) : Controller(workspace) {
    workspace.models.publish(menu_);
    workspace.models.publish(anchors_);
    on<cmd::OpenActions>([this](const auto& command) { open(command.menu); });
    on<cmd::CopySnippet>([this](const cmd::CopySnippet& command) {
      ImGui::SetClipboardText(command.code.c_str());
      notify_done("free.join.copied");
    });
    on<cmd::Close>([this] {
      if (!workspace_.models.get<State>().entry) open({});
    });
    on<cmd::ClientAction>([this] { open({}); });
    on<cmd::NextClient>([this] { open_next(true); });
    on<cmd::PreviousClient>([this] { open_next(false); });
    on<cmd::ToggleTemplates>([this] { open({view_.screen.is_free() ? MenuKind::kTemplates : MenuKind::kNone}); });
    on<cmd::DocumentReplaced>([this] {
      menu_ = {};
      was_playing_ = false;
    });
  }

 private:
  void open(const MenuId& id) {
    if (id.thing.kind == scene::ThingKind::kClient) workspace_.select_client(id.thing.id);
    menu_ = id.kind == MenuKind::kNone ? Menu() : menu_of(workspace_, id);
    if (menu_.items.empty()) menu_ = {};
    // In a live run the thing may move, and its menu must not.
    const MenuId opener = id.kind == MenuKind::kMoreFaults ? MenuId{MenuKind::kThing, id.thing} : id;
    if (anchors_.rects.contains(opener)) menu_.anchor = anchors_.rects.at(opener);
    if (menu_.is_open()) {
      was_playing_ = was_playing_ || view_.playback.playing;
      view_.playback.pause();
    } else if (std::exchange(was_playing_, false)) {
      view_.playback.play();
    }
  }

  void open_next(bool forward) {
    if (!view_.screen.is_free()) return;
    std::vector<MenuId> menus;
    menus.reserve(anchors_.rects.size());
    for (const auto& [id, rect] : anchors_.rects) menus.push_back(id);
    if (menus.empty()) return;
    if (!forward) std::reverse(menus.begin(), menus.end());
    const auto next = static_cast<size_t>(std::find(menus.begin(), menus.end(), menu_.id) - menus.begin()) + 1;
    open(menus[next < menus.size() ? next : 0]);
  }

  Menu menu_;
  Anchors anchors_;
  bool was_playing_ = false;
};

}  // namespace

bool MenuId::operator<(const MenuId& other) const {
  return std::tie(kind, thing.kind, thing.id, thing.part, light, setting) <
         std::tie(other.kind, other.thing.kind, other.thing.id, other.thing.part, other.light, other.setting);
}

bool is_in_panel(const Menu& menu, const gui::View& view, const gui::Models& models) {
  const MenuKind kind = menu.id.kind;
  const bool changes_run = kind == MenuKind::kThing || kind == MenuKind::kMoreFaults || kind == MenuKind::kSettings ||
                           kind == MenuKind::kChoices;
  return changes_run && models.get<gui::SandboxStatus>().shown && view.screen.is_free() && !view.portrait &&
         !view.narrow;
}

bool has_menu(const gui::Models& models) { return models.get<Menu>().is_open(); }

bool takes_key(const gui::Models& models, const gui::View& view, const gui::AnyCommand& command) {
  if (has_menu(models))
    return !command.is<cmd::Close>() && !command.is<cmd::NextClient>() && !command.is<cmd::PreviousClient>() &&
           !command.is<cmd::ClientAction>();
  return view.screen.is_free() && (command.is<cmd::NextStep>() || command.is<cmd::Answer>());
}

}  // namespace lockstep::free_play

namespace lockstep::gui {

std::unique_ptr<Controller> menu_controller(Workspace& workspace, const GuiOptions& /*options*/) {
  return std::make_unique<free_play::MenuController>(workspace);
}

}  // namespace lockstep::gui
