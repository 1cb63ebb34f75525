// Tests a fix: replays the learner's faults with another setting, and searches for a counterexample.
#include <algorithm>
#include <chrono>
#include <utility>

#include "gui/model/commands/navigation.h"
#include "gui/model/commands/pair_commands.h"
#include "gui/model/controller.h"
#include "gui/model/signals.h"
#include "gui/model/time_slices.h"
#include "gui/player/long_run.h"
#include "gui/player/side_by_side/run_pair.h"
#include "gui/sandbox/free_play/parting.h"
#include "gui/sandbox/free_play/replay.h"
#include "gui/sandbox/free_play/setting_change.h"
#include "gui/sandbox/free_play/state.h"
#include "play/fault_script.h"
#include "scenario/client_spec.h"
#include "scenario/service_change.h"

namespace lockstep::free_play {
namespace {

namespace cmd = gui::cmd;

/// Simulates the run up to `until_us` first.
gui::RunToCompare compared_run(play::Run& run, i18n::Text title, TimeUs until_us, size_t missed_faults) {
  run.simulate_until(until_us);
  const auto verdict = [missed_faults](const storyboard::RunLog& log, i18n::Language language) {
    return replay_verdict(log, missed_faults, language);
  };
  return {std::move(title), run.trace(), run.ended(), verdict};
}

/// The scenario with the rule that the learner's actions have given it, and with the clients that they have added.
/// `replayed` has those as its own.
scenario::Scenario setup_of(const gui::Document& document, const scenario::Scenario& replayed) {
  scenario::Scenario setup = document.scenario_with_current_rule();
  for (const auto& [id, row] : document.trace().last().clients) {
    scenario::ClientSpec added = scenario::spec_of(setup, id);
    if (added.id == id) continue;
    added.id = id;
    added.start_us = scenario::spec_of(replayed, id).start_us;
    setup.clients.push_back(std::move(added));
  }
  return setup;
}

/// Numbers can be compared only for the same period. Returns its end.
TimeUs simulate_to_same_end(KeptRun& kept, play::Run& replay) {
  play::Run& before = *kept.document->tape().run();
  const TimeUs end_us = std::max(before.trace().last().time_us, replay.trace().last().time_us);
  for (play::Run* run : {&before, &replay}) {
    if (run->trace().last().time_us < end_us) run->simulate_until(end_us);
  }
  kept.log->extend(before.ended());
  return end_us;
}

/// What a replay needs of the run before the change.
struct Replay {
  std::unique_ptr<KeptRun> before;
  scenario::Scenario scripted;  ///< with the learner's faults as steps
  std::set<std::string> provoked;
  TimeUs shown_us = 0;
  TimeUs until_us = 0;
};

/// Keeps the run before a changed setting, and the search for a counterexample, until the learner acts again.
class FixController final : public gui::Controller {
 public:
  explicit FixController(gui::Workspace& workspace) : Controller(workspace), state_(workspace.models.get<State>()) {
    on<cmd::ReplayWith>([this](const auto& command) { replay(command.edit); });
    on<cmd::BreakLock>([this] { search(); });
    on<cmd::OpenPair>([this] { compare_runs(); });
    on<cmd::StopBreaking>([this] { cancel_search(); });
    on<cmd::Close>([this] { cancel_search(); });
    on<cmd::DocumentReplaced>([this](const auto& command) {
      forget();
      if (replaced_) replaced_->document = std::move(command.previous);
    });
  }

  void update(double /*seconds*/) override {
    if (!state_.player.is_on_way()) judge_played_replay();
    if (!state_.breaker || !state_.breaker->is_running()) return;
    search_on(*state_.breaker);
    const play::Breach* found = state_.breaker->found();
    if (found == nullptr) return;
    workspace_.run(cmd::OpenActions{});
    if (found->trial.method == play::TrialMethod::kExplore) {
      document().show_story(found->trial.scenario, found->finding.story);
    } else {
      document().show_scripted_story(found->run);
    }
    workspace_.after_new_run();
    view_.playback.play();
    past_ = document().past();
  }

  /// A result stays until the learner acts, or another run is shown.
  void before_draw() override {
    if (tape().can_undo() || document().past() != past_) forget();
    if (busy() && !view_.screen.is_free()) state_.breaker.reset();
  }

  bool busy() const override { return state_.breaker && state_.breaker->is_running(); }

 private:
  /// A goal is ticked once the learner has seen the replay reach it, or has gone on to the next change.
  void judge_played_replay() {
    if (state_.player.has_run() && std::exchange(awaits_judgment_, false))
      state_.goals.judge_replay(*state_.before->log, state_.player.log());
  }

  void forget() {
    awaits_judgment_ = false;
    state_.before.reset();
    state_.breaker.reset();
    state_.goals.provoked.clear();
  }

  /// Opens both runs at the later of their outcomes.
  void compare_runs() {
    constexpr TimeUs kMarginUs = kSecond;  // An event near the end must have its counterpart in the other run.
    if (!state_.before || !state_.player.has_run()) return;
    play::Run& before = *state_.before->document->tape().run();
    play::Run& after = *tape().run();
    const auto outcome_us = [](const storyboard::RunLog& log) {
      return log.outcome() == trace::kNoEvent ? std::nullopt : std::optional(log.run().time_at(log.outcome()));
    };
    const TimeUs end_us = std::max(before.trace().last().time_us, after.trace().last().time_us);
    const TimeUs shown_us = std::max(outcome_us(*state_.before->log), outcome_us(state_.player.log())).value_or(end_us);
    const std::array titles = changed_setting(setup_of(*state_.before->document, after.scenario()), after.scenario())
                                  .value_or(std::array{i18n::both("free.before"), i18n::both("free.after")});
    cmd::CompareRuns command = {.runs = {compared_run(before, titles[0], end_us + kMarginUs, 0),
                                         compared_run(after, titles[1], end_us + kMarginUs, state_.missed_faults)},
                                .end_us = end_us,
                                .shown_us = shown_us};
    for (gui::RunToCompare& run : command.runs) run.measured_until_us = end_us;
    command.runs[1].dropped_faults = state_.dropped_faults;
    workspace_.run(std::move(command));
  }

  void search_on(play::Breaker& breaker) {
    constexpr std::chrono::milliseconds kHurryAfter(2000);  // of work, so that it ends within about five seconds
    slices_.advance(breaker);
    if (slices_.spent() > kHurryAfter) breaker.hurry();
  }

  void cancel_search() {
    if (busy()) state_.breaker.reset();
  }

  void search() {
    workspace_.run(cmd::FlushSandbox{});
    forget();
    state_.breaker.emplace(document().scenario_with_current_rule());
    slices_ = {};
    view_.playback.pause();
    past_ = document().past();
  }

  void replay(const cmd::EditScenario& edit) {
    if (document().world() == gui::World::kExplored) {
      workspace_.run(edit);
      return search();
    }
    judge_played_replay();
    const auto replay = std::make_shared<Replay>();
    replay->shown_us = view_.playback.now_us;
    replay->until_us = tape().trace().last().time_us;
    simulate_effects(*tape().run(), replay->until_us);
    replaced_ =
        std::make_unique<KeptRun>(KeptRun{nullptr, workspace_.models.get<gui::ShownLog>().read_all(document())});
    replay->scripted = tape().scenario();
    replay->scripted.steps = play::fault_script_of(*tape().run()).steps;
    replay->provoked = state_.goals.provoked;
    workspace_.run(edit);
    replay->before = std::move(replaced_);
    if (!replay->before->document || !tape().trace().empty()) return;  // It was not applied.
    gui::simulate_until(workspace_, replay->until_us, [this, replay] { show_replay(std::move(*replay)); });
  }

  void show_replay(Replay replay) {
    auto& [before, scripted, provoked, shown_us, until_us] = replay;
    const std::string& message = workspace_.models.get<gui::Sandbox>().message;
    simulate_effects(*tape().run(), until_us);
    const TimeUs end_us = simulate_to_same_end(*before, *tape().run());
    state_.player.follow(document(), 0, view_.language);
    const storyboard::RunLog& log = state_.player.log();
    state_.measures = {trace::measure_run_until(before->log->run(), before->log->judge(), end_us),
                       trace::measure_run_until(log.run(), log.judge(), end_us)};
    state_.missed_faults = tape().run()->steps_left();
    state_.dropped_faults.clear();
    if (!message.empty()) state_.dropped_faults = scenario::dropped_faults(scripted, tape().scenario());
    state_.goals.provoked = provoked;
    const bool has_same_faults = state_.missed_faults == 0 && message.empty() &&
                                 before->log->run().last().clients.size() == log.run().last().clients.size();
    const std::optional<Parting> parting = parting_of(*before->log, log);
    if (parting) {
      tape().seek(std::max<int64_t>(0, tape().trace().index_at(parting->from_us)));
      workspace_.after_seek();
      view_.playback.move_playhead(std::max(view_.playback.now_us, parting->from_us));
      state_.player.follow(document(), view_.playback.now_us, view_.language);
      state_.player.play_through_to(parting->event);
      view_.playback.play();
      awaits_judgment_ = has_same_faults;
      state_.before = std::move(before);
      past_ = document().past();
      return;
    }
    if (has_same_faults) state_.goals.judge_replay(*before->log, log);
    if (log.outcome() == trace::kNoEvent) {
      view_.playback.play();
    } else {
      view_.playback.pause();
    }
    const int64_t same_place =
        tape().scenario().steps.empty() ? tape().trace().index_at(shown_us) : tape().trace().size() - 1;
    tape().seek(view_.playback.playing ? same_place : log.outcome());
    workspace_.after_seek();
    const bool has_incident =
        !view_.playback.playing || before->log->outcome() != trace::kNoEvent || !tape().scenario().steps.empty();
    if (has_incident || !changed_measures(state_.measures, view_.language).empty()) state_.before = std::move(before);
    past_ = document().past();
  }

  State& state_;
  std::unique_ptr<KeptRun> replaced_;  // while a setting is applied
  uint64_t past_ = 0;                  // Document::past() of the run that the results belong to
  bool awaits_judgment_ = false;
  gui::TimeSlices slices_;
};

}  // namespace

}  // namespace lockstep::free_play

namespace lockstep::gui {

std::unique_ptr<Controller> fix_controller(Workspace& workspace, const GuiOptions& /*options*/) {
  return std::make_unique<free_play::FixController>(workspace);
}

}  // namespace lockstep::gui
