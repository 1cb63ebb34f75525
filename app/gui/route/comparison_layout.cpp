#include "gui/route/comparison_layout.h"

#include <algorithm>
#include <cmath>
#include <string>

#include "course/lesson/prose.h"
#include "course/lesson/released_course.h"
#include "gui/widgets/flow.h"
#include "storyboard/screen.h"

namespace lockstep::gui {
namespace {

float compared_text_height(const Ui& ui, const std::string& text, Style style, float width) {
  return static_cast<float>(wrap_lines(ui, text, style, width).size()) * ui.line_height();
}

float compared_summary_height(const Ui& ui, const course::Lesson& lesson, float width) {
  float height = ui.em(1);
  for (const course::Paragraph& part : course::paragraphs_of(lesson.summary.in(ui.chinese()))) {
    std::string words;
    for (const course::Span& span : part.spans) words += span.text;
    height += compared_text_height(ui, words, kStrongText, width - ui.em(3)) + ui.em(0.5F);
  }
  return height;
}

/// The summary and the buttons. On the lesson screen, Back and Continue stay where they were.
void place_comparison_footer(ComparisonLayout& layout, const storyboard::Screen& screen, const course::Lesson& lesson,
                             scene::Size window, const View& view) {
  const bool is_beside = view.calm && !view.portrait;
  const float width = is_beside ? screen.buttons.x : window.w;
  const float most = view.directed && view.presenter.on() ? 0.12F * window.h : window.h / 4;
  const float summary =
      std::round(view.calm ? most : std::min(compared_summary_height(layout.ui, lesson, width), most));
  const float buttons = view.calm ? screen.buttons.h : layout.ui.row_height() + layout.ui.em(0.8F);
  layout.summary = {0, window.h - summary - (is_beside ? 0 : buttons), width, summary};
  if (!view.calm) layout.buttons = {0, window.h - buttons, width, buttons};
  if (is_beside)
    layout.buttons = {width, layout.summary.y + layout.ui.em(0.5F), screen.buttons.w,
                      std::max(1.0F, summary - buttons - layout.ui.em(0.5F))};
}

}  // namespace

bool shows_one_side(const View& view) { return view.narrow && !course::uses_released_course(); }

ComparisonLayout comparison_layout(const Ui& window_ui, const Models& models, const course::Lesson& lesson,
                                   scene::Size window, const View& view) {
  const auto& screen = models.get<storyboard::Screen>();
  Ui ui = window_ui;
  if (view.presenter.on()) ui.px = presenter_small_px(ui.px);
  ComparisonLayout layout = {ui, view.directed ? window_ui : ui, ui, view.directed ? kStrongText : kTitleText};
  if (view.calm) layout.outcome_ui.px = layout.summary_ui.px = screen.text_px;
  place_comparison_footer(layout, screen, lesson, window, view);

  const float width = view.portrait ? window.w : std::floor(window.w / 2);
  float outcome = 0;
  for (const ComparedSide& side : *models.get<RouteState>().comparison) {
    outcome = std::max(outcome, compared_text_height(layout.outcome_ui, side.outcome.in(ui.chinese()),
                                                     layout.outcome_style, width - ui.em(view.directed ? 2 : 3)));
  }
  const float heading = std::round(ui.line_height() + (view.directed ? 1 : 1.3F) * outcome + ui.em(1));
  const bool stacked = view.portrait && !shows_one_side(view);
  const float tabs = shows_one_side(view) ? std::round(ui.em(3)) : 0;
  const float room = stacked ? std::floor(layout.summary.y / 2) : layout.summary.y;
  layout.tabs = {0, 0, window.w, tabs};
  layout.heading = {0, tabs, width, heading};
  layout.stage = {0, tabs + heading, width, std::max(ui.em(4), room - heading - tabs)};
  layout.offset = {view.portrait ? 0 : width, stacked ? heading + layout.stage.h : 0};
  return layout;
}

}  // namespace lockstep::gui
