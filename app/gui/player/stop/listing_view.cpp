#include "gui/player/stop/listing_view.h"

#include <algorithm>
#include <numeric>
#include <string>
#include <vector>

#include "gui/player/stop/stop_view.h"
#include "gui/widgets/code_block.h"
#include "gui/widgets/controls.h"

namespace lockstep::gui {
namespace {

constexpr float kListingRowEm = 1.25F;
constexpr float kListingPaddingEm = 0.4F;

struct LineLook {
  const char* sign = "";
  scene::Role role = scene::Role::kTextDim;
  float tint = 0;
};

LineLook line_look(const course::ListingLine& line, const ListingSpec& spec) {
  using Change = course::ListingLine::Change;
  if (line.change == Change::kAdded) return {"+", spec.added, 0.16F};
  if (line.change == Change::kRemoved) return {"-", scene::Role::kDanger, 0.16F};
  const auto mark = spec.marks.find(line.number);
  if (mark == spec.marks.end()) return {};
  if (mark->second == LineMark::kBug) return {"!", scene::Role::kDanger, 0.16F};
  if (mark->second == LineMark::kWrong) return {"?", scene::Role::kTextDim, 0.16F};
  return {">", scene::Role::kAccent, 0.16F};
}

float listing_gutter(const Ui& ui) { return ui.width("> 00 ", kCodeText); }

/// A sign and the line's number.
void draw_listing_gutter(const Ui& ui, size_t number, const LineLook& look, scene::Rect box) {
  const Style style = code_style(look.role);
  box.w -= ui.width(" ", style);
  ui.text(look.sign, box, style);
  if (number > 0) ui.text(std::to_string(number), box, style, scene::Align::kRight);
}

/// A line that the user has just selected stays where it is.
void scroll_into_view(const scene::Rect& box, bool is_selected) {
  if (!is_selected || visible_part(box).h < box.h) ImGui::SetScrollFromPosY(box.center().y - ImGui::GetWindowPos().y);
}

}  // namespace

scene::Size listing_size(const Ui& ui, std::span<const course::ListingLine> lines) {
  float widest = 0;
  for (const course::ListingLine& line : lines) widest = std::max(widest, ui.width(line.text, kCodeText));
  const float padding = 2 * ui.em(kListingPaddingEm);
  return {widest + listing_gutter(ui) + padding + 2, static_cast<float>(lines.size()) * ui.em(kListingRowEm) + padding};
}

std::optional<size_t> draw_listing(const Ui& ui, const ListingSpec& spec) {
  const ImVec2 at = ImGui::GetCursorScreenPos();
  const float padding = ui.em(kListingPaddingEm);
  const float gutter = listing_gutter(ui);
  std::string code;
  for (const course::ListingLine& line : spec.lines) code += line.text + "\n";
  scene::Rect text = {at.x + padding + gutter, at.y + padding, spec.width - 2 * padding - gutter, ui.em(kListingRowEm)};
  const std::vector<CodeRow> rows = code_rows(ui, {.code = code, .language = "java"}, text.w);
  const auto end_of = [&](size_t line) {
    return std::find_if(rows.begin(), rows.end(),
                        [&](const CodeRow& one) { return one.line > static_cast<int>(line); });
  };
  std::vector<float> heights;
  for (size_t i = 0; i < spec.lines.size(); ++i) {
    const auto count = static_cast<float>(end_of(i) - (i == 0 ? rows.begin() : end_of(i - 1)));
    heights.push_back(std::max(count * text.h, spec.selectable && !spec.lines[i].text.empty() ? ui.touch_px : 0));
  }
  const scene::Rect frame = {at.x, at.y, spec.width, std::accumulate(heights.begin(), heights.end(), 2 * padding)};
  ImDrawList& list = *ImGui::GetWindowDrawList();
  list.AddRectFilled(top_left(frame), bottom_right(frame), ui.color(scene::Role::kCard), ui.em(0.3F));
  ui.outline(frame, scene::Role::kLine, ui.em(0.3F));

  std::optional<size_t> clicked;
  auto next = rows.begin();
  for (size_t i = 0; i < spec.lines.size(); ++i) {
    const course::ListingLine& line = spec.lines[i];
    const auto end = end_of(i);
    const scene::Rect box = {frame.x + 1, text.y, frame.w - 2, heights[i]};
    text.y += std::floor((box.h - static_cast<float>(end - next) * text.h) / 2);
    LineLook look = line_look(line, spec);
    if (spec.selectable && !line.text.empty()) {
      const Touched touched = touch(ui, {.id = "review/line/" + std::to_string(line.number), .rect = box});
      if (touched.clicked) clicked = line.number;
      if (touched.hovered) look.tint += 0.08F;
    }
    if (spec.scroll_to > 0 && line.number == spec.scroll_to) scroll_into_view(box, spec.selectable);
    list.AddRectFilled(top_left(box), bottom_right(box), ui.color({.role = look.role, .opacity = look.tint}));
    draw_listing_gutter(ui, line.number, look, {at.x + padding, text.y, gutter, text.h});
    for (; next != end; ++next) {
      draw_code_row(ui, *next, text);
      text.y += text.h;
    }
    text.y = box.bottom();
  }
  ImGui::SetCursorScreenPos(at);
  ImGui::Dummy({frame.w, frame.h});
  return clicked;
}

std::optional<size_t> draw_fitted_listing(const Frame& frame, const storyboard::Listing& listing, scene::Rect rect,
                                          size_t scroll_to) {
  const layout::TypeScale& scale = frame.model<stop::StopView*>()->scale();
  ListingSpec spec = {
      .lines = listing.lines, .marks = listing.marks, .selectable = listing.is_selectable, .scroll_to = scroll_to};
  if (listing.fix == storyboard::OptionState::kChosen) spec.added = scene::Role::kAccent;
  if (listing.fix == storyboard::OptionState::kWrong) spec.added = scene::Role::kWarn;
  rect.w -= ImGui::GetStyle().ScrollbarSize;
  Ui ui = frame.ui;
  if (frame.view.screen.shows_stop()) ui.floor_px = scale.least;
  scene::Size size;
  const float densest = frame.view.presenter.on() ? 0.86F * scale.least : scale.least;  // Only the rows get lower.
  for (const float px : {scale.question, scale.reading, scale.least, densest}) {
    ui.px = px;
    size = listing_size(ui, spec.lines);
    if (size.w <= rect.w && size.h <= rect.h) break;
  }
  spec.width = std::min(rect.w, size.w);
  const bool is_whole = size.w <= rect.w && size.h <= rect.h && ui.touch_px == 0;
  ImGui::SetCursorPos({std::floor((rect.w - spec.width) / 2), is_whole ? std::floor((rect.h - size.h) / 2) : 0});
  return draw_listing(ui, spec);
}

}  // namespace lockstep::gui
