// `lockstep open`: the window, until it is closed.
#include <algorithm>
#include <chrono>
#include <cstdlib>
#include <iostream>
#include <utility>

#include "gui/backend/error_box.h"
#include "gui/backend/file_watch.h"
#include "gui/backend/window.h"
#include "gui/model/gui.h"
#include "gui/model/scaling.h"
#include "gui/shell/application.h"
#include "gui/shell/startup/screen_report.h"
#include "gui/shell/startup/startup.h"
#include "gui/widgets/page_keys.h"
#include "i18n/messages.h"
#include "platform/output.h"
#include "platform/setup_problem.h"

namespace lockstep::gui {
namespace {

/// Frames drawn after the last input: Dear ImGui needs one more to settle what was clicked.
constexpr int kSettleFrames = 3;
/// A run on real servers is looked at this often.
constexpr double kLiveSeconds = 1.0 / 30;

int complain(const std::vector<scenario::Problem>& problems, const std::string& page = {}) {
  int code = 2;
  std::string text;
  for (const scenario::Problem& problem : problems) {
    std::cerr << "lockstep: " + scenario::describe(problem) + "\n";
    text += scenario::describe(problem) + "\n";
    if (problem.kind == scenario::ProblemKind::kEnvironment) code = 3;
  }
  if (problems.front().file.empty()) {
    show_error_box(text, page);
  } else {
    show_file_error_box(text, problems.front().file);
  }
  return code;
}

void draw_frame(App& app, Window& window, double seconds) {
  const bool fonts_changed = app.prepare(*ImGui::GetIO().Fonts);
  window.begin_frame(app.fonts(), fonts_changed, seconds);
  app.frame(window.input(), window.size(), seconds);
  window.end_frame();
  if (!window.paints() || window.minimized()) return;
  window.paint(app.palette().color({.role = scene::Role::kBackground}));
  window.swap();
}

/// The window of whoever presents comes and goes with their wish.
class NotesWindow {
 public:
  void draw(App& app, Window& beside, double seconds) {
    Presenter& presenter = app.view().presenter;
    if (window_ != nullptr && window_->closing()) presenter.notes = false;
    if (!presenter.notes) {
      if (window_ == nullptr) return;
      window_.reset();
      return beside.take_over(true);
    }
    if (window_ == nullptr)
      window_ = beside.open_beside(std::string(i18n::message(app.view().language, "gui.speaker_notes")), {720, 820});
    if (window_ == nullptr) return;
    window_->begin_frame(app.fonts(), false, seconds);
    app.draw_notes(window_->size());
    window_->end_frame();
    if (is_visible() && window_->paints()) {
      window_->paint(app.palette().color({.role = scene::Role::kBackground}));
      window_->swap();
    }
    beside.take_over(false);
  }

  bool is_visible() const { return window_ != nullptr && !window_->minimized(); }

 private:
  std::unique_ptr<Window> window_;
};

/// Limits the rate of frames where waiting for the screen does not: without vsync, and while no window is visible.
class FramePacer {
 public:
  /// Waits until the next frame is due. The frames that respond to a key or a click are due at once.
  void wait(Window& window, const NotesWindow& notes) {
    while (responding_frames_ == 0 && !window.input().command_pending()) {
      const bool is_hidden = window.minimized() && !notes.is_visible();
      const double left = last_frame_ + (is_hidden ? kHiddenSeconds : visible_seconds_) - window.now();
      if (left <= 0) break;
      window.listen(left);
    }
    if (window.input().command_pending()) responding_frames_ = kSettleFrames;
    if (responding_frames_ > 0) --responding_frames_;
    last_frame_ = window.now();
  }

 private:
  /// Frames of a hidden window are not painted. They keep runs, votes and saving going.
  static constexpr double kHiddenSeconds = 0.1;
  static constexpr int kUsualRefreshRate = 60;
  /// The limit is a little above the screen's rate, so that it never makes a frame miss its vsync.
  static constexpr double kShareOfRefresh = 0.95;

  double visible_seconds_ = kShareOfRefresh / std::max(kUsualRefreshRate, Window::refresh_rate());
  double last_frame_ = 0;
  int responding_frames_ = 0;
};

/// Whoever is asked may say only once that it is time to go.
class Ending {
 public:
  explicit Ending(const std::function<bool()>& asked) : asked_(asked) {}
  bool may_come() const { return asked_ != nullptr; }
  bool has_come() { return come_ = come_ || (asked_ && asked_()); }

 private:
  const std::function<bool()>& asked_;
  bool come_ = false;
};

/// Waits until there is something to draw. While somebody works here, the open file is looked at meanwhile.
void rest(const App& app, Window& window, Ending& ending) {
  const double begin = window.now();
  for (;;) {
    const double all = app.rest_seconds();
    const double left = all < 0 ? all : std::max(0.001, all - (window.now() - begin));
    const double interval = app.poll_seconds().value_or(kLookSeconds);
    const bool looks = (window.focused() || ending.may_come() || app.poll_seconds()) && (left < 0 || left > interval);
    const double from = window.now();
    window.listen(looks ? interval : left);
    const bool nothing_came = looks && window.now() - from >= interval;
    if (!nothing_came || app.has_news() || app.file_has_changed() || ending.has_come()) return;
  }
}

/// Reads the rest of the course until there is input. False if all of it had been read.
bool read_course_ahead(App& app, Window& window) {
  if (!app.load_course_file()) return false;
  do {
    window.listen(0);
  } while (!window.input().pending() && app.load_course_file());
  return true;
}

/// With LOCKSTEP_SCREEN_FILE set, F12 writes a report of the screen to that file, once the input before it has settled.
/// Shift+F12 also stops any motion until the next report, so that the report is still true when a test acts on it.
/// Ctrl+Shift+F12 first lets a few tenths of a second pass at once, so that a test need not wait for a motion.
/// Reading a report takes the time that a person needs to see the screen, so the next press is not too early.
class ScreenReporter {
 public:
  static const char* file() { return std::getenv("LOCKSTEP_SCREEN_FILE"); }

  explicit ScreenReporter(App& app) {
    if (file_ != nullptr) app.items().listen();
  }

  void note_keys(const Input& input) {
    if (file_ == nullptr) return;
    const bool with_ctrl = was_pressed(input.presses(), "ctrl+shift+f12");
    const bool with_shift = with_ctrl || was_pressed(input.presses(), "shift+f12");
    if (!with_shift && !was_pressed(input.presses(), "f12")) return;
    wanted_ = true;
    stops_time_ = with_shift;
    skips_time_ = with_ctrl;
  }
  double frame_seconds(double elapsed) const {
    constexpr double kSkippedSeconds = 0.1;  // Playback counts no more than this for one frame.
    if (wanted_ && skips_time_) return kSkippedSeconds;
    return stops_time_ ? 0 : elapsed;
  }
  void write_if_wanted(App& app) {
    if (!std::exchange(wanted_, false)) return;
    app.wait_out_press_guard();
    stops_time_ = stops_time_ && startup::screen_moves(app);
    const auto problem = scenario::write_file(file_, [&](std::ostream& out) { out << startup::screen_report(app); });
    if (problem) std::cerr << "lockstep: " + scenario::describe(*problem) + "\n";
  }

 private:
  const char* file_ = file();
  bool wanted_ = false;
  bool stops_time_ = false;
  bool skips_time_ = false;
};

void run(startup::Startup& session, Window& window, const std::function<bool()>& ends) {
  using Moment = startup::Startup::Moment;
  App& app = session.app();
  const auto display = [&] { return startup::Display{window.size(), window.scale(), window.place()}; };
  session.begin(display());
  Ending ending(ends);
  double last = window.now();
  std::string title;
  int settling = kSettleFrames;
  NotesWindow notes;
  ScreenReporter reporter(app);
  FramePacer pacer;
  while (!app.sandbox().may_quit && !ending.has_come()) {
    const bool busy = app.moving() || window.input().pending() || settling > 0 || app.fonts().stale();
    const bool is_unpaced = !window.paints() && settling <= 0 && !window.input().pending();
    if (busy) window.listen(app.document().tape().runs_by_itself() || is_unpaced ? kLiveSeconds : 0);
    if (!busy && !read_course_ahead(app, window)) rest(app, window, ending);
    if (window.paints()) pacer.wait(window, notes);
    if (window.input().pending()) settling = kSettleFrames;
    if (window.closing()) {
      window.cancel_close();
      app.perform(cmd::RequestQuit{});
      settling = kSettleFrames;
    }
    const double now = window.now();
    const double seconds = reporter.frame_seconds(now - last);
    last = now;
    if (!busy) settling = kSettleFrames;  // something woke us: perhaps the window was uncovered or resized
    --settling;
    scaling::set_pixel_scale(app.view(), window.scale());  // It may have moved to another monitor.
    if (window.input().pending()) app.view().presenter.has_one_screen = Window::has_one_screen();
    draw_frame(app, window, seconds);
    reporter.note_keys(window.input());
    window.fill_screen(app.view().presenter.on());  // First, so that the notes open above it or on another monitor.
    notes.draw(app, window, seconds);
    if (app.title() != title) window.set_title(title = app.title());
    session.save(display(), settling == 0 ? Moment::kIdle : Moment::kBusy, seconds);
    if (settling == 0) reporter.write_if_wanted(app);
  }
  session.save(display(), Moment::kClosing);
}

}  // namespace

int window_main(const GuiOptions& options) {
  GuiOptions seeded = options;
  seeded.seed = static_cast<uint64_t>(std::chrono::system_clock::now().time_since_epoch().count());
  // Makes the shuffled options, checkpoints and drills of a test repeatable.
  if (const char* seed = std::getenv("LOCKSTEP_WINDOW_SEED")) seeded.seed = std::strtoull(seed, nullptr, 10);
  startup::Startup session(std::move(seeded));
  App& app = session.app();
  const auto problems = session.open();
  if (options.after_reading) options.after_reading();
  if (!problems.empty()) return complain(problems);
  const bool only_reports = ScreenReporter::file() != nullptr && painting_is_optional();
  auto window = Window::open({.title = app.title(),
                              .size = options.size,
                              .place = options.place,
                              .fits_screen = true,
                              .scales = true,
                              .paints = !only_reports});
  if (!window) return complain(window.problems(), platform::bundled_page());
  run(session, *window.value(), options.ends);
  if (app.learner().is_kept()) return 0;
  const auto unkept = app.learner().keep();
  return unkept ? complain({*unkept}) : 0;
}

}  // namespace lockstep::gui
