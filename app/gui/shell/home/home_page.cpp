// The page that the window starts on.
#include <algorithm>
#include <cmath>
#include <string>
#include <utility>
#include <vector>

#include "gui/model/commands/display.h"
#include "gui/model/commands/navigation.h"
#include "gui/model/commands/path_commands.h"
#include "gui/model/commands/sandbox_commands.h"
#include "gui/model/commands/study.h"
#include "gui/model/panel.h"
#include "gui/shell/home/chapter_line.h"
#include "gui/shell/home/homework_reminder.h"
#include "gui/shell/home/next_step.h"
#include "gui/study/chapters/chapter_navigation.h"
#include "gui/study/page/chapter_cards.h"
#include "gui/study/page/hero.h"
#include "gui/study/path/path_preview.h"
#include "gui/study/path/path_view.h"
#include "gui/teaching/lecture/resume.h"
#include "gui/widgets/controls.h"
#include "gui/widgets/flow.h"
#include "gui/widgets/keycap.h"
#include "gui/widgets/page_keys.h"
#include "gui/widgets/painter.h"
#include "platform/host.h"

namespace lockstep::gui {
namespace {

/// Welcomes a new learner, and shows any other the next step. Enter runs the main action.
class HomePage final : public TabContent {
 public:
  void draw(const Frame& frame) override {
    const Ui& ui = frame.ui;
    page::Links links(frame, walk_);
    scroll_with_page_keys(ui, frame.presses);
    const course::QuickPath path = course::quick_path_of(frame.shelf.chapters, frame.learner.progress());
    const bool has_goal = frame.learner.has_study_plan();
    const bool welcomes = path.next() != nullptr && path.suggested && !has_goal;
    home::draw_homework_reminder(frame, links);
    draw_lecture_reminder(frame, links);
    const page::Hero hero = welcomes ? welcome(frame, path) : home::next_step(frame, path, links, pictures_);
    draw_hero(ui, hero, links);
    std::vector<Link> areas = area_tiles(frame);
    if (welcomes) {
      if (frame.view.is_starting) return;  // The picture would push the rest down.
      areas.insert(areas.begin(), course_tile(frame, "home/continue", cmd::Continue{}));
      links.tiles(areas);
      gap(ui, page::kSectionEm);
      line_.draw(frame, path, links, pictures_);
      heading(ui, frame.word("home.practice"));
      gap(ui, page::kSpacingEm / 2);
    } else {
      line_.draw(frame, path, links, pictures_);
      heading(ui, frame.word("home.elsewhere"));
      gap(ui, page::kSpacingEm / 2);
      links.tiles(course_tiles(frame, path));
      links.tiles(areas);
    }
    links.tiles(page::practice_tiles(frame, "home/"));
    if (const i18n::Key note = platform::host().needs_desktop; !note.empty())
      paragraph(ui, frame.word(note), kSmallDim);
    // The Enter that ends the day's last lesson also reaches this page's first frame.
    const bool has_opened = last_drawn_frame_ + 1 != ImGui::GetFrameCount();
    last_drawn_frame_ = ImGui::GetFrameCount();
    const bool ignores_enter = has_opened && has_goal;
    if (!links.has_run() && !ignores_enter && was_pressed(frame.presses, "enter")) links.run(hero.action);
  }

 private:
  using Link = page::Link;
  using Glyph = scene::Glyph;

  static void draw_lecture_reminder(const Frame& frame, page::Links& links) {
    const std::vector<lecture::UnfinishedLecture>& lectures = frame.model<UnfinishedLectures>().all;
    if (lectures.empty()) return;
    const Link resume = {
        "home/lecture", resume_label(frame, lectures.front()), "", {cmd::ResumeLecture{lectures.front().name}}};
    gap(frame.ui, page::kSpacingEm);
    links.text_links({&resume, 1}, ImGui::GetContentRegionAvail().x);
  }

  /// A new learner is offered the 30-minute path, and a picture from it to play.
  static page::Hero welcome(const Frame& frame, const course::QuickPath& path) {
    constexpr float kPictureShare = 0.58F;
    constexpr float kTopEm = 3.5F;
    const bool has_played = !frame.view.is_starting && frame.model<PathPreview*>()->has_ended();
    const std::string offer = path.chapter->title.in(frame.ui.language) + "  ·  " + path_status(frame, path);
    page::Hero hero = {.title = frame.words("gui.welcome"),
                       .action = {"home/start",
                                  frame.words(has_played ? "home.play.offer" : "home.start"),
                                  offer,
                                  {cmd::OpenPathLesson{path.next()->id}}},
                       .picture = [&frame](scene::Rect column) { return draw_preview(frame, column); },
                       .top_em = kTopEm,
                       .picture_share = kPictureShare};
    // On a phone, the picture needs the room.
    if (!frame.ui.on_phone()) hero.text = frame.words(has_played ? "home.play.result" : "home.play.situation");
    hero.about = {"home/quick-path", offer, "", {open_overview(path.chapter->id)}};
    for (const trace::Language language : {trace::Language::kZh, trace::Language::kEn}) {
      Link link = {language == trace::Language::kZh ? "home/zh" : "home/en", i18n::tr(language, "home.language_name")};
      if (language != frame.ui.language) link.commands = {cmd::ToggleLanguage{}};
      hero.other_actions.push_back(link);
    }
    return hero;
  }

  /// Returns its height.
  static float draw_preview(const Frame& frame, scene::Rect column) {
    if (frame.view.is_starting) return 0;
    const Ui& ui = frame.ui;
    const scene::Scene& picture = frame.model<PathPreview*>()->scene(frame, column.w);
    if (picture.shapes.empty()) return 0;
    column.h = picture.size.h;
    ui.fill(column, {scene::Role::kBackground}, ui.em(page::kCornerEm));
    ui.outline(column, scene::Role::kLine, ui.em(page::kCornerEm));
    paint(ui, picture, {column.x, column.y});
    if (ui.items.listening()) ui.items.add({.id = "home/picture", .rect = visible_part(column)});
    draw_play_button(frame, picture, {column.x, column.y});
    return column.h;
  }

  /// Makes the picture's button work, and adds its key. There is none while the run plays.
  static void draw_play_button(const Frame& frame, const scene::Scene& picture, scene::Point at) {
    const Ui& ui = frame.ui;
    const scene::Region* control = scene::find_region(picture, "turn/1");
    if (control == nullptr) return;
    const scene::Rect box = {at.x + control->rect.x, at.y + control->rect.y, control->rect.w, control->rect.h};
    const float inset = std::min(0.0F, std::floor((box.h - ui.touch_px) / 2));  // A negative one grows it for a finger.
    const Touched touched = touch(ui, {.id = frame.model<PathPreview*>()->has_ended() ? "home/replay" : "home/pause",
                                       .rect = box.inset(inset),
                                       .text = scene::text_in(picture, control->id)});
    if (touched.hovered) ui.fill(box, {.role = scene::Role::kText, .opacity = 0.2F}, ui.em(0.45F));
    draw_keycap(ui, "P", {box.right() + ui.em(0.4F), box.y, ui.em(2), box.h});
    if (touched.clicked || was_pressed(frame.presses, "p")) frame.ask(cmd::PlayPreview{});
  }

  static Link course_tile(const Frame& frame, const char* id, const AnyCommand& command) {
    int32_t lessons = 0;
    int32_t minutes = 0;
    for (const CourseEntry& entry : frame.course) {
      if (entry.number.empty() || entry.optional) continue;
      ++lessons;
      minutes += entry.minutes;
    }
    const int32_t half_hours = (minutes + 15) / 30;
    const std::string hours = std::to_string(half_hours / 2) + (half_hours % 2 == 0 ? "" : ".5");
    const std::string length = i18n::tr(frame.ui.language, "home.core_length", lessons, hours);
    return {id, frame.words("home.full_course"), length, {command}, Glyph::kBook};
  }

  /// The two ways through the course, whichever the learner is on.
  static std::vector<Link> course_tiles(const Frame& frame, const course::QuickPath& path) {
    const course::Chapter* chapter = home::current_chapter(frame);
    if (chapter == nullptr) return {};
    const AnyCommand open = path.following ? AnyCommand(cmd::LeavePath{}) : open_overview(chapter->id);
    std::vector<Link> tiles = {course_tile(frame, "home/full-course", open)};
    if (path.chapter == nullptr) return tiles;
    tiles.push_back({"home/quick-path",
                     path.chapter->title.in(frame.ui.language),
                     path_status(frame, path),
                     {open_overview(path.chapter->id)},
                     Glyph::kRoad,
                     mark_of(frame, *path.chapter)});
    return tiles;
  }

  static std::vector<Link> area_tiles(const Frame& frame) {
    std::string interview = frame.words("home.interview");
    if (frame.learner.has_study_plan() || frame.learner.progress().interview.day == frame.learner.today()) {
      interview = frame.words("home.interview_planned");
    } else if (const size_t due = frame.learner.cards_today().cards.size(); due > 0) {
      interview = i18n::tr(frame.ui.language, "gui.cards_today", due);
    }
    return {{"home/sandbox",
             frame.words("sandbox.title"),
             frame.words("home.sandbox"),
             {cmd::OpenSandbox{}},
             Glyph::kFlask},
            {"home/interview",
             frame.words("area.interview"),
             interview,
             {cmd::ShowPage{Page::kInterview}},
             Glyph::kComments},
            {"home/teach",
             frame.words("teach.title"),
             frame.words("home.teach"),
             {cmd::ShowPage{Page::kTeach}},
             Glyph::kScreen}};
  }

  home::ChapterLine line_;
  page::LessonPictures pictures_;
  Walk walk_;
  int last_drawn_frame_ = -1;
};

}  // namespace

std::unique_ptr<TabContent> home_page() { return std::make_unique<HomePage>(); }

}  // namespace lockstep::gui
