#include "gui/player/places.h"

#include "course/assessment/checkpoint_lesson.h"
#include "gui/model/lesson_position.h"
#include "storyboard/choices.h"

namespace lockstep::screen {

storyboard::Reader reader_of(const gui::View& view) {
  return {view.language, view.presenter.on() ? storyboard::Audience::kClass : storyboard::Audience::kLearner,
          view.quiz_seed(), view.presenter.on() && !view.presenter.narrates};
}

storyboard::AtStep step_place(const gui::Document& document, const gui::View& view) {
  const course::Session& session = *document.session();
  storyboard::AtStep place = storyboard::place_of(*document.lesson(), document.segment(), session, document.trace(),
                                                  document.tape().position());
  const gui::StepCounter counter = gui::step_counter(document);
  place.number = counter.number;
  place.total = counter.total;
  place.offers_turn = view.screen.picture == Picture::kDirected && view.screen.subject != Subject::kComparison &&
                      view.screen.kind != Kind::kTwoRuns && !view.presenter.blank && !view.playback.directed;
  const gui::Slide slide = view.presenter.slide();
  if (slide == gui::Slide::kSummary) place.part = storyboard::Part::kSummary;
  if (slide == gui::Slide::kQuestion || slide == gui::Slide::kAnswer) {
    place.part = slide == gui::Slide::kAnswer ? storyboard::Part::kAnswer : storyboard::Part::kQuestion;
    if (view.presenter.on() && view.presenter.asked() < session.beat())
      place.judged = storyboard::step_question(session, view.presenter.asked());
  }
  const bool shows_turn = place.offers_turn && (!view.presenter.on() || place.part == storyboard::Part::kText);
  if (view.tried && shows_turn && !place.has_moved && view.tried->step == place.current.step->id) {
    const script::Turn* turn = storyboard::played_turn(place);  // The file may have been reloaded.
    if (turn != nullptr && view.tried->option < turn->choices.size()) place.tried = view.tried;
  }
  return place;
}

std::vector<storyboard::AtStep> steps_of_run(const gui::Document& document, const gui::View& view) {
  const course::Session& session = *document.session();
  storyboard::AtStep place = step_place(document, view);
  place.part = storyboard::Part::kText;
  std::vector<storyboard::AtStep> steps;
  for (size_t step = 0; step < session.lesson().beats.size(); ++step) {
    place.current = storyboard::step_question(session, step);
    place.judged = place.current;
    place.starts_run = steps.empty();
    if (is_told(session.lesson(), *place.current.step, session.variant())) steps.push_back(place);
  }
  return steps;
}

bool has_script(const gui::Document& document, const gui::View& view) {
  if (!view.shown.id.empty() && !document.file().starts_with(course::kCheckpointScheme)) return false;
  return gui::follows_script(document) || document.attempt() != nullptr;
}

storyboard::Stop shown_stop(const gui::Document& document, const gui::View& view) {
  if (document.has_steps()) return storyboard::describe(step_place(document, view), reader_of(view));
  return storyboard::describe(
      storyboard::AtChallenge{document.attempt(), &document.trace(), document.tape().position()}, reader_of(view));
}

}  // namespace lockstep::screen
