#include "gui/details/event_row.h"

#include <algorithm>

#include "gui/model/commands/playback.h"
#include "gui/widgets/controls.h"
#include "gui/widgets/flow.h"
#include "trace/formats/sentences.h"

namespace lockstep::gui {
namespace {

scene::Role event_role(const trace::Event& event) {
  using trace::EventKind;
  if (event.kind == EventKind::kWriteAccepted && event.data.stale) return scene::Role::kDanger;
  if (event.kind == EventKind::kIntervened || event.kind == EventKind::kSessionExpired) return scene::Role::kWarn;
  return trace::is_told(event.kind) ? scene::Role::kText : scene::Role::kTextDim;
}

}  // namespace

EventRow event_row(const trace::Trace& run, int64_t index, i18n::Language language) {
  return {index, trace::time_text(run.time_at(index)), trace::sentence(run, index, language),
          event_role(run.event(index))};
}

void draw_event_rows(const Frame& frame, const std::string& prefix, std::span<const EventRow> rows) {
  constexpr float kColumnGapEm = 0.6F;
  constexpr float kRowGapEm = 0.25F;
  constexpr float kLeading = 1.35F;
  Ui ui = frame.ui;
  ui.leading = kLeading;
  ui.terms = nullptr;  // The whole row is one link.
  float times = 0;
  for (const EventRow& one : rows) times = std::max(times, ui.width(one.time, kSmallDim) + 1);
  for (const EventRow& one : rows) {
    const std::string number = std::to_string(one.event + 1);
    scene::Rect line = cursor_row(ui.line_height());
    ui.text(one.time, {line.x, line.y, times, line.h}, kSmallDim, scene::Align::kRight);
    flow(ui, {{one.text, {.ink = {one.role}}}, {" #" + number, kSmallDim}}, {.indent = times + ui.em(kColumnGapEm)});
    line.h = ImGui::GetCursorScreenPos().y - line.y;
    const Touched touched = touch(ui, {.id = prefix + number, .rect = line, .text = one.text});
    ui.highlight(line, false, touched.hovered);
    if (touched.clicked) frame.ask(cmd::Seek{one.event});
    ImGui::SetCursorScreenPos({line.x, line.bottom()});
    gap(ui, kRowGapEm);
  }
}

}  // namespace lockstep::gui
