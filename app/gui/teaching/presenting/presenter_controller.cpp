// Presenter mode: slides, the list of lessons, and advancing unattended.
#include <imgui.h>

#include <algorithm>
#include <cmath>
#include <ctime>
#include <string>
#include <utility>
#include <vector>

#include "gui/model/commands/display.h"
#include "gui/model/commands/lesson.h"
#include "gui/model/commands/playback.h"
#include "gui/model/commands/presenter.h"
#include "gui/model/commands/route_commands.h"
#include "gui/model/commands/vote_commands.h"
#include "gui/model/controller.h"
#include "gui/model/gui.h"
#include "gui/model/home.h"
#include "gui/model/lesson_position.h"
#include "gui/model/signals.h"
#include "gui/player/route/route_comparison.h"
#include "gui/teaching/lecture/resume.h"
#include "gui/teaching/lecture/slide_position.h"
#include "gui/teaching/lecture/text_slides.h"
#include "gui/teaching/presenting/next_play.h"

namespace lockstep::gui {
namespace {

int32_t local_second_of_day() {
  const std::time_t now = std::time(nullptr);
  const std::tm local = *std::localtime(&now);
  return (local.tm_hour * 60 + local.tm_min) * 60 + local.tm_sec;
}

class PresenterController final : public Controller {
 public:
  PresenterController(Workspace& workspace, const GuiOptions& options)
      : Controller(workspace),
        presented_{options.presents},
        second_of_day_(options.second_of_day ? options.second_of_day : local_second_of_day),
        loops_(options.loops),
        keeps_slide_(!options.presents.empty()) {
    workspace.models.publish(presented_);
    on<cmd::TogglePresenter>([this] { toggle(); });
    on<cmd::ToggleBlank>([this] { view_.presenter.blank = !view_.presenter.blank; });
    on<cmd::ToggleSpotlight>([this] { view_.presenter.spotlight = !view_.presenter.spotlight; });
    on<cmd::ToggleSpeakerNotes>([this] { toggle_notes(); });
    on<cmd::ToggleNarration>([this] { view_.presenter.narrates = !view_.presenter.narrates; });
    on<cmd::TogglePresenterTimeline>([this] { view_.presenter.timeline = !view_.presenter.timeline; });
    on<cmd::NextSlide>([this] { next_slide(); });
    on<cmd::FollowSlide>([this] { follow_lesson(); });
    on<cmd::ShowSlide>([this](const auto& command) {
      follow_lesson();
      view_.presenter.show(command.slide);
    });
    on<cmd::PresentFiles>([this](const auto& command) {
      files_ = command.files;
      if (!view_.presenter.on()) workspace_.run(cmd::TogglePresenter{});
      slides_.open(files_.front());
    });
    on<cmd::PresentLecture>([this] { keeps_slide_ = true; });
    on<cmd::ResumeLecture>([this] { keeps_slide_ = has_resumed_ = true; });
    on<cmd::ShowTextSlide>([this](const auto& command) { slides_.show(command.part); });
    on<cmd::PreviousPart>([this](const auto& command) { command.handled = slides_.back() || back_to_previous_file(); });
    on<cmd::DocumentReplaced>([this] { view_.presenter.text_slide.reset(); });
  }

  void update(double seconds) override {
    if (clock_runs_) view_.presenter.seconds += seconds;
    if (!view_.presenter.on()) return;
    controls_s_ -= seconds;
    if (workspace_.size != fitted_size_) fit_font();  // The window fills the screen some frames after F5.
    if (view_.presenter.loops && !view_.playback.playing && !view_.presenter.overview) advance_when_read(seconds);
  }

  void before_draw() override {
    follow_lesson();
    follow_pointer();
    // Closing the Teach page must not uncover a scene as if it were a lesson.
    if (view_.page == Page::kTeach && view_.below == Page::kNone && shows_lecture()) view_.below = kHomePage;
    if (view_.presenter.on()) view_.presenter.second_of_day = second_of_day_();
  }

  std::optional<double> wake_after() const override {
    constexpr double kTick = 1;  // The speaker notes show a clock, and the controls disappear.
    const bool ticks = view_.presenter.notes || (view_.presenter.on() && controls_s_ > 0);
    if (view_.presenter.loops) return ticks ? std::min(read_s_, kTick) : read_s_;
    return ticks ? std::optional(kTick) : std::nullopt;
  }

 private:
  /// The teacher's buttons are shown only while the pointer moves.
  void follow_pointer() {
    const ImVec2 pointer = ImGui::GetIO().MousePos;
    if (ImGui::IsMousePosValid(&pointer) && (pointer.x != pointer_.x || pointer.y != pointer_.y))
      controls_s_ = kControlsSeconds;
    pointer_ = pointer;
    view_.presenter.shows_controls = controls_s_ > 0;
  }

  /// The notes have the answers, so on the audience's screen they open only at the second request.
  void toggle_notes() {
    const bool is_first_request = !std::exchange(has_asked_for_notes_, true) && !view_.presenter.notes;
    if (is_first_request && view_.presenter.has_one_screen) return notify("presenter.one_screen");
    view_.presenter.notes = !view_.presenter.notes;
  }

  void follow_lesson() {
    if (document().is_on_detour()) return;  // The slide waits.
    const course::Session* session = document().session();
    if (session == nullptr) return view_.presenter.leave_lesson();
    const bool has_summary = !session->lesson().summary.en.empty();
    view_.presenter.follow_stop(*session, has_summary && session->at_last() && !route_goes_on(document()));
  }

  bool shows_lecture() const {
    const bool is_lecture = has_resumed_ || !workspace_.models.get<lecture::Plan>().parts.empty();
    return is_lecture && std::find(files_.begin(), files_.end(), document().file()) != files_.end();
  }

  /// A lecture leads to the Teach page, except that an interrupted rehearsal returns to the editor.
  Page page_after() const {
    if (!shows_lecture()) return page_before_;
    const bool has_ended = document().file() == files_.back() && is_on_last_slide(workspace_);
    const bool is_rehearsal = page_before_ == Page::kLecture && !view_.presenter.has_voters && !has_ended;
    return is_rehearsal ? Page::kLecture : Page::kTeach;
  }

  void toggle() {
    if (view_.presenter.on()) {
      if (keeps_slide_) left_ = current_slide(workspace_, document().file());
      had_notes_ = keeps_slide_ && view_.presenter.notes;
      view_.page = page_after();
      view_.font_px = view_.presenter.end();
      return;
    }
    const Slide slide = view_.presenter.slide();
    const bool returns = left_ && left_ == current_slide(workspace_, document().file());
    const bool is_first = !std::exchange(clock_runs_, true);
    const std::optional<size_t> text_slide = view_.presenter.text_slide;
    view_.presenter.begin(view_.font_px);
    if (returns) view_.presenter.text_slide = text_slide;
    controls_s_ = kControlsSeconds;
    view_.presenter.loops = loops_;
    view_.presenter.narrates = loops_;
    view_.presenter.notes = had_notes_;
    fit_font();
    const bool is_teaching = view_.page == Page::kTeach || view_.page == Page::kLecture;
    page_before_ = view_.shows_chapter() || is_teaching ? view_.page : Page::kNone;
    view_.page = view_.below = Page::kNone;
    view_.help = view_.searching = view_.welcome = view_.contents.focused = false;
    if (view_.tools.open) workspace_.run(cmd::FindEvents{});
    if (returns) return workspace_.run(cmd::ShowSlide{slide});
    hide_answers();
    if (is_first) slides_.show_opening();
    // A verdict or an outcome was already on the screen.
    workspace_.run(cmd::ShowSlide{view_.tried ? Slide::kText : Slide::kAnswer});
  }

  void fit_font() {
    fitted_size_ = workspace_.size;
    constexpr scene::Size kSlideEm = {60, 34};
    const float fitting = std::round(std::min(fitted_size_.h / kSlideEm.h, fitted_size_.w / kSlideEm.w));
    view_.font_px = std::max(fitting, view_.presenter.font_px());
  }

  /// A finished lesson starts again. Otherwise the presentation continues here, without answers seen further on.
  void hide_answers() {
    const course::Session* session = document().session();
    if (session == nullptr) return;
    if (document().segment() && document().at_lesson_end()) return workspace_.run(cmd::ShowRouteStep{0});
    if (document().at_lesson_end()) {
      view_.playback.pause();
      tape().seek(trace::kNoEvent);
      workspace_.after_seek();
    }
    const std::vector<course::Beat>& steps = session->lesson().beats;
    for (size_t step = 0; step < steps.size(); ++step) {
      if (!steps[step].predict || (step == session->beat() && view_.tried)) continue;
      const course::Quiz quiz = session->quiz(step);
      const bool answer_ahead = quiz.answer && quiz.answer->at > tape().position();
      if (answer_ahead || (quiz.chosen && step > session->beat())) return document().reset_predictions();
    }
  }

  void next_slide() {
    const course::Session* session = document().session();
    follow_lesson();
    read_s_ = 0;
    if (std::exchange(view_.presenter.blank, false)) return;
    if (document().is_on_detour()) return workspace_.run(cmd::PlayPause{});
#if LOCKSTEP_WITH_CLASSROOM
    bool voted = false;
    workspace_.run(cmd::AdvanceVote{voted});
    if (voted) return;
#endif
    if (view_.presenter.text_slide) return next_part();
    const bool compares = comparison_is_open(workspace_.models);
    const auto play = compares ? std::nullopt : next_play(document(), view_, workspace_.models);
    if (play) return workspace_.run(*play);
    if (!compares && view_.presenter.next()) return;
    if (!compares && route_goes_on(document())) return workspace_.run(cmd::AdvanceRoute{});
    // After an injected fault the run may never reach the remaining steps.
    if (session != nullptr && !session->at_last() && tape().own_after()) return play_on();
    if (files_.empty() || (session != nullptr && !session->at_last())) return workspace_.run(cmd::PlayToNextStep{});
    next_part();
  }

  void next_part() {
    if (slides_.next()) return;
    const auto here = std::find(files_.begin(), files_.end(), document().file());
    const bool last = here == files_.end() || here + 1 == files_.end();
    if (!last || view_.presenter.loops) return slides_.open(last ? files_.front() : *(here + 1));
    if (shows_lecture()) notify_done("lecture.ended");
  }

  bool back_to_previous_file() {
    const auto here = std::find(files_.begin(), files_.end(), document().file());
    if (here == files_.end() || here == files_.begin() || !slides_.is_on_first_slide()) return false;
    if (!workspace_.try_open(*(here - 1))) return false;
    slides_.show_end_of_lesson();
    return true;
  }

  void play_on() {
    const size_t step = document().session()->beat();
    workspace_.run(cmd::PlayToNextStep{});
    Playback& playback = view_.playback;
    if (!playback.waiting && document().session()->beat() == step) playback.play();
  }

  void advance_when_read(double seconds) {
    const course::Session* session = document().session();
    constexpr double kLongSlideSeconds = 30;
    if (read_s_ <= 0 && (view_.presenter.text_slide || comparison_is_open(workspace_.models)))
      read_s_ = kLongSlideSeconds;
    if (read_s_ <= 0) read_s_ = session == nullptr ? 5 : view_.presenter.reading_seconds(*session, view_.chinese());
    read_s_ -= seconds;
    if (read_s_ <= 0) workspace_.run(cmd::NextStep{});
  }

  static constexpr double kControlsSeconds = 3;

  PresentedFiles presented_;
  TextSlides slides_{workspace_};
  std::vector<std::string>& files_ = presented_.files;
  std::function<int32_t()> second_of_day_;
  bool loops_;
  bool keeps_slide_;  ///< F5 returns to the slide that Esc left, even at the end of a lesson
  std::optional<lecture::SavedSlide> left_;
  bool has_resumed_ = false;
  bool had_notes_ = false;
  bool has_asked_for_notes_ = false;
  bool clock_runs_ = false;
  scene::Size fitted_size_;
  Page page_before_ = Page::kNone;
  double read_s_ = 0;      ///< reading time left for this slide when looping
  double controls_s_ = 0;  ///< until the teacher's buttons disappear
  ImVec2 pointer_;
};

}  // namespace

std::unique_ptr<Controller> presenter_controller(Workspace& workspace, const GuiOptions& options) {
  return std::make_unique<PresenterController>(workspace, options);
}

}  // namespace lockstep::gui
