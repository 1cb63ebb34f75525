// `lockstep open`: the window, until it is closed.
#include <algorithm>
#include <chrono>
#include <cmath>
#include <iostream>

#include "gui/application.h"
#include "gui/backend/error_box.h"
#include "gui/backend/file_watch.h"
#include "gui/backend/window.h"
#include "gui/gui.h"
#include "gui/model/commands/live.h"
#include "gui/model/commands/presenter.h"
#include "gui/model/current_settings.h"
#include "gui/model/remembered.h"
#include "i18n/messages.h"

namespace lockstep::gui {
namespace {

/// Frames drawn after the last input: Dear ImGui needs one more to settle what was clicked.
constexpr int kSettleFrames = 3;
/// A run on real servers is looked at this often.
constexpr double kLiveSeconds = 1.0 / 30;

int complain(const std::vector<scenario::Problem>& problems) {
  int code = 2;
  std::string text;
  for (const scenario::Problem& problem : problems) {
    std::cerr << "lockstep: " + scenario::describe(problem) + "\n";
    text += scenario::describe(problem) + "\n";
    if (problem.kind == scenario::ProblemKind::kEnvironment) code = 3;
  }
  show_error_box(text);
  return code;
}

void draw_frame(App& app, Window& window, double seconds) {
  const bool fonts_changed = app.prepare(*ImGui::GetIO().Fonts);
  window.begin_frame(app.fonts(), fonts_changed, seconds);
  app.frame(window.input(), window.size(), seconds);
  window.end_frame();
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
    window_->paint(app.palette().color({.role = scene::Role::kBackground}));
    window_->swap();
    beside.take_over(false);
  }

 private:
  std::unique_ptr<Window> window_;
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

/// What the next window is to begin with. `scale`: of the screen, which may be another one then.
Remembered state_of(const App& app, const Window& window, float scale) {
  Remembered state = current_settings(app.view(), app.document(), scale);
  state.size = {std::round(window.size().w / scale), std::round(window.size().h / scale)};
  state.place = window.place();
  return state;
}

/// Remembers, whenever there is nothing else to do, what has changed.
class Memory {
 public:
  Memory(std::string file, float scale) : file_(std::move(file)), scale_(scale) {}

  void keep(const App& app, const Window& window) {
    if (file_.empty() || app.view().presenter.on()) return;
    const Remembered state = state_of(app, window, scale_);
    if (state == kept_) return;
    kept_ = state;
    static_cast<void>(write_remembered(file_, state));  // Who cannot write there does not miss it.
  }

 private:
  std::string file_;
  float scale_;
  Remembered kept_;
};

void run(App& app, Window& window, Memory& memory, const std::function<bool()>& ends) {
  Ending ending(ends);
  double last = window.now();
  std::string title;
  int settling = kSettleFrames;
  NotesWindow notes;
  while (!app.sandbox().may_quit && !ending.has_come()) {
    const bool busy = app.moving() || window.input().pending() || settling > 0;
    if (busy) window.listen(app.document().tape().runs_by_itself() ? kLiveSeconds : 0);
    if (!busy) memory.keep(app, window);
    if (!busy) rest(app, window, ending);
    if (window.input().pending()) settling = kSettleFrames;
    if (window.closing()) {
      window.cancel_close();
      app.perform(cmd::RequestQuit{});
      settling = kSettleFrames;
    }
    const double now = window.now();
    const double seconds = now - last;
    last = now;
    if (!busy) settling = kSettleFrames;  // something woke us: perhaps the window was uncovered or resized
    --settling;
    draw_frame(app, window, seconds);
    window.fill_screen(app.view().presenter.on());  // First, so that the notes open above it or on another monitor.
    notes.draw(app, window, seconds);
    if (app.title() != title) window.set_title(title = app.title());
  }
}

}  // namespace

int window_main(const GuiOptions& options) {
  for (const std::string& file : options.presents) {  // Before a hall is looking.
    if (const auto opened = Document::open(file); !opened) return complain(opened.problems());
  }
  App app(options);
  const auto problems = app.open(options.file);
  if (!problems.empty()) return complain(problems);
  if (options.live && app.document().world() != World::kSimulated) {
    return complain({{.file = options.file, .message = i18n::diagnostic("error.live.trace")}});
  }
  auto window = Window::open(
      {.title = app.title(), .size = options.size, .place = options.place, .fits_screen = true, .scales = true});
  if (!window) return complain(window.problems());
  i18n::set_diagnostic_language(options.language);  // From here on, errors appear in the window.
  app.learner().keep();  // Not before there is a window: who cannot open one needs nothing of it.
  const float scale = window.value()->scale();
  const scene::Size size = window.value()->size();
  const float font_px = options.font_px > 0 ? options.font_px : font_for({size.w / scale, size.h / scale});
  app.view().font_px = std::clamp(font_px * scale, kFontPxMin, kFontPxMax);
  app.view().chance = static_cast<uint64_t>(std::chrono::system_clock::now().time_since_epoch().count());
  app.start_for_user();
  if (options.part > 0 || !options.variant.empty())
    app.turn_to(options.variant, static_cast<size_t>(std::max(0, options.part)));
  if (options.live) app.perform(cmd::StartLive{});
  if (options.joined != nullptr) app.join(options.joined);
  if (options.class_run != nullptr) app.teach(options.class_run);
  if (!options.presents.empty()) app.perform(cmd::TogglePresenter{});
  app.view().presenter.notes = options.notes && !options.presents.empty();
  app.view().welcome = options.welcomes;
  Memory memory(options.remembers, scale);
  run(app, *window.value(), memory, options.ends);
  memory.keep(app, *window.value());
  if (app.learner().is_kept()) return 0;
  const auto unkept = app.learner().keep();
  return unkept ? complain({*unkept}) : 0;
}

}  // namespace lockstep::gui
