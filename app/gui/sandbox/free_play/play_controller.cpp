// Plays a run that has no script, and keeps the sandbox's goals and its place in time.

#include "gui/model/commands/explore.h"
#include "gui/model/commands/lesson.h"
#include "gui/model/commands/playback.h"
#include "gui/model/commands/turn_commands.h"
#include "gui/model/controller.h"
#include "gui/model/long_task.h"
#include "gui/model/saved_json.h"
#include "gui/model/signals.h"
#include "gui/player/long_run.h"
#include "gui/sandbox/free_play/plays.h"
#include "gui/sandbox/free_play/state.h"
#include "platform/host.h"
#include "play/fault_script.h"
#include "trace/faults.h"

namespace lockstep::free_play {
namespace {

namespace cmd = gui::cmd;

/// Owns State, and keeps its player and its goals up to date with the shown run.
class PlayController final : public gui::Controller {
 public:
  explicit PlayController(gui::Workspace& workspace)
      : Controller(workspace), state_(workspace.models.get<gui::ShownLog>()) {
    workspace.models.publish(state_);
    on<cmd::DocumentReplaced>([this] {
      state_.player.forget();
      is_new_ = true;
    });
    on<cmd::BackToRun>([this] { is_new_ = true; });
    on<cmd::PlayVariant>([this] { plays_on_ = true; });
    on<cmd::OpenSandbox>([this] { plays_on_ = is_new_; });
    on<cmd::ChooseScreen>([this] { follow(); });
    on<cmd::LoadSandbox>([this] {
      state_.goals = {goals_of(sandbox().scenario), {}};
      sandbox_us_ = 0;
    });
    on<cmd::PlayOn>(
        [this] { workspace_.run(cmd::OpenScenario{{"", play_scenario(gui::json_in_file(document().file()))}}); });
    on<cmd::ClearFaults>([this] {
      workspace_.run(cmd::EditScenario{[](nlohmann::json& source, const auto&) { source.erase("steps"); }});
      sandbox_us_ = 0;
    });
    on<cmd::HoldRows>([this](const cmd::HoldRows& hold) { state_.player.hold_rows(hold.clients); });
    on<cmd::HoldTimeAxis>([this](const cmd::HoldTimeAxis& hold) { state_.player.hold_axis(hold.is_held); });
    on<cmd::StepPicture>([this](const cmd::StepPicture& command) { step(command.is_forward); });
    on<cmd::SwitchWorld>([this] { switch_world(); });
    on<cmd::PlayPause>([this] {
      if (!view_.screen.is_free() || view_.playback.playing || !tape().ended() ||
          tape().position() + 1 < tape().trace().size())
        return;
      tape().seek(trace::kNoEvent);
      workspace_.after_seek();
    });
    on<cmd::ShowCounterexample>([this] {
      if (!has_free_picture(tape().trace())) return;
      workspace_.run(cmd::ReturnToPicture{});
      workspace_.run(cmd::ToStart{});
      is_new_ = true;
    });
  }

  void update(double seconds) override {
    follow();
    if (state_.player.has_run()) state_.player.advance(tape(), view_.playback, seconds);
  }

  void after_frame(double /*seconds*/) override {
    view_.picture_moves = view_.picture_moves || busy();
    if (in_own_run() && !is_new_ && !has_long_task()) sandbox_us_ = time_to_return_to();
  }

  bool busy() const override { return state_.player.moves(); }

  /// While it plays, the time is rounded up, so that the file is not written in every frame.
  void save_state(nlohmann::json& /*screen*/) override {
    const TimeUs unit = view_.playback.playing ? kSecond : 1;
    if (!sandbox().source.is_null())
      view_.saved["free_play"] = {{"time_us", (sandbox_us_ + unit - 1) / unit * unit}, {"goals", state_.goals.reached}};
  }

  void restore_state(const nlohmann::json& /*screen*/) override {
    if (sandbox().source.is_null()) return;
    state_.goals.all = goals_of(sandbox().scenario);
    gui::resume::read_part(view_.saved, "free_play", [&](const nlohmann::json& saved) {
      sandbox_us_ = std::clamp<TimeUs>(saved.value("time_us", TimeUs{0}), 0, sandbox().scenario.time_max_us);
      state_.goals.reached = saved.value("goals", std::set<std::string>());
    });
  }

 private:
  storyboard::ClientOrder client_order() const {
    if (view_.shows_class()) return storyboard::ClientOrder::kQueue;
    const bool has_left_slide = view_.presenter.on() && document().is_on_detour();
    return has_left_slide ? storyboard::ClientOrder::kStarted : storyboard::ClientOrder::kArrival;
  }

  const gui::Sandbox& sandbox() const { return workspace_.models.get<gui::Sandbox>(); }
  bool in_sandbox() const { return workspace_.models.get<gui::SandboxStatus>().shown; }
  bool has_long_task() const { return workspace_.models.get<gui::RunningTask>().task != nullptr; }
  bool in_own_run() const { return in_sandbox() && document().world() == gui::World::kSimulated; }

  /// A replay begins before its faults and does not go on by itself later, so the user returns to its result.
  TimeUs time_to_return_to() const {
    const trace::Trace& run = tape().trace();
    if (!state_.before || !state_.player.is_on_way() || state_.player.goal() >= run.size())
      return view_.playback.now_us;
    return run.time_at(std::max(state_.player.goal(), trace::last_fault_in(run)));
  }

  void follow() {
    if (view_.screen.subject == screen::Subject::kPage) {
      if (state_.player.has_run()) view_.playback.pause();
      return state_.player.forget();
    }
    const bool is_new = std::exchange(is_new_, false);
    const bool plays_on = std::exchange(plays_on_, false);
    if (!view_.screen.is_free()) return state_.player.forget();
    const bool has_place = document().has_steps() || !view_.shown.id.empty();  // A link or a page has chosen it.
    const bool is_at_start = tape().position() == trace::kNoEvent && !tape().runs_by_itself();
    if (is_new && is_at_start && !has_place && !has_long_task()) begin();
    if (plays_on) view_.playback.play();
    if (!gui::prepare_log(workspace_)) return state_.player.forget();
    state_.player.set_order(client_order());
    state_.player.follow(document(), view_.playback.now_us, view_.language);
    if (in_sandbox() && document().world() != gui::World::kExplored &&
        (!state_.player.lags() || tape().runs_by_itself()))
      watch_goals();
  }

  void step(bool is_forward) {
    workspace_.run(cmd::Navigated{});
    view_.playback.pause();
    state_.player.follow(document(), view_.playback.now_us, view_.language);
    if (is_forward) {
      state_.player.step_forward(tape());
    } else {
      tape().seek(state_.player.previous_key_event());
    }
    workspace_.after_seek();
  }

  /// Playback stops at a goal, unless it has just stopped at that harm.
  void watch_goals() {
    const size_t reached = state_.goals.reached.size();
    state_.goals.watch(state_.player.log(), tape().position(), tape().snapshot());
    if (state_.goals.reached.size() > reached && !state_.player.stop().consequence) view_.playback.pause();
  }

  /// The sandbox comes back where it was. Any other run starts to play, and one with goals opens on a client at work.
  void begin() {
    constexpr TimeUs kAtWorkUs = kSecond / 4;
    view_.playback.play();
    if (in_own_run() && sandbox_us_ != 0) {
      view_.playback.pause();
      const TimeUs place_us = sandbox_us_ + play::kScriptDriftUs;
      return gui::simulate_until(workspace_, place_us, [this, place_us] {
        tape().seek_time(place_us);
        workspace_.after_seek();
      });
    }
    if (in_own_run() && !state_.goals.all.empty()) {
      tape().seek_time(kAtWorkUs);
      // The moment that a lesson is about could pass while its goals are read.
      if (!lesson_of(sandbox().scenario).empty()) view_.playback.pause();
    }
    workspace_.after_seek();
  }

  void switch_world() {
    if (const i18n::Key reason = platform::host().needs_desktop; !reason.empty()) return notify(reason);
    if (document().world() == gui::World::kLive) return workspace_.run(cmd::BackToRun{});
    if (const std::string why = gui::why_no_local_server(document()); !why.empty()) return workspace_.notice(why);
    workspace_.run(cmd::FlushSandbox{});
    if (const auto problem = document().play_live()) return report(*problem);
    workspace_.after_new_run();
  }

  State state_;
  TimeUs sandbox_us_ = 0;
  bool is_new_ = false;  // the run has not been shown yet
  bool plays_on_ = false;
};

}  // namespace

size_t pictured_clients_max(const trace::Trace& run) { return storyboard::picture_clients_max(run.header().scenario); }

bool has_free_picture(const trace::Trace& run) {
  return storyboard::fits_picture(run) && storyboard::client_count(run) <= pictured_clients_max(run);
}

}  // namespace lockstep::free_play

namespace lockstep::gui {

std::unique_ptr<Controller> play_controller(Workspace& workspace, const GuiOptions& /*options*/) {
  return std::make_unique<free_play::PlayController>(workspace);
}

}  // namespace lockstep::gui
