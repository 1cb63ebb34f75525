#include "gui/automation/hands.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <imgui.h>
#include <imgui_internal.h>

#include <algorithm>
#include <functional>
#include <string_view>
#include <utility>
#include <vector>

#include "base/utf8.h"
#include "gui/details/tabs/tabs.h"
#include "gui/model/long_task.h"
#include "gui/study/exercise/grading.h"
#include "scenario/schema.h"

namespace lockstep::gui {
namespace {

constexpr double kFrameSeconds = 1.0 / 60;
/// With a GPU, one of this many frames is shown, so that a person can watch the script.
constexpr int64_t kFramesShown = 15;
/// An unchanged picture is shown again after this time, in case another window has covered it.
constexpr double kRepaintSeconds = 1;
constexpr int kDragFrames = 8;

}  // namespace

// ---- Frames --------------------------------------------------------------------------------------

void Hands::frame() {
  if (!app_.has_document()) return;
  window_.listen(is_in_real_time() ? kFrameSeconds : 0);
  app_.view().fade_left_ms = 0;  // A script looks at the picture, not at its fading in.
  do {  // A script's steps must not depend on how fast a long task is.
    const bool fonts_changed = app_.prepare(*ImGui::GetIO().Fonts);
    window_.begin_frame(app_.fonts(), fonts_changed, kFrameSeconds);
    app_.frame(window_.input(), window_.size(), kFrameSeconds);
    window_.end_frame();
  } while (app_.models().get<RunningTask>().task != nullptr);
  pixels_.width = 0;  // painted and read when somebody asks: drawing costs far more than deciding
  if (!is_due_on_screen()) return;
  window_.paint(background());
  window_.swap();
  shown_at_ = window_.now();
}

bool Hands::is_due_on_screen() {
  if (!window_.paints()) return false;
  if (desktop_seconds_ <= 0) return !window_.paints_in_software() && ++frames_ % kFramesShown == 0;
  const uint64_t picture = looks();
  return std::exchange(shown_, picture) != picture || window_.now() - shown_at_ >= kRepaintSeconds;
}

void Hands::frames(int count) {
  for (int i = 0; i < count; ++i) frame();
}

void Hands::settle_input() {
  for (int i = 0; i < kFramesToSettle; ++i) {
    if (window_.input().pending()) app_.wait_out_press_guard();
    frame();
  }
}

/// As real servers need it.
bool Hands::is_in_real_time() {
  return desktop_seconds_ > 0 || app_.is_taking() || app_.document().tape().runs_by_itself() ||
         app_.view().playback.waiting || app_.view().joined != nullptr || app_.view().page == kGradePage ||
         app_.view().page == kExercisePage ||
         (app_.poll_seconds() && !app_.view().playback.playing);
}

void Hands::leave_to_desktop(double seconds) {
  window_.hear_desktop();
  desktop_seconds_ = seconds;
}

// ---- Mouse and keyboard --------------------------------------------------------------------------

void Hands::press(const KeyPress& press) {
  if (press.key == 0) window_.input().character(press.character);
  if (press.key != 0) {
    window_.input().key(press, true);
    window_.input().key(press, false);
  }
  settle_input();
}

/// Letters, digits and spaces have keys, whose character comes with them.
void Hands::type(const std::string& text) {
  for (size_t at = 0; at < text.size();) {
    const uint32_t code = next_code(text, at);
    KeyPress press;
    const bool has_key = code < 0x80 && key_named(code == ' ' ? "space" : utf8(code), press) && press.key != 0;
    press.shift = code >= 'A' && code <= 'Z';
    if (has_key) window_.input().key(press, true);
    window_.input().character(code);
    if (has_key) window_.input().key(press, false);
    app_.wait_out_press_guard();
    frame();
  }
  settle();
}

void Hands::reveal(const std::string& pattern) {
  const std::string id = pattern.substr(0, pattern.find('*'));
  const Item* item = app_.items().find(id);
  if (item == nullptr || item->rect.h >= app_.view().font_px) return;
  const std::string kind = id.substr(0, id.find('/'));
  if (kind == "sandbox") return scroll_into_view(id);
  const bool is_mark = kind == "done" || kind == "begun" || kind == "viewed" || kind == "passed";
  if (!is_mark && kind != "course" && kind != "chapter" && kind != "page" && kind != "next") return;
  app_.view().contents.reveal = is_mark ? "course" + id.substr(kind.size()) : id;
  settle();
}

void Hands::scroll_into_view(const std::string& pattern) {
  const auto is_in_view = [&] {
    const Item* item = app_.items().find_like(pattern);
    return item != nullptr && item->rect.w > 0 && item->rect.h > 0;
  };
  if (!is_in_view()) settle();  // A pane gets its scrollbar one frame after its content.
  if (is_in_view()) return;
  // Pages and lists do not lay out what is out of view, so the item's position is unknown. The front pane is last.
  const ImVector<ImGuiWindow*> panes = GImGui->Windows;
  for (int i = panes.size(); i-- > 0;) {
    ImGuiWindow* const pane = panes[i];
    if (!pane->Active || !pane->ScrollbarY) continue;
    const auto scroll_to = [&](float y) {
      ImGui::SetScrollY(pane, y);
      settle();
    };
    const float before = pane->Scroll.y;
    const float step = std::max(app_.view().font_px, pane->InnerRect.GetHeight() / 2);
    for (float y = 0; y < pane->ScrollMax.y + step; y += step) {
      scroll_to(y);
      if (!is_in_view()) continue;
      // Away from the edge, where only a sliver of it may show.
      return scroll_to(pane->Scroll.y + app_.items().find_like(pattern)->rect.center().y - pane->InnerRect.GetCenter().y);
    }
    scroll_to(before);
  }
}

void Hands::open_group_of(const std::string& id) {
  for (const TabSpec& spec : all_tabs()) {
    const bool is_out_of_sight = spec.id == id && spec.group != spec.tab && app_.items().find(id) == nullptr;
    if (is_out_of_sight && point_at(spec_of(spec.group).id).empty()) click(MouseButton::kLeft);
  }
}

std::string Hands::point_at(const std::string& pattern) {
  constexpr int kAttemptsMax = 50;
  Pointing pointing = try_pointing_at(pattern);
  // Cards pass each other while a queue moves up.
  for (int attempt = 1; attempt < kAttemptsMax && !pointing.moved_item.empty(); ++attempt)
    pointing = try_pointing_at(pointing.moved_item);
  return pointing.failure;
}

Hands::Pointing Hands::try_pointing_at(const std::string& pattern) {
  open_group_of(pattern);
  reveal(pattern);
  scroll_into_view(pattern);
  const Item* item = app_.items().find_like(pattern);
  if (item == nullptr) return {"there is no item \"" + pattern + "\"; similar ids: " + similar(pattern)};
  const std::string id = item->id;
  if (item->rect.w <= 0 || item->rect.h <= 0) return {"\"" + id + "\" is scrolled out of view"};
  const scene::Rect rect = item->rect;
  constexpr float kCornerPx = 8;
  // A client's card may have a button or a write in its middle.
  for (const scene::Point at : {rect.center(), scene::Point{rect.x + kCornerPx, rect.y + kCornerPx}}) {
    window_.input().mouse_at(at);
    frames(2);
    if (app_.items().hovered() == id || app_.items().hovered().starts_with(id + "/")) return {};
  }
  const Item* now = app_.items().find(id);
  const bool has_moved = now != nullptr && now->rect != rect && app_.moving();
  return {"\"" + id + "\" is covered by \"" + app_.items().hovered() + "\"", has_moved ? id : ""};
}

void Hands::click(MouseButton button) {
  window_.input().mouse_button(button, true);
  frame();
  window_.input().mouse_button(button, false);
  settle_input();
}

void Hands::drag(scene::Point by) {
  const scene::Point from = window_.input().mouse();
  window_.input().mouse_button(MouseButton::kLeft, true);
  frame();
  for (int i = 1; i <= kDragFrames; ++i) {
    const float share = static_cast<float>(i) / kDragFrames;
    window_.input().mouse_at({from.x + share * by.x, from.y + share * by.y});
    frame();
  }
  window_.input().mouse_button(MouseButton::kLeft, false);
  settle();
}

void Hands::turn_wheel(float steps) {
  window_.input().wheel({0, steps});
  settle();
}

bool Hands::resize(scene::Size size) {
  window_.resize(size);
  for (int i = 0; i < 100 && !(window_.size() == size); ++i) window_.listen(0.02);
  window_.swap();  // A software renderer resizes its buffer only now.
  settle();
  return window_.size() == size;
}

void Hands::follow(const Whim& whim) {
  if (whim.kind == Whim::Kind::kKey) return press(whim.press);
  if (whim.kind == Whim::Kind::kResize) return static_cast<void>(resize(whim.size));
  window_.input().mouse_at(whim.at);
  frame();
  switch (whim.kind) {
    case Whim::Kind::kClick: return click(MouseButton::kLeft);
    case Whim::Kind::kMenu: return click(MouseButton::kRight);
    case Whim::Kind::kDrag: return drag(whim.by);
    case Whim::Kind::kScroll: return turn_wheel(whim.by.y);
    default: return;
  }
}

// ---- The screen ----------------------------------------------------------------------------------

const Window::Pixels& Hands::pixels() {
  if (pixels_.width != 0) return pixels_;
  window_.paint(background());
  pixels_ = window_.pixels();
  window_.swap();
  return pixels_;
}

uint64_t Hands::looks() {
  uint64_t number = 0;
  const ImDrawData& drawn = *ImGui::GetDrawData();
  for (int i = 0; i < drawn.CmdListsCount; ++i) {
    const ImVector<ImDrawVert>& points = drawn.CmdLists[i]->VtxBuffer;
    const std::string_view bytes(reinterpret_cast<const char*>(points.Data),
                                 static_cast<size_t>(points.size_in_bytes()));
    number = number * 31 + std::hash<std::string_view>()(bytes);
  }
  return number;
}

std::string Hands::similar(const std::string& id) const {
  constexpr int kNamedMax = 12;
  const std::string begin = id.substr(0, id.find('/'));
  std::string names;
  int count = 0;
  std::vector<std::string> groups;
  for (const auto& [each, item] : app_.items().all()) {
    const std::string group = each.substr(0, each.find('/'));
    if (groups.empty() || groups.back() != group) groups.push_back(group);
    if (each.rfind(begin, 0) != 0 || ++count > kNamedMax) continue;
    names += (names.empty() ? "" : ", ") + each;
  }
  if (!names.empty()) return names;
  const std::string meant = scenario::nearest(begin, groups);
  return meant.empty() ? fmt::format("none; available ids begin with {}", fmt::join(groups, ", ")) : similar(meant);
}

}  // namespace lockstep::gui
