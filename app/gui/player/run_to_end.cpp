#include "gui/player/run_to_end.h"

#include <tuple>
#include <utility>

#include "gui/model/long_task.h"
#include "i18n/messages.h"

namespace lockstep::gui {
namespace {

/// False if the tape has fewer events left.
bool grow_by(Tape& tape, int64_t events) {
  const int64_t wanted = tape.trace().size() + events;
  while (tape.trace().size() < wanted) {
    if (tape.ended() || !tape.grow()) return false;
  }
  return true;
}

class SimulationToEnd final : public LongTask {
 public:
  SimulationToEnd(Workspace& workspace, std::function<void()> at_end)
      : workspace_(workspace), at_end_(std::move(at_end)), start_(place()) {}

  bool advance() override {
    constexpr int64_t kEventsPerPart = 200;
    return place() == start_ && grow_by(tape(), kEventsPerPart);
  }

  /// A run's length is not known before its end, so this is a time and not a percentage.
  std::string progress() override {
    return i18n::tr(workspace_.view.language, "gui.simulating", tape().trace().last().time_us / kSecond);
  }

  void finish() override {
    if (place() == start_) at_end_();
  }

 private:
  using Place = std::tuple<const Tape*, int32_t, int64_t>;  // with its branch and position

  Tape& tape() const { return workspace_.document->tape(); }
  Place place() const { return {&tape(), tape().branch(), tape().position()}; }

  Workspace& workspace_;
  std::function<void()> at_end_;
  Place start_;
};

}  // namespace

void simulate_to_end(Workspace& workspace, std::function<void()> at_end) {
  constexpr int64_t kEventsAtOnce = 30'000;  // about a tenth of a second
  if (!grow_by(workspace.document->tape(), kEventsAtOnce)) return at_end();
  workspace.view.playback.pause();
  workspace.run(cmd::StartLongTask{std::make_shared<SimulationToEnd>(workspace, std::move(at_end))});
}

}  // namespace lockstep::gui
