// The state of free play, and the commands that only its own screen sends.
#pragma once

#include <map>
#include <memory>

#include "gui/model/free_play.h"
#include "gui/model/workspace.h"
#include "gui/sandbox/free_play/goals.h"
#include "gui/sandbox/free_play/run_player.h"
#include "gui/sandbox/free_play/values.h"
#include "gui/sandbox/sandbox.h"
#include "gui/widgets/text_field.h"
#include "play/breaker/breaker.h"
#include "play/worst_case/worst_case.h"
#include "scenario/join_snippets.h"
#include "trace/metrics/run_measures.h"

namespace lockstep::free_play {

/// A finished run that stays for comparison.
struct KeptRun {
  std::unique_ptr<gui::Document> document;
  std::shared_ptr<storyboard::RunLog> log;  ///< of its trace
};

/// A timed fault whose length the learner varies, and its worst case.
struct FaultLength {
  static constexpr TimeUs kPositions = 40;  ///< of its slider

  size_t number = 0;   ///< among the faults of the run's script, from 0
  TimeUs from_us = 0;  ///< when it began in the run in which it was selected
  play::TimedScript script;
  TimeUs step_us = 0;  ///< between two positions, and the length at the first
  std::unique_ptr<play::WorstCaseSearch> search;
  std::optional<size_t> boundary = {};  ///< whose run is shown in place of the learner's
  bool is_dragged = false;

  TimeUs longest_us() const { return kPositions * step_us; }
  /// The client or server that it strikes.
  const std::string& subject() const {
    return script.victim() != nullptr ? script.victim()->id : script.fault().target;
  }
  const play::Boundary* shown_boundary() const { return boundary ? &search->result()->boundaries[*boundary] : nullptr; }
};

/// Text in a value's field that has not been applied yet.
struct ValueEntry {  // NOLINT(bugprone-exception-escape): nlohmann::json
  Value value;
  gui::Typed typed;
  std::string error = {};  ///< why this text was refused
};

/// Where a value's slider is held.
struct DraggedValue {
  std::string id;
  double number = 0;
};

/// What the controllers of free play share, and what its screen draws.
struct State {
  explicit State(gui::ShownLog& log) : player(log) {}

  RunPlayer player;
  Goals goals;
  std::optional<play::Breaker> breaker;
  std::unique_ptr<KeptRun> before;                     ///< the last change of a setting, until the learner acts again
  size_t missed_faults = 0;                            ///< of that replay
  std::vector<scenario::Intervention> dropped_faults;  ///< by that change, because they no longer apply
  std::array<trace::RunMeasures, 2> measures;          ///< of the runs before and after it, for the same period
  std::optional<FaultLength> length;
  std::optional<ValueEntry> entry;
  std::optional<DraggedValue> dragged;
};

/// One row of a menu.
struct MenuItem {
  std::string id;  ///< after "menu/"
  std::string text;
  gui::AnyCommand command;
  std::string why_not = {};  ///< empty: it is enabled
  bool is_on = false;
};

/// What can be done to one thing. A simulated run waits while it is open.
struct Menu {
  MenuId id = {};
  std::string title = {};
  std::string text = {};
  std::vector<MenuItem> items = {};
  std::vector<Value> values = {};
  std::string code = {};                   ///< shown below the items
  std::optional<scene::Rect> anchor = {};  ///< where its thing was when it opened

  bool is_open() const { return id.kind != MenuKind::kNone; }
};

/// Where the things were last drawn, for their menus.
struct Anchors {
  mutable std::map<MenuId, scene::Rect> rects;
};

// menus.cpp
Menu menu_of(gui::Workspace& workspace, const MenuId& id);
/// Where the lock is on the servers of a live run.
std::string real_lock_path(const gui::Document& document);
/// Empty unless the run is live and its lock can be joined.
std::vector<scenario::JoinSnippet> snippets_for(const gui::Document& document);
/// Whether a challenge's move belongs to this thing.
bool moves_thing(const course::Challenge& challenge, const explore::Move& move, const scene::Thing& thing);

// menu_controller.cpp
/// Whether the menu takes the place of the text beside the picture. Otherwise it lies over the window.
bool is_in_panel(const Menu& menu, const gui::View& view, const gui::Models& models);

// length_controller.cpp
/// Whether the shown run has a timed fault whose length can be varied.
bool has_timed_fault(const gui::Document& document, const gui::Models& models);

// run_view.cpp
/// Of the row of lights, and of the scrub bar.
float lights_height(const gui::Ui& ui);
/// The lights, the picture and the scrub bar.
void draw_run(const gui::Frame& frame, views::Look look, scene::Rect rect);

}  // namespace lockstep::free_play

namespace lockstep::gui::cmd {

/// Edits the sandbox's scenario, and replays the same faults.
struct ReplayWith {
  EditScenario edit;
};
/// Removes the scenario's faults, and starts again.
struct ClearFaults {};
/// Searches for a counterexample.
struct BreakLock {};
/// Cancels that search.
struct StopBreaking {};
/// Offers the slider for the timed fault of this client at this time. Without a client: for the last timed fault.
struct SelectFault {
  std::string client = {};
  TimeUs at_us = 0;
};
struct CloseFaultLength {};
/// Shows the run with that length. Only the length at which a drag ends goes into the scenario.
struct SetFaultLength {
  TimeUs lasts_us = 0;
  bool is_dragging = false;
};
/// Shows the run at this boundary of the worst case, until BackToRun.
struct ShowBoundary {
  size_t index = 0;
};
/// Starts typing into the value's field.
struct EditValue {  // NOLINT(bugprone-exception-escape): nlohmann::json
  free_play::Value value;
};
/// The same for the open menu's value after this one, or else for its first.
struct EditNextValue {
  std::string after = {};
};
struct TypeValue {
  Typed typed;
};
/// Text that is refused stays in its field.
struct ApplyValue {};
struct DragValue {
  free_play::DraggedValue dragged;
};
/// Applies the number to which the value's slider was dragged.
struct DropValue {  // NOLINT(bugprone-exception-escape): nlohmann::json
  free_play::Value value;
};
struct CopySnippet {
  std::string code;
};

}  // namespace lockstep::gui::cmd
