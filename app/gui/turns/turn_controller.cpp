// Shows a directed lesson's pictures, plays the motion between its stops, and carries out the learner's turns.
#include <algorithm>
#include <cmath>
#include <optional>
#include <tuple>
#include <utility>
#include <vector>

#include "course/assessment/checkpoint_lesson.h"
#include "course/lesson/quiz.h"
#include "course/lesson/released_course.h"
#include "course/lesson/script.h"
#include "gui/controllers/controller.h"
#include "gui/controllers/signals.h"
#include "gui/model/commands/display.h"
#include "gui/model/commands/faults.h"
#include "gui/model/commands/lesson.h"
#include "gui/review/review_stage.h"
#include "gui/route/route_commands.h"
#include "gui/route/route_comparison.h"
#include "gui/side_by_side/side_by_side.h"
#include "gui/turns/overview_player.h"
#include "gui/turns/turn_commands.h"
#include "gui/turns/turn_state.h"
#include "platform/host.h"
#include "scene/motion/key_events.h"
#include "storyboard/labels.h"
#include "storyboard/shown.h"

namespace lockstep::gui {
namespace {

class TurnController final : public Controller {
 public:
  explicit TurnController(Workspace& workspace) : Controller(workspace) {
    workspace.models.publish(state_);
    on<cmd::DocumentReplaced>([this] {
      forget();
      state_.display.clear();
      if (!view_.interactive || document().lesson() == nullptr || !storyboard::is_directed(*document().lesson()))
        return;
      view_.show_everything = false;  // Its turns need its pictures, whatever was opened beside the last lesson.
      view_.stage_zoom = 1;
    });
    on<cmd::PressControl>([this](const auto& command) { press(command.index); });
    on<cmd::MoveSlider>([this](const auto& command) {
      sweep_ms_.reset();
      move_slider(command.slider, command.position);
    });
    on<cmd::RestoreSliders>([this](const auto& command) { saved_sliders_ = command.history; });
    on<cmd::OfferContinue>([this](const auto& command) { command.taken = take_continue(); });
    on<cmd::ReturnToPicture>([this] { return_to_picture(); });
    on<cmd::ReplayMotion>([this] { replay(); });
    on<cmd::ToggleReducedMotion>([this] {
      view_.saved[kReducedMotion] = !reduces_motion();
      notify(reduces_motion() ? "turn.motion_reduced" : "turn.motion_full");
    });
  }

  void update(double seconds) override {
    constexpr double kFrameMsMax = 250;  // An idle window's first frame must not skip the start of a motion.
    const double ms = std::min(1000 * seconds, kFrameMsMax) * std::exp2(view_.playback.speed);
    view_.fade_left_ms = std::max(0.0, view_.fade_left_ms - ms);
    const bool was_playing = state_.display.is_playing();
    follow_lesson();
    if (workspace_.document != nullptr && tape().holds_script() && !awaits_live_act()) tape().release_script();
    if (sweep_ms_) sweep(ms);
    if (!was_playing || !state_.display.is_playing()) return;
    constexpr double kTrialRestMs = 2000;
    if (state_.display.advance(ms) > (state_.is_trying ? -kTrialRestMs : 0)) return;
    if (!goal_) return end_motion(true);
    view_.playback.playing = false;
    tape().seek(*goal_);
    workspace_.after_seek();
  }

  void before_draw() override { follow_lesson(); }
  void after_frame(double /*seconds*/) override { view_.picture_moves = busy(); }
  bool busy() const override {
    return (view_.directed || view_.overview) && (state_.display.is_playing() || sweep_ms_ || view_.fade_left_ms > 0);
  }

 private:
  static constexpr const char* kReducedMotion = "reduced_motion";

  /// The run and the stop in it.
  using StopKey = std::tuple<const Tape*, const course::Lesson*, uint64_t, size_t, bool, int64_t>;
  /// The language, the learner's answer, whether the turn is offered and the options' order, which also change the picture.
  using LookKey = std::tuple<i18n::Language, std::optional<size_t>, bool, std::optional<uint64_t>>;

  bool reduces_motion() const {
    if (view_.saved.contains(kReducedMotion)) return view_.saved.at(kReducedMotion) == true;
    return platform::host().prefers_reduced_motion != nullptr && platform::host().prefers_reduced_motion();
  }
  const course::Session& session() const { return *document().session(); }

  bool has_pictures() const {
    if (workspace_.document == nullptr || !view_.interactive || !document().segment() || view_.shows_class())
      return false;
    if (shows_listing(document())) return false;
    return view_.shown.id.empty() && view_.file_problems.empty() && storyboard::is_directed(*document().lesson());
  }

  bool shows_overview() const {
    if (workspace_.document == nullptr || !view_.interactive || course::uses_released_course()) return false;
    const bool is_checkpoint =
        document().lesson() != nullptr && document().lesson()->file.starts_with(course::kCheckpointScheme);
    // The whole stage's text is too small for a phone.
    const bool is_on_phone = view_.narrow && (document().lesson() != nullptr || !view_.shown.id.empty()) &&
                             !is_directed() && !shows_listing(document());
    return (is_checkpoint || is_on_phone || document().attempt() != nullptr) && !view_.show_everything &&
           view_.stage_zoom == 1 && view_.page == Page::kNone;
  }

  void return_to_picture() {
    view_.show_everything = false;
    view_.stage_zoom = 1;
    view_.tab = Tab::kLesson;
    if (view_.tools.open) workspace_.run(cmd::ToggleTimeline{});  // This closes its tools.
    view_.timeline_open.reset();
    if (tape().own_after()) workspace_.run(cmd::UndoAll{});
    if (session().stop_span().second != tape().position()) workspace_.run(cmd::SkipToStep{session().beat()});
  }

  /// Whatever the learner opens beside the lesson brings back the whole stage.
  bool is_directed() const {
    if (!has_pictures()) return false;
    const bool wants_more = view_.show_everything || view_.stage_zoom != 1 || tape().own_after();
    const bool has_panel = view_.tab != Tab::kLesson || view_.timeline_open.value_or(false) || view_.tools.open;
    return !wants_more && (view_.presenter.on() || !has_panel);
  }

  /// False once the learner has asked for a step after the act, or has left the lesson's screen.
  bool awaits_live_act() const {
    if (!view_.directed) return false;
    const size_t wanted = view_.playback.skip_to.value_or(session().beat() + (view_.playback.waiting ? 1 : 0));
    return wanted <= storyboard::live_act_of(*document().lesson(), document().segment().value_or(0));
  }

  views::Shown shown_of(size_t step) const {
    const std::optional<script::Direction>& direction = session().lesson().beats[step].direction;
    return direction ? storyboard::shown_of(*document().lesson(), document().segment().value_or(0), *direction,
                                            view_.language)
                     : views::Shown();
  }

  void forget() {
    end_motion(false);
    overview_.forget();
    stop_.reset();
    sweep_ms_.reset();
    state_.turn = nullptr;
    state_.experiment.reset();
  }

  void end_motion(bool fades) {
    state_.display.stop();
    view_.fade_left_ms = fades ? motion::kFadeMs : 0;
    state_.is_trying = view_.playback.directed = false;
    goal_.reset();
    look_.reset();
  }

  void follow_lesson() {
    view_.directed = is_directed();
    // A fault on a real server cannot be undone.
    state_.can_return =
        !view_.directed && has_pictures() && !(tape().own_after() && document().world() == World::kLive);
    view_.overview = shows_overview();
    // On a phone, a lesson without pictures of its own has the lesson screen too.
    const bool is_plain_lesson = view_.overview && view_.narrow && document().segment() && view_.shown.id.empty() &&
                                 view_.tab == Tab::kLesson && !storyboard::is_directed(*document().lesson());
    view_.calm = (view_.directed || is_plain_lesson) && !view_.presenter.on() && view_.page == Page::kNone;
    state_.reduces_motion = reduces_motion();
    if (view_.overview) return overview_.follow(document(), view_.language, view_.playback.playing);
    if (!view_.directed) return forget();
    const StopKey stop = {&tape(),          &session().lesson(),  document().past(),
                          session().beat(), session().narrates(), tape().position()};
    const bool has_arrived = goal_ && goal_ != view_.playback.until;
    if (has_arrived || stop != stop_) end_motion(!has_arrived && !view_.playback.playing);
    if (std::exchange(stop_, stop) != stop) begin_stop();
    if (const auto saved = std::exchange(saved_sliders_, {}); state_.experiment && !saved.empty()) {
      state_.experiment->restore(saved);
      state_.has_varied = true;
      look_.reset();
    }
    const std::optional<size_t> chosen =
        session().shown().predict ? session().quiz(session().beat()).chosen : std::nullopt;
    if (const LookKey look = {view_.language, chosen, offers_turn(), view_.quiz_seed()};
        std::exchange(look_, look) != look)
      show_still(chosen);
    if (view_.playback.until && !goal_) begin_motion(*view_.playback.until);
  }

  /// False while something other than the step's narration is being shown.
  bool offers_turn() const {
    if (comparison_is_open(workspace_.models) || pair_is_open(workspace_.models)) return false;
    return !view_.presenter.on() || (view_.presenter.slide() == Slide::kText && !view_.presenter.blank);
  }

  void begin_stop() {
    state_.tried.clear();
    state_.experiment.reset();
    state_.has_varied = false;
    sweep_ms_.reset();
    const script::Turn* turn = open_turn();
    if (turn == nullptr || turn->kind != script::TurnKind::kVary) return;
    count_max_ = storyboard::count_max(state_.experiment.emplace(turn->vary));
  }

  /// The step's turn, unless the run has been moved away from it.
  const script::Turn* open_turn() const {
    const script::Turn* turn = session().narrates() ? storyboard::turn_of(session().shown()) : nullptr;
    if (turn == nullptr || session().stop_span().second != tape().position()) return nullptr;
    return turn->kind == script::TurnKind::kPick && session().quiz(session().beat()).answer ? nullptr : turn;
  }

  motion::Motion motion_to_here(const views::Shown& shown) const {
    const auto [from, to] = session().stop_span();
    return motion::direct(tape().trace(), to == tape().position() ? from : tape().position(), tape().position(), shown,
                          view_.language);
  }

  void show_still(std::optional<size_t> chosen) {
    views::Shown shown = shown_of(session().beat());
    const script::Turn* turn = offers_turn() && !goal_ ? open_turn() : nullptr;
    if (turn != nullptr) turn_ = *turn;
    state_.turn = turn != nullptr ? &turn_ : nullptr;
    state_.asks = session().shown().predict.has_value();
    if (state_.experiment) {
      return state_.display.show(
          [this, shown](const views::Look& look) {
            return storyboard::experiment_picture(*state_.experiment, count_max_, shown, look);
          },
          shown);
    }
    if (state_.turn != nullptr) shown.controls = storyboard::controls_of(*state_.turn, chosen, view_.language);
    if (const auto& question = session().shown().predict;
        question && state_.turn != nullptr && turn_.kind == script::TurnKind::kPick)
      shown.control_order = course::option_order(*question, view_.quiz_seed());
    if (session().stop_span().second != tape().position() || !session().narrates()) shown.hide_results();
    storyboard::reserve_width(shown, tape().trace(), tape().position(), view_.language);
    state_.display.show(
        [this, shown, caption = motion_to_here(shown).caption()](const views::Look& look) {
          return views::compose({tape().trace(), tape().position(), tape().snapshot()}, shown, look, caption);
        },
        shown);
  }

  void begin_motion(int64_t goal) {
    views::Shown shown = shown_of(view_.playback.until_step);
    storyboard::reserve_width(shown, tape().trace(), goal, view_.language);
    motion::Motion motion = motion::direct(tape().trace(), tape().position(), goal, shown, view_.language);
    state_.display.play(tape().trace(), std::move(motion), std::move(shown));
    state_.turn = nullptr;
    state_.is_trying = false;
    view_.playback.directed = true;
    goal_ = goal;
  }

  void replay() {
    if (view_.overview) return overview_.replay();
    if (!view_.directed || goal_ || state_.experiment) return;
    views::Shown shown = shown_of(session().beat());
    shown.least_em = state_.display.shown().least_em;
    motion::Motion motion = motion_to_here(shown);
    state_.display.play(tape().trace(), std::move(motion), std::move(shown));
  }

  void press(size_t index) {
    if (state_.turn == nullptr || state_.is_trying || index >= state_.turn->choices.size()) return;
    const script::Choice& choice = state_.turn->choices[index];
    if (!choice.action.empty()) return try_choice(choice);
    if (const std::optional<course::Prediction>& question = session().shown().predict;
        question && state_.turn->kind == script::TurnKind::kPick) {
      const std::vector<size_t> order = course::option_order(*question, view_.quiz_seed());
      workspace_.run(cmd::Answer{static_cast<size_t>(std::find(order.begin(), order.end(), index) - order.begin())});
      if (view_.presenter.on()) return;  // The class may still vote.
    }
    workspace_.run(cmd::NextStep{});
  }

  /// Starts from the step's place in the simulated run, also in a live lesson.
  void try_choice(const script::Choice& choice) {
    const course::Script simulated =
        course::compile_segment(std::make_shared<const course::Lesson>(*document().lesson()),
                                document().segment().value_or(0), play::play_to_end(session().scenario()));
    if (session().beat() >= simulated.steps.size()) return;
    const int64_t from = simulated.steps[session().beat()].at;
    scenario::Result<trace::Trace> run = script::try_choice(session().scenario(), from, choice);
    if (!run) return report(run.problems().front());
    state_.display.stop();
    trial_ = std::move(run.value());
    views::Shown shown = shown_of(session().beat());
    shown.hide_results();
    motion::Motion motion = motion::direct(trial_, from, trial_.size() - 1, shown, view_.language);
    state_.tried.clear();
    for (const motion::Shot& shot : motion.shots) {
      if (!shot.caption.empty() && !shot.continues) state_.tried.push_back(shot.caption);
    }
    if (std::string rest = motion::waiters_caption(trial_, shown, choice.span_us, view_.language); !rest.empty())
      state_.tried.push_back(std::move(rest));
    state_.display.play(trial_, std::move(motion), std::move(shown));
    state_.is_trying = true;
  }

  void move_slider(size_t slider, int64_t position) {
    if (!state_.experiment) return;
    const std::vector<size_t> before = state_.experiment->positions();
    state_.experiment->move(slider, position);
    if (state_.experiment->positions() == before) return;
    state_.has_varied = true;
    view_.fade_left_ms = 0;
    look_.reset();
  }

  /// Moves the first slider from its start to its end for the learner.
  void sweep(double ms) {
    if (!state_.experiment || !sweep_ms_) return;
    const double share = state_.reduces_motion ? 1 : std::min(1.0, (*sweep_ms_ += ms) / kSweepMs);
    move_slider(0,
                std::llround(share * static_cast<double>(state_.experiment->vary().sliders.front().positions() - 1)));
    state_.has_varied = true;
    if (share >= 1) sweep_ms_.reset();
  }

  bool take_continue() {
    if (!view_.directed) return false;
    if (state_.is_trying) {
      end_motion(true);
      return true;
    }
    if (state_.turn == nullptr || !state_.experiment || (state_.has_varied && !sweep_ms_)) return false;
    const bool finishes = sweep_ms_.has_value();
    if (!finishes) move_slider(0, 0);
    sweep_ms_ = 0;
    sweep(finishes ? kSweepMs : 0);
    return true;
  }

  static constexpr double kSweepMs = 5000;

  turns::TurnState state_;
  turns::OverviewPlayer overview_{state_.display};
  script::Turn turn_;  // a copy, because a command may replace the session at any time
  std::optional<StopKey> stop_;
  std::optional<LookKey> look_;  // nullopt: the still must be made again
  std::optional<int64_t> goal_;  // of the motion to the next stop, while the run waits at this one
  std::optional<double> sweep_ms_;
  std::vector<std::vector<size_t>> saved_sliders_;  // until the restored step is shown
  int64_t count_max_ = 1;
  trace::Trace trial_;
};

}  // namespace

std::unique_ptr<Controller> turn_controller(Workspace& workspace, const GuiOptions& /*options*/) {
  return std::make_unique<TurnController>(workspace);
}

}  // namespace lockstep::gui
