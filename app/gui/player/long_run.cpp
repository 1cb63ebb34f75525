#include "gui/player/long_run.h"

#include <algorithm>
#include <utility>

#include "gui/model/long_task.h"
#include "gui/player/shown_log.h"
#include "i18n/messages.h"

namespace lockstep::gui {
namespace {

/// Simulates a little more. False once nothing is left.
using Growth = std::function<bool(Tape&)>;

/// False if fewer events were left.
bool grow_by(Tape& tape, const Growth& grow, int64_t events) {
  const int64_t wanted = tape.trace().size() + events;
  while (tape.trace().size() < wanted) {
    if (!grow(tape)) return false;
  }
  return true;
}

/// Reads the log as the run grows, so that neither is left for the last frame.
class LongRunTask final : public LongTask {
 public:
  LongRunTask(Workspace& workspace, Growth grow, std::function<void()> when_done)
      : workspace_(workspace),
        log_(workspace.models.get<ShownLog>()),
        grow_(std::move(grow)),
        when_done_(std::move(when_done)),
        start_(place()) {}

  bool advance() override { return place() == start_ && (log_.read_part(*workspace_.document) || grow_part()); }

  /// A run's length is not known before its end, so a simulation gives a time and not a percentage.
  std::string progress() override {
    if (!grow_ && log_.is_behind()) return i18n::tr(workspace_.view.language, "gui.judging", log_.percent_read());
    return i18n::tr(workspace_.view.language, "gui.simulating", tape().trace().last().time_us / kSecond);
  }

  void finish() override {
    if (when_done_ && place() == start_) when_done_();
  }

 private:
  using Place = std::pair<uint64_t, int64_t>;  // Document::past(), and the position unless the task only reads

  Tape& tape() const { return workspace_.document->tape(); }

  Place place() const {
    workspace_.document->refresh();
    return {workspace_.document->past(), grow_ ? tape().position() : trace::kNoEvent};
  }

  bool grow_part() {
    constexpr int64_t kEventsPerPart = 200;
    return grow_ && grow_by(tape(), grow_, kEventsPerPart);
  }

  Workspace& workspace_;
  ShownLog& log_;
  Growth grow_;  // empty if the task only reads the log
  std::function<void()> when_done_;
  Place start_;
};

void simulate(Workspace& workspace, Growth grow, std::function<void()> when_done) {
  Tape& tape = workspace.document->tape();
  if (!grow_by(tape, grow, kLongRunEvents)) return when_done();
  workspace.view.playback.pause();
  workspace.run(cmd::StartLongTask{std::make_shared<LongRunTask>(workspace, std::move(grow), std::move(when_done))});
}

}  // namespace

void simulate_to_end(Workspace& workspace, std::function<void()> when_done) {
  simulate(workspace, [](Tape& tape) { return !tape.ended() && tape.grow(); }, std::move(when_done));
}

void simulate_until(Workspace& workspace, TimeUs time_us, std::function<void()> when_done) {
  auto grow = [time_us, reached_us = TimeUs{0}](Tape& tape) mutable {
    constexpr TimeUs kPartUs = 100 * kMillisecond;
    if (tape.run() == nullptr) return false;
    reached_us = std::min(time_us, std::max(reached_us, tape.trace().last().time_us) + kPartUs);
    tape.run()->simulate_until(reached_us);
    return reached_us < time_us && !tape.ended();
  };
  simulate(workspace, grow, std::move(when_done));
}

bool prepare_log(Workspace& workspace) {
  auto& log = workspace.models.get<ShownLog>();
  log.follow(*workspace.document);
  if (log.is_behind() && workspace.models.get<RunningTask>().task == nullptr)
    workspace.run(cmd::StartLongTask{std::make_shared<LongRunTask>(workspace, nullptr, nullptr)});
  return !log.is_behind();
}

}  // namespace lockstep::gui
