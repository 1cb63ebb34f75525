#include "gui/widgets/user_source.h"

#include <algorithm>
#include <string>

#include "gui/widgets/code_block.h"
#include "gui/widgets/controls.h"
#include "gui/widgets/flow.h"
#include "gui/widgets/pane.h"

namespace lockstep::gui {

#if LOCKSTEP_WITH_LIVE
namespace {

/// Without the indentation that the lines share, since the pane is narrow. Returns the marked line's position.
float draw_user_lines(const Ui& ui, const grade::SourceLocation& location, int radius) {
  const grade::SourceFrame& frame = location.frames.front();
  const int marked = frame.line - location.first_line;
  const int from = std::max(0, marked - radius);
  const int to = std::min(static_cast<int>(location.listing.size()), marked + radius + 1);
  const std::vector<std::string> lines(location.listing.begin() + from, location.listing.begin() + to);
  size_t indent = std::string::npos;
  for (const std::string& line : lines) indent = std::min(indent, line.find_first_not_of(' '));
  std::string code;
  for (const std::string& line : lines) code.append(line, std::min(indent, line.size())).append("\n");
  code.pop_back();
  return numbered_code_block(ui, {.code = code, .language = frame.file.ends_with(".py") ? "python" : "java"},
                             location.first_line + from, frame.line);
}

void draw_callers(const Ui& ui, const grade::SourceLocation& location) {
  for (size_t i = 1; i < location.frames.size(); ++i)
    paragraph(ui, grade::caller_of(location.frames[i], ui.language), kSmallDim);
}

}  // namespace

void draw_source_excerpts(const Ui& ui, const std::vector<grade::SourceLocation>& locations, int radius) {
  for (const grade::SourceLocation& location : locations) {
    paragraph(ui, grade::heading_of(location, ui.language));
    gap(ui, 0.2f);
    draw_user_lines(ui, location, radius);
    draw_callers(ui, location);
    gap(ui, 0.4f);
  }
}

void draw_source_listing(const Ui& ui, const std::vector<grade::SourceLocation>& locations, bool reveal) {
  const grade::SourceLocation& location = locations.front();
  paragraph(ui, grade::heading_of(location, ui.language), kStrongText);
  draw_callers(ui, location);
  gap(ui, 0.4f);
  const float height = std::max(ImGui::GetContentRegionAvail().y - ui.em(1.1f), ui.em(4));
  const Scroll scroll("user source", cursor_row(height), 0.0f);
  const float marked_y = draw_user_lines(ui, location, static_cast<int>(location.listing.size()));
  if (reveal) ImGui::SetScrollFromPosY(marked_y - ImGui::GetWindowPos().y, 0.6f);
}
#else
void draw_source_excerpts(const Ui& /*ui*/, const std::vector<grade::SourceLocation>& /*locations*/, int /*radius*/) {}
void draw_source_listing(const Ui& /*ui*/, const std::vector<grade::SourceLocation>& /*locations*/, bool /*reveal*/) {}
#endif

}  // namespace lockstep::gui
