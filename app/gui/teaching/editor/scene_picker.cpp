#include "gui/teaching/editor/scene_picker.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <filesystem>
#include <utility>

#include "base/paths.h"
#include "course/assessment/checkpoint.h"
#include "course/assessment/homework_link.h"
#include "course/lecture/plan_edits.h"
#include "course/lesson/reading.h"
#include "gui/sandbox/scenario_files.h"
#include "gui/study/page/links.h"
#include "gui/widgets/flow.h"
#include "gui/widgets/glyph.h"

namespace lockstep::editor {
namespace {

/// A card with a picture at its left, which the caller draws into the returned area.
scene::Rect draw_offer_card(const gui::Ui& ui, const std::string& title, scene::Rect box, float picture_em) {
  page::draw_card(ui, box, /*is_next=*/false);
  const float padding = ui.em(0.4F);
  const scene::Rect picture = {box.x + padding, box.y + padding, ui.em(picture_em), box.h - 2 * padding};
  const float left = picture.right() + ui.em(page::kPaddingEm);
  scene::Rect line = {left, 0, box.right() - padding - left, ui.em(page::kLineEm)};
  std::vector<std::string> lines = wrap_lines(ui, title, gui::kBodyText, line.w);
  constexpr size_t kLinesMax = 2;
  if (lines.size() > kLinesMax) lines = {lines[0], lines[1] + " " + lines[2]};  // The last one is cut.
  line.y = std::round(box.center().y - line.h * static_cast<float>(lines.size()) / 2);
  draw_text_lines(ui, lines, line, gui::kBodyText);
  return picture;
}

bool is_offer_taken(const Editing& editing, const std::string& id, const std::string& title, scene::Rect box) {
  const gui::Ui& ui = editing.ui;
  const gui::Touched touched = touch(ui, {.id = "editor/add/" + id, .rect = box, .text = title});
  ui.highlight(box, false, touched.hovered, ui.em(page::kCornerEm));
  const bool is_taken = editing.walk.step(ui, touched.clicked);
  page::go_below(ui, box, 0.35F);
  return is_taken;
}

void offer_with_glyph(const Editing& editing, const std::string& id, const std::string& title, scene::Glyph glyph,
                      const gui::AnyCommand& command) {
  const gui::Ui& ui = editing.ui;
  const scene::Rect box = gui::cursor_row(ui.em(3));
  draw_glyph(ui, glyph, draw_offer_card(ui, title, box, 1.8F), scene::Role::kAccent);
  if (is_offer_taken(editing, id, title, box)) editing.frame.ask(command);
}

/// `name` is how a plan refers to it.
void offer_lesson(const Editing& editing, page::LessonPictures& pictures, const gui::CourseEntry& lesson,
                  const std::string& name) {
  const gui::Ui& ui = editing.ui;
  const std::string title = (lesson.number.empty() ? "" : lesson.number + "  ") + lesson.title.in(ui.language);
  const scene::Rect box = gui::cursor_row(ui.em(3.6F));
  if (gui::visible_part(box).h > 0)
    pictures.draw_thumbnail(editing.frame, lesson.file, draw_offer_card(ui, title, box, 5));
  if (is_offer_taken(editing, lesson.id, title, box)) editing.frame.ask(gui::cmd::AddPlanEntry{{{"lesson", name}}});
}

void offer_lessons(const Editing& editing, page::LessonPictures& pictures) {
  const gui::Frame& frame = editing.frame;
  for (const course::Chapter& chapter : frame.shelf.chapters) {
    if (chapter.is_quick_path()) continue;
    paragraph(editing.ui, chapter.title.in(editing.ui.language), gui::kHeadingText);
    for (const std::string& id : chapter.lessons) {
      const gui::CourseEntry* lesson = frame.find_entry(id);
      if (lesson != nullptr) offer_lesson(editing, pictures, *lesson, id);
    }
    gap(editing.ui, page::kSpacingEm);
  }
  bool has_heading = false;
  for (const gui::CourseEntry& lesson : frame.course) {
    if (lesson.group != course::kOwnGroup) continue;
    if (!std::exchange(has_heading, true))
      paragraph(editing.ui, course::group_title(lesson.group).in(editing.ui.language), gui::kHeadingText);
    offer_lesson(editing, pictures, lesson, lesson.file);
  }
}

}  // namespace

ScenePicker::ScenePicker()
    : checkpoints_(course::checkpoint_chapters()), assignments_(assessment::built_in_assignments()) {
  if (const auto files = course::lesson_files(gui::own_scenarios_folder())) runs_ = files.value();
}

void ScenePicker::draw_head(const Editing& editing) {
  struct Tab {
    Source source;
    const char* id;
    i18n::Key label;
  };
  static constexpr auto kTabs = std::to_array<Tab>({{Source::kLessons, "editor/lessons", "editor.lessons"},
                                                    {Source::kCheckpoints, "editor/checkpoints", "editor.checkpoints"},
                                                    {Source::kRuns, "editor/runs", "editor.runs"},
                                                    {Source::kHomework, "editor/homework", "homework.title"}});
  paragraph(editing.ui, editing.frame.word("editor.choose_scene"), gui::kTitleText);
  gap(editing.ui, 0.2F);
  {
    gui::ButtonRow row(editing.ui, editing.frame.presses);
    for (const Tab& tab : kTabs) {
      if (editing.button(row, {.id = tab.id, .text = editing.frame.words(tab.label), .on = source_ == tab.source}))
        source_ = tab.source;
    }
  }
  gap(editing.ui, page::kSpacingEm);
}

void ScenePicker::draw_content(const Editing& editing, page::LessonPictures& pictures) const {
  switch (source_) {
    case Source::kLessons: return offer_lessons(editing, pictures);
    case Source::kCheckpoints: return draw_checkpoints(editing);
    case Source::kRuns: return draw_runs(editing);
    case Source::kHomework: return draw_assignments(editing);
  }
}

void ScenePicker::draw_checkpoints(const Editing& editing) const {
  for (const course::Chapter& chapter : editing.frame.shelf.chapters) {
    if (std::count(checkpoints_.begin(), checkpoints_.end(), chapter.id) == 0) continue;
    const gui::cmd::AddPlanEntry add = {lecture::checkpoint_entry(editing.draft.entries(), chapter.id)};
    offer_with_glyph(editing, chapter.id, chapter.title.in(editing.ui.language), scene::Glyph::kTasks, add);
  }
}

void ScenePicker::draw_runs(const Editing& editing) const {
  paragraph(editing.ui, editing.frame.word("editor.runs_about"), gui::kDimText);
  gap(editing.ui, page::kSpacingEm);
  for (const std::string& file : runs_) {
    const std::string name = base::path_text(std::filesystem::path(file).stem());
    offer_with_glyph(editing, "run/" + name, name, scene::Glyph::kFlask, gui::cmd::AddSandboxRun{file});
  }
  const std::string other = editing.frame.words("editor.other_file");
  offer_with_glyph(editing, "other", other, scene::Glyph::kEllipsis, gui::cmd::AddSandboxRun{});
}

void ScenePicker::draw_assignments(const Editing& editing) const {
  paragraph(editing.ui, editing.frame.word("editor.homework_about"), gui::kDimText);
  gap(editing.ui, page::kSpacingEm);
  for (const assessment::StoredAssignment& one : assignments_) {
    const std::string name = base::path_text(std::filesystem::path(one.file).stem());
    const gui::cmd::AddHomeworkSlide add = {one.file};
    offer_with_glyph(editing, name, one.title.in(editing.ui.language), scene::Glyph::kPencil, add);
  }
  const std::string other = editing.frame.words("editor.other_file");
  offer_with_glyph(editing, "other", other, scene::Glyph::kEllipsis, gui::cmd::AddHomeworkSlide{});
}

}  // namespace lockstep::editor
