#include "gui/widgets/prose_view.h"

#include "course/lesson/prose.h"
#include "gui/widgets/code_block.h"
#include "gui/widgets/controls.h"
#include "gui/widgets/terms.h"

namespace lockstep::gui {
namespace {

float lay_out_code(const Ui& ui, const std::string& text, float width, bool draws) {
  const ImVec2 at = ImGui::GetCursorScreenPos();
  scene::Rect line = {at.x + ui.em(0.7f), at.y + ui.em(0.4f), width - ui.em(1.2f), ui.line_height()};
  const std::vector<CodeRow> rows = code_rows(ui, {.code = text, .language = ""}, line.w);
  const float height = static_cast<float>(rows.size()) * line.h + ui.em(0.8f);
  if (!draws) return height;
  ImGui::GetWindowDrawList()->AddRectFilled(at, {at.x + width, at.y + height}, ui.color(scene::Role::kCard), ui.em(0.3f));
  for (auto row = rows.begin(); row != rows.end(); ++row, line.y += line.h) draw_code_row(ui, *row, line);
  ImGui::Dummy({width, height});
  return height;
}

/// Draws them at the cursor, or else returns their height.
float lay_out_paragraphs(const Ui& ui, const std::string& markdown, scene::Role role, float width, bool draws) {
  const auto unmarked = ui.terms == nullptr ? course::paragraphs_of(markdown) : std::vector<course::Paragraph>();
  float height = 0;
  bool first = true;
  for (const course::Paragraph& part : ui.terms == nullptr ? unmarked : ui.terms->read(markdown, ui.chinese())) {
    const float space = std::exchange(first, false) ? 0 : ui.em(part.marker.empty() ? 0.5f : 0.2f);
    if (draws && space > 0) ImGui::Dummy({1, space});
    height += space;
    if (part.code_block) {
      height += lay_out_code(ui, part.spans.empty() ? std::string() : part.spans.front().text, width, draws);
      continue;
    }
    std::vector<FlowRun> runs;
    for (const course::Span& span : part.spans) runs.push_back(styled_run(span, {.ink = {role}}));
    const float indent = ui.em(1.3f) * static_cast<float>(part.depth);
    if (draws) flow(ui, runs, {.indent = indent, .marker = part.marker});
    if (!draws) height += flow_height(ui, runs, width - indent);
  }
  return height;
}

}  // namespace

void draw_prose(const Ui& ui, const std::string& markdown, scene::Role role) {
  lay_out_paragraphs(ui, markdown, role, ImGui::GetContentRegionAvail().x, true);
}

float prose_height(const Ui& ui, const std::string& markdown, float width) {
  return lay_out_paragraphs(ui, markdown, scene::Role::kText, width, false);
}

FlowRun styled_run(const course::Span& span, Style style) {
  FlowRun run = {.text = span.text, .style = {style.font, style.level, {style.ink.role}}, .entry = span.entry};
  if (span.strong) run.style.font = scene::Font::kBold;
  // Chinese has no italics; emphasis is the accent's colour in both languages.
  if (span.emphasis) run.style.ink.role = scene::Role::kAccent;
  if (span.code) run.style = kCodeText;
  return run;
}

std::vector<FlowRun> runs_of(const std::string& markdown, Style style) {
  std::vector<FlowRun> runs;
  for (const course::Paragraph& part : course::paragraphs_of(markdown)) {
    for (const course::Span& span : part.spans) runs.push_back(styled_run(span, style));
  }
  return runs;
}

void draw_aside(const Ui& ui, const std::string& markdown, scene::Role bar) {
  draw_beside_bar(ui, bar, [&] { draw_prose(ui, markdown); });
}

void draw_beside_bar(const Ui& ui, scene::Role bar, const std::function<void()>& draw) {
  const ImVec2 at = ImGui::GetCursorScreenPos();
  ImGui::Indent(ui.em(1));
  draw();
  ImGui::Unindent(ui.em(1));
  const float bottom = ImGui::GetCursorScreenPos().y;
  ImGui::GetWindowDrawList()->AddRectFilled({at.x, at.y}, {at.x + ui.em(0.2f), bottom}, ui.color(bar));
}

}  // namespace lockstep::gui
