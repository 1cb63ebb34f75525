// Applies the learner's moves to the open challenge.
#include <cstdint>
#include <utility>

#include "course/drills/attempt.h"
#include "course/drills/consequences.h"
#include "gui/model/commands/challenge.h"
#include "gui/model/controller.h"
#include "gui/model/signals.h"

namespace lockstep::gui {
namespace {

class ChallengeController final : public Controller {
 public:
  explicit ChallengeController(Workspace& workspace) : Controller(workspace) {
    on<cmd::DocumentReplaced>([this] { win_shown_ = false; });
    on<cmd::ShowHint>([this] { show_hint(); });
    on<cmd::DeclareImpossible>([this] {
      if (attempt() != nullptr) attempt()->deny();
    });
    on<cmd::MakeMove>([this](const auto& command) {
      if (attempt() == nullptr || command.choice >= attempt()->choices().size()) return;
      attempt()->make(command.choice);
      show_attempt();
    });
    on<cmd::UndoMove>([this] {
      if (attempt() == nullptr) return;
      attempt()->take_back();
      show_attempt();
    });
    on<cmd::RestartChallenge>([this] {
      if (attempt() == nullptr) return;
      attempt()->restart();
      show_attempt();
    });
  }

  void update(double /*seconds*/) override {
    constexpr uint64_t kStatesPerFrame = 2000;
    if (attempt() == nullptr) return;
    attempt()->work(kStatesPerFrame);
    const bool won = attempt()->from_here().way == course::Way::kReached;
    if (won && !std::exchange(win_shown_, true)) play_consequences();
  }

  bool busy() const override { return attempt() != nullptr && attempt()->thinks(); }

 private:
  course::Attempt* attempt() const { return document().attempt(); }

  /// The idea comes first, because the other hints reveal that the goal can be reached.
  void show_hint() {
    if (attempt() == nullptr) return;
    if (!attempt()->shows_idea() && !attempt()->challenge().idea.en.empty()) {
      attempt()->show_idea();
    } else {
      attempt()->ask_for_help();
    }
  }

  void show_attempt() {
    document().show_attempt();
    workspace_.after_new_run();
    win_shown_ = false;
  }

  void play_consequences() {
    const auto consequences = course::consequences_of(attempt()->challenge(), attempt()->moves());
    if (consequences.empty()) return;
    document().show_attempt_followed_by(consequences);
    workspace_.after_new_run();
    view_.playback.play();
  }

  bool win_shown_ = false;
};

}  // namespace

std::unique_ptr<Controller> challenge_controller(Workspace& workspace, const GuiOptions& /*options*/) {
  return std::make_unique<ChallengeController>(workspace);
}

}  // namespace lockstep::gui
