// Language, theme, zoom, the selected client and notices.
#include <algorithm>
#include <cmath>
#include <iterator>

#include "gui/model/commands/display.h"
#include "gui/model/controller.h"
#include "gui/model/lesson_controls.h"
#include "gui/model/limits.h"
#include "gui/model/scaling.h"
#include "gui/model/time_range.h"
#include "gui/player/turns/turn_state.h"

namespace lockstep::gui {
namespace {

class DisplayController final : public Controller {
 public:
  explicit DisplayController(Workspace& workspace) : Controller(workspace) {
    on<cmd::SelectClient>([this](const auto& command) { view_.chosen = command.id; });
    on<cmd::NextClient>([this] { select_neighbour(1); });
    on<cmd::PreviousClient>([this] { select_neighbour(-1); });
    on<cmd::ToggleLanguage>([this] { view_.language = view_.chinese() ? trace::Language::kEn : trace::Language::kZh; });
    on<cmd::ToggleTheme>(
        [this] { view_.theme = view_.theme == scene::Theme::kDark ? scene::Theme::kLight : scene::Theme::kDark; });
    on<cmd::FontLarger>([this] { resize_font(2); });
    on<cmd::FontSmaller>([this] { resize_font(-2); });
    on<cmd::ToggleJava>([this] { view_.java = !view_.java; });
    on<cmd::ToggleShowEverything>([this] { view_.show_everything = !view_.show_everything; });
    on<cmd::ToggleTimeline>([this] {
      view_.timeline_open = !shows_timeline(document(), view_);
      if (view_.tools.open) toggle_event_search();
    });
    on<cmd::ToggleCompressIdle>([this] { view_.tools.compress_idle = !view_.tools.compress_idle; });
    on<cmd::ZoomIn>([this] { zoom_timeline(0.7); });
    on<cmd::ZoomOut>([this] { zoom_timeline(1.4); });
    on<cmd::ZoomAll>([this] { view_.range = {}; });
    on<cmd::FindEvents>([this] { toggle_event_search(); });
    on<cmd::ShowNotice>([this](const auto& command) { workspace_.notice(command.text, {command.is_success}); });
  }

  void update(double seconds) override {
    if (view_.notice.empty()) return;
    view_.notice_s -= seconds;
    if (view_.notice_s <= 0) view_.notice.clear();
  }

  /// Not in update(): a key may have changed the events whose matches are about to be drawn.
  void before_draw() override { view_.tools.search.work(document().trace(), document().past()); }
  bool busy() const override { return view_.tools.search.thinks(); }
  std::optional<double> wake_after() const override {
    return view_.notice.empty() ? std::nullopt : std::optional(view_.notice_s);
  }

 private:
  void resize_font(float by) {
    const float px = view_.font_px + by;
    if (view_.presenter.on()) {
      view_.font_px = std::clamp(px, kFontPxMin, scaling::fitted_px_max(view_, workspace_.size));
    } else {
      view_.font_px = scaling::clamp_font_px(view_, px);
    }
  }

  void zoom_timeline(double factor) {
    const TimeRange shown = shown_range(view_.range, document(), view_.playback.now_us);
    view_.range = zoomed(shown, std::clamp(view_.playback.now_us, shown.from_us, shown.to_us), factor);
  }

  /// Closing clears the filters, which would be invisible. Hidden lanes stay hidden: the timeline marks them.
  void toggle_event_search() {
    const bool open = !view_.tools.open;
    view_.tools = {.open = open, .typing = open, .fresh = open, .left_out = {.lanes = view_.tools.left_out.lanes}};
  }

  void select_neighbour(int32_t by) {
    const auto& clients = document().snapshot().clients;
    const views::VisibleItems& shown = workspace_.models.get<turns::TurnState>().display.shown();
    const bool skips_hidden = view_.presents_picture() && !view_.screen.is_free();
    for (size_t tries = 0; tries < clients.size(); ++tries) {
      select_next_in_order(by);
      if (!skips_hidden || shown.has("/clients/" + view_.chosen)) return;
    }
  }

  void select_next_in_order(int32_t by) {
    const auto& clients = document().snapshot().clients;
    auto at = clients.find(view_.chosen);
    if (at == clients.end()) {
      view_.chosen = clients.begin()->first;
      return;
    }
    if (by > 0 && ++at == clients.end()) at = clients.begin();
    if (by < 0) at = std::prev(at == clients.begin() ? clients.end() : at);
    view_.chosen = at->first;
  }
};

}  // namespace

std::unique_ptr<Controller> display_controller(Workspace& workspace, const GuiOptions& /*options*/) {
  return std::make_unique<DisplayController>(workspace);
}

}  // namespace lockstep::gui
