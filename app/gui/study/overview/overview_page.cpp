// A chapter's overview: its problem, a picture, what to do next, and its lessons.
#include <algorithm>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "gui/model/commands/checkpoint_commands.h"
#include "gui/model/commands/lesson.h"
#include "gui/model/commands/study.h"
#include "gui/study/chapters/chapter_navigation.h"
#include "gui/study/overview/abilities.h"
#include "gui/study/page/chapter_cards.h"
#include "gui/study/page/hero.h"
#include "gui/study/path/next_titles.h"
#include "gui/study/path/path_view.h"
#include "gui/study/path/up_next.h"
#include "gui/widgets/controls.h"
#include "gui/widgets/flow.h"
#include "gui/widgets/page_keys.h"

namespace lockstep::gui {
namespace {

/// Enter runs the main action, and the left and right arrows lead to the neighboring chapters.
class OverviewPage final : public TabContent {
 public:
  void draw(const Frame& frame) override {
    const course::Chapter* chapter = select_chapter(frame);
    if (chapter == nullptr) return paragraph(frame.ui, frame.word("gui.no_chapters"), kDimText);
    // The key press that opened the page also reaches its first frame.
    const bool has_opened = std::exchange(drawn_in_, ImGui::GetFrameCount()) + 1 != ImGui::GetFrameCount();
    if (frame.view.sought.fresh) {
      ImGui::SetScrollY(0);
      walk_.leave();
      frame.redraw_in(0);  // What is next depends on the chapter that is open.
    }
    page::Links links(frame, walk_);
    scroll_with_page_keys(frame.ui, frame.presses);
    const page::Hero hero = hero_of(frame, *chapter);
    draw_hero(frame.ui, hero, links);
    const bool is_path = chapter->is_quick_path();
    const page::ChapterCards cards = {frame, *chapter, links, pictures_};
    cards.draw_lessons(page::core_lessons(*chapter), is_path ? "path/" : "overview/");
    gap(frame.ui, page::kSpacingEm);
    cards.draw_tiles(is_path ? "path/" : "overview/");
    const bool ends_course = neighbor(frame, *chapter, /*forward=*/true) == nullptr;
    if (ends_course) links.tiles(page::practice_tiles(frame, "overview/"));
    draw_optional(cards);
    if (has_opened || frame.view.sought.fresh || links.has_run()) return;
    if (was_pressed(frame.presses, "enter")) links.run(hero.action);
    for (const bool forward : {false, true}) {
      const course::Chapter* other = neighbor(frame, *chapter, forward);
      if (other != nullptr && was_pressed(frame.presses, forward ? "right" : "left"))
        frame.ask(open_overview(other->id));
    }
  }

 private:
  static const course::Chapter* neighbor(const Frame& frame, const course::Chapter& chapter, bool forward) {
    const std::vector<course::Chapter>& chapters = frame.shelf.chapters;
    const size_t index = course::index_of(chapters, chapter.id);
    if (forward) return index + 1 < chapters.size() ? &chapters[index + 1] : nullptr;
    return index > 0 ? &chapters[index - 1] : nullptr;
  }

  page::Hero hero_of(const Frame& frame, const course::Chapter& chapter) {
    const Ui& ui = frame.ui;
    page::Hero hero = {.title = chapter.title.in(ui.language)};
    const std::vector<course::Block>& blocks = chapter.blocks(ui.chinese());
    if (!blocks.empty() && blocks.front().kind == course::Block::Kind::kParagraph) hero.text = blocks.front().text();
    if (chapter.is_quick_path()) {
      describe_path(frame, hero);
    } else {
      hero.label = i18n::tr(ui.language, "overview.chapter", chapter.number);
      hero.action = main_action(frame, chapter);
      hero.note = lessons_done(frame, chapter);
    }
    if (!chapter.is_quick_path() && mark_of(frame, chapter).is_finished()) {
      hero.label = i18n::tr(ui.language, "line.chapter_finished", chapter.number);
      hero.picture = [&frame, &chapter](scene::Rect column) { return draw_abilities(frame, chapter, column); };
    } else if (const CourseEntry* first = chapter.lessons.empty() ? nullptr : frame.find_entry(chapter.lessons[0])) {
      hero.picture = [this, &frame, first](scene::Rect column) {
        return pictures_.draw_problem(frame, first->file, column);
      };
    }
    return hero;
  }

  static std::string lessons_done(const Frame& frame, const course::Chapter& chapter) {
    const std::span<const std::string> lessons = page::core_lessons(chapter);
    const auto finished = std::count_if(lessons.begin(), lessons.end(), [&](const std::string& id) {
      return course::is_finished(frame.learner.progress(), id);
    });
    return i18n::tr(frame.ui.language, "path.progress", finished, lessons.size());
  }

  /// Continue, if that leads into this chapter. Otherwise the first thing that is left of it.
  static page::Link main_action(const Frame& frame, const course::Chapter& chapter) {
    const auto& next = frame.model<UpNext>();
    if (mark_of(frame, chapter).is_next) return {"chapter/start", continue_label(frame, next), "", {cmd::Continue{}}};
    const bool is_mastered = mark_of(frame, chapter).is_finished();
    for (const std::string& id : page::core_lessons(chapter)) {
      const CourseEntry* lesson = frame.find_entry(id);
      if (is_mastered || lesson == nullptr || course::last_ended(frame.learner.progress(), id)) continue;
      return {"chapter/start-here", start_lesson_text(frame, id), "", {cmd::Open{lesson->file}}};
    }
    if (!is_mastered)
      return {"chapter/checkpoint", frame.words("checkpoint.start"), "", {cmd::OpenCheckpoint{chapter.id, true}}};
    if (const course::Chapter* following = neighbor(frame, chapter, /*forward=*/true))
      return {"chapter/next", frame.words("gui.next_chapter"), "", {open_overview(following->id)}};
    return {"chapter/start", frame.words("home.continue"), continue_title(frame), {cmd::Continue{}}};
  }

  static std::string continue_label(const Frame& frame, const UpNext& next) {
    if (!next.checkpoint.empty()) return frame.words("checkpoint.start");
    if (!next.exercise.empty()) return frame.words("exercise.open_page");
    if (next.next.kind == course::Next::Kind::kLesson) return start_lesson_text(frame, next.next.id);
    return frame.words(next.chapter != nullptr ? "gui.read_chapter" : "home.continue");
  }

  /// In the picture's place. Returns its height.
  static float draw_abilities(const Frame& frame, const course::Chapter& chapter, scene::Rect column) {
    const Ui& ui = frame.ui;
    const float padding = ui.em(1);
    const float indent = ui.em(page::kLineEm);
    const float width = column.w - 2 * padding;
    const std::vector<std::string> abilities = abilities_after(frame, chapter);
    column.h = 2 * padding + ui.line_height();
    for (const std::string& ability : abilities) column.h += flow_height(ui, {{ability}}, width - indent);
    ui.fill(column, {scene::Role::kOkWash}, ui.em(page::kCornerEm));
    ui.text(frame.word("overview.abilities"), {column.x + padding, column.y + padding, width, ui.line_height()},
            strong_text(scene::Role::kOk));
    float y = column.y + padding + ui.line_height();
    for (const std::string& ability : abilities) {
      ImGui::SetCursorScreenPos({column.x + padding, y});
      paragraph(ui, ability, kBodyText, {.indent = indent, .marker = "•", .width = width});
      y = ImGui::GetCursorScreenPos().y;
    }
    return column.h;
  }

  /// The chapter's other lessons and its challenges.
  void draw_optional(const page::ChapterCards& cards) {
    const Frame& frame = cards.frame;
    const std::span<const std::string> core = page::core_lessons(cards.chapter);
    std::vector<std::string> optional;
    for (const std::string& id : cards.chapter.members) {
      if (frame.find_entry(id) != nullptr && std::find(core.begin(), core.end(), id) == core.end())
        optional.push_back(id);
    }
    if (optional.empty()) return;
    const Ui& ui = frame.ui;
    const bool is_open = unfolded_.contains(cards.chapter.id);
    const std::string title = i18n::tr(ui.language, "overview.optional", optional.size());
    const scene::Rect row = cursor_row(ui.row_height());
    const float icon = ui.em(page::kLineEm);
    draw_icon(*ImGui::GetWindowDrawList(), is_open ? Icon::kDropDown : Icon::kUnfold,
              {row.x, row.center().y - ui.em(0.4F), ui.em(0.8F), ui.em(0.8F)}, ui.color(scene::Role::kAccent));
    ui.text(title, {row.x + icon, row.y, row.w - icon, row.h}, {.ink = {scene::Role::kAccent}});
    if (cards.links.area({"overview/optional", title}, row)) {
      if (unfolded_.erase(cards.chapter.id) == 0) unfolded_.insert(cards.chapter.id);
      revealed_in_ = ImGui::GetFrameCount() + 2;
    }
    // The page knows its new height only after a frame with the cards.
    if (ImGui::GetFrameCount() < revealed_in_) frame.redraw_in(0);
    if (ImGui::GetFrameCount() == revealed_in_ - 1) ImGui::SetScrollFromPosY(row.y - ImGui::GetWindowPos().y, 0);
    page::go_below(ui, row);
    if (is_open) cards.draw_lessons(optional, "overview/");
  }

  page::LessonPictures pictures_;
  Walk walk_;
  std::set<std::string> unfolded_;  // the chapters whose optional lessons are shown
  int drawn_in_ = -1;               // the number of the last frame
  int revealed_in_ = -1;            // the frame in which the page has scrolled to the optional lessons
};

}  // namespace

std::unique_ptr<TabContent> overview_page() { return std::make_unique<OverviewPage>(); }

}  // namespace lockstep::gui
