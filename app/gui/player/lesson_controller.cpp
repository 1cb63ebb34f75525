// Steps through a lesson, its predictions and its variants.
#include <algorithm>
#include <string>
#include <vector>

#include "course/lesson/places.h"
#include "course/lesson/quiz.h"
#include "gui/model/commands/display.h"
#include "gui/model/commands/lesson.h"
#include "gui/model/commands/live.h"
#include "gui/model/commands/playback.h"
#include "gui/model/commands/presenter.h"
#include "gui/model/commands/route_commands.h"
#include "gui/model/commands/turn_commands.h"
#include "gui/model/controller.h"
#include "gui/model/large_trace.h"
#include "gui/model/lesson_position.h"
#include "gui/model/signals.h"
#include "gui/player/homework.h"
#include "gui/player/route/variant_switch.h"
#include "gui/player/turns/turn_state.h"
#include "storyboard/shown.h"

namespace lockstep::gui {
namespace {

/// When the message that causes `event` was sent; nullopt if a timer or a fault causes it.
std::optional<TimeUs> deciding_message_time(const trace::Trace& run, int64_t event) {
  constexpr TimeUs kLongestFlightUs = 50 * kMillisecond;
  const TimeUs arrival_us = run.time_at(event);
  while (event != trace::kNoEvent && run.time_at(event) == arrival_us) event = run.event(event).cause;
  if (event == trace::kNoEvent || arrival_us - run.time_at(event) > kLongestFlightUs) return std::nullopt;
  return run.time_at(event);
}

/// The stop only narrates, and a verdict is still to come.
bool is_before_verdict(const course::Session& session) {
  const script::Turn* turn = storyboard::turn_of(session.shown());
  const bool needs_learner = session.shown().predict || (turn != nullptr && turn->is_task());
  return session.awaits_verdict() && !session.verdict() && !needs_learner;
}

class LessonController final : public Controller {
 public:
  explicit LessonController(Workspace& workspace) : Controller(workspace) {
    on<cmd::Open>([this](const auto& command) {
      if (is_large_trace(command.file)) return open_large_trace(workspace_, command.file);
      if (workspace_.try_open(command.file) && command.step > 0) show_step(command.step);
    });
    on<cmd::GoToStep>([this](const auto& command) { show_step_of(command.variant, command.step); });
    on<cmd::GoToNamedStep>([this](const auto& command) { show_named_step(command.variant, command.id); });
    on<cmd::SkipToEvent>([this](const auto& command) { skip_to_event(command.event); });
    on<cmd::NextStep>([this] { next_step(); });
    on<cmd::SkipQuestion>([this] { workspace_.run(cmd::NextStep{}); });
    on<cmd::PlayToNextStep>([this] { play_on(usual_goal()); });
    on<cmd::PreviousStep>([this] { previous_step(); });
    on<cmd::Answer>([this](const auto& command) { answer(command.option); });
    on<cmd::PlayVariant>([this](const auto& command) { play_variant(command.variant); });
    on<cmd::SelectClient>([this] { follow_focus_ = false; });
    on<cmd::Navigated>([this] { view_.playback.cancel_skip(); });
    on<cmd::SkipToStep>([this](const auto& command) { skip_when_reached(command.step); });
    on<cmd::SkipToVerdict>([this](const auto& command) { skip_to_verdict(command.question); });
  }

  void update(double /*seconds*/) override {
    if (const auto step = view_.playback.skip_to) return skip_when_reached(*step);
    if (view_.playback.waiting) next_step();
  }

  void before_draw() override {
    const course::Session* session = document().session();
    if (!follow_focus_ || session == nullptr || view_.playback.until || view_.playback.waiting) return;
    follow_focus_ = false;
    workspace_.select_focus(session->focus());
  }

 private:
  enum class Goal : uint8_t { kNextStop, kVerdict };

  /// A class sees every step in its order.
  Goal usual_goal() const { return view_.presenter.on() ? Goal::kNextStop : Goal::kVerdict; }

  /// A step that exists only in variants is shown in the first of them.
  void show_step(size_t step) {
    const course::Lesson* lesson = document().lesson();
    if (lesson == nullptr || step >= lesson->beats.size()) return;
    workspace_.run(go_to(*lesson, course::usual_place(*lesson, step)));
  }

  /// On the route if that shows the step in this run, so that a chapter's figure opens its own picture.
  void show_named_step(const std::string& variant, const std::string& id) {
    const course::Lesson* lesson = document().lesson();
    if (lesson == nullptr) return;
    const size_t index = course::index_of(lesson->beats, id);
    const std::optional<size_t> step = index < lesson->beats.size() ? std::optional(index) : std::nullopt;
    const course::StepPlace usual = course::usual_place(*lesson, step.value_or(0));
    const bool is_on_route =
        step && usual.segment && course::variant_id(*lesson, lesson->route.segments[*usual.segment].variant) == variant;
    workspace_.run(is_on_route ? go_to(*lesson, usual) : cmd::GoToStep{variant, step.value_or(0)});
  }

  void skip_to_event(int64_t event) {
    while (tape().trace().size() <= event && tape().grow()) continue;
    tape().seek(std::clamp(event, trace::kNoEvent, tape().trace().size() - 1));
    workspace_.after_seek();
  }

  void show_step_of(const std::string& variant, size_t step) {
    const course::Lesson* lesson = document().lesson();
    if (lesson == nullptr) return;
    const std::optional<size_t> number = course::variant_named(*lesson, variant);
    // The lesson may have opened on its route or at a later step.
    document().play_variant(number);
    workspace_.run(cmd::LessonRunShown{});
    skip_to(step);
  }

  void skip_to(size_t step) {
    course::Session* session = document().session();
    // A run's first step may come after its start.
    if (session != nullptr && session->at_first()) session->go_to(0, tape());
    while (session != nullptr && session->beat() < step && session->next(tape())) continue;
    workspace_.ensure_selection();
    workspace_.after_seek();
  }

  void skip_when_reached(size_t step) {
    course::Session* session = document().session();
    const bool waits = session != nullptr && !session->go_to(step, tape()) && tape().runs_by_itself();
    workspace_.after_seek();
    view_.playback.cancel_skip();
    if (waits) view_.playback.skip_when_reached(step);
    follow_focus_ = true;
  }

  void skip_to_verdict(size_t question) {
    course::Session* session = document().session();
    if (session == nullptr) return;
    const int64_t here = tape().position();
    course::Session ahead = *session;
    const size_t step = ahead.beat();
    bool found = ahead.back(tape()) && !ahead.narrates() && ahead.pictured() == step && ahead.verdict() == question;
    if (!found) ahead = *session;
    while (!found && ahead.next(tape()) && !ahead.narrates()) found = ahead.verdict() == question;
    if (found) {
      *session = ahead;
    } else {
      tape().seek(here);
    }
    workspace_.after_seek();
    follow_focus_ = true;
  }

  void next_step() {
    if (view_.playback.skip_to) return;
    if (view_.presents_text_slide()) return workspace_.run(cmd::NextSlide{});
    bool taken = false;
    if (!view_.playback.waiting) workspace_.run(cmd::OfferContinue{taken});
    if (taken) return;
    if (view_.presenter.on() && !view_.playback.until) return workspace_.run(cmd::NextSlide{});
    if (homework_needs_answer(workspace_.models, document())) return notify("homework.answer_first");
    pass_over_repeats();
    play_on(usual_goal());
  }

  /// Moves to the last of the steps that would only repeat the outcome on screen.
  void pass_over_repeats() {
    if (!view_.tried || view_.presenter.on() || document().world() != World::kSimulated) return;
    const std::optional<script::ChoiceOutcome>& outcome = view_.tried->branch.outcome;
    if (!outcome || outcome->covers.empty()) return;
    const std::vector<std::string> covered = outcome->covers;
    view_.tried.reset();
    // A step may have a stop for a verdict before its own.
    for (size_t stops = 0; stops < 2 * covered.size(); ++stops) {
      play_on(Goal::kNextStop);
      if (view_.playback.until) play_on(Goal::kNextStop);
      course::Session& session = *document().session();
      session.follow(tape());
      workspace_.run(cmd::StepPassedOver{});
      if (session.narrates() && session.shown().id == covered.back()) break;
    }
    workspace_.run(cmd::ChooseScreen{});
  }

  /// Moves `ahead` and the run to the goal. The steps on the way to a verdict count as viewed, and Back shows them.
  bool find_goal(course::Session& ahead, Goal goal) {
    if (!ahead.next(tape())) return false;
    if (goal == Goal::kNextStop || !is_before_verdict(ahead)) return true;
    const course::Session first = ahead;
    while (is_before_verdict(ahead)) {
      if (ahead.next(tape())) continue;
      if (tape().runs_by_itself() && !ahead.at_last()) return false;
      ahead = first;  // A fault has left the question undecided.
      tape().seek(first.stop_span().second);
      break;
    }
    return true;
  }

  /// A second call while the run is still playing jumps to the step.
  void play_on(Goal goal) {
    course::Session* session = document().session();
    Tape* run = &tape();
    if (session == nullptr) return workspace_.run(cmd::JumpForward{});
    follow_focus_ = true;
    workspace_.run(cmd::Navigated{.studying = true});
    Playback& playback = view_.playback;
    if (playback.until) {
      const int64_t target = *playback.until;
      playback.pause();
      tape().seek(target);
      return workspace_.after_seek();
    }
    if (session->at_last()) return workspace_.run(cmd::AdvanceRoute{});
    const int64_t here = run->position();
    course::Session ahead = *session;
    const bool reached = find_goal(ahead, goal);
    playback.stop_waiting();
    if (!reached) {
      if (!session->at_last() && run->runs_by_itself()) playback.wait_for_live_run(ahead.beat() - session->beat() + 1);
      run->seek(here);
      session->follow(*run);
      return;
    }
    const int64_t target = run->position();
    run->seek(here);
    if (target <= here) {
      run->seek(target);
      *session = ahead;
      return workspace_.after_seek();
    }
    const auto slow_from_us = deciding_message_time(run->trace(), target);
    playback.play_until({.event = target, .step = ahead.pictured(), .slow_from_us = slow_from_us});
  }

  void previous_step() {
    course::Session* session = document().session();
    if (session == nullptr) return;
    view_.playback.pause();
    view_.playback.stop_waiting();
    if (std::exchange(view_.tried, nullptr)) return;  // Back closes an outcome first.
    bool handled = false;
    if (view_.presenter.on()) workspace_.run(cmd::PreviousPart{handled});
    if (handled || (view_.presenter.on() && view_.presenter.back())) return;
    view_.playback.cancel_skip();
    if (session->back(tape())) return workspace_.after_seek();
    workspace_.run(cmd::RewindRoute{});
  }

  void answer(size_t option) {
    course::Session* session = document().session();
    // The motion may have shown the result, also while it follows a live run.
    if (session == nullptr || view_.playback.until || view_.playback.directed || view_.playback.waiting) return;
    const auto& prediction = session->shown().predict;
    if (!prediction || !session->narrates() || option >= prediction->options.size()) return;
    const std::vector<size_t> order = course::option_order(*prediction, view_.quiz_seed());
    if (session->choose(session->beat(), order[option]) && plays_answer()) workspace_.run(cmd::NextStep{});
  }

  /// A slide waits for Next, homework for its confirmation, and a step with a task for that.
  bool plays_answer() const {
    const script::Turn* turn = workspace_.models.get<turns::TurnState>().turn;
    if (turn != nullptr && turn->is_task()) return false;
    return !view_.presenter.on() && !homework_awaits_submit(workspace_.models, document());
  }

  void play_variant(std::optional<size_t> variant) {
    const bool was_live = document().world() == World::kLive;
    const bool continues = document().session() != nullptr && !was_live;  // A live variant is played freely.
    const size_t step = continues ? step_before_difference(document(), variant) : 0;
    view_.shown = {};
    document().play_variant(variant);
    workspace_.ensure_selection();
    if (was_live) workspace_.run(cmd::StartLive{});
    workspace_.after_new_run();
    if (continues) skip_when_reached(step);
  }

  bool follow_focus_ = false;  ///< select the client that the next step is about, once the run gets there
};

}  // namespace

std::unique_ptr<Controller> lesson_controller(Workspace& workspace, const GuiOptions& /*options*/) {
  return std::make_unique<LessonController>(workspace);
}

}  // namespace lockstep::gui
