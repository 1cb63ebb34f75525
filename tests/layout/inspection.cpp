#include "inspection.h"

#include <fmt/format.h>
#include <imgui_internal.h>

#include <algorithm>

#include "course/lesson/prose.h"

namespace lockstep::layout_test {
namespace {

bool has_prefix(const std::string& id, std::initializer_list<std::string_view> prefixes) {
  return std::any_of(prefixes.begin(), prefixes.end(), [&](std::string_view one) { return id.starts_with(one); });
}

bool is_option(const std::string& id) {
  return has_prefix(id, {"lesson/option/", "lesson/action/", "caption/option/", "review/fix/", "move/"});
}

bool is_control(const std::string& id) {
  return is_option(id) ||
         has_prefix(id, {"top/", "tab/", "stop/", "checkpoint/", "challenge/", "lesson/next", "lesson/back",
                         "lesson/go-on", "comparison/before", "review/mark", "review/no-bug", "page/close"});
}

}  // namespace

Faults faults_of_text(const gui::Items& items, const Sizes& sizes) {
  Faults faults;
  if (const std::string fault = items.illegible(); !fault.empty()) faults.push_back(fault);
  const auto small = std::find_if(items.lines().begin(), items.lines().end(),
                                  [&](const gui::Line& line) { return line.px < sizes.least - 0.01F; });
  if (small != items.lines().end()) faults.push_back(fmt::format("\"{}\" has {} px", small->text, small->px));
  for (const auto& [id, item] : items.all()) {
    if (is_control(id) && item.enabled && item.rect.h > 0 && std::min(item.rect.w, item.rect.h) < sizes.touch)
      faults.push_back(id + " is too small to touch");
  }
  return faults;
}

Faults faults_of_stop(const gui::Items& items, const Sizes& sizes) {
  Faults faults = faults_of_text(items, sizes);
  for (const ImGuiWindow* pane : GImGui->Windows) {
    const float hidden = pane->DC.CursorMaxPos.y - pane->Pos.y - pane->Size.y;
    const bool is_listing = std::string_view(pane->Name).contains("listing");
    if (pane->Active && pane->ParentWindow != nullptr && !is_listing && hidden > 1)
      faults.push_back(fmt::format("{} px of text are off screen", hidden));
  }
  for (const auto& [id, item] : items.all()) {
    if (!is_option(id)) continue;
    float px = 0;
    for (const gui::Line& line : items.lines())
      px = item.rect.contains(line.rect.center()) ? std::max(px, line.px) : px;
    if (px < sizes.option) faults.push_back(px == 0 ? id + " is off screen" : fmt::format("{} has {} px", id, px));
  }
  return faults;
}

float size_of(const gui::Items& items, const std::string& markdown) {
  constexpr size_t kDistinctBytes = 9;
  const std::string text = course::plain_text(markdown);
  const gui::Item* headline = items.find("lesson/headline");  // It may repeat a part of the text.
  float px = 0;
  for (const gui::Line& line : items.lines()) {
    if (headline != nullptr && headline->rect.contains(line.rect.center())) continue;
    const std::string start = line.text.substr(0, 2 * kDistinctBytes);
    if (start.size() >= std::min(kDistinctBytes, text.size()) && text.contains(start)) px = std::max(px, line.px);
  }
  return px;
}

}  // namespace lockstep::layout_test
