// Plays, steps and seeks.
#include <algorithm>
#include <utility>

#include "gui/model/commands/explore.h"
#include "gui/model/commands/faults.h"
#include "gui/model/commands/playback.h"
#include "gui/model/commands/sandbox_commands.h"
#include "gui/model/controller.h"
#include "gui/model/free_play.h"
#include "gui/model/signals.h"
#include "gui/model/time_range.h"
#include "gui/player/long_run.h"
#include "gui/player/run_result.h"
#include "gui/player/shown_log.h"

namespace lockstep::gui {
namespace {

class PlaybackController final : public Controller {
 public:
  explicit PlaybackController(Workspace& workspace) : Controller(workspace) {
    on<cmd::PlayPause>([this] { play_or_pause(); });
    on<cmd::PlayFromStart>([this] { play_from_start(); });
    on<cmd::Slower>([this] { change_speed(-1); });
    on<cmd::Faster>([this] { change_speed(1); });
    on<cmd::StepForward>([this] {
      if (view_.screen.is_free()) return workspace_.run(cmd::StepPicture{true});
      if (tape().position() + 1 < tape().trace().size() || tape().grow()) tape().seek(tape().position() + 1);
      stop_here();
    });
    on<cmd::StepBack>([this] {
      if (view_.screen.is_free()) return workspace_.run(cmd::StepPicture{false});
      if (tape().position() != trace::kNoEvent) tape().seek(tape().position() - 1);
      stop_here();
    });
    on<cmd::JumpForward>([this] {
      if (!tape().jump(true)) tape().seek(tape().trace().size() - 1);
      stop_here();
    });
    on<cmd::JumpBack>([this] {
      if (!tape().jump(false)) tape().seek(trace::kNoEvent);
      stop_here();
    });
    on<cmd::ToStart>([this] { seek(trace::kNoEvent); });
    on<cmd::ToEnd>([this] { seek_end(); });
    on<cmd::Seek>([this](const auto& command) { seek(command.event); });
    on<cmd::SeekTime>([this](const auto& command) { seek_time(command.time_us); });
    on<cmd::Restart>([this] {
      tape().seek(trace::kNoEvent);
      workspace_.after_new_run();
    });
    workspace.models.publish(result_);
    on<cmd::DocumentReplaced>([this] {
      result_ = {};
      waits_for_fault_ = false;
    });
    const auto stop_waiting = [this] { waits_for_fault_ = false; };
    on<cmd::Navigated>(stop_waiting);
    on<cmd::Restart>(stop_waiting);
    on<cmd::Undo>(stop_waiting);
    const auto note_fault = [this] {
      result_ = {};
      fault_injected_ = true;
    };
    on<cmd::InjectFault>(note_fault);
    on<cmd::ClientAction>(note_fault);
    on<cmd::ToggleFencing>(note_fault);
    on<cmd::AddClient>(note_fault);
  }

  void update(double seconds) override {
    if (!view_.playback.playing || view_.playback.directed || view_.screen.is_free()) return;
    if (workspace_.models.get<ShownLog>().is_behind()) return;  // Nothing would be seen of it.
    view_.playback.advance(tape(), Playback::counted_seconds(seconds), [this] {
      if (in_sandbox()) return pauses_for_fault();
      course::Session* session = document().session();
      if (session == nullptr) return false;
      session->follow(tape());
      return session->pauses_playback();
    });
    view_.range = showing(view_.range, view_.playback.now_us);
  }

  void before_draw() override {
    if (in_sandbox()) result_.update(document(), view_.playback.playing, view_.language);
  }

  /// A fault can make a playing run idle, or give an idle one something to play again.
  void after_frame(double /*seconds*/) override {
    if (!std::exchange(fault_injected_, false) || !in_sandbox()) return;
    if (!view_.playback.playing && !waits_for_fault_) return;
    if (pauses_for_fault()) {
      view_.playback.pause();
    } else {
      view_.playback.play();
    }
  }

  bool busy() const override { return view_.playback.playing; }

 private:
  /// In its Details.
  bool in_sandbox() const { return workspace_.models.get<SandboxStatus>().shown && !view_.screen.is_free(); }

  bool pauses_for_fault() {
    waits_for_fault_ = result_.becomes_idle(document());
    return waits_for_fault_;
  }

  void play_or_pause() {
    workspace_.run(cmd::Navigated{});
    view_.playback.play_or_pause();
  }

  /// A live run or a counterexample makes way for the simulated run.
  void play_from_start() {
    if (document().world() != World::kSimulated) {
      workspace_.run(cmd::BackToRun{});
    } else {
      if (view_.playback.playing) workspace_.run(cmd::PlayPause{});
      workspace_.run(cmd::ToStart{});
    }
    workspace_.run(cmd::PlayPause{});
  }

  void change_speed(int32_t by) {
    workspace_.run(cmd::Navigated{});
    view_.playback.change_speed(by);
  }

  void stop_here() {
    workspace_.run(cmd::Navigated{});
    view_.playback.pause();
    workspace_.after_seek();
  }

  void seek(int64_t event) {
    tape().seek(event);
    stop_here();
  }

  void seek_end() {
    const int64_t known = tape().trace().size() - 1;
    const bool skips_questions = document().segment() && document().has_open_question() && !tape().own_after();
    // A sandbox that plays on would use up all its time.
    const bool grows = !view_.screen.is_free() || tape().scenario().time_max_us <= scenario::Scenario().time_max_us;
    if (!grows) return show_end(known, skips_questions);
    simulate_to_end(workspace_, [this, known, skips_questions] { show_end(known, skips_questions); });
  }

  /// `known` was the last event before the run was simulated to its end.
  void show_end(int64_t known, bool skips_questions) {
    if (in_sandbox() && result_.seek_idle(document(), known)) {
      notify("sandbox.idle_notice");
      return stop_here();
    }
    tape().follow_latest();
    const std::string reason = trace::words_of(tape().ending(), view_.language);
    // Free play says so beside its picture.
    if (!reason.empty() && !view_.screen.is_free()) notify("gui.end_reached", reason);
    if (skips_questions && !view_.screen.is_free()) notify("turn.end_skipped");
    stop_here();
  }

  /// Stays within the known events: dragging must not decide how far a run is simulated.
  void seek_time(TimeUs wanted_us) {
    const TimeUs time_us = std::clamp<TimeUs>(wanted_us, 0, tape().trace().last().time_us);
    seek(tape().trace().index_at(time_us));
    view_.playback.move_playhead(std::max(view_.playback.now_us, time_us));
  }

  sandbox::RunResult result_;
  bool fault_injected_ = false;
  bool waits_for_fault_ = false;  ///< playback stopped because the run became idle
};

}  // namespace

std::unique_ptr<Controller> playback_controller(Workspace& workspace, const GuiOptions& /*options*/) {
  return std::make_unique<PlaybackController>(workspace);
}

}  // namespace lockstep::gui
