#include "gui/model/titles.h"

#include "course/study/quick_path.h"
#include "gui/model/panel.h"
#include "i18n/messages.h"

namespace lockstep::gui {

std::string page_title(const View& view, const std::vector<course::Chapter>& chapters) {
  const course::Chapter* chapter =
      view.shows_chapter() ? course::find_chapter(chapters, view.reading.chapter) : nullptr;
  if (chapter == nullptr) return std::string(i18n::message(view.language, name_of(view.page)));
  const std::string& title = chapter->title.in(view.chinese());
  return chapter->is_quick_path() ? title : i18n::tr(view.language, "gui.chapter_title", chapter->number, title);
}

std::string label_on_path(const Frame& frame, const std::string& lesson) {
  const course::QuickPath path = course::quick_path_of(frame.shelf.chapters, frame.learner.progress());
  const size_t index = course::index_of(path.lessons, lesson);
  return index < path.lessons.size() ? std::to_string(index + 1) : frame.ui.lesson_label(lesson);
}

bool follows_quick_path(const Frame& frame) {
  const bool is_own_study = !frame.view.presenter.on() && !frame.learner.has_study_plan();
  return is_own_study && course::quick_path_of(frame.shelf.chapters, frame.learner.progress()).following;
}

std::string chapter_return_label(const Frame& frame) {
  if (frame.view.page == Page::kChapter) return frame.words("gui.back_to_overview");
  const course::Chapter* chapter = course::find_chapter(frame.shelf.chapters, frame.view.reading.chapter);
  return frame.words(chapter != nullptr && chapter->is_quick_path() ? "gui.back_to_path" : "gui.back_to_chapter");
}

std::string document_label(const Frame& frame) {
  const std::string& lesson = frame.learner.key_of(frame.document.id(), frame.document.file());
  const bool is_numbered = frame.ui.numbers != nullptr && !frame.ui.numbers->of(lesson).empty();
  if (is_numbered && follows_quick_path(frame)) return label_on_path(frame, lesson);
  return document_label(frame.document, frame.learner, frame.ui.numbers);
}

std::string document_label(const Document& document, const Learner& learner, const course::LessonNumbers* numbers) {
  const std::string number = numbers == nullptr ? "" : numbers->of(learner.key_of(document.id(), document.file()));
  return number.empty() ? document.id() : number;
}

}  // namespace lockstep::gui
