#include "gui/widgets/controls.h"
#include "gui/backend/imgui_versions.h"
#include "gui/widgets/flow.h"
#include "gui/widgets/keycap.h"

#include <algorithm>
#include <sstream>

namespace lockstep::gui {
namespace {

using scene::Ink;
using scene::Rect;
using scene::Role;

ImVec4 to_vec4(ImU32 color) { return ImGui::ColorConvertU32ToFloat4(color); }

struct Looks {
  Ink fill = {.role = Role::kCard, .opacity = 0};
  Ink line = {.role = Role::kLine};
  Ink text = {.role = Role::kText};
};

Looks looks_of(const ButtonSpec& spec, const Touched& touched) {
  Looks looks;
  if (spec.on) looks = {{.role = Role::kAccent, .opacity = 0.16f}, {.role = Role::kAccent}, {.role = Role::kText}};
  if (spec.primary) {
    looks = {{.role = Role::kAccent}, {.role = Role::kAccent}, {.role = Role::kBackground}};
  }
  if (spec.identity >= 0) looks.line = {.role = Role::kIdentity, .identity = spec.identity};
  if (!spec.enabled) {
    looks.text = {.role = Role::kTextDim, .opacity = 0.55f};
    looks.line.opacity = 0.5f;
    looks.fill.opacity *= 0.3f;
    return looks;
  }
  if (touched.hovered && !spec.primary) {
    looks.fill = {.role = Role::kAccent, .opacity = touched.held ? 0.32f : 0.2f};
  }
  if (touched.hovered && spec.primary) looks.fill.opacity = touched.held ? 0.8f : 0.9f;
  return looks;
}

Style label_style(const ButtonSpec& spec) { return {.level = spec.tight ? Level::kSmall : Level::kBody}; }

/// The keycap also takes some of the button's right padding.
float key_width(const Ui& ui, const std::string& key) {
  return key.empty() || !shows_shortcuts() ? 0 : keycap_width(ui, key) + ui.em(0.15f);
}

float icon_width(const Ui& ui, Icon icon) {
  if (icon == Icon::kSwitchOff || icon == Icon::kSwitchOn) return ui.em(1.8f);
  return icon == Icon::kNone ? 0 : ui.em(1.0f);
}

void draw_check_box(const Ui& ui, scene::Point center, bool is_checked) {
  const float half = std::round(ui.em(0.5f));
  const Rect box = {std::round(center.x) - half, std::round(center.y) - half, 2 * half, 2 * half};
  if (!is_checked) return ui.outline(box, Role::kTextDim, ui.em(0.12f));
  ui.fill(box, {Role::kAccent}, ui.em(0.12f));
  ImDrawList& list = *ImGui::GetWindowDrawList();
  list.PathLineTo({box.x + 0.2f * box.w, box.y + 0.52f * box.h});
  list.PathLineTo({box.x + 0.42f * box.w, box.y + 0.74f * box.h});
  list.PathLineTo({box.x + 0.8f * box.w, box.y + 0.28f * box.h});
  list.PathStroke(ui.color(Role::kBackground), 0, ui.em(0.14f));
}

/// A label that is too long for one line, in smaller text.
void draw_wrapped_label(const Ui& ui, const std::string& text, Rect rect, Style style) {
  style.level = Level::kSmall;
  const std::vector<std::string> lines = wrap_lines(ui, text, style, rect.w - ui.em(0.4f));
  const float height = 1.2f * ui.font(style).px;
  const Rect line = {rect.x, rect.center().y - height * static_cast<float>(lines.size()) / 2, rect.w, height};
  draw_text_lines(ui, lines, line, style, scene::Align::kCenter);
}

void triangle(ImDrawList& list, scene::Point tip, ImVec2 by, ImU32 color) {
  const ImVec2 a(tip.x - by.x, tip.y - by.y);
  const ImVec2 b(tip.x - by.x, tip.y + by.y);
  list.AddTriangleFilled(vec(tip), by.x > 0 ? b : a, by.x > 0 ? a : b, color);
}

void bar(ImDrawList& list, scene::Point center, ImVec2 half, ImU32 color) {
  list.AddRectFilled({center.x - half.x, center.y - half.y}, {center.x + half.x, center.y + half.y}, color, half.x / 2);
}

constexpr float kQuarter = 1.5707963f;  // of a full turn

void draw_contrast(ImDrawList& list, scene::Point c, float r, ImU32 color) {
  list.AddCircle(vec(c), r, color, 24, std::max(1.0f, r / 5));
  list.PathArcTo(vec(c), r, -kQuarter, kQuarter, 16);
  list.PathFillConvex(color);
}

/// A circle that ends in a counterclockwise arrow at its upper left.
void draw_replay(ImDrawList& list, scene::Point c, float r, ImU32 color) {
  list.PathArcTo(vec(c), r, -1.6f * kQuarter, 1.7f * kQuarter, 24);
  list.PathStroke(color, 0, r / 3.5f);
  const ImVec2 tip = {c.x - 1.15f * r, c.y - 0.2f * r};
  list.AddTriangleFilled(tip, {tip.x, tip.y - r}, {tip.x + r, tip.y}, color);
}

}  // namespace

void apply_theme(const Ui& ui) {
  ImGuiStyle& style = ImGui::GetStyle();
  style = ImGuiStyle();
  style.WindowPadding = {0, 0};
  style.WindowBorderSize = 0;
  style.WindowMinSize = {1, 1};
  style.PopupBorderSize = 1;
  style.PopupRounding = style.WindowRounding = ui.em(0.4f);
  style.ItemSpacing = {0, 0};
  style.ScrollbarSize = ui.em(0.6f);
  style.ScrollbarRounding = ui.em(0.3f);
  const auto set = [&](ImGuiCol slot, Ink ink) { style.Colors[slot] = to_vec4(ui.color(ink)); };
  set(ImGuiCol_Text, {.role = Role::kText});
  set(ImGuiCol_WindowBg, {.role = Role::kPanel});
  set(ImGuiCol_ChildBg, {.role = Role::kPanel, .opacity = 0});
  set(ImGuiCol_PopupBg, {.role = Role::kCard});
  set(ImGuiCol_Border, {.role = Role::kLine});
  set(ImGuiCol_ScrollbarBg, {.role = Role::kPanel, .opacity = 0});
  set(ImGuiCol_ScrollbarGrab, {.role = Role::kTextDim, .opacity = 0.3f});
  set(ImGuiCol_ScrollbarGrabHovered, {.role = Role::kTextDim, .opacity = 0.5f});
  set(ImGuiCol_ScrollbarGrabActive, {.role = Role::kTextDim, .opacity = 0.7f});
  set(ImGuiCol_ModalWindowDimBg, {.role = Role::kBackground, .opacity = 0.6f});
}

Touched touch(const Ui& ui, const TouchSpec& spec) {
  Touched result;
  if (spec.rect.w < 1 || spec.rect.h < 1) return result;
  ImGui::SetCursorScreenPos(top_left(spec.rect));
  ImGui::InvisibleButton(spec.id.c_str(), {spec.rect.w, spec.rect.h},
                         ImGuiButtonFlags_MouseButtonLeft | ImGuiButtonFlags_MouseButtonRight);
  result.hovered = ImGui::IsItemHovered();
  result.held = ImGui::IsItemActive();
  const bool over = spec.enabled && result.hovered;
  result.clicked = over && ImGui::IsMouseReleased(0) && ImGui::IsItemDeactivated();
  result.menu = over && ImGui::IsMouseReleased(1) && ImGui::IsItemDeactivated();
  if (ui.items.listening()) {
    ui.items.add({.id = spec.id,
                  .rect = visible_part(spec.rect),
                  .enabled = spec.enabled,
                  .text = spec.text,
                  .explained = spec.explained});
    if (result.hovered) ui.items.hover(spec.id);
  }
  return result;
}

scene::Size button_size(const Ui& ui, const ButtonSpec& spec) {
  float w = ui.em(spec.tight ? 0.9f : spec.frame ? 1.3f : 1.0f);
  w += icon_width(ui, spec.icon);
  if (spec.icon != Icon::kNone && !spec.text.empty()) w += ui.em(0.4f);
  w += ui.width(spec.text, label_style(spec)) + key_width(ui, spec.key);
  return {std::max(std::ceil(w), ui.touch_px), ui.row_height()};
}

bool button(const Ui& ui, const ButtonSpec& spec, Rect rect) {
  const Touched touched = touch(
      ui,
      {.id = spec.id, .rect = rect, .text = spec.text, .enabled = spec.enabled, .explained = !spec.tooltip.empty()});
  const Looks looks = looks_of(spec, touched);
  ImDrawList& list = *ImGui::GetWindowDrawList();
  const float radius = std::min(rect.h / 2, ui.em(0.4f));
  ui.fill(rect, looks.fill, radius);
  if (spec.frame) list.AddRect(top_left(rect), bottom_right(rect), ui.color(looks.line), radius);

  Style label = label_style(spec);
  label.ink = looks.text;
  const float text_width = ui.width(spec.text, label);
  const float icon = icon_width(ui, spec.icon);
  const float between = icon > 0 && !spec.text.empty() ? ui.em(0.4f) : 0;
  const float key = key_width(ui, spec.key);
  const float content = icon + between + text_width + key;
  if (touched.hovered) tooltip(ui, spec.tooltip);
  if (icon == 0 && content + ui.em(0.6f) > rect.w && rect.h >= ui.em(2.3f)) {
    draw_wrapped_label(ui, spec.text, rect, label);
    return touched.clicked;
  }
  float x = rect.x + std::max(ui.em(0.3f), (rect.w - content) / 2);
  if (icon > 0) {
    draw_icon(list, spec.icon, {x, rect.center().y - icon / 2, icon, icon}, ui.color(looks.text));
  }
  x += icon + between;
  const float room = std::max(0.0f, rect.right() - x - key - ui.em(0.3f));
  ui.text(spec.text, {x, rect.y, std::max(room, std::min(text_width, rect.right() - x)), rect.h}, label);
  draw_keycap(ui, spec.key, {x + text_width + ui.em(0.35f), rect.y, key, rect.h}, scene::Align::kLeft,
              {.role = spec.primary ? Role::kBackground : Role::kTextDim, .opacity = spec.enabled ? 1 : 0.5f});
  return touched.clicked;
}

bool row(const Ui& ui, const RowSpec& spec) {
  Rect rect = cursor_row(ui.row_height());
  rect.w -= spec.margin;
  const float left = rect.x + ui.em(spec.is_checked ? 2.6f : 1.0f) + spec.indent;
  // On a phone, a long note goes after the text.
  if (ui.on_phone() && !spec.note.empty() && ui.width(spec.note, kSmallDim) > rect.w / 2) {
    RowSpec joined = spec;
    joined.text += "  ·  " + std::exchange(joined.note, {});
    return row(ui, joined);
  }
  const float note = spec.note.empty() ? 0 : ui.width(spec.note, kSmallDim);
  const float right = rect.right() - ui.em(0.8f) - keycap_width(ui, spec.key);
  const float room = right - left - (note > 0 ? note + ui.em(0.6f) : 0);
  // A phone has no tooltips, and a finger needs a higher row.
  const bool is_on_phone = ui.on_phone();
  const std::vector<std::string> lines =
      is_on_phone ? wrap_lines(ui, spec.text, spec.style, std::max(room, ui.em(4))) : std::vector{spec.text};
  const float line_height = is_on_phone ? ui.em(1.4f) : rect.h;
  const float text_height = line_height * static_cast<float>(lines.size());
  if (is_on_phone) rect.h = std::max(text_height + ui.em(1), ui.touch_px);
  const Touched touched = touch(
      ui,
      {.id = spec.id, .rect = rect, .text = spec.text, .enabled = spec.enabled, .explained = !spec.tooltip.empty()});
  ui.highlight(rect, spec.on, touched.hovered && spec.enabled);
  if (spec.on) ui.fill({rect.x, rect.y, ui.em(0.2f), rect.h}, {Role::kAccent});
  if (spec.is_checked) draw_check_box(ui, {left - ui.em(1.1f), rect.center().y}, *spec.is_checked);
  Style style = spec.style;
  if (!spec.enabled) style.ink = {.role = Role::kTextDim, .opacity = 0.6f};
  draw_keycap(ui, spec.key, {right, rect.y, 0, rect.h});
  draw_text_lines(ui, lines, {left, rect.center().y - text_height / 2, room, line_height}, style);
  if (lines.size() > 1 && ui.items.listening() && visible_part(rect).w > 0) ui.items.say(spec.text);
  if (note > 0) ui.text(spec.note, {right - note - (spec.key.empty() ? 0 : ui.em(0.4f)), rect.y, note + 1, rect.h}, kSmallDim);
  if (touched.hovered) tooltip(ui, spec.tooltip);
  return touched.clicked;
}

void tooltip(const Ui& ui, const std::string& text) {
  if (text.empty() || !ui.rested || ImGui::IsMouseDown(0)) return;
  ImGui::PushStyleVar(ImGuiStyleVar_WindowPadding, {ui.em(0.6f), ui.em(0.4f)});
  ImGui::BeginTooltip();
  std::istringstream lines(text);
  const float room = std::max(ui.em(4), ImGui::GetIO().DisplaySize.x - ui.em(2));
  for (std::string whole; std::getline(lines, whole);) {
    const bool fits = ui.width(whole, kBodyText) <= room;
    for (const std::string& line : fits ? std::vector{whole} : wrap_lines(ui, whole, kBodyText, room)) {
      const float wide = std::ceil(ui.width(line, kBodyText)) + 1;
      const ImVec2 at = ImGui::GetCursorScreenPos();
      ImGui::Dummy({wide, ui.line_height()});
      ui.text(line, {at.x, at.y, wide, ui.line_height()}, kBodyText);
    }
  }
  extend_content_to_cursor();
  ImGui::EndTooltip();
  ImGui::PopStyleVar();
}

void draw_icon(ImDrawList& list, Icon icon, Rect box, ImU32 color) {
  const scene::Point c = box.center();
  const float r = box.w * 0.36f;
  const float thin = box.w * 0.09f;
  switch (icon) {
    case Icon::kNone: return;
    case Icon::kPlay: return triangle(list, {c.x + r, c.y}, {1.7f * r, 1.05f * r}, color);
    case Icon::kPause:
      bar(list, {c.x - 0.5f * r, c.y}, {1.7f * thin, r}, color);
      return bar(list, {c.x + 0.5f * r, c.y}, {1.7f * thin, r}, color);
    case Icon::kForward:
      bar(list, {c.x - r, c.y}, {thin, r}, color);
      return triangle(list, {c.x + r, c.y}, {1.4f * r, r}, color);
    case Icon::kBack:
      bar(list, {c.x + r, c.y}, {thin, r}, color);
      return triangle(list, {c.x - r, c.y}, {-1.4f * r, r}, color);
    case Icon::kNextMark:
      triangle(list, {c.x, c.y}, {r, r}, color);
      triangle(list, {c.x + r, c.y}, {r, r}, color);
      return bar(list, {c.x + 1.1f * r, c.y}, {thin, r}, color);
    case Icon::kLastMark:
      triangle(list, {c.x, c.y}, {-r, r}, color);
      triangle(list, {c.x - r, c.y}, {-r, r}, color);
      return bar(list, {c.x - 1.1f * r, c.y}, {thin, r}, color);
    case Icon::kFold: return triangle(list, {c.x - 0.6f * r, c.y}, {-1.2f * r, r}, color);
    case Icon::kDropDown:
      return list.AddTriangleFilled({c.x - r, c.y - 0.5f * r}, {c.x + r, c.y - 0.5f * r}, {c.x, c.y + 0.7f * r}, color);
    case Icon::kCompress:
      triangle(list, {c.x - 0.15f * r, c.y}, {1.1f * r, 0.8f * r}, color);
      return triangle(list, {c.x + 0.15f * r, c.y}, {-1.1f * r, 0.8f * r}, color);
    case Icon::kUnfold: return triangle(list, {c.x + 0.6f * r, c.y}, {1.2f * r, r}, color);
    case Icon::kSwitchOff:
    case Icon::kSwitchOn:
      list.AddRect({box.x, c.y - 0.8f * r}, {box.right(), c.y + 0.8f * r}, color, r, 0, 0.5f * thin);
      return list.AddCircleFilled({c.x + (icon == Icon::kSwitchOn ? 0.6f : -0.6f) * r, c.y}, 0.5f * r, color);
    case Icon::kReplay: return draw_replay(list, c, 1.15f * r, color);
    case Icon::kTheme: return draw_contrast(list, c, r, color);
    case Icon::kPlus: bar(list, c, {thin, r}, color); [[fallthrough]];
    case Icon::kMinus: return bar(list, c, {r, thin}, color);
    case Icon::kMenu:
      for (const float y : {-0.8f, 0.0f, 0.8f}) bar(list, {c.x, c.y + y * r}, {1.1f * r, thin}, color);
      return;
    case Icon::kSearch:
      list.AddCircle({c.x - 0.25f * r, c.y - 0.25f * r}, 0.8f * r, color, 20, 1.5f * thin);
      return list.AddLine({c.x + 0.35f * r, c.y + 0.35f * r}, {c.x + 1.1f * r, c.y + 1.1f * r}, color, 2 * thin);
    case Icon::kTake:  // an arrow down into a tray
      bar(list, {c.x, c.y - 0.5f * r}, {0.8f * thin, 0.7f * r}, color);
      list.AddTriangleFilled({c.x - 0.65f * r, c.y - 0.1f * r}, {c.x + 0.65f * r, c.y - 0.1f * r},
                             {c.x, c.y + 0.65f * r}, color);
      return bar(list, {c.x, c.y + 1.05f * r}, {r, 0.8f * thin}, color);
  }
}

float disc_width(const Ui& ui, float radius, std::string_view letter) {
  const float text = ui.width(letter, {.font = scene::Font::kBold, .level = Level::kSmall});
  return text + ui.em(0.2f) <= 2 * radius ? 2 * radius : text + radius;
}

void draw_disc(const Ui& ui, scene::Point center, float radius, int32_t identity, std::string_view letter,
               bool filled) {
  ImDrawList& list = *ImGui::GetWindowDrawList();
  const ImU32 hue = ui.color({.role = Role::kIdentity, .identity = identity});
  const float half = disc_width(ui, radius, letter) / 2;
  const ImVec2 from = {center.x - half, center.y - radius};
  const ImVec2 to = {center.x + half, center.y + radius};
  if (filled) list.AddRectFilled(from, to, hue, radius);
  if (!filled) list.AddRect(from, to, hue, radius, 0, std::max(1.5f, radius / 6));
  const Style style = {.font = scene::Font::kBold,
                       .level = Level::kSmall,
                       .ink = {.role = filled ? Role::kOnIdentity : Role::kIdentity, .identity = identity}};
  ui.text(letter, {from.x, from.y, 2 * half, 2 * radius}, style, scene::Align::kCenter);
}

void progress_bar(const Ui& ui, float share) {
  const Rect line = take_row(ui.em(0.4f));
  ui.fill(line, {Role::kLine});
  ui.fill({line.x, line.y, std::round(share * line.w), line.h}, {Role::kAccent});
}

void heading(const Ui& ui, std::string_view text) {
  gap(ui, 0.9f);
  paragraph(ui, text, kHeadingText);
}

void gap(const Ui& ui, float ems) { ImGui::Dummy({1, ui.em(ems)}); }

}  // namespace lockstep::gui
