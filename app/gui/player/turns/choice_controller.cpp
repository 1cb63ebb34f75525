// Carries out the learner's choices in acts and picks, and owns the outcome that is open.
#include <algorithm>
#include <tuple>

#include "gui/model/commands/lesson.h"
#include "gui/model/commands/study.h"
#include "gui/model/commands/turn_commands.h"
#include "gui/model/controller.h"
#include "gui/model/signals.h"
#include "gui/player/places.h"
#include "gui/player/turns/turn_state.h"
#include "storyboard/choices.h"

namespace lockstep::gui {
namespace {

class ChoiceController final : public Controller {
 public:
  explicit ChoiceController(Workspace& workspace) : Controller(workspace) {
    on<cmd::PressControl>([this](const auto& command) { press(command.index); });
    on<cmd::OpenOutcome>([this](const auto& command) { open(command.option); });
    on<cmd::DocumentReplaced>([this] { view_.tried.reset(); });
  }

  void before_draw() override { close_if_left(); }
  void after_frame(double /*seconds*/) override { close_if_left(); }

 private:
  /// The run, the stop in it and the answer there.
  using OpenedAt = std::tuple<const Tape*, const course::Lesson*, size_t, int64_t, std::optional<size_t>>;

  OpenedAt here() const {
    const course::Session& session = *document().session();
    return {&tape(), &session.lesson(), session.beat(), tape().position(),
            storyboard::step_question(session, session.beat()).quiz.chosen};
  }

  void close_if_left() {
    if (view_.tried && (!document().has_steps() || here() != opened_at_)) view_.tried.reset();
  }

  void press(size_t index) {
    const script::Turn* turn = workspace_.models.get<turns::TurnState>().turn;
    if (turn == nullptr || index >= turn->choices.size() || !document().has_steps()) return;
    if (view_.tried && view_.tried->option == index) return;
    const bool is_pick = turn->kind == script::TurnKind::kPick;
    const bool opens = opens_outcome(*turn, index);
    if (is_pick && !view_.tried) answer(index, opens);
    if (turn->seeks_fix) record_fix(turn->choices[index]);
    if (opens) return workspace_.run(cmd::OpenOutcome{index, true});
    if (is_pick && view_.presenter.on()) return;  // The class may still vote.
    view_.tried.reset();
    workspace_.run(cmd::NextStep{});
  }

  bool opens_outcome(const script::Turn& turn, size_t index) const {
    const script::Choice& choice = turn.choices[index];
    // Real servers play the lesson's own line themselves.
    if (document().world() == World::kLive) return !choice.is_own();
    return choice.has_outcome();
  }

  void answer(size_t option, bool is_final) {
    course::Session& session = *document().session();
    session.choose(session.beat(), option);
    if (is_final) session.reveal(session.beat(), tape());
  }

  void record_fix(const script::Choice& fix) {
    const course::Session& session = *document().session();
    const bool harms = std::any_of(fix.outcomes.begin(), fix.outcomes.end(),
                                   [](const script::ChoiceOutcome& outcome) { return outcome.harms; });
    workspace_.run(cmd::RecordFix{session.lesson().beats[session.beat()].id, !harms});
  }

  void open(size_t option) {
    if (!document().has_steps()) return;
    const storyboard::AtStep place = screen::step_place(document(), view_);
    const script::Turn* turn = storyboard::played_turn(place);
    if (turn == nullptr || option >= turn->choices.size() || place.has_moved) return;
    const scenario::Result<storyboard::AtStep> tried = storyboard::with_option(place, option);
    if (!tried) return report(tried.problems().front());
    view_.tried = tried.value().tried;
    opened_at_ = here();
  }

  OpenedAt opened_at_;
};

}  // namespace

std::unique_ptr<Controller> choice_controller(Workspace& workspace, const GuiOptions& /*options*/) {
  return std::make_unique<ChoiceController>(workspace);
}

}  // namespace lockstep::gui
