#include "gui/shell/run_content.h"

#include "course/assessment/checkpoint_lesson.h"
#include "gui/model/titles.h"
#include "gui/player/homework.h"
#include "gui/player/places.h"
#include "gui/player/stop/exits.h"
#include "gui/sandbox/free_play/free_content.h"
#include "gui/study/path/next_titles.h"
#include "gui/teaching/classroom/class_content.h"

namespace lockstep::stop {
namespace {

/// A stop does not know the learner, so its last button only says "Up next".
void name_what_is_next(const gui::Frame& frame, Control& button) {
  const auto& next = frame.model<gui::UpNext>();
  if (button.spec.text != frame.word("gui.go_on") || gui::does_homework(*frame.models)) return;
  if (is_beyond_today(next, frame.learner)) return;  // It leads to the home page.
  const std::string title = up_next_title(frame, next);
  if (!title.empty()) button.spec.text = frame.say("checkpoint.up_next", {title});
}

}  // namespace

Content content_of_run(const gui::Frame& frame) {
  Content content = content_of({});
  if (frame.view.screen.subject == screen::Subject::kComparison) {
    content = comparison_content(frame);
  } else if (frame.view.shows_class()) {
    content = class_content(frame);
  } else if (frame.view.screen.picture == screen::Picture::kFree) {
    content = free_content(frame);
  } else if (frame.document.has_steps()) {
    content = lesson_content(frame, screen::shown_stop(frame.document, frame.view));
  } else if (frame.document.attempt() != nullptr) {
    content = challenge_content(frame);
  }
  if (frame.view.presenter.on()) return content;
  if (!frame.document.file().starts_with(course::kCheckpointScheme)) content.label = gui::document_label(frame);
  if (content.next) name_what_is_next(frame, *content.next);
  const std::vector<Control> exits = exits_of_run(frame);
  content.exits.insert(content.exits.begin(), exits.begin(), exits.end());
  content.text.insert(content.text.begin(),
                      {.markdown = frame.view.shown.text.in(frame.ui.language), .bar = scene::Role::kAccent});
  if (!frame.view.shown.text.in(frame.ui.language).empty())
    content.text.insert(content.text.begin(), note(frame.words("gui.shown_for"), /*is_optional=*/true));
  content.text.push_back(homework_note(frame));
  return content;
}

}  // namespace lockstep::stop
