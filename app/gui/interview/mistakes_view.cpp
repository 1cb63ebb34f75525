#include "gui/interview/mistakes_view.h"

#include "course/lesson/prose.h"
#include "course/lesson/reading.h"
#include "gui/study/page/card.h"
#include "gui/widgets/controls.h"
#include "gui/widgets/flow.h"

namespace lockstep::gui {
namespace {

course::Text read_round_question(const std::string& file, const std::string& step_id) {
  const scenario::Result<course::Lesson> lesson = course::load_lesson(file);
  if (!lesson) return {};
  for (const course::Segment& segment : lesson.value().route.segments) {
    const size_t step = course::index_of(segment.steps, step_id);
    if (step < segment.steps.size()) return course::round_question(segment.steps[step]);
  }
  return {};
}

}  // namespace

std::string MistakesView::question_text(const Frame& frame, const std::string& round) {
  const size_t slash = round.find('/');
  const CourseEntry* lesson = frame.find_entry(round.substr(0, slash));
  if (lesson == nullptr) return {};
  if (!questions_.contains(round)) questions_[round] = read_round_question(lesson->file, round.substr(slash + 1));
  return frame.ui.lesson_label(lesson->id) + "  " + course::plain_text(questions_.at(round).in(frame.ui.chinese()));
}

std::optional<course::PlanEntry> MistakesView::draw(const Frame& frame) {
  const auto mistakes = course::walkthrough_mistakes(frame.learner.progress(), frame.shelf.topics);
  if (mistakes.empty()) return std::nullopt;
  const Ui& ui = frame.ui;
  heading(ui, frame.word("recap.sheet.walkthrough_mistakes"));
  paragraph(ui, frame.word("plan.mistakes_note"), kDimText);
  const page::Card card(ui);
  std::optional<course::PlanEntry> chosen;
  for (const course::WalkthroughMistake& mistake : mistakes) {
    for (const std::string& round : mistake.rounds) paragraph(ui, question_text(frame, round), kBodyText);
    const std::string ask = course::plain_text(mistake.card->ask.in(ui.chinese()));
    const RowSpec spec = {.id = "plan/mistake/" + mistake.card->id,
                          .text = frame.say("plan.mistake_card", {ask}),
                          .tooltip = ask,
                          .style = {.ink = {.role = scene::Role::kAccent}}};
    if (row(ui, spec)) chosen = {.kind = course::PlanEntry::Kind::kCards, .cards = {mistake.card->id}};
  }
  return chosen;
}

}  // namespace lockstep::gui
