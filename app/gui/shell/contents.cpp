#include "gui/shell/contents.h"

#include <algorithm>
#include <set>
#include <utility>

#include "course/catalog/chapter_contents.h"
#include "gui/model/commands/lesson.h"
#include "gui/model/commands/navigation.h"
#include "gui/model/commands/study.h"
#include "gui/player/homework.h"
#include "gui/player/turns/turn_state.h"
#include "gui/shell/pages.h"
#include "gui/study/chapters/chapter_navigation.h"
#include "gui/study/checkpoint/checkpoint_entry.h"
#include "gui/study/exercise/exercise_view.h"
#include "gui/study/path/progress_mark.h"
#include "gui/study/path/up_next.h"

namespace lockstep::gui {
namespace {

ContentsRow up_next_row(const Frame& frame) {
  ContentsRow next_row = {.kind = ContentsRow::Kind::kNext,
                          .id = "next",
                          .title = up_next_title(frame, frame.model<UpNext>()),
                          .key = frame.key_of(cmd::Continue{}),
                          .commands = {cmd::Continue{}}};
  if (does_homework(*frame.models) && frame.view.page == Page::kNone) next_row.title = frame.words("homework.title");
  // The key does not leave an open question.
  if (frame.view.page == Page::kNone && frame.model<turns::TurnState>().awaits_choice) next_row.key = {};
  if (next_row.title.empty()) next_row.commands.clear();
  next_row.title = title_or_all_done(frame, next_row.title);
  return next_row;
}

std::string entry_tooltip(const Frame& frame, const CourseEntry& entry, ProgressMark shown) {
  std::string text;
  const auto add = [&](const std::string& line) { text += (text.empty() ? "" : "\n") + line; };
  if (shown.needs_review) add(frame.words("path.missed"));
  if (entry.minutes > 0) add(frame.say("gui.minutes", {std::to_string(entry.minutes)}));
  std::string before;
  for (const std::string& id : entry.builds_on) before += (before.empty() ? "" : ", ") + frame.ui.lesson_label(id);
  if (!before.empty()) add(frame.words("gui.builds_on") + before);
  const course::Progress& progress = frame.learner.progress();
  if (const auto won = progress.challenges.find(entry.id); won != progress.challenges.end() && won->second > 0)
    add(frame.say("gui.won_in", {std::to_string(won->second)}));
  const auto found = progress.lessons.find(entry.id);
  if (found == progress.lessons.end()) return text;
  const course::LessonProgress& lesson = found->second;
  if (lesson.finished) {
    add(course::date_of(*lesson.finished));
    const course::LessonMark mark = course::mark_in(lesson, entry.keys);
    add(frame.say(shown.completion == course::Completion::kPassed ? "gui.lesson_passed" : "gui.lesson_viewed",
                  {std::to_string(mark.right), std::to_string(mark.questions)}));
  } else if (const int32_t step = course::step_to_continue(progress, entry.id, entry.keys); step > 0) {
    add(i18n::tr(frame.ui.language, "path.at_step", step));
  }
  return text;
}

ContentsRow entry_row(const Frame& frame, const CourseEntry& entry, const std::string& section) {
  const ProgressMark mark = mark_of(frame, entry);
  return {.id = "course/" + entry.id,
          .section = section,
          .label = frame.ui.lesson_label(entry.id).substr(0, entry.id.find('@')),  // See course::progress_key().
          .title = entry.title.in(frame.ui.chinese()),
          .tooltip = entry_tooltip(frame, entry, mark),
          .commands = {cmd::Open{entry.file}},
          .mark = mark,
          .current = frame.view.page == Page::kNone &&
                     frame.learner.key_of(frame.document.id(), frame.document.file()) == entry.id,
          .optional = entry.optional};
}

/// The sections of the text that is being read, since its own list of contents scrolls away.
void add_heading_rows(const Frame& frame, const course::Chapter& chapter, std::vector<ContentsRow>& rows) {
  const ReadingState& reading = frame.view.reading;
  const auto place = reading.blocks.find(chapter.id);  // There is none while the text is folded.
  if (frame.view.page != Page::kChapter || reading.chapter != chapter.id || place == reading.blocks.end()) return;
  size_t current = rows.size() - 1;
  size_t number = 0;
  for (const size_t heading : course::contents_of(chapter, frame.ui.chinese())) {
    if (std::cmp_less_equal(heading, place->second)) {
      rows[current].current = false;
      current = rows.size();
    }
    rows.push_back({.kind = ContentsRow::Kind::kHeading,
                    .id = "heading/" + std::to_string(++number),
                    .section = chapter.id,
                    .title = chapter.blocks(frame.ui.chinese())[heading].text(),
                    .commands = {open_chapter(chapter.id + "#" + std::to_string(heading))},
                    .current = current == rows.size()});
  }
}

void add_chapter_rows(const Frame& frame, const course::Chapter& chapter, std::vector<ContentsRow>& rows) {
  rows.push_back({.kind = ContentsRow::Kind::kSection,
                  .id = "chapter/" + chapter.id,
                  .section = chapter.id,
                  .label = std::to_string(chapter.number),
                  .title = chapter.title.in(frame.ui.chinese()),
                  .commands = {open_overview(chapter.id)},
                  .mark = mark_of(frame, chapter),
                  .current = frame.view.shows_chapter() && frame.view.reading.chapter == chapter.id});
  add_heading_rows(frame, chapter, rows);
  std::string list;
  for (const std::string& id : chapter.members) {
    const auto entry = std::find_if(frame.course.begin(), frame.course.end(), [&](const CourseEntry& one) {
      return one.id == id && one.group != course::kOwnGroup;
    });
    if (entry == frame.course.end()) continue;
    ContentsRow& added = rows.emplace_back(entry_row(frame, *entry, chapter.id));
    std::string caption = added.optional ? frame.words("path.optional") : "";
    if (entry->number.empty()) caption = course::group_title(entry->group).in(frame.ui.chinese());
    if (std::exchange(list, caption) != caption) added.caption = caption;
    const bool ends_core = chapter.core_lessons > 0 && id == chapter.lessons[chapter.core_lessons - 1];
    if (!ends_core) continue;
    const course::ExerciseStage* stage = course::exercise_stage_of(chapter.id);
    if (stage != nullptr) rows.push_back(exercise_row(frame, *stage));
    rows.push_back(checkpoint_row(frame, chapter));
  }
}

void add_group_rows(const Frame& frame, const std::string& group, std::vector<ContentsRow>& rows) {
  bool first = true;
  for (const CourseEntry& entry : frame.course) {
    if (entry.group != group) continue;
    if (group != course::kOwnGroup && course::find_chapter(frame.shelf.chapters, entry.id) != nullptr) continue;
    if (std::exchange(first, false)) {
      rows.push_back({.kind = ContentsRow::Kind::kSection,
                      .id = "group/" + group,
                      .section = group,
                      .title = course::group_title(group).in(frame.ui.chinese()),
                      .glyph = scene::Glyph::kPencil});
    }
    rows.push_back(entry_row(frame, entry, group));
  }
}

ContentsRow page_row(const Frame& frame, const PageSpec& spec) {
  const std::string key = frame.key_of(cmd::ShowPage{spec.page});
  return {.kind = ContentsRow::Kind::kPage,
          .id = "page/" + std::to_string(static_cast<int>(spec.page)),
          .title = frame.words(spec.name),
          .tooltip = frame.words(spec.about) + (key.empty() ? "" : "  " + key),
          .commands = {cmd::ShowPage{spec.page}},
          .current = frame.view.page == spec.page,
          .glyph = spec.glyph};
}

void add_course_rows(const Frame& frame, std::vector<ContentsRow>& rows) {
  add_group_rows(frame, course::kOwnGroup, rows);
  for (const course::Chapter& chapter : frame.shelf.chapters) {
    if (!chapter.is_quick_path()) add_chapter_rows(frame, chapter, rows);
  }
  std::set<std::string> groups = {course::kOwnGroup};
  for (const CourseEntry& entry : frame.course) {
    if (groups.insert(entry.group).second) add_group_rows(frame, entry.group, rows);
  }
}

}  // namespace

std::vector<ContentsRow> contents_rows(const Frame& frame) {
  // Teach has no other pages, so its sidebar leads to the course.
  const Area area = area_of(frame.view.page) == Area::kInterview ? Area::kInterview : Area::kCourse;
  std::vector<ContentsRow> rows;
  if (area == Area::kCourse) add_course_rows(frame, rows);
  for (const PageSpec& spec : all_pages()) {
    if (!spec.glyph || spec.area != area) continue;
    const bool follows_chapters = !rows.empty() && rows.back().kind != ContentsRow::Kind::kPage;
    rows.push_back(page_row(frame, spec));
    if (follows_chapters) rows.back().caption = frame.words("gui.sidebar_more");
  }
  rows.push_back(up_next_row(frame));
  return rows;
}

}  // namespace lockstep::gui
