// In the slide's footer: says that a lecture was resumed and what could not be, and offers to start afresh.
#include <algorithm>
#include <string>
#include <vector>

#include "gui/model/panel.h"
#include "gui/player/side_by_side/side_by_side.h"
#include "gui/teaching/lecture/resume.h"
#include "gui/teaching/presenting/presenter_bar.h"
#include "gui/widgets/button_row.h"
#include "gui/widgets/flow.h"
#include "gui/widgets/pane.h"

namespace lockstep::gui {
namespace {

void draw_resume_banner(const Frame& frame, scene::Rect rect) {
  const auto& status = frame.model<LectureStatus>();
  const Presenter& presenter = frame.view.presenter;
  if (!presenter.on() || !status.has_banner() || presenter.overview || presenter.blank) return;
  if (frame.view.help || pair_is_open(*frame.models)) return;
  Ui ui = frame.ui;
  ui.px = presenter_small_px(ui.px);
  const ButtonSpec dismiss = {.id = "lecture/continue", .text = frame.words("lecture.resume.continue"), .key = "Y"};
  const ButtonSpec afresh = {.id = "lecture/afresh", .text = frame.words("lecture.afresh"), .key = "Ctrl+N"};
  const float margin = ui.em(0.3F);
  const float buttons = button_size(ui, dismiss).w + ui.em(0.5F) + button_size(ui, afresh).w + 1;
  constexpr float kTextEmMin = 8;
  // Beside a picture, the status can be as large as body text.
  const float status_width = frame.ui.width(presenter_status(frame), kBodyText) + frame.ui.em(2.4F);
  const float text_width = std::max(ui.em(kTextEmMin), rect.w - status_width - buttons - 5 * margin);
  const float width = std::min(rect.w, std::round(text_width + buttons + 5 * margin));

  std::vector<std::string> lines;
  const auto add = [&](const std::string& text) {
    for (std::string& line : wrap_lines(ui, text, kBodyText, text_width)) lines.push_back(std::move(line));
  };
  if (!status.resumed.empty()) add(frame.say("lecture.resume.banner", {status.resumed}));
  for (const i18n::Text& warning : status.warnings) add(warning.in(ui.language));
  const float height = ui.row_height() + static_cast<float>(lines.size() - 1) * ui.line_height() + 2 * margin;
  const scene::Rect box = {rect.right() - width, rect.bottom() - height, width, height};
  const Pane pane(ui, {.id = "resume", .rect = box, .role = scene::Role::kWarnWash, .over = true});
  ui.items.add({.id = "lecture/banner", .rect = box});
  const float top = box.y + margin + (ui.row_height() - ui.line_height()) / 2;
  draw_text_lines(ui, lines, {box.x + 2 * margin, top, text_width + margin, ui.line_height()}, kBodyText);
  ImGui::SetCursorScreenPos({box.right() - margin - buttons, box.y + margin});
  ButtonRow row(ui, frame.presses);
  if (row.add(dismiss, "y")) frame.ask(cmd::DismissLectureBanner{});
  if (row.add(afresh, kStartAfreshKey)) frame.ask(cmd::StartAfresh{});
}

}  // namespace

std::unique_ptr<Panel> resume_banner() { return make_panel("resume", Place::kOver, draw_resume_banner); }

}  // namespace lockstep::gui
