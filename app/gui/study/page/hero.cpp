#include "gui/study/page/hero.h"

#include <algorithm>
#include <cmath>

#include "gui/widgets/controls.h"
#include "gui/widgets/flow.h"

namespace lockstep::page {
namespace {

/// Returns where the title ends.
float draw_hero_title(const gui::Ui& ui, const Hero& hero, scene::Rect column) {
  constexpr gui::Style kLabel = {scene::Font::kBold, gui::Level::kSmall, {scene::Role::kAccent}};
  constexpr float kTitleLeading = 1.3F;
  scene::Rect line = {column.x, column.y, column.w, ui.em(kLineEm)};
  if (!hero.label.empty()) line.y = draw_text_lines(ui, wrap_lines(ui, hero.label, kLabel, line.w), line, kLabel);
  line.h = std::round(kTitleLeading * ui.font(gui::kPageTitleText).px);
  const float bottom =
      draw_text_lines(ui, wrap_lines(ui, hero.title, gui::kPageTitleText, line.w), line, gui::kPageTitleText);
  if (ui.items.listening()) {
    const scene::Rect both = {column.x, column.y, column.w, bottom - column.y};
    ui.items.add({.id = "page/title", .rect = gui::visible_part(both), .text = hero.label + "  " + hero.title});
  }
  return bottom;
}

void draw_hero_actions(const gui::Ui& ui, const Hero& hero, float width, Links& links) {
  scene::Rect row = gui::cursor_row(0);
  row.w = width;
  const scene::Rect button = links.main_action(hero.action, row);
  const float left = button.right() + ui.em(1);
  const bool fits_beside = ui.width(hero.note, gui::kDimText) <= row.right() - left;
  if (fits_beside) ui.text(hero.note, {left, button.y, row.right() - left, button.h}, gui::kDimText);
  go_below(ui, button, kSpacingEm / 2);
  if (!fits_beside && !hero.note.empty()) paragraph(ui, hero.note, gui::kDimText, {.width = width});
  if (hero.about) links.text_links({&*hero.about, 1}, width);
  links.text_links(hero.other_actions, width);
}

}  // namespace

void draw_hero(const gui::Ui& ui, const Hero& hero, Links& links) {
  gap(ui, ui.on_phone() ? kPaddingEm : kSectionEm);
  scene::Rect whole = gui::cursor_row(0);
  const bool is_beside = hero.picture && !is_narrow(ui, whole.w);
  const float picture_width = is_beside ? std::floor(hero.picture_share * whole.w) : whole.w;
  scene::Rect column = whole;
  if (is_beside) {
    column.w -= picture_width + ui.em(kSectionEm);
    column.y += ui.em(hero.top_em);
  }
  ImGui::SetCursorScreenPos({column.x, draw_hero_title(ui, hero, column)});
  gap(ui, kSpacingEm);
  if (!hero.text.empty()) paragraph(ui, hero.text, gui::kBodyText, {.width = column.w});
  if (!hero.text.empty()) gap(ui, ui.on_phone() ? kSpacingEm : 1);
  draw_hero_actions(ui, hero, column.w, links);
  float bottom = ImGui::GetCursorScreenPos().y;
  if (hero.picture) {
    const float top = is_beside ? whole.y : bottom + ui.em(hero.other_actions.empty() ? kPaddingEm : 0);
    bottom = std::max(bottom, top + hero.picture({whole.right() - picture_width, top, picture_width, 0}));
  }
  whole.h = bottom - whole.y;
  go_below(ui, whole, kSectionEm);
}

}  // namespace lockstep::page
