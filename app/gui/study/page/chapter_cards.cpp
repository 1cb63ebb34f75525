#include "gui/study/page/chapter_cards.h"

#include <algorithm>
#include <cmath>
#include <vector>

#include "gui/model/chapter_links.h"
#include "gui/model/commands/checkpoint_commands.h"
#include "gui/model/commands/lesson.h"
#include "gui/model/commands/navigation.h"
#include "gui/model/commands/path_commands.h"
#include "gui/model/titles.h"
#include "gui/study/checkpoint/checkpoint_entry.h"
#include "gui/study/exercise/exercise_view.h"
#include "gui/study/path/up_next.h"
#include "gui/widgets/flow.h"

namespace lockstep::page {
namespace {

/// What a lesson's card says.
struct LessonCard {
  std::string title;
  std::string text;
  std::string status;
  gui::ProgressMark mark;
};

std::string lesson_status(const gui::Frame& frame, const gui::CourseEntry& entry, gui::ProgressMark mark) {
  const course::Progress& progress = frame.learner.progress();
  if (mark.needs_review) return frame.words("path.missed");
  if (mark.is_finished()) return frame.words("overview.done");
  if (course::last_ended(progress, entry.id)) return frame.words("path.skipped");
  if (const int32_t step = course::step_to_continue(progress, entry.id, entry.keys); step > 0)
    return i18n::tr(frame.ui.language, "path.at_step", step);
  if (entry.minutes == 0) return course::group_title(entry.group).in(frame.ui.language);
  return i18n::tr(frame.ui.language, "gui.minutes", entry.minutes);
}

LessonCard lesson_card(const gui::Frame& frame, const course::Chapter& chapter, const gui::CourseEntry& entry) {
  const gui::Ui& ui = frame.ui;
  const gui::ProgressMark mark = mark_of(frame, entry);
  const std::string label = chapter.is_quick_path() ? label_on_path(frame, entry.id) : ui.lesson_label(entry.id);
  LessonCard card = {label + "  " + entry.title.in(ui.language), "", lesson_status(frame, entry, mark), mark};
  if (!entry.objectives.empty()) card.text = entry.objectives.front().in(ui.language);
  if (chapter.is_quick_path() && mark.is_finished() && !mark.needs_review)
    card.text = course::path_takeaway(chapter, entry.id, ui.chinese());
  return card;
}

/// The mark, and then the words. Returns the mark's rectangle.
scene::Rect draw_lesson_status(const gui::Ui& ui, const LessonCard& card, scene::Rect line) {
  scene::Role role = card.mark.is_finished() ? scene::Role::kOk : scene::Role::kTextDim;
  if (card.mark.needs_review) role = scene::Role::kWarn;
  const scene::Rect mark = {line.x, line.y, ui.em(1), line.h};
  draw_progress_mark(ui, mark, card.mark);
  ui.text(card.status, {line.x + ui.em(kLineEm), line.y, line.w - ui.em(kLineEm), line.h}, gui::small_text(role));
  return mark;
}

/// The parts of a card that its caller still needs.
struct DrawnCard {
  scene::Rect box;
  scene::Rect thumbnail;
  scene::Rect mark;
};

/// In a narrow window, the status is below the text.
DrawnCard draw_lesson_card(const gui::Ui& ui, const LessonCard& card) {
  constexpr scene::Size kThumbnailEm = {6.4F, 3.3F};
  constexpr float kInsetEm = 0.4F;
  scene::Rect box = gui::cursor_row(0);
  const bool stacks = is_narrow(ui, box.w);
  const float inset = ui.em(kInsetEm);
  const float status_width = std::ceil(ui.width(card.status, gui::kSmallDim)) + ui.em(kLineEm);
  scene::Rect line = {box.x + inset + ui.em(kThumbnailEm.w + 1), 0, 0, ui.em(kLineEm)};
  line.w = box.right() - ui.em(kPaddingEm) - line.x - (stacks ? 0 : status_width + ui.em(kSectionEm));
  const std::vector<std::string> title = wrap_lines(ui, card.title, gui::kStrongText, line.w);
  std::vector<std::string> text;
  if (!card.text.empty()) text = wrap_lines(ui, card.text, gui::kSmallDim, line.w);
  const float text_height = line.h * static_cast<float>(title.size() + text.size() + (stacks ? 1 : 0));
  box.h = std::max(ui.em(kThumbnailEm.h), text_height) + 2 * inset;
  draw_card(ui, box, card.mark.is_next);
  line.y = std::round(box.center().y - text_height / 2);
  line.y = draw_text_lines(ui, title, line, gui::kStrongText);
  if (!text.empty()) line.y = draw_text_lines(ui, text, line, gui::kSmallDim);
  if (!stacks) line = {box.right() - ui.em(1) - status_width, box.y, status_width, box.h};
  const scene::Rect thumbnail = {box.x + inset, box.y + inset, ui.em(kThumbnailEm.w), box.h - 2 * inset};
  return {box, thumbnail, draw_lesson_status(ui, card, line)};
}

Link reading_tile(const gui::Frame& frame, const course::Chapter& chapter, const std::string& id) {
  const course::Progress& progress = frame.learner.progress();
  const bool has_answers = chapter.is_quick_path()
                               ? course::quick_path_of(frame.shelf.chapters, progress).next() != nullptr
                               : gui::shows_only_introduction(chapter, progress);
  // The text is folded after its introduction until then, and the overview has already shown that.
  const gui::AnyCommand open = gui::open_chapter(has_answers ? chapter.id + "#1" : chapter.id);
  return {.id = id,
          .title = frame.words(chapter.is_quick_path() ? "overview.read_summary" : "gui.read_chapter"),
          .text = frame.words(has_answers ? "overview.read_later" : "overview.read_note"),
          .commands = {open},
          .glyph = scene::Glyph::kBook};
}

}  // namespace

std::vector<Link> practice_tiles(const gui::Frame& frame, const std::string& id_prefix) {
  const auto tile = [&](const char* id, gui::Page page, i18n::Key about, scene::Glyph glyph) {
    return Link{id_prefix + id, frame.words(gui::name_of(page)), frame.words(about), {gui::cmd::ShowPage{page}}, glyph};
  };
  return {
#if LOCKSTEP_WITH_LIVE
      tile("grade", gui::Page::kGrade, "page.grade.about", scene::Glyph::kCode),
#endif
      tile("drills", gui::Page::kDrills, "page.drills.about", scene::Glyph::kBell),
      tile("reviews", gui::Page::kReviews, "page.reviews.about", scene::Glyph::kCode)};
}

std::span<const std::string> core_lessons(const course::Chapter& chapter) {
  return std::span(chapter.lessons).first(chapter.is_quick_path() ? chapter.lessons.size() : chapter.core_lessons);
}

void ChapterCards::draw_lessons(std::span<const std::string> lessons, const std::string& id_prefix) const {
  const gui::Ui& ui = frame.ui;
  for (const std::string& id : lessons) {
    const gui::CourseEntry* entry = frame.find_entry(id);
    if (entry == nullptr) continue;
    LessonCard card = lesson_card(frame, chapter, *entry);
    if (is_brief) card.text.clear();
    const DrawnCard drawn = draw_lesson_card(ui, card);
    pictures.draw_thumbnail(frame, entry->file, drawn.thumbnail);
    const auto publish = [&](const char* state) {
      ui.items.add({.id = std::string(id_prefix).append(state).append(id), .rect = gui::visible_part(drawn.mark)});
    };
    if (card.mark.is_next) publish("next/");
    if (card.mark.is_finished() && !card.mark.needs_review) publish("done/");
    const gui::AnyCommand open =
        chapter.is_quick_path() ? gui::AnyCommand(gui::cmd::OpenPathLesson{id}) : gui::cmd::Open{entry->file};
    links.area({id_prefix + id, card.title, card.status, {open}}, drawn.box);
    go_below(ui, drawn.box);
  }
}

void ChapterCards::draw_tiles(const std::string& id_prefix) const {
  const course::Progress& progress = frame.learner.progress();
  std::vector<Link> tiles = {reading_tile(frame, chapter, id_prefix + "read")};
  if (const course::ExerciseStage* stage = course::exercise_stage_of(chapter.id)) {
    const gui::ContentsRow row = exercise_row(frame, *stage);
    const bool is_put_off = progress.postponed.contains(chapter.id) && !row.mark.is_finished();
    const std::string text = is_put_off ? frame.words("home.stop.put_off") : row.tooltip;
    tiles.push_back({id_prefix + row.id, row.title, text, row.commands, scene::Glyph::kCode, row.mark, "x"});
  }
  const gui::ContentsRow row = checkpoint_row(frame, chapter);
  const bool is_new = row.mark.completion == course::Completion::kNew;
  const std::string text = is_new ? frame.words("home.stop.checkpoint") : row.tooltip;
  tiles.push_back({id_prefix + "checkpoint", row.title, text, row.commands, scene::Glyph::kStar, row.mark, "k"});
  links.tiles(tiles);
}

}  // namespace lockstep::page
