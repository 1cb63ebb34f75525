#include "gui/details/timeline_tools.h"

#include <GLFW/glfw3.h>

#include <algorithm>
#include <array>

#include "gui/model/commands/playback.h"
#include "gui/model/lesson_controls.h"
#include "gui/model/time_range.h"
#include "gui/widgets/controls.h"
#include "i18n/messages.h"
#include "scene/timeline/timeline.h"

namespace lockstep::gui {
namespace {

using scene::Rect;
using timeline::Layer;

struct LayerName {
  Layer layer = Layer::kMessages;
  i18n::Key name = "gui.layer_messages";
  const char* id = "";
};
constexpr std::array kLayers = {
    LayerName{Layer::kMessages, "gui.layer_messages", "layer/messages"},
    LayerName{Layer::kPings, "gui.layer_pings", "layer/pings"},
    LayerName{Layer::kWatches, "gui.layer_watches", "layer/watches"},
    LayerName{Layer::kSessions, "gui.layer_sessions", "layer/sessions"},
    LayerName{Layer::kWrites, "gui.layer_writes", "layer/writes"},
    LayerName{Layer::kInterventions, "gui.layer_interventions", "layer/interventions"},
};

ButtonSpec layer_button(const Ui& ui, const LayerName& layer) {
  return {.id = layer.id, .text = std::string(i18n::message(ui.language, layer.name)), .tight = true};
}

/// Where everything lies.
struct ToolPlaces {
  Rect field;
  Rect count;
  Rect previous;
  Rect next;
  std::array<Rect, kLayers.size()> layers;
  float bottom = 0;
};

ToolPlaces places_in(const Ui& ui, const Rect& rect) {
  const float left = rect.x + ui.em(0.6f);
  const float room = rect.w - ui.em(1.2f);
  scene::Point pen = {left, rect.y + ui.em(0.35f)};
  // Side by side, and below each other where there is no more room.
  const auto place = [&](float wide, float space) {
    if (pen.x > left && pen.x + space + wide > left + room) pen = {left, pen.y + ui.em(2.2f)};
    if (pen.x > left) pen.x += space;
    const Rect placed = {pen.x, pen.y, std::min(wide, room), ui.row_height()};
    pen.x += wide;
    return placed;
  };
  ToolPlaces at;
  at.field = place(std::clamp(0.26f * rect.w, ui.em(9), ui.em(16)), 0);
  at.previous = place(ui.em(1.8f), ui.em(0.3f));
  at.next = place(ui.em(1.8f), ui.em(0.1f));
  at.count = place(ui.em(5.2f), ui.em(0.3f));
  float before = ui.em(0.6f);
  for (size_t i = 0; i < kLayers.size(); ++i) {
    at.layers[i] = place(button_size(ui, layer_button(ui, kLayers[i])).w, before);
    before = ui.em(0.3f);
  }
  at.bottom = pen.y + ui.em(2.2f);
  return at;
}

/// While a question is open, the run may be known further than it is shown, and later hits are left out.
std::span<const int64_t> told_hits(const Document& document, const EventSearch& search) {
  const std::vector<int64_t>& found = search.found();
  const int64_t last = hides_future(document) ? document.tape().position() : INT64_MAX;
  return {found.data(), static_cast<size_t>(std::upper_bound(found.begin(), found.end(), last) - found.begin())};
}

/// The next hit after the position, or the one before it; round from the end to the begin.
void go_to_found(const Frame& frame, std::span<const int64_t> found, bool forward) {
  if (found.empty()) return;
  const int64_t here = frame.document.tape().position();
  const auto after = std::upper_bound(found.begin(), found.end(), here);
  const auto at = std::lower_bound(found.begin(), found.end(), here);
  const int64_t next = after == found.end() ? found.front() : *after;
  const int64_t previous = at == found.begin() ? found.back() : *(at - 1);
  frame.ask(cmd::Seek{forward ? next : previous});
}

std::string count_text(const Frame& frame, std::span<const int64_t> found) {
  const EventSearch& search = frame.view.tools.search;
  if (!search.active()) return {};
  if (search.thinks()) return search.percent_searched() == 0 ? "…" : std::to_string(search.percent_searched()) + "%…";
  if (found.empty()) return frame.words("gui.nothing_found");
  const std::string all = std::to_string(found.size());
  const auto here = std::lower_bound(found.begin(), found.end(), frame.document.tape().position());
  if (here == found.end() || *here != frame.document.tape().position()) return frame.say("gui.found_many", {all});
  return frame.say("gui.found_at", {std::to_string(here - found.begin() + 1), all});
}

/// Whether what is typed goes into the field: until one clicks elsewhere or presses Escape, and not while something lies
/// over the timeline.
bool takes_typing(const Frame& frame, const Rect& field) {
  bool typing = ImGui::IsMouseClicked(0) ? field.contains(frame.mouse) : frame.view.tools.typing;
  for (const KeyPress& press : frame.presses) typing = typing && press.key != GLFW_KEY_ESCAPE;
  frame.change([typing](View& next) { next.tools.typing = typing; });
  const bool covered = frame.view.searching || frame.view.help || frame.view.page != Page::kNone;
  return typing && !covered;
}

void draw_search(const Frame& frame, const ToolPlaces& at, Typed& typed) {
  const TimelineTools& tools = frame.view.tools;
  const bool active = takes_typing(frame, at.field);
  const FieldSpec field = {.id = "events/field",
                           .hint = frame.words("gui.find_hint"),
                           .active = active,
                           .fresh = tools.fresh};
  frame.change([](View& next) { next.tools.fresh = false; });
  if (text_field(frame.ui, field, at.field, typed))
    frame.change([text = typed.text](View& next) { next.tools.search.look_for(text); });
  const std::span<const int64_t> found = told_hits(frame.document, tools.search);
  for (const KeyPress& press : frame.presses) {
    if (active && press.key == GLFW_KEY_ENTER) go_to_found(frame, found, !press.shift);
  }
  const auto step = [&](const char* id, Icon icon, i18n::Key what, const Rect& rect, bool forward) {
    const ButtonSpec spec = {
        .id = id, .tooltip = frame.words(what), .icon = icon, .enabled = !found.empty(), .frame = false};
    if (button(frame.ui, spec, rect)) go_to_found(frame, found, forward);
  };
  step("events/previous", Icon::kFold, "gui.previous_found", at.previous, false);
  step("events/next", Icon::kUnfold, "gui.next_found", at.next, true);
  frame.ui.text(count_text(frame, found), at.count, kSmallDim);
}

void draw_layers(const Frame& frame, const ToolPlaces& at) {
  std::set<Layer> out = frame.view.tools.left_out.layers;
  for (size_t i = 0; i < kLayers.size(); ++i) {
    ButtonSpec spec = layer_button(frame.ui, kLayers[i]);
    spec.tooltip = frame.words("gui.layer_tip");
    spec.on = out.count(kLayers[i].layer) == 0;
    if (!button(frame.ui, spec, at.layers[i])) continue;
    if (spec.on) out.insert(kLayers[i].layer);
    if (!spec.on) out.erase(kLayers[i].layer);
    frame.change([out](View& next) { next.tools.left_out.layers = out; });
  }
}

}  // namespace

float tools_height(const Ui& ui, float width) { return places_in(ui, {0, 0, width, 0}).bottom; }

void draw_tools(const Frame& frame, Rect rect, Typed& typed) {
  const ToolPlaces at = places_in(frame.ui, rect);
  draw_search(frame, at, typed);
  draw_layers(frame, at);
}

timeline::Zoom zoom_of(const Document& document, const View& view) {
  const TimeRange range = shown_range(view.range, document, view.playback.now_us);
  timeline::Zoom zoom = {.from_us = range.from_us,
                         .to_us = range.to_us,
                         .at_us = view.playback.now_us,
                         .hides_future = view.presenter.on() || hides_future(document),
                         .shortens_gaps = view.tools.compress_idle,
                         .selected = view.chosen,
                         .left_out = view.tools.left_out,
                         .hidden = hidden_parts(document, view),
                         .found = told_hits(document, view.tools.search)};
  for (const Bookmark& bookmark : document.bookmarks())
    zoom.flags.push_back({bookmark.event, bookmark.event < 0 ? 0 : document.trace().time_at(bookmark.event), bookmark.name});
  return zoom;
}

float timeline_px(const Ui& ui, const View& view) {
  return view.presenter.on() ? presenter_small_px(ui.px) : ui.font(kSmallDim).px;
}

float timeline_height(const Ui& ui, const Document& document, const View& view) {
  return timeline::zoomable_height(document.trace(), zoom_of(document, view), timeline_px(ui, view));
}

}  // namespace lockstep::gui
