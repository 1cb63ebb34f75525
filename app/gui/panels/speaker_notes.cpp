#include "gui/panels/speaker_notes.h"

#include <cmath>

#include <fmt/format.h>

#include "course/lesson/quiz.h"
#include "gui/lecture/lecture_notes.h"
#include "gui/panels/presenter_bar.h"
#include "gui/route/lesson_position.h"
#include "gui/vote/vote_status.h"
#include "gui/widgets/controls.h"
#include "gui/widgets/flow.h"
#include "gui/widgets/pane.h"
#include "gui/widgets/prose_view.h"

namespace lockstep::gui {
namespace {

/// What was asked, with the answer if the run has shown it, and with its reason in any case.
void draw_question(const Frame& frame, const course::Session& session, size_t beat) {
  const Ui& ui = frame.ui;
  const course::Prediction& predict = *session.lesson().beats[beat].predict;
  const course::Quiz quiz = session.quiz(beat);
  heading(ui, frame.word("gui.predict"));
  paragraph(ui, predict.ask.in(ui.chinese()), kStrongText);
  if (quiz.right) {
    paragraph(ui, "✓ " + predict.options[*quiz.right].text.in(ui.chinese()), {.ink = {.role = scene::Role::kOk}});
  }
  gap(ui, 0.4f);
  draw_aside(ui, course::feedback(predict, quiz.right, ui.chinese()), scene::Role::kAccent);
}

void draw_next(const Frame& frame, const course::Session& session) {
  const auto& beats = session.lesson().beats;
  for (size_t beat = session.beat() + 1; beat < beats.size(); ++beat) {
    if (!is_told(session.lesson(), beats[beat], session.variant())) continue;
    heading(frame.ui, frame.word("gui.notes_next"));
    return draw_prose(frame.ui, beats[beat].text.in(frame.ui.chinese()), scene::Role::kTextDim);
  }
  if (const course::Segment* next = next_segment(frame.document)) {
    heading(frame.ui, frame.words("gui.notes_next") + "  ·  " + next->action.in(frame.ui.chinese()));
    return draw_prose(frame.ui, next->steps.front().text.in(frame.ui.chinese()), scene::Role::kTextDim);
  }
  heading(frame.ui, frame.word("gui.summary"));
  draw_prose(frame.ui, session.lesson().summary.in(frame.ui.chinese()), scene::Role::kTextDim);
}

/// Interview questions that this lesson answers are those that a hall asks, too.
void draw_what_is_asked(const Frame& frame, const std::string& lesson) {
  bool first = true;
  for (const course::Topic& topic : frame.shelf.topics) {
    for (const course::Card& card : topic.cards) {
      if (card.show.lesson != lesson) continue;
      if (first) heading(frame.ui, frame.word("gui.notes_asked"));
      first = false;
      paragraph(frame.ui, card.ask.in(frame.ui.chinese()), kStrongText);
      draw_prose(frame.ui, card.brief.in(frame.ui.chinese()), scene::Role::kTextDim);
      gap(frame.ui, 0.5f);
    }
  }
}

}  // namespace

void draw_speaker_notes(const Frame& frame, scene::Rect rect) {
  const Ui& ui = frame.ui;
  const Pane pane(ui, {.id = "speaker notes", .rect = rect});
  const Scroll scroll("speaker notes text", rect, ui.em(1.4f));
  const Presenter& presenter = frame.view.presenter;
  const course::Session* session = frame.document.session();
  const auto seconds = static_cast<int64_t>(presenter.seconds);
  const std::string clock = fmt::format("{}:{:02}", seconds / 60, seconds % 60);
  paragraph(ui, clock + "   " + (presenter.text_slide ? presented_step(frame) : frame.document.title(ui.chinese())), kTitleText);
  if (!presenter.text_slide) paragraph(ui, presented_step(frame), kDimText);
#if LOCKSTEP_WITH_CLASSROOM
  if (const std::string votes = vote_summary(frame); !votes.empty()) paragraph(ui, votes, kDimText);
#endif
  gap(ui, 0.6f);
  if (session == nullptr) return;
  draw_lecture_notes(frame);
  if (presenter.text_slide) return;
  draw_prose(ui, session->shown().text.in(ui.chinese()));
  const bool asked_before = presenter.slide() == Slide::kQuestion || presenter.slide() == Slide::kAnswer;
  if (asked_before) draw_question(frame, *session, presenter.asked());
  if (!asked_before && session->shown().predict) draw_question(frame, *session, session->beat());
  draw_next(frame, *session);
  draw_what_is_asked(frame, session->lesson().id);
}

}  // namespace lockstep::gui
