// Decides which screen the window shows, and owns View::screen.
#include "course/assessment/checkpoint_lesson.h"
#include "gui/interview/review/review_stage.h"
#include "gui/model/commands/route_commands.h"
#include "gui/model/controller.h"
#include "gui/model/free_play.h"
#include "gui/model/gui.h"
#include "gui/model/home.h"
#include "gui/model/lesson_position.h"
#include "gui/model/scaling.h"
#include "gui/model/signals.h"
#include "gui/player/places.h"
#include "gui/player/route/route_comparison.h"
#include "gui/player/side_by_side/side_by_side.h"
#include "gui/shell/pages.h"
#include "gui/teaching/lecture/slide_position.h"
#include "storyboard/run_log.h"
#include "storyboard/shown.h"

namespace lockstep::screen {
namespace {

/// Derives View::screen from the view and the document before each frame. No other code writes it.
/// It also owns the pages, and lets time pass for the one that is shown.
class ScreenController final : public gui::Controller {
 public:
  ScreenController(gui::Workspace& workspace, const gui::GuiOptions& options) : Controller(workspace) {
    for (const gui::PageSpec& spec : gui::all_pages()) pages_[spec.page] = spec.make();
    workspace.models.publish(pages_);
    view_.font_fits = options.font_px > 0 && options.font_fits.w > 0 ? options.font_fits : options.size;
    on<gui::cmd::ChooseScreen>([this] { choose(); });
    on<gui::cmd::DocumentReplaced>([this] { leave_details(); });
  }

  void update(double seconds) override {
    choose();
    if (shows_page()) pages_.at(view_.page)->update(seconds);
  }

 private:
  void leave_details() {
    bool is_guided = document().lesson() != nullptr || document().attempt() != nullptr;
    if (!is_guided && is_free()) {
      is_guided = true;
      view_.tab = gui::Tab::kLesson;
    }
    if (!is_guided) return;
    view_.show_everything = false;  // Its turns need its pictures, whatever was opened beside the last lesson.
  }

  bool shows_page() const {
    const State& state = view_.screen;
    if (state.subject != Subject::kPage) return false;
    const bool is_behind_contents = view_.narrow && view_.course_open && view_.page != gui::kHomePage;
    return state.kind == Kind::kStop || (state.kind == Kind::kPage && !is_behind_contents);
  }

  void choose() {
    follow_window();
    State& state = view_.screen;
    const bool shows_stop = has_stops() && !wants_details();
    state.picture = picture(shows_stop);
    state.subject = gui::comparison_is_open(workspace_.models) ? Subject::kComparison : Subject::kRun;
    if (view_.page != gui::Page::kNone && !view_.presenter.on()) state.subject = Subject::kPage;
    state.kind = kind(shows_stop);
    // A fault on a real server cannot be undone.
    const bool has_live_fault = has_fault() && document().world() == gui::World::kLive;
    state.can_leave_details = has_stops() && !shows_stop && !has_live_fault;
  }

  /// The text stays as much larger or smaller than usual as the user has made it.
  void follow_window() {
    constexpr float kPhoneWidth = 480;  // Also when a keyboard has made it wider than high.
    const scene::Size size = {workspace_.size.w / view_.pixel_scale, workspace_.size.h / view_.pixel_scale};
    if (!view_.presenter.on()) {
      const float growth = gui::font_for(size) - gui::font_for(view_.font_fits);
      view_.font_fits = size;
      if (growth != 0) view_.font_px = scaling::clamp_font_px(view_, view_.font_px + growth * view_.pixel_scale);
    }
    view_.portrait = !view_.presenter.on() && (gui::is_portrait(size) || size.w < kPhoneWidth);
    view_.narrow = view_.portrait && workspace_.size.w < gui::kTwoColumnsEm * view_.font_px;
  }

  bool is_directed() const { return document().lesson() != nullptr && storyboard::is_directed(*document().lesson()); }
  bool is_checkpoint() const { return document().file().starts_with(course::kCheckpointScheme); }
  bool has_fault() const { return document().attempt() == nullptr && tape().own_after() && !is_free(); }
  /// A class has no limit on its clients if the picture can fold them.
  bool pictures_class() const {
    const bool folds = storyboard::picture_clients_max(tape().scenario()) == storyboard::kPictureClientsMax;
    return folds || free_play::has_free_picture(tape().trace());
  }
  bool is_free() const {
    if (view_.shows_class() && pictures_class()) return true;
    return (!view_.presenter.on() || presents_free_play()) && !has_script(document(), view_) &&
           free_play::has_free_picture(tape().trace());
  }

  /// In a list of files or a loop, Next has to lead to the next file.
  bool presents_free_play() const {
    const bool is_alone = workspace_.models.get<gui::PresentedFiles>().files.size() <= 1 && !view_.presenter.loops;
    return is_alone || document().is_on_detour();
  }

  bool has_stops() const {
    if (view_.shows_class()) return pictures_class();
    if (!view_.file_problems.empty()) return false;
    if (is_free()) return true;
    if (!view_.shown.id.empty() && !is_checkpoint()) return false;
    return gui::follows_script(document()) || (document().attempt() != nullptr && !view_.presenter.on());
  }

  /// Whatever the learner opens beside a stop leads to Details.
  bool wants_details() const {
    const bool has_panel = view_.tab != gui::Tab::kLesson || view_.timeline_open.value_or(false) || view_.tools.open;
    return view_.show_everything || has_fault() || (has_panel && !view_.presenter.on());
  }

  Picture picture(bool shows_stop) const {
    if (shows_stop && is_free()) return view_.page == gui::Page::kNone ? Picture::kFree : Picture::kDetailed;
    if (gui::shows_listing(document())) return Picture::kListing;
    if (shows_stop) return is_directed() ? Picture::kDirected : Picture::kAutomatic;
    const bool withholds = is_checkpoint() || document().attempt() != nullptr;
    return withholds && !view_.show_everything ? Picture::kAutomatic : Picture::kDetailed;
  }

  Kind kind(bool shows_stop) const {
    const bool compares = view_.screen.subject == Subject::kComparison;
    if (view_.joined != nullptr) return Kind::kJoin;
    if (view_.presenter.overview || view_.presenter.offers_lecture) return Kind::kLectureOverview;
    if (gui::pair_is_open(workspace_.models)) return Kind::kTwoRuns;
    if (view_.presents_text_slide()) return Kind::kTextSlide;
    if (view_.presenter.on()) {
      const bool is_slide = compares || (shows_stop && !view_.presenter.timeline);
      return is_slide ? Kind::kSlide : Kind::kDetailsSlide;
    }
    if (view_.page != gui::Page::kNone)
      return pages_.at(view_.page)->shows_stop(workspace_.models) ? Kind::kStop : Kind::kPage;
    return compares || shows_stop ? Kind::kStop : Kind::kDetails;
  }

  gui::PageContents pages_;
};

}  // namespace
}  // namespace lockstep::screen

namespace lockstep::gui {

std::unique_ptr<Controller> screen_controller(Workspace& workspace, const GuiOptions& options) {
  return std::make_unique<screen::ScreenController>(workspace, options);
}

}  // namespace lockstep::gui
