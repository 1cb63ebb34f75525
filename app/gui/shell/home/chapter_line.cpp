#include "gui/shell/home/chapter_line.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <utility>
#include <vector>

#include "gui/model/commands/path_commands.h"
#include "gui/study/chapters/chapter_navigation.h"
#include "gui/study/checkpoint/checkpoint_entry.h"
#include "gui/study/exercise/exercise_view.h"
#include "gui/study/path/progress_mark.h"
#include "gui/widgets/controls.h"
#include "gui/widgets/flow.h"

namespace lockstep::home {
namespace {

using scene::Role;

constexpr std::array<i18n::Key, 10> kShortTitles = {
    "home.chapter.1", "home.chapter.2", "home.chapter.3", "home.chapter.4", "home.chapter.5",
    "home.chapter.6", "home.chapter.7", "home.chapter.8", "home.chapter.9", "home.chapter.10"};
constexpr gui::Style kStopTitle = {.font = scene::Font::kBold, .level = gui::Level::kSmall};
constexpr float kStopPaddingEm = 0.55F;
constexpr float kStopLineEm = 1.25F;
constexpr float kThumbnailEm = 6.2F;
constexpr float kWideLineEm = 56;  // From this width on, chapters have titles, and their stops share one row.

std::vector<gui::ContentsRow> stops_of(const gui::Frame& frame, const course::Chapter& chapter) {
  const std::vector<gui::ContentsRow> rows = contents_rows(frame);
  std::vector<gui::ContentsRow> stops;
  for (const std::string& lesson : chapter.lessons) {
    const size_t at = course::index_of(rows, "course/" + lesson);
    if (at == rows.size() || rows[at].optional) continue;
    stops.push_back(rows[at]);
    if (chapter.is_quick_path()) stops.back().commands = {gui::cmd::OpenPathLesson{lesson}};
  }
  if (const course::ExerciseStage* stage = course::exercise_stage_of(chapter.id))
    stops.push_back(exercise_row(frame, *stage));
  stops.push_back(checkpoint_row(frame, chapter));
  return stops;
}

std::string stop_note(const gui::Frame& frame, const gui::ContentsRow& row) {
  const course::Progress& progress = frame.learner.progress();
  if (row.entry != nullptr) {
    const bool has_skipped =
        course::last_ended(progress, row.entry->id) && !course::is_finished(progress, row.entry->id);
    if (has_skipped) return frame.words("path.skipped");
    return row.label + "  ·  " + i18n::tr(frame.ui.language, "gui.minutes", row.entry->minutes);
  }
  if (!row.is_exercise) return frame.words("home.stop.checkpoint");
  const bool is_put_off = progress.postponed.contains(row.section) && row.completion != course::Completion::kPassed;
  return frame.words(is_put_off ? "home.stop.put_off" : "home.stop.exercise");
}

std::vector<std::string> stop_title(const gui::Ui& ui, const gui::ContentsRow& row, float width) {
  return wrap_lines(ui, row.title, kStopTitle, width - 2 * ui.em(kStopPaddingEm));
}

}  // namespace

void ChapterLine::draw(const gui::Frame& frame, const course::QuickPath& path, Links& links) {
  const std::vector<course::Chapter>& chapters = frame.shelf.chapters;
  if (chapters.empty()) return;
  const bool has_opened = last_drawn_frame_ + 1 != ImGui::GetFrameCount();
  last_drawn_frame_ = ImGui::GetFrameCount();
  if (has_opened || selected_.empty()) {
    const course::Chapter* last = course::find_chapter(chapters, course::last_studied(frame.learner.progress()));
    selected_ = (last != nullptr ? *last : chapters.front()).id;
    for (const course::Chapter& chapter : chapters) {
      if (mark_of(frame, chapter).is_next) selected_ = chapter.id;
    }
    if (path.following && !frame.learner.has_study_plan()) selected_ = path.chapter->id;
  }
  draw_chapters(frame, links);
  const course::Chapter* chapter = course::find_chapter(chapters, selected_);
  if (chapter != nullptr) draw_stops(frame, *chapter, links);
}

void ChapterLine::draw_chapters(const gui::Frame& frame, Links& links) {
  const gui::Ui& ui = frame.ui;
  gap(ui, 0.3F);
  const scene::Rect top = gui::cursor_row(0);
  constexpr float kCellEm = 3;
  constexpr float kTitledCellEm = 4.3F;
  constexpr float kDiscEm = 2.2F;
  constexpr float kConnectorEm = 0.16F;
  const bool has_titles = top.w >= ui.em(kWideLineEm);
  const bool needs_two_rows = top.w / kShortTitles.size() < std::max(ui.em(kCellEm), ui.touch_px);
  const size_t columns = needs_two_rows ? kShortTitles.size() / 2 : kShortTitles.size();
  const float disc = ui.em(kDiscEm);
  scene::Rect cell;
  cell.w = std::floor(top.w / static_cast<float>(columns));
  cell.h = std::max(ui.em(has_titles ? kTitledCellEm : kCellEm), ui.touch_px);
  size_t index = 0;
  bool follows_finished = false;
  for (const course::Chapter& chapter : frame.shelf.chapters) {
    if (chapter.is_quick_path()) continue;
    const size_t row = index / columns;
    cell.x = top.x + static_cast<float>(index % columns) * cell.w;
    cell.y = top.y + static_cast<float>(row) * cell.h;
    const gui::ProgressMark mark = mark_of(frame, chapter);
    const scene::Rect circle = {cell.center().x - disc / 2, cell.y + ui.em(0.4F), disc, disc};
    if (chapter.id == selected_) ui.fill(cell, {Role::kCard}, ui.em(0.5F));
    if (index % columns > 0) {
      const scene::Rect connector = {circle.right() - cell.w, circle.center().y - ui.em(kConnectorEm / 2),
                                     cell.w - disc, ui.em(kConnectorEm)};
      ui.fill(connector, {follows_finished ? Role::kOk : Role::kLine});
    }
    follows_finished = mark.is_finished();
    draw_progress_mark(ui, circle, mark, std::to_string(chapter.number));
    if (has_titles && index < kShortTitles.size()) {
      const scene::Rect label = {cell.x - ui.em(0.3F), circle.bottom(), cell.w + ui.em(0.6F), ui.em(1.5F)};
      const gui::Style style = gui::small_text(chapter.id == selected_ ? Role::kText : Role::kTextDim);
      ui.text(frame.word(kShortTitles.at(index)), label, style, scene::Align::kCenter);
    }
    const Link link = {"home/" + chapter.id, chapter.title.in(ui.language), mark.is_finished() ? "✓" : "", {}};
    if (links.area(link, cell)) {
      selected_ = chapter.id;
      frame.redraw_in(0);
    }
    ++index;
  }
  ImGui::SetCursorScreenPos({top.x, cell.bottom()});
  gap(ui, 0.8F);
}

void ChapterLine::draw_stops(const gui::Frame& frame, const course::Chapter& chapter, Links& links) {
  const gui::Ui& ui = frame.ui;
  std::string title = chapter.title.in(ui.language);
  if (!chapter.is_quick_path()) title = i18n::tr(ui.language, "home.read_chapter", chapter.number, title);
  const size_t optional = chapter.is_quick_path() ? 0 : chapter.lessons.size() - chapter.core_lessons;
  scene::Rect line = gui::cursor_row(0);
  const std::string optional_note = optional > 0 ? "  ·  " + i18n::tr(ui.language, "home.optional", optional) : "";
  flow(ui, {{title, gui::strong_text(Role::kAccent)}, {optional_note, gui::kDimText}});
  line.h = std::max(ImGui::GetCursorScreenPos().y - line.y, ui.row_height());
  links.area({"home/read", title, "", {gui::open_chapter(chapter.id)}}, line);

  const std::vector<gui::ContentsRow> stops = stops_of(frame, chapter);
  constexpr size_t kWideColumnsMin = 4;
  constexpr float kNarrowStopEm = 10;
  size_t columns = std::max(kWideColumnsMin, stops.size());
  if (line.w < ui.em(kWideLineEm)) columns = static_cast<size_t>(std::max(1.0F, line.w / ui.em(kNarrowStopEm)));
  const float spacing = ui.em(0.6F);
  const float width = std::floor((line.w + spacing) / static_cast<float>(columns)) - spacing;
  size_t lines = 1;
  for (const gui::ContentsRow& stop : stops) lines = std::max(lines, stop_title(ui, stop, width).size());
  const float text_height = static_cast<float>(lines + 1) * ui.em(kStopLineEm);  // the title and the note
  const float height = ui.em(kThumbnailEm + 2.5F * kStopPaddingEm) + text_height;
  scene::Rect box = {line.x, line.bottom() + ui.em(0.2F), width, height};
  for (size_t i = 0; i < stops.size(); ++i) {
    if (i > 0 && i % columns == 0) box.y += box.h + spacing;
    const float left = line.x + static_cast<float>(i % columns) * (width + spacing);
    draw_stop(frame, stops[i], {left, box.y, box.w, box.h}, links);
  }
  go_below(ui, box);
  gap(ui, 0.5F);
}

void ChapterLine::draw_stop(const gui::Frame& frame, const gui::ContentsRow& row, scene::Rect box, Links& links) {
  const gui::Ui& ui = frame.ui;
  const scene::Rect inner = box.inset(ui.em(kStopPaddingEm));
  const scene::Rect picture = {inner.x, inner.y, inner.w, ui.em(kThumbnailEm)};
  ui.fill(box, {Role::kCard}, ui.em(0.6F));
  ui.fill(picture, {Role::kBackground}, ui.em(0.3F));
  if (row.is_next) ui.outline(box, Role::kAccent, ui.em(0.6F), ui.em(0.1F));
  if (row.entry != nullptr) {
    thumbnails_.draw(frame, row.entry->file, picture.inset(ui.em(0.3F)));
  } else if (row.is_exercise) {
    draw_code_thumbnail(ui, picture);
  } else {
    draw_questions_thumbnail(ui, picture);
  }
  const float line = ui.em(kStopLineEm);
  draw_text_lines(ui, stop_title(ui, row, box.w), {inner.x, picture.bottom() + ui.em(0.3F), inner.w, line}, kStopTitle);
  const std::string note = stop_note(frame, row);
  ui.text(note, {inner.x, inner.bottom() - line, inner.w - line, line}, gui::kSmallDim);
  draw_progress_mark(ui, {inner.right() - line, inner.bottom() - line, line, line}, {row.completion, row.is_next});
  links.area({"home/" + row.id, row.title, note, row.commands}, box);
}

}  // namespace lockstep::home
