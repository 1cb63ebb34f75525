// Checks a typed or dragged value, and replays the run with it.
#include <algorithm>
#include <cmath>
#include <string>
#include <utility>

#include "course/lesson/scenario_claims.h"
#include "gui/model/commands/navigation.h"
#include "gui/model/controller.h"
#include "gui/model/signals.h"
#include "gui/player/long_run.h"
#include "gui/sandbox/free_play/state.h"
#include "gui/sandbox/shown_run.h"
#include "gui/widgets/typed_number.h"
#include "play/fault_script.h"
#include "scenario/milliseconds.h"

namespace lockstep::free_play {
namespace {

namespace cmd = gui::cmd;

/// Owns State::entry and State::dragged.
class ValueController final : public gui::Controller {
 public:
  explicit ValueController(gui::Workspace& workspace) : Controller(workspace), state_(workspace.models.get<State>()) {
    on<cmd::EditValue>([this](const cmd::EditValue& command) { edit(command.value); });
    on<cmd::EditNextValue>([this](const cmd::EditNextValue& command) { edit_next(command.after); });
    on<cmd::TypeValue>([this](const cmd::TypeValue& command) { type(command.typed); });
    on<cmd::ApplyValue>([this] { apply_entry(); });
    on<cmd::DragValue>([this](const cmd::DragValue& command) { drag(command.dragged); });
    on<cmd::DropValue>([this](const cmd::DropValue& command) { drop(command.value); });
    on<cmd::Close>([this] { forget(); });
    on<cmd::OpenActions>([this] { forget(); });
    on<cmd::CloseFaultLength>([this] { forget(); });
    on<cmd::DocumentReplaced>([this] { forget(); });
  }

  void before_draw() override {
    if (!view_.screen.is_free() || (!menu().is_open() && !state_.length)) forget();
  }

 private:
  const Menu& menu() const { return workspace_.models.get<Menu>(); }

  void forget() {
    state_.entry.reset();
    state_.dragged.reset();
  }

  /// All of the text is selected, so that typing replaces it.
  void edit(const Value& value) {
    const std::string text = value.field.mixed ? "" : value_text(value, value.field.value, view_.language);
    state_.entry = ValueEntry{value, {text, text.size(), 0}};
  }

  void edit_next(const std::string& after) {
    const std::vector<Value>& values = menu().values;
    if (state_.entry || values.empty()) return;
    const auto current = std::find_if(values.begin(), values.end(), [&](const Value& one) { return one.id == after; });
    if (current == values.end()) {
      edit(values.front());
    } else if (current + 1 != values.end()) {
      edit(*(current + 1));
    }
  }

  void type(const gui::Typed& typed) {
    if (!state_.entry) return;
    if (typed.text != state_.entry->typed.text) state_.entry->error.clear();
    state_.entry->typed = typed;
  }

  /// An empty field keeps its value.
  void apply_entry() {
    if (!state_.entry) return;
    ValueEntry entry = *std::exchange(state_.entry, std::nullopt);
    const nlohmann::json content =
        gui::parse_field(entry.value.field, gui::without_outer_spaces(entry.typed.text), kSecond);
    if (content.is_null()) return;
    entry.error = set(entry.value, content);
    if (entry.error.empty()) return;
    state_.entry = std::move(entry);
  }

  void drag(const DraggedValue& dragged) {
    state_.entry.reset();
    state_.dragged = dragged;
  }

  void drop(const Value& value) {
    if (!state_.dragged) return;
    const int64_t number = std::llround(std::exchange(state_.dragged, std::nullopt)->number);
    const std::string error = set(value, number);
    if (error.empty()) return;
    edit(value);
    state_.entry->error = error;
  }

  /// Returns why the value is refused. The run is not touched then.
  std::string set(const Value& value, const nlohmann::json& content) {
    if (!value.field.mixed && content == value.field.value) return {};
    if (std::string error = range_error(value, content, view_.language); !error.empty()) return error;
    if (value.kind == Value::Kind::kFaultLength) {
      workspace_.run(cmd::SetFaultLength{scenario::time_from_ms(content)});
      return {};
    }
    const cmd::EditScenario change = {
        [&](nlohmann::json& source, const scenario::Scenario& current) { set_value(source, current, value, content); }};
    if (const std::optional<scenario::Problem> problem = problem_after(change)) return problem->message;
    MenuId open = menu().id;
    const bool stays_open = is_in_panel(menu(), view_, workspace_.models);
    if (value.kind == Value::Kind::kName) {
      rename(change);
      if (!value.client.empty()) open.thing.id = content.get<std::string>();
      if (value.client.empty()) open.thing.id = document().scenario().resource.id;
    } else {
      workspace_.run(cmd::ReplayWith{change});
    }
    if (stays_open && document().world() == gui::World::kSimulated) show_result_beside(open);
    return {};
  }

  std::optional<scenario::Problem> problem_after(const cmd::EditScenario& change) const {
    nlohmann::json source = gui::source_with_injected_faults(document(), workspace_.models.get<gui::Sandbox>().source);
    const auto before = course::scenario_claims_from_json(source, "");
    if (!before) return before.problems().front();
    change.edit(source, before.value().scenario);
    const auto after = course::scenario_claims_from_json(source, "");
    return after ? std::nullopt : std::optional(after.problems().front());
  }

  /// A name changes nothing that could be compared, so the run stays at its moment.
  void rename(const cmd::EditScenario& change) {
    const TimeUs now_us = view_.playback.now_us;
    workspace_.run(cmd::OpenActions{});
    const bool plays = view_.playback.playing;
    workspace_.run(change);
    gui::simulate_until(workspace_, now_us, [this, now_us, plays] {
      tape().seek_time(now_us + play::kScriptDriftUs);
      workspace_.after_seek();
      view_.playback.move_playhead(std::max(view_.playback.now_us, now_us));
      if (plays) view_.playback.play();
    });
  }

  /// Time waits while a menu is open, so the replay is not played, but shown at its result.
  void show_result_beside(const MenuId& open) {
    if (state_.player.is_on_way()) {
      tape().seek(std::max(state_.player.goal(), state_.player.log().outcome()));
      view_.playback.pause();
      workspace_.after_seek();
    }
    workspace_.run(cmd::ChooseScreen{});
    workspace_.run(cmd::OpenActions{open});
  }

  State& state_;
};

}  // namespace
}  // namespace lockstep::free_play

namespace lockstep::gui {

std::unique_ptr<Controller> value_controller(Workspace& workspace, const GuiOptions& /*options*/) {
  return std::make_unique<free_play::ValueController>(workspace);
}

}  // namespace lockstep::gui
