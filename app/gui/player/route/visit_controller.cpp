// Notes which steps of the open lesson the learner has reached, and jumps between them.
#include <algorithm>
#include <utility>

#include "course/assessment/checkpoint_lesson.h"
#include "course/study/lesson_marks.h"
#include "gui/model/commands/lesson.h"
#include "gui/model/commands/route_commands.h"
#include "gui/model/controller.h"
#include "gui/model/learner.h"
#include "gui/model/lesson_position.h"
#include "gui/model/signals.h"
#include "gui/player/homework.h"
#include "gui/player/route/route_comparison.h"
#include "gui/player/route/visited_steps.h"

namespace lockstep::gui {
namespace {

/// Owns VisitedSteps. They start anew whenever a run's questions are asked again.
class VisitController final : public Controller {
 public:
  explicit VisitController(Workspace& workspace) : Controller(workspace) {
    workspace.models.publish(visited_);
    const auto forget = [this] { visited_ = {}; };
    on<cmd::DocumentReplaced>(forget);
    on<cmd::ResumeLesson>(forget);
    on<cmd::ShowRouteStep>(forget);
    on<cmd::ShowComparison>(forget);
    on<cmd::GoToStep>(forget);
    on<cmd::AnswerSkipped>(forget);
    on<cmd::RevisitStep>([this](const auto& command) { revisit(command.number); });
    on<cmd::RevisitNeighbor>([this](const auto& command) {
      follow();
      revisit(command.forward ? visited_.current + 1 : visited_.current - 1);
    });
  }

  void before_draw() override { follow(); }

 private:
  bool shows_lesson() const {
    return follows_script(document()) && !view_.presenter.on() &&
           !document().file().starts_with(course::kCheckpointScheme);
  }

  /// A link may have led past steps that the learner has never seen.
  bool has_seen_steps_before(size_t number) const {
    const course::Lesson& lesson = *document().lesson();
    const course::LessonProgress progress = workspace_.models.get<Learner>().progress_of(lesson);
    return does_homework(workspace_.models) ||
           course::studied_steps(progress, course::keys_of_lesson(lesson)) + 1 >= number;
  }

  void follow() {
    if (!shows_lesson()) return;
    const bool is_reloaded = std::exchange(lesson_, document().lesson()) != document().lesson();
    const bool has_new_run = std::exchange(world_, document().world()) != document().world();
    const StepCounter counter = step_counter(document());
    const size_t number = workspace_.models.get<RouteState>().comparison ? counter.total : counter.number;
    if (visited_.last == 0 || is_reloaded || has_new_run) visited_ = {has_seen_steps_before(number) ? 1 : number};
    visited_ = {std::min(visited_.first, number), std::max(visited_.last, number), number};
  }

  void revisit(size_t number) {
    if (!shows_lesson() || !visited_.can_go_to(number)) return;
    if (view_.playback.until) finish_motion();
    workspace_.run(cmd::Navigated{});
    view_.playback.pause();
    view_.tried.reset();
    workspace_.run(cmd::ReturnToStep{number - 1});
  }

  /// The motion may have shown the result already, so the answer that has started it must become final.
  void finish_motion() {
    workspace_.run(cmd::PlayToNextStep{});
    document().session()->follow(tape());
    workspace_.run(cmd::StepPassedOver{});
    follow();
  }

  VisitedSteps visited_;
  const course::Lesson* lesson_ = nullptr;
  World world_ = World::kSimulated;
};

}  // namespace

std::unique_ptr<Controller> visit_controller(Workspace& workspace, const GuiOptions& /*options*/) {
  return std::make_unique<VisitController>(workspace);
}

}  // namespace lockstep::gui
