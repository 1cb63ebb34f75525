// Varies the length of a timed fault, and searches for its worst case.
#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

#include "course/lesson/scenario_claims.h"
#include "gui/model/commands/explore.h"
#include "gui/model/commands/navigation.h"
#include "gui/model/controller.h"
#include "gui/model/signals.h"
#include "gui/model/time_slices.h"
#include "gui/player/long_run.h"
#include "gui/sandbox/free_play/replay.h"
#include "gui/sandbox/free_play/state.h"
#include "gui/sandbox/shown_run.h"
#include "scenario/milliseconds.h"
#include "trace/faults.h"

namespace lockstep::free_play {
namespace {

namespace cmd = gui::cmd;

/// A timed fault that has begun in a run.
struct BegunFault {
  size_t number = 0;  ///< as FaultLength::number
  scenario::Intervention fault;
  std::string subject;
  TimeUs from_us = 0;
};

/// The script that repeats a run has its faults in the same order, without their ends and without added clients.
std::vector<BegunFault> timed_faults_of(const play::Run& run) {
  const std::vector<scenario::TimedFault>& timed = run.fault_ends().faults();
  std::vector<BegunFault> faults;
  size_t number = 0;
  for (int64_t index = 0; index < run.trace().size(); ++index) {
    if (run.trace().kind_at(index) != trace::EventKind::kIntervened) continue;
    const trace::Event event = run.trace().event(index);
    std::optional<scenario::Intervention> fault = trace::fault_of(event);
    const auto ends_here = [&](const scenario::TimedFault& one) { return one.end_event == index; };
    if (!fault || fault->action == scenario::Action::kAddClient || std::any_of(timed.begin(), timed.end(), ends_here))
      continue;
    const auto begun = std::find_if(timed.begin(), timed.end(), [&](const auto& one) { return one.event == index; });
    if (begun != timed.end()) {
      fault->lasts_us = begun->lasts_us;
      faults.push_back({number, *fault, event.lane, event.time_us});
    }
    ++number;
  }
  return faults;
}

std::optional<size_t> step_of_fault(const scenario::Scenario& played, size_t number) {
  for (size_t step = 0; step < played.steps.size(); ++step) {
    for (const scenario::Intervention& action : played.steps[step].actions) {
      if (action.action == scenario::Action::kAddClient) continue;
      if (number == 0) return action.lasts_us > 0 ? std::optional(step) : std::nullopt;
      --number;
    }
  }
  return std::nullopt;
}

/// The slider reaches well beyond the timeout and the next holder's job, in steps of half a second if it can.
TimeUs slider_step_of(const play::TimedScript& script) {
  constexpr TimeUs kFinestStepUs = kSecond / 2;
  constexpr TimeUs kLongestUs = 600 * kSecond;
  const TimeUs reach_us = std::min(kLongestUs, std::max(2 * script.timeout_us(), script.effects_us(0)));
  const TimeUs longest_us = std::max(script.fault().lasts_us, reach_us);
  return (longest_us - 1) / (FaultLength::kPositions * kFinestStepUs) * kFinestStepUs + kFinestStepUs;
}

/// Whether the same worst case holds for both.
bool differ_only_in_length(const play::TimedScript& one, play::TimedScript other) {
  other.scenario.time_max_us = one.scenario.time_max_us;
  return one.step == other.step && play::with_length(std::move(other), one.fault().lasts_us).scenario == one.scenario;
}

/// Owns State::length.
class LengthController final : public gui::Controller {
 public:
  explicit LengthController(gui::Workspace& workspace) : Controller(workspace), state_(workspace.models.get<State>()) {
    on<cmd::SelectFault>([this](const cmd::SelectFault& command) { select(command); });
    on<cmd::SetFaultLength>([this](const cmd::SetFaultLength& command) { set_length(command); });
    on<cmd::ShowBoundary>([this](const cmd::ShowBoundary& command) { show_boundary(command.index); });
    on<cmd::BackToRun>([this] { after_return(); });
    on<cmd::ReplayWith>([this] { leave_boundary(); });
    on<cmd::CloseFaultLength>([this] {
      leave_boundary();
      state_.length.reset();
    });
    on<cmd::LoadSandbox>([this] { state_.length.reset(); });
    on<cmd::DocumentReplaced>([this] { seen_.reset(); });
  }

  void update(double /*seconds*/) override {
    if (busy() && !state_.length->is_dragged) slices_.advance(*state_.length->search);
  }

  /// After another change to the run, the worst case may be another.
  void before_draw() override {
    if (state_.length && seen_ != current_run()) offer(state_.length->number, state_.length->from_us);
  }

  bool busy() const override { return state_.length && state_.length->search->result() == nullptr; }

 private:
  using RunKey = std::pair<uint64_t, int64_t>;  // Document::past(), and the last fault if any was injected

  RunKey current_run() const {
    return {document().past(), tape().can_undo() ? trace::last_fault_in(tape().trace()) : trace::kNoEvent};
  }
  const gui::Sandbox& sandbox() const { return workspace_.models.get<gui::Sandbox>(); }

  /// nullopt if the shown run is not the sandbox's simulated one, or no longer has such a fault.
  std::optional<play::TimedScript> script_of(size_t number) const {
    if (!workspace_.models.get<gui::SandboxStatus>().shown || document().world() != gui::World::kSimulated)
      return std::nullopt;
    scenario::Scenario played = sandbox().scenario;
    if (gui::has_injected_faults(document())) {
      const auto read =
          course::scenario_claims_from_json(gui::source_with_injected_faults(document(), sandbox().source), "");
      if (!read) return std::nullopt;
      played = read.value().scenario;
    }
    const std::optional<size_t> step = step_of_fault(played, number);
    return step ? std::optional(play::TimedScript{std::move(played), *step}) : std::nullopt;
  }

  void offer(size_t number, TimeUs from_us) {
    std::optional<FaultLength> before = std::exchange(state_.length, std::nullopt);
    const std::optional<play::TimedScript> script = script_of(number);
    if (!script) return;
    FaultLength length = {number, from_us, *script, slider_step_of(*script), nullptr};
    if (before && before->step_us == length.step_us && differ_only_in_length(before->script, *script)) {
      length.search = std::move(before->search);
    } else {
      length.search = std::make_unique<play::WorstCaseSearch>(*script, length.longest_us());
      slices_ = {};
    }
    state_.length = std::move(length);
    seen_ = current_run();
  }

  void select(const cmd::SelectFault& command) {
    if (!has_timed_fault(document(), workspace_.models)) return;
    std::optional<BegunFault> found;
    for (const BegunFault& begun : timed_faults_of(*tape().run())) {
      const bool is_pointed = begun.subject == command.client && begun.from_us <= command.at_us &&
                              command.at_us <= begun.from_us + begun.fault.lasts_us;
      if (command.client.empty() || is_pointed) found = begun;
    }
    if (found && (!state_.length || state_.length->number != found->number)) offer(found->number, found->from_us);
  }

  void set_length(const cmd::SetFaultLength& command) {
    constexpr TimeUs kTimeAfterFaultUs = 60 * kSecond;
    if (!state_.length) return;
    FaultLength& length = *state_.length;
    if (tape().can_undo()) workspace_.run(cmd::FlushSandbox{});
    const std::optional<size_t> step = step_of_fault(sandbox().scenario, length.number);
    if (!step) return state_.length.reset();
    // The frame that ends a drag only saves the length whose run is on screen.
    if (!length.is_dragged || length.script.fault().lasts_us != command.lasts_us) {
      length.script = play::with_length({sandbox().scenario, *step}, command.lasts_us);
      TimeUs& time_max_us = length.script.scenario.time_max_us;
      time_max_us = std::max(time_max_us, length.from_us + command.lasts_us + kTimeAfterFaultUs);
      length.boundary.reset();
      document().show_run(play::Run(length.script.scenario));
      show_own_outcome();
    }
    length.is_dragged = command.is_dragging;
    if (!command.is_dragging) save(length.script);
    seen_ = current_run();
    if (command.lasts_us > length.longest_us()) offer(length.number, length.from_us);
  }

  void save(const play::TimedScript& script) {
    const auto edit = [&](nlohmann::json& source, const scenario::Scenario& current) {
      source.at("steps").at(script.step)["for_ms"] = scenario::ms_from_time(script.fault().lasts_us);
      if (script.scenario.time_max_us != current.time_max_us)
        source["time_max_ms"] = scenario::ms_from_time(script.scenario.time_max_us);
    };
    workspace_.run(cmd::EditScenario{.edit = edit, .is_shown_already = true});
  }

  void show_boundary(size_t index) {
    const play::WorstCase* found = state_.length ? state_.length->search->result() : nullptr;
    if (found == nullptr || index >= found->boundaries.size()) return;
    if (tape().can_undo()) workspace_.run(cmd::FlushSandbox{});
    document().show_scripted_story(play::play_boundary(found->boundaries[index]));
    workspace_.after_new_run();
    state_.length->boundary = index;
    show_outcome();
    seen_ = current_run();
  }

  void leave_boundary() {
    if (state_.length && state_.length->boundary) workspace_.run(cmd::BackToRun{});
  }

  void after_return() {
    if (!state_.length || !std::exchange(state_.length->boundary, std::nullopt)) return;
    show_own_outcome();
    seen_ = current_run();
  }

  void show_own_outcome() {
    const TimeUs end_us = state_.length->from_us + state_.length->script.fault().lasts_us;
    gui::simulate_until(workspace_, end_us, [this, end_us] {
      simulate_effects(*tape().run(), end_us);
      show_outcome();
    });
  }

  /// Without a harm or a rejected write, it shows the end of the fault.
  void show_outcome() {
    state_.player.follow(document(), 0, view_.language);
    const int64_t outcome = state_.player.log().outcome();
    tape().seek(outcome != trace::kNoEvent ? outcome : trace::last_fault_in(tape().trace()));
    view_.playback.pause();
    workspace_.after_seek();
    state_.player.follow(document(), view_.playback.now_us, view_.language);
    state_.player.skip_fade();
  }

  State& state_;
  gui::TimeSlices slices_;
  std::optional<RunKey> seen_;
};

}  // namespace

bool has_timed_fault(const gui::Document& document, const gui::Models& models) {
  return models.get<gui::SandboxStatus>().shown && document.world() == gui::World::kSimulated &&
         document.tape().has_timed_fault();
}

}  // namespace lockstep::free_play

namespace lockstep::gui {

std::unique_ptr<Controller> length_controller(Workspace& workspace, const GuiOptions& /*options*/) {
  return std::make_unique<free_play::LengthController>(workspace);
}

}  // namespace lockstep::gui
