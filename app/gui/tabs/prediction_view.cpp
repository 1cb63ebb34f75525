#include "gui/tabs/prediction_view.h"

#include <string>
#include <vector>

#include "course/lesson/quiz.h"
#include "gui/homework/homework.h"
#include "gui/model/commands/lesson.h"
#include "gui/model/commands/playback.h"
#include "gui/widgets/choice.h"
#include "gui/widgets/controls.h"
#include "gui/widgets/prose_view.h"
#include "trace/conditions.h"

namespace lockstep::gui {
namespace {

using scene::Role;

ChoiceLook look_of(const course::Quiz& quiz, size_t option) {
  if (quiz.answer) {
    if (quiz.right && *quiz.right == option) return ChoiceLook::kRight;
    return quiz.chosen && *quiz.chosen == option ? ChoiceLook::kWrong : ChoiceLook::kPlain;
  }
  return quiz.chosen && *quiz.chosen == option ? ChoiceLook::kChosen : ChoiceLook::kPlain;
}

void draw_answer(const Frame& frame, const course::Prediction& predict, const course::Quiz& quiz, bool explain) {
  const Ui& ui = frame.ui;
  if (!quiz.answer) {
    const bool must_answer = homework_needs_answer(*frame.models, frame.document);
    const i18n::Key hint = must_answer ? i18n::Key("homework.answer_first") : i18n::Key("gui.ask_first");
    paragraph(ui, frame.word(quiz.chosen ? i18n::Key("gui.not_yet_known") : hint), kDimText);
    return;
  }
  const bool right = quiz.chosen && quiz.right && *quiz.chosen == *quiz.right;
  const Role role = !quiz.chosen ? Role::kAccent : right ? Role::kOk : Role::kDanger;
  if (quiz.chosen) {
    paragraph(ui, frame.word(right ? "gui.right" : "gui.wrong"), {.font = scene::Font::kBold, .ink = {.role = role}});
  }
  flow(ui, {{.text = frame.words("gui.answer_is"), .style = kDimText},
            {.text = quiz.right ? predict.options[*quiz.right].text.in(ui.chinese())
                                : trace::to_text(quiz.answer->value)}});
  const int64_t event = quiz.answer->event.value_or(quiz.answer->at);
  if (event >= 0) {
    const std::string link = flow(ui, {{.text = frame.words("gui.decided_by"), .style = kDimText},
                                       {.text = "#" + std::to_string(event + 1),
                                        .style = {.ink = {.role = Role::kAccent}},
                                        .link = "lesson/decided"}});
    if (!link.empty()) frame.ask(cmd::Seek{event});
  }
  if (!explain) return;
  gap(ui, 0.4F);
  draw_aside(frame.ui, course::feedback(predict, quiz.right, ui.chinese()), role);
}

void draw_prediction(const Frame& frame, const course::Session& session) {
  const course::Beat& beat = session.shown();
  if (!beat.predict) return;
  const bool chinese = frame.ui.chinese();
  const course::Quiz quiz = session.quiz(session.beat());
  heading(frame.ui, frame.word("gui.predict"));
  paragraph(frame.ui, beat.predict->ask.in(chinese), kStrongText);
  gap(frame.ui, 0.5F);
  const std::vector<size_t> order = course::option_order(*beat.predict, frame.view.quiz_seed());
  for (size_t place = 0; place < order.size(); ++place) {
    const size_t i = order[place];
    if (choice(frame.ui, {.id = "lesson/option/" + std::to_string(i + 1),
                          .marker = std::to_string(place + 1),
                          .text = beat.predict->options[i].text.in(chinese),
                          .look = look_of(quiz, i),
                          .enabled = !quiz.answer}))
      frame.ask(cmd::Answer{place});
  }
  if (!quiz.answer || !frame.document.stops_for_verdicts()) return draw_answer(frame, *beat.predict, quiz, true);
  if (!quiz.chosen) paragraph(frame.ui, frame.word("route.already_shown"), kDimText);
}

void draw_earlier_prediction(const Frame& frame, const course::Session& session, size_t beat) {
  const course::Prediction& predict = *session.lesson().beats[beat].predict;
  const course::Quiz quiz = session.quiz(beat);
  heading(frame.ui, frame.word("gui.your_prediction"));
  paragraph(frame.ui, predict.ask.in(frame.ui.chinese()), kDimText);
  if (quiz.chosen && quiz.chosen != quiz.right)
    paragraph(frame.ui, "“" + predict.options[*quiz.chosen].text.in(frame.ui.chinese()) + "”");
  draw_answer(frame, predict, quiz, session.just_revealed(beat));
}

/// Reminds the learner of a question whose verdict is still to come.
void draw_pending_predictions(const Frame& frame, const course::Session& session) {
  for (size_t beat = 0; beat < session.beat(); ++beat) {
    if (!session.lesson().beats[beat].predict) continue;
    const course::Quiz quiz = session.quiz(beat);
    if (quiz.chosen && !quiz.answer && !session.at_last()) draw_earlier_prediction(frame, session, beat);
  }
}

/// For version 1 drive scripts, whose lessons do not stop for verdicts. Each result is explained on the next step.
/// After that, the latest stays only where there is room.
void draw_earlier_predictions(const Frame& frame, const course::Session& session) {
  std::optional<size_t> latest;
  bool room = !session.shown().predict && !(frame.view.interactive && session.at_last());
  for (size_t beat = 0; beat < session.beat(); ++beat) {
    if (!session.lesson().beats[beat].predict || !session.quiz(beat).chosen) continue;
    latest = beat;
    if (!session.just_revealed(beat)) continue;
    draw_earlier_prediction(frame, session, beat);
    room = false;
  }
  if (latest && room) draw_earlier_prediction(frame, session, *latest);
}

}  // namespace

void draw_verdict(const Frame& frame, const course::Session& session) {
  const Ui& ui = frame.ui;
  const course::Prediction& predict = *session.lesson().beats[*session.verdict()].predict;
  const course::Quiz quiz = session.quiz(*session.verdict());
  // After a seek, the stage may show the opposite of the answer.
  const int64_t decided = quiz.answer->at;
  const bool moved_on = decided >= 0 && frame.document.trace().time_at(decided) < frame.document.snapshot().time_us;
  if (moved_on && !frame.view.playback.until) {
    const FlowRun back = {
        .text = frame.words("route.show_verdict"), .style = {.ink = {.role = Role::kAccent}}, .link = "lesson/result"};
    if (!flow(ui, {back}).empty())
      frame.ask(cmd::Seek{session.narrates() ? *session.beat_at(session.beat()) : decided});
    return gap(ui, 1);
  }
  const ImVec2 at = ImGui::GetCursorScreenPos();
  paragraph(ui, predict.ask.in(ui.chinese()), kStrongText);
  if (quiz.chosen && quiz.chosen != quiz.right)
    paragraph(ui, frame.say("route.your_answer", {predict.options[*quiz.chosen].text.in(ui.chinese())}), kDimText);
  gap(ui, 0.3F);
  draw_answer(frame, predict, quiz, true);
  const scene::Rect rect = {at.x, at.y, ImGui::GetContentRegionAvail().x, ImGui::GetCursorScreenPos().y - at.y};
  if (ui.items.listening()) ui.items.add({.id = "lesson/verdict", .rect = visible_part(rect)});
  if (session.narrates()) gap(ui, 1);
}

void draw_predictions(const Frame& frame, const course::Session& session) {
  if (frame.document.stops_for_verdicts()) {
    draw_pending_predictions(frame, session);
  } else {
    draw_earlier_predictions(frame, session);
  }
  draw_prediction(frame, session);
}

}  // namespace lockstep::gui
