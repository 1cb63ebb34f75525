#include "gui/player/stop/exits.h"

#include "gui/model/chapter_links.h"
#include "gui/model/commands/navigation.h"
#include "gui/model/commands/review_commands.h"
#include "gui/model/lesson_position.h"
#include "gui/model/titles.h"
#include "gui/player/homework.h"
#include "gui/player/places.h"

namespace lockstep::stop {
namespace {

/// A lesson's last question often comes before its fix. Beside the answer's outcome, even a phone says so.
Block finished_homework_note(const gui::Frame& frame) {
  const course::Segment* next = frame.document.has_steps() ? gui::next_segment(frame.document) : nullptr;
  if (next == nullptr) return note(frame.words("homework.bar.finished"), true);
  const bool shows_result = screen::shown_stop(frame.document, frame.view).outcome.has_value();
  return note(frame.say("homework.bar.goes_on", {next->title.in(frame.ui.language)}), /*is_optional=*/!shows_result);
}

}  // namespace

std::vector<Control> exits_of_run(const gui::Frame& frame) {
  std::vector<Control> exits;
  const auto add = [&](const char* id, const std::string& text, const gui::AnyCommand& command) {
    exits.push_back(asks(frame, {.id = id, .text = text, .icon = gui::Icon::kFold, .on = true}, command));
  };
  const auto add_page = [&](const char* id, gui::Page page) {
    add(id, frame.say("gui.back_to_page", {frame.word(gui::name_of(page))}), gui::cmd::ShowPage{page});
  };
  if (gui::does_homework(*frame.models))
    add("homework/return", frame.words("homework.return"), gui::cmd::ShowHomework{});
  if (frame.view.shown.page != gui::Page::kNone) add_page("page/back", frame.view.shown.page);
  if (gui::is_review(frame.document)) add_page("review/back", frame.model<gui::ReviewState>().origin);
  if (const course::Chapter* chapter = gui::linking_chapter(frame.view, frame.document, frame.shelf)) {
    add("chapter/back", gui::chapter_return_label(frame),
        chapter->is_quick_path() ? gui::open_overview(chapter->id) : gui::open_chapter(chapter->id));
  }
  return exits;
}

scene::Rect draw_exit(const gui::Frame& frame, std::string_view id, scene::Rect rect) {
  const float margin = frame.ui.em(0.5F);
  const scene::Rect place = {rect.x + margin, rect.y + margin, rect.w - 2 * margin, frame.ui.row_height()};
  for (const Control& exit : exits_of_run(frame)) {
    if (exit.spec.id != id) continue;
    if (gui::button(frame.ui, exit.spec, place)) exit.run();
    return {rect.x, place.bottom(), rect.w, rect.bottom() - place.bottom()};
  }
  return rect;
}

Block homework_note(const gui::Frame& frame) {
  const auto& homework = frame.model<gui::Homework>();
  if (!homework.on_stage || homework.checkpoints.contains(*homework.on_stage)) return note("");
  if (!homework.save_problem.empty()) return note(frame.words("homework.bar.not_saved"), false, scene::Role::kWarn);
  if (homework.is_finished(*homework.on_stage)) return finished_homework_note(frame);
  const bool is_challenge = frame.document.attempt() != nullptr;
  if (!is_challenge && !gui::counts_as_homework(frame.document))
    return note(frame.words("homework.bar.not_counted"), false, scene::Role::kWarn);
  if (!homework.read_problem.empty()) return note(frame.words("homework.bar.not_read"), false, scene::Role::kWarn);
  return is_challenge ? note(frame.words("homework.bar.challenge")) : note(frame.words("homework.bar.lesson"), true);
}

}  // namespace lockstep::stop
