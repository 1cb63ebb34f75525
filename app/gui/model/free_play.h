// What the rest of the window needs of free play.
#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "gui/model/panel.h"
#include "gui/widgets/scene_view.h"
#include "scene/thing.h"

namespace lockstep::free_play {

/// Tab visits the menus in this order.
enum class MenuKind : uint8_t {
  kNone,
  kThing,     ///< what can be done to a client, a server or the database
  kLight,     ///< why a light is red
  kSettings,  ///< "Change the lock"
  kMore,
  kChoices,  ///< of one setting
  kTemplates,
  kVariants,
  kSteps,       ///< the visited steps of a lesson
  kMoreFaults,  ///< the second page of a client's menu
  kSnippet,     ///< a program that joins a live run
};

/// Names a menu. Only the member that belongs to its kind is set.
struct MenuId {
  MenuKind kind = MenuKind::kNone;
  scene::Thing thing = {};
  size_t light = 0;          ///< its index
  std::string setting = {};  ///< of kChoices; of kSnippet, its id

  bool operator==(const MenuId&) const = default;
  bool operator<(const MenuId& other) const;
};

inline MenuId thing_menu(scene::ThingKind kind, std::string id) { return {MenuKind::kThing, {kind, std::move(id)}}; }

}  // namespace lockstep::free_play

namespace lockstep::gui::cmd {

/// Without a menu, it closes the open one.
struct OpenActions {
  free_play::MenuId menu = {};
};
/// Opens the shown lesson's scenario in the sandbox, with its goals.
struct PlayOn {};
/// Starts local servers without asking, or returns to the simulator.
struct SwitchWorld {};
/// Goes to the next or the previous event that changes the picture.
struct StepPicture {
  bool is_forward = true;
};
/// Begins or ends a drag along the timeline.
struct HoldTimeAxis {
  bool is_held = false;
};
/// The pointer is on a client, so the rows keep this order. Empty: they follow the queue again.
struct HoldRows {
  std::vector<std::string> clients;
};
/// Lets the client work up to its next write, and pauses it there.
struct PauseBeforeWrite {
  std::string client;
  TimeUs lasts_us = 0;  ///< 0: until it is resumed
};
/// Lets the client go on to its next create, and loses the reply. Requires a simulated run.
struct LoseCreateReply {
  std::string client;
  TimeUs lasts_us = 0;  ///< of the cut that does it
};
/// Leaves a lesson's stop for free play from the same moment.
struct BeginDetour {};
/// Returns to that stop.
struct EndDetour {};

}  // namespace lockstep::gui::cmd

namespace lockstep::free_play {

/// How many clients this run can have in its picture.
size_t pictured_clients_max(const trace::Trace& run);
/// Whether the run has the picture if it has no script. Otherwise it opens in Details.
bool has_free_picture(const trace::Trace& run);
/// Marks the things in a picture that can be acted on, and opens the menu of one that is clicked.
void offer_things(const gui::Frame& frame, const scene::Scene& picture, const gui::SceneTouch& touch, scene::Point at);
std::unique_ptr<gui::Panel> menu_panel();
bool has_menu(const gui::Models& models);
/// Whether an open menu, or the screen of free play, has its own use for this command's key.
bool takes_key(const gui::Models& models, const gui::View& view, const gui::AnyCommand& command);

}  // namespace lockstep::free_play
