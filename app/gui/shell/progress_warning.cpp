#include "gui/shell/progress_warning.h"

#include <string>
#include <vector>

#include "gui/model/problem_text.h"
#include "gui/widgets/flow.h"
#include "gui/widgets/pane.h"
#include "i18n/messages.h"

namespace lockstep::gui {
namespace {

std::vector<std::string> progress_warnings(const Learner& learner, i18n::Language language) {
  std::vector<std::string> warnings;
  if (const auto& backup = learner.backup()) {
    const std::string reason = scenario::describe({"", backup->reason.pointer, backup->reason.message});
    warnings.push_back(i18n::tr(language, "gui.progress_backup", shown_path(backup->path), reason));
  }
  if (const auto& problem = learner.save_problem())
    warnings.push_back(i18n::tr(language, "gui.progress_unsaved", problem_text(*problem)));
  return warnings;
}

}  // namespace

float draw_progress_warning(const Ui& ui, const Learner& learner, scene::Size window) {
  constexpr size_t kLinesPerWarning = 3;
  const float margin = ui.em(1.1f);
  const float width = window.w - 2 * margin;
  std::vector<std::string> lines;
  for (const std::string& warning : progress_warnings(learner, ui.language)) {
    std::vector<std::string> wrapped = wrap_lines(ui, warning, kBodyText, width);
    if (wrapped.size() > kLinesPerWarning) {
      wrapped.resize(kLinesPerWarning);
      wrapped.back() += "…";
    }
    lines.insert(lines.end(), wrapped.begin(), wrapped.end());
  }
  if (lines.empty()) return 0;
  const float padding = ui.em(0.25f);
  const float height = static_cast<float>(lines.size()) * ui.line_height() + 2 * padding;
  const scene::Rect bar = {0, window.h - height, window.w, height};
  const Pane pane(ui, {.id = "progress-warning", .rect = bar, .role = scene::Role::kWarnWash});
  draw_edge(ui, bar, Edge::kTop);
  draw_text_lines(ui, lines, {margin, bar.y + padding, width, ui.line_height()}, kBodyText);
  return height;
}

}  // namespace lockstep::gui
