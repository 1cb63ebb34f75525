// The application as page.js sees it. This is the browser's counterpart of the loop in gui/shell/open.cpp.
#include <emscripten/bind.h>
#include <imgui_internal.h>

#include <chrono>
#include <stdexcept>
#include <utility>

#include "gui/backend/web/browser_input.h"
#include "gui/backend/web/canvas.h"
#include "gui/model/commands/presenter.h"
#include "gui/model/scaling.h"
#include "gui/shell/application.h"
#include "gui/shell/startup/screen_report.h"
#include "gui/shell/startup/startup.h"
#include "gui/shell/startup/user_options.h"
#include "gui/shell/web/link.h"
#include "platform/user.h"

namespace lockstep::gui {
namespace {

using emscripten::val;

GuiOptions browser_options(scene::Size size) {
  GuiOptions options = startup::with_user_data({.language = locale_language().value_or(trace::Language::kZh)});
  options.size = size;
  options.seed = std::chrono::system_clock::now().time_since_epoch().count();
  i18n::set_diagnostic_language(options.language);
  return options;
}

class BrowserApp {
 public:
  /// The size is in CSS pixels.
  BrowserApp(float width, float height) : session_(browser_options({width, height})), size_{width, height} {}

  /// The home page does not need a lesson, so its first frame can come before resume().
  void preview_home() { session_.preview_home(); }

  /// Returns to where the last visit ended. Call it once, before any input or link.
  void resume() {
    if (const auto problems = session_.open(); !problems.empty())
      throw std::runtime_error(scenario::describe(problems.front()));
    session_.begin(display());
    resumed_ = true;
  }

  /// `scale`: canvas pixels per CSS pixel.
  void resize(float width, float height, float scale) {
    size_ = {width, height};
    scale_ = scale;
    scaling::set_pixel_scale(app_.view(), scale);
  }

  /// Returns the seconds until the next frame is due; negative: not before the next input.
  double frame(BrowserInput& input, double seconds) {
    constexpr int kSettleFrames = 3;  // Dear ImGui needs them to finish a click and its layout.
    ImGuiIO& io = ImGui::GetIO();
    const bool fonts_changed = app_.prepare(*io.Fonts);
    if (input.events().pending() || fonts_changed || settling_ == 0) settling_ = kSettleFrames;
    if (fonts_changed) io.FontDefault = app_.fonts().at({scene::Font::kSans, 0}).font;
    input.events().next_frame(io);
    begin_canvas_frame(size_, seconds, fonts_changed);
    app_.frame(input.events(), size_, seconds);
    ImGui::Render();
    paint_canvas(app_.palette());
    const bool busy = --settling_ > 0 || app_.moving() || app_.fonts().stale();
    if (resumed_) session_.save(display(), busy ? Moment::kBusy : Moment::kIdle, seconds);
    return busy ? 0 : app_.rest_seconds();
  }

  /// Reads the course for a few milliseconds. False once all of it has been read.
  bool read_ahead() {
    const auto end = std::chrono::steady_clock::now() + std::chrono::milliseconds(6);
    while (app_.load_course_file()) {
      if (std::chrono::steady_clock::now() > end) return true;
    }
    return false;
  }
  bool has_notice() const { return !app_.view().notice.empty(); }

  /// The page is about to be closed, reloaded or hidden.
  void save_settings() {
    if (resumed_) session_.save(display(), Moment::kClosing);
  }

  /// What the page mirrors outside the canvas.
  val status() {
    val status = val::object();
    status.set("title", app_.title());
    if (!app_.sandbox().dialog_open) {  // The address stays as it is while a dialog is open.
      const Address address = addresses_.of_screen(app_);
      status.set("place", address.place);
      if (address.fragment) status.set("link", *address.fragment);
    }
    status.set("chinese", app_.view().chinese());
    status.set("presenting", app_.view().presenter.on());
    status.set("notes", app_.view().presenter.notes);
    status.set("unsaved", app_.sandbox().unsaved || !learner_.is_kept());
    status.set("typing", GImGui->WantTextInputNextFrame == 1);
    status.set("caretX", caret_position().x / scale_);
    status.set("caretY", caret_position().y / scale_);
    return status;
  }

  std::string follow(const std::string& fragment, bool revisit) {
    if (!std::exchange(has_followed_, true) && is_restored(fragment)) return {};
    return follow_link(app_, addresses_, fragment, revisit);
  }
  std::string follow_homework(const std::string& fragment, const std::string& download) {
    return follow_link(app_, addresses_, fragment, false, download);
  }

  val draw_notes(float width, float height) {
    return notes_.draw({width, height}, app_.palette(), [&] { app_.draw_notes({width, height}); });
  }
  void close_notes() { app_.view().presenter.notes = false; }
  void stop_presenting() {
    if (app_.view().presenter.on()) app_.perform(cmd::TogglePresenter{});
  }

  /// For automation: the controls of the last frame by id. They are recorded from the first call on.
  val items() {
    app_.items().listen();
    val items = val::object();
    for (const auto& [id, item] : app_.items().all()) {
      if (item.rect.w <= 0 || item.rect.h <= 0) continue;
      val entry = val::object();
      entry.set("x", item.rect.center().x / size_.w);
      entry.set("y", item.rect.center().y / size_.h);
      entry.set("text", item.text);
      entry.set("enabled", item.enabled);
      items.set(id, entry);
    }
    return items;
  }
  bool shows(const std::string& text) { return app_.items().on_screen(text); }
  std::string screen() { return startup::screen_report(app_); }
  void wait_out_press_guard() { app_.wait_out_press_guard(); }
  std::string moments() const { return shown_moments(app_); }
  std::string illegible() { return app_.items().illegible(); }

 private:
  using Moment = startup::Startup::Moment;

  /// After a reload, the restored screen has more than its link says, such as the homework that a lesson belongs to.
  bool is_restored(const std::string& fragment) {
    const Address shown = addresses_.of_screen(app_);
    if (shown.fragment == fragment) return !fragment.empty();
    const val entry = val::global("history")["state"];
    if (entry.isNull()) return false;  // A new link, not a visited history entry.
    if (!shown.fragment) return true;  // A screen without a link keeps the address of the one before it.
    // The address of a counterexample, or of a lesson with faults, must not replace the user's own scenario.
    return fragment.starts_with("sandbox=") && entry["place"].strictlyEquals(val(shown.place));
  }

  startup::Display display() const { return {size_, scale_}; }

  startup::Startup session_;
  App& app_ = session_.app();
  Addresses addresses_;
  const Learner& learner_ = app_.learner();
  Offscreen notes_{*ImGui::GetIO().Fonts};
  scene::Size size_;
  float scale_ = 1;
  int settling_ = 0;
  bool resumed_ = false;
  bool has_followed_ = false;
};

}  // namespace

EMSCRIPTEN_BINDINGS(app) {
  emscripten::function("openCanvas", &open_canvas);
  emscripten::function("reopenCanvas", &reopen_canvas);
  emscripten::class_<BrowserApp>("App")
      .constructor<float, float>()
      .function("previewHome", &BrowserApp::preview_home)
      .function("resume", &BrowserApp::resume)
      .function("resize", &BrowserApp::resize)
      .function("frame", &BrowserApp::frame)
      .function("readAhead", &BrowserApp::read_ahead)
      .function("hasNotice", &BrowserApp::has_notice)
      .function("saveSettings", &BrowserApp::save_settings)
      .function("status", &BrowserApp::status)
      .function("follow", &BrowserApp::follow)
      .function("followHomework", &BrowserApp::follow_homework)
      .function("drawNotes", &BrowserApp::draw_notes)
      .function("closeNotes", &BrowserApp::close_notes)
      .function("stopPresenting", &BrowserApp::stop_presenting)
      .function("items", &BrowserApp::items)
      .function("shows", &BrowserApp::shows)
      .function("screen", &BrowserApp::screen)
      .function("waitOutPressGuard", &BrowserApp::wait_out_press_guard)
      .function("moments", &BrowserApp::moments)
      .function("illegible", &BrowserApp::illegible);
}

}  // namespace lockstep::gui
