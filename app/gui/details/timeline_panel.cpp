// The timeline in Details. Dragging its knob or its axis moves the present, and dragging its lanes pans. The wheel zooms
// around the pointer. A click on a mark or a bookmark goes to its event, and one on a lane's name hides or shows the lane.
#include <algorithm>
#include <tuple>

#include "gui/details/timeline_tools.h"
#include "gui/model/commands/display.h"
#include "gui/model/commands/playback.h"
#include "gui/model/panel.h"
#include "gui/model/time_range.h"
#include "gui/player/shown_log.h"
#include "gui/widgets/controls.h"
#include "gui/widgets/pane.h"
#include "gui/widgets/scene_view.h"
#include "scene/thing.h"
#include "scene/timeline/timeline.h"
#include "trace/time_math.h"

namespace lockstep::gui {
namespace {

/// What the composed timeline depends on.
auto timeline_key(const Frame& frame, const timeline::Zoom& zoom, const views::Look& look) {
  return std::tuple(&frame.document, frame.document.revision(), frame.view.tools.search.revision(), zoom.at_us,
                    zoom.from_us, zoom.to_us, look, look.measure->generation(), zoom.selected, zoom.hides_future,
                    zoom.left_out, zoom.flags, zoom.shortens_gaps, zoom.hidden);
}
using TimelineKey = std::invoke_result_t<decltype(timeline_key), Frame, timeline::Zoom, views::Look>;

class TimelinePanel {
 public:
  void draw(const Frame& frame, scene::Rect whole) {
    if (frame.model<ShownLog>().is_behind()) return;
    const TimelineTools& tools = frame.view.tools;
    const float above = tools.open ? std::min(tools_height(frame.ui, whole.w), whole.h / 2) : 0;
    const scene::Rect rect = {whole.x, whole.y + above, whole.w, whole.h - above};
    const timeline::Zoom zoom = zoom_of(frame.document, frame.view);
    const views::Look look = {&frame.ui.fonts, {rect.w, rect.h}, timeline_px(frame.ui, frame.view), frame.ui.language};
    const TimelineKey key = timeline_key(frame, zoom, look);
    if (std::exchange(key_, key) != key) {
      const views::Moment moment = {frame.document.trace(), frame.document.tape().position(), frame.document.snapshot()};
      const views::Picture picture = timeline::compose_zoomable(moment, zoom, look);
      scale_ = picture.time_scale.value_or(views::TimeScale());
      scene_ = views::flatten(picture);
    }
    const Pane pane(frame.ui, {.id = "timeline", .rect = whole, .role = scene::Role::kBackground});
    if (!tools.open) typed_ = {};
    if (tools.open) draw_tools(frame, {whole.x, whole.y, whole.w, above}, typed_);
    draw_buttons(frame, rect);
    const SceneTouch touch = show_scene(frame.ui, "timeline scene", scene_, {rect.x, rect.y});
    const TimeRange shown = {false, zoom.from_us, zoom.to_us};
    follow_drag(frame, touch, shown);
    follow_wheel(frame, touch, shown);
    if (touch.clicked) click(frame, touch);
    if (touch.hovered && !touch.held && touch.region != nullptr) tooltip(frame.ui, tooltip_of(frame, zoom, touch));
  }

 private:
  enum class Drag : uint8_t { kNone, kScrub, kPan };

  /// Beside the axis, below the lanes' names.
  void draw_buttons(const Frame& frame, const scene::Rect& rect) const {
    const Ui& ui = frame.ui;
    const scene::Rect axis = scene::find_region(scene_, "timeline/axis")->rect;
    const float size = std::min(ui.em(1.6F), rect.h - axis.y);
    scene::Rect place = {rect.x + axis.x - ui.em(0.5F) - 2 * size, rect.y + axis.y, size, size};
    const ButtonSpec find = {.id = "events/tools",
                             .tooltip = frame.words("gui.find_events") + "  " + frame.key_of(cmd::FindEvents{}),
                             .icon = Icon::kSearch,
                             .on = frame.view.tools.open,
                             .frame = false};
    if (button(ui, find, place)) frame.ask(cmd::FindEvents{});
    place.x += size;
    const ButtonSpec compress = {
        .id = "events/compress",
        .tooltip = frame.words("timeline.compress_idle") + "  " + frame.key_of(cmd::ToggleCompressIdle{}),
        .icon = Icon::kCompress,
        .on = frame.view.tools.compress_idle,
        .frame = false};
    if (button(ui, compress, place)) frame.ask(cmd::ToggleCompressIdle{});
  }

  static bool is(const SceneTouch& touch, std::string_view prefix) {
    return touch.region != nullptr && touch.region->id.starts_with(prefix);
  }
  /// What follows the prefix of the region's id.
  static std::string name_in(const SceneTouch& touch) { return touch.region->id.substr(touch.region->id.find('/') + 1); }

  static std::string tooltip_of(const Frame& frame, const timeline::Zoom& zoom, const SceneTouch& touch) {
    if (is(touch, "lane/"))
      return frame.words(zoom.left_out.lanes.contains(name_in(touch)) ? "gui.lane_show" : "gui.lane_hide");
    if (!is(touch, "mark/") && !is(touch, "bookmark/")) return {};
    const int64_t index = std::stoll(name_in(touch));
    if (index == trace::kNoEvent) return trace::time_text(0);
    const trace::Event event = frame.document.trace().event(index);
    return scene::visible_sentence(event, zoom.hidden, frame.ui.language) + "\n" + trace::time_text(event.time_us);
  }

  static void show_range(const Frame& frame, TimeRange range) {
    frame.change([range](View& next) { next.range = range; });
  }

  /// By a share of its length.
  static void pan(const Frame& frame, const TimeRange& shown, float share) {
    const auto length_us = static_cast<double>(shown.to_us - shown.from_us);
    if (share != 0) show_range(frame, panned(shown, trace::within_horizon(share * length_us)));
  }

  void follow_drag(const Frame& frame, const SceneTouch& touch, const TimeRange& shown) {
    // With the whole run in view, there is nothing to pan to.
    const bool is_on_lanes = !is(touch, "lane/") && !is(touch, "mark/") && !is(touch, "bookmark/");
    const bool scrubs = is(touch, "timeline/") || (frame.view.range.all && is_on_lanes);
    if (touch.pressed) drag_ = scrubs ? Drag::kScrub : Drag::kPan;
    if (!touch.held) drag_ = Drag::kNone;
    if (drag_ == Drag::kScrub) frame.ask(cmd::SeekTime{scale_.time_at(touch.at.x)});
    if (drag_ == Drag::kPan) pan(frame, shown, -ImGui::GetIO().MouseDelta.x / (scale_.right() - scale_.left()));
  }

  void click(const Frame& frame, const SceneTouch& touch) const {
    if (is(touch, "mark/") || is(touch, "bookmark/")) {
      frame.ask(cmd::Seek{std::stoll(name_in(touch))});
    } else if (is(touch, "lane/")) {
      frame.change([lane = name_in(touch)](View& next) {
        if (next.tools.left_out.lanes.erase(lane) == 0) next.tools.left_out.lanes.insert(lane);
      });
    } else if (touch.at.x >= scale_.left()) {
      frame.ask(cmd::SeekTime{scale_.time_at(touch.at.x)});
    }
  }

  void follow_wheel(const Frame& frame, const SceneTouch& touch, const TimeRange& shown) const {
    constexpr double kZoomFactor = 1.5;
    constexpr float kPanShare = 0.1F;
    if (!touch.hovered) return;
    const ImGuiIO& io = ImGui::GetIO();
    if (io.MouseWheel != 0 && !io.KeyShift)
      show_range(frame, zoomed(shown, scale_.time_at(touch.at.x), io.MouseWheel > 0 ? 1 / kZoomFactor : kZoomFactor));
    pan(frame, shown, -kPanShare * (io.MouseWheelH + (io.KeyShift ? io.MouseWheel : 0)));
  }

  TimelineKey key_;
  scene::Scene scene_;
  views::TimeScale scale_;
  Typed typed_;  ///< into the search for events
  Drag drag_ = Drag::kNone;
};

}  // namespace

std::unique_ptr<Panel> timeline_panel() { return make_panel<TimelinePanel>("timeline", Place::kTimeline); }

}  // namespace lockstep::gui
