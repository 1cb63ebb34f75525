// The controls of a challenge.
#include "gui/model/commands/challenge.h"
#include "gui/model/commands/lesson.h"
#include "gui/model/commands/study.h"
#include "gui/model/free_play.h"
#include "gui/player/homework.h"
#include "gui/player/places.h"
#include "gui/player/stop/content.h"

namespace lockstep::stop {
namespace {

/// After the last challenge, it leads to whatever is due next.
Control next_challenge_button(const gui::Frame& frame, const storyboard::Stop& stop, const char* key) {
  const size_t next = course::index_of(frame.course, frame.document.id()) + 1;
  const bool has_more = !gui::does_homework(*frame.models) && next < frame.course.size() &&
                        frame.course[next].group == frame.course[next - 1].group;
  const gui::ButtonSpec spec = {
      .id = "challenge/next", .text = has_more ? frame.words("challenge.next") : stop.onward, .primary = true};
  return asks(frame, spec, has_more ? gui::AnyCommand(gui::cmd::Open{frame.course[next].file}) : gui::cmd::Continue{},
              key);
}

}  // namespace

Content challenge_content(const gui::Frame& frame) {
  const gui::View& view = frame.view;
  const course::Attempt& attempt = *frame.document.attempt();
  const storyboard::Stop stop = screen::shown_stop(frame.document, view);
  const bool has_keys = !view.typing && !view.help && !free_play::has_menu(*frame.models) &&
                        gui::key_is_active(gui::cmd::MakeMove{}, view);
  Content content = content_of(stop, [&](Control& option, size_t index, size_t /*place*/) {
    option.spec.id = "move/" + std::to_string(index);
    option = asks(frame, option.spec, gui::cmd::MakeMove{index}, has_keys ? option.spec.key : "");
  });
  content.exhibits.front().follows_run = true;
  content.exhibits.front().heading.front().is_optional = !stop.is_first || stop.is_last;
  const auto button = [&](const char* id, i18n::Key text, bool is_enabled, const gui::AnyCommand& command) {
    return asks(frame, {.id = id, .text = frame.words(text), .enabled = is_enabled}, command);
  };
  const Control hint = button("challenge/hint", "gui.challenge_hint", !stop.is_last, gui::cmd::ShowHint{});
  content.back = button("challenge/back", "gui.challenge_back", !stop.is_first, gui::cmd::UndoMove{});
  content.next = stop.is_last ? next_challenge_button(frame, stop, has_keys ? "enter" : "") : hint;
  content.text.push_back(
      buttons({button("challenge/anew", "gui.challenge_anew", !stop.is_first, gui::cmd::RestartChallenge{}),
               button("challenge/deny", "gui.challenge_deny", !stop.is_last && !attempt.denied(),
                      gui::cmd::DeclareImpossible{})}));
  if (stop.is_last && !view.screen.shows_stop()) content.text.back().buttons.push_back(hint);
  if (view.playback.playing && frame.document.told().size() > attempt.moves().size())
    content.text.push_back(note(frame.words("challenge.playing_on"), true));
  return content;
}

}  // namespace lockstep::stop
