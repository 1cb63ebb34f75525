#include "gui/widgets/output_view.h"

#include <algorithm>
#include <vector>

namespace lockstep::gui {
namespace {

/// A line as it fits into so many characters: tabs become room, and what is too long goes on below, indented.
std::vector<std::string> fitted_lines(std::string line, size_t wide) {
  constexpr size_t kValuesAt = 28;  // where the numbers of `mntr` stand
  const size_t tab = line.find('\t');
  if (tab != std::string::npos) line.replace(tab, 1, tab == 0 ? 4 : kValuesAt - std::min(kValuesAt - 2, tab), ' ');
  std::vector<std::string> lines;
  while (line.size() > wide) {
    size_t cut = line.find_last_of(" ,", wide - 1);
    if (cut == std::string::npos || cut < wide / 3) cut = wide - 1;
    lines.push_back(line.substr(0, cut + 1));
    line = "    " + line.substr(cut + 1);
  }
  lines.push_back(line);
  return lines;
}

}  // namespace

void draw_output(const Ui& ui, const std::string& text) {
  const float wide = ImGui::GetContentRegionAvail().x;
  const float pad = ui.em(0.7f);
  const auto characters = static_cast<size_t>(std::max(20.0f, (wide - 2 * pad) / ui.width("0", kCodeText)));
  std::vector<std::string> lines;
  for (size_t from = 0; from < text.size();) {
    const size_t to = std::min(text.find('\n', from), text.size());
    for (std::string& line : fitted_lines(text.substr(from, to - from), characters)) lines.push_back(std::move(line));
    from = to + 1;
  }
  const float line_high = ui.em(1.35f);
  const scene::Rect box = take_row(line_high * static_cast<float>(lines.size()) + 2 * pad);
  ui.fill(box, {scene::Role::kCard}, ui.em(0.35f));
  float y = box.y + pad;
  for (const std::string& line : lines) {
    Style style = kCodeText;
    if (line.rfind("$ ", 0) == 0) style.ink.role = scene::Role::kAccent;
    ui.text(line, {box.x + pad, y, wide - pad, line_high}, style);
    y += line_high;
  }
}

}  // namespace lockstep::gui
