#include "gui/study/chapters/chapter_navigation.h"

#include <algorithm>

#include "gui/model/commands/display.h"
#include "gui/model/commands/lesson.h"
#include "gui/model/commands/navigation.h"
#include "gui/model/commands/path_commands.h"
#include "gui/model/commands/route_commands.h"
#include "gui/player/stop/exits.h"
#include "i18n/messages.h"
#include "platform/browser.h"

namespace lockstep::gui {

const course::Chapter* select_chapter(const Frame& frame) {
  const auto& chapters = frame.shelf.chapters;
  if (chapters.empty()) return nullptr;
  ReadingState reading = frame.view.reading;
  const Sought& sought = frame.view.sought;
  std::string id = reading.document == frame.document.id() ? reading.chapter : frame.document.id();
  if (sought.fresh) id = sought.id.substr(0, sought.id.find('#'));
  const course::Chapter* chapter = course::find_chapter(chapters, id);
  if (chapter == nullptr) chapter = &chapters.front();
  if (reading.chapter != chapter->id || reading.document != frame.document.id()) reading.followed_link = false;
  reading.chapter = chapter->id;
  reading.document = frame.document.id();
  reading.visited.insert(chapter->id);
  frame.change([reading](View& next) { next.reading = reading; });
  return chapter;
}

void follow_link(const Frame& frame, const course::Chapter& chapter, const std::string& target) {
  using Kind = course::ChapterLink::Kind;
  const course::ChapterLink link = course::parse_chapter_link(target).value();  // validated when loaded
  const auto open_page = [&](Page page) { frame.ask(cmd::ShowPage{page, link.id}); };
  const auto notify = [&](i18n::Key message, const std::string& value, bool is_success = false) {
    frame.ask(cmd::ShowNotice{frame.say(message, {value}), is_success});
  };
  switch (link.kind) {
    case Kind::kLesson:
    case Kind::kChallenge: {
      const CourseEntry* entry = frame.find_entry(link.id);
      if (entry == nullptr) return notify("gui.broken_link", target);
      const bool to_moment = link.names_step() || !link.variant.empty();
      if (chapter.is_quick_path() && !to_moment &&
          std::count(chapter.lessons.begin(), chapter.lessons.end(), link.id) > 0)
        return frame.ask(cmd::OpenPathLesson{link.id});
      frame.change([id = link.id](View& next) {
        next.reading.document = id;
        next.reading.followed_link = true;
      });
      frame.ask(cmd::Open{entry->file});
      if (link.step > 0) return frame.ask(cmd::GoToStep{link.variant, link.step - 1});
      if (to_moment) frame.ask(cmd::GoToNamedStep{link.variant, link.at});
      return;
    }
    case Kind::kDrill:
      if (course::index_of(frame.shelf.drills, link.id) == frame.shelf.drills.size()) break;
      return open_page(Page::kDrills);
    case Kind::kReview:
      if (course::index_of(frame.shelf.reviews, link.id) == frame.shelf.reviews.size()) break;
      return open_page(Page::kReviews);
    case Kind::kCard:
      if (course::find_card(frame.shelf.topics, link.id) == nullptr) break;
      return open_page(Page::kInterview);
    case Kind::kChapter:
      if (course::find_chapter(frame.shelf.chapters, link.id) == nullptr) break;
      if (link.file.ends_with(".zh.md") != frame.ui.chinese()) frame.ask(cmd::ToggleLanguage{});
      return open_page(Page::kChapter);
    case Kind::kExample: return open_page(Page::kExample);
    case Kind::kOther: {
      const std::string address = target.contains("://") ? target : chapter.path_of(link);
      ImGui::SetClipboardText(address.c_str());
      return notify(platform::open_in_browser(address) ? "gui.link_opened" : "gui.link_copied", address,
                    /*is_success=*/true);
    }
  }
  notify("gui.broken_link", target);
}

const course::Chapter* path_to_return_to(const View& view, const Document& document, const course::Shelf& shelf) {
  const course::Chapter* origin = linking_chapter(view, document, shelf);
  const bool has_ended = document.at_lesson_end() && view.page == Page::kNone;
  return origin != nullptr && origin->is_quick_path() && has_ended ? origin : nullptr;
}

scene::Rect draw_chapter_return(const Frame& frame, scene::Rect rect) {
  return stop::draw_exit(frame, "chapter/back", rect);
}

}  // namespace lockstep::gui
