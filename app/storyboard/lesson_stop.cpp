// Describes the steps of a lesson, and its comparison.
#include <algorithm>
#include <memory>

#include "course/assessment/checkpoint_lesson.h"
#include "course/catalog/lesson_numbers.h"
#include "course/lesson/route.h"
#include "course/review/review_questions.h"
#include "i18n/messages.h"
#include "scene/motion/motion.h"
#include "storyboard/choices.h"
#include "storyboard/kinds.h"
#include "storyboard/shown.h"
#include "storyboard/stills.h"

namespace lockstep::storyboard {
namespace {

std::optional<Question> question_of(const StepQuestion& asked, const Reader& reader, bool reveals) {
  const std::optional<course::Prediction>& prediction = asked.step->predict;
  if (!prediction) return std::nullopt;
  const asking::Question known = with_answer(*prediction, reveals ? asked.quiz : course::Quiz(), reader.language);
  const Question in_file = shown_question(known, asked.quiz.given(), reader.language);
  Question question = {.ask = in_file.ask, .is_open = !asked.quiz.answer, .step = asked.index};
  for (const size_t option : course::option_order(*prediction, reader.seed))
    question.options.push_back(in_file.options[option]);
  if (reader.audience == Audience::kLearner && asked.quiz.answer && !asked.quiz.chosen)
    question.hint = i18n::tr(reader.language, "route.already_shown");
  return question;
}

Outcome outcome_of(const StepQuestion& asked, const Reader& reader) {
  const std::optional<course::Prediction>& prediction = asked.step->predict;
  if (!prediction) return {};
  const course::Quiz& quiz = asked.quiz;
  Outcome outcome = {verdict_on(with_answer(*prediction, quiz, reader.language), quiz.given(), reader.language),
                     question_of(asked, reader, true).value_or(Question())};
  if (!quiz.answer) return outcome;
  const script::Turn* turn = turn_of(*asked.step);
  outcome.was_played = turn != nullptr && turn->kind == script::TurnKind::kPick && quiz.chosen &&
                       turn->choices[*quiz.chosen].has_outcome();
  outcome.known_at = quiz.answer->at;
  outcome.decided_by = quiz.answer->event.value_or(quiz.answer->at);
  return outcome;
}

/// The step's turn, unless it is over or the run has been moved away from it.
const script::Turn* open_turn_at(const AtStep& place) {
  const script::Turn* turn = place.narrates && !place.has_moved ? turn_of(*place.current.step) : nullptr;
  const bool predicts = turn != nullptr && turn->kind == script::TurnKind::kPick && !turn->has_outcomes();
  return predicts && place.current.quiz.answer ? nullptr : turn;
}

/// nullptr unless the step's open turn has sliders.
const script::Vary* open_sliders_at(const AtStep& place) {
  const script::Turn* turn = open_turn_at(place);
  return turn != nullptr && turn->kind == script::TurnKind::kVary ? &turn->vary : nullptr;
}

StopPicture directed_still(const AtStep& place, const Reader& reader, const script::Direction& direction,
                           const script::Turn* offered) {
  views::VisibleItems shown = shown_of(*place.lesson, place.segment.value_or(0), direction, reader.language);
  if (const script::Vary* vary = open_sliders_at(place)) {
    const auto experiment = std::make_shared<const script::Experiment>(*vary);
    return {shown, [experiment, shown, most = count_max(*experiment)](const views::Look& look) {
              return experiment_picture(*experiment, most, shown, look);
            }};
  }
  if (offered != nullptr) {
    // Once the answer is known, any option can be tried, and a wrong choice must not stand out.
    const course::Quiz& quiz = place.current.quiz;
    shown.controls = controls_of(*offered, quiz.answer ? std::nullopt : quiz.chosen, reader.language);
    const std::optional<course::Prediction>& prediction = place.current.step->predict;
    if (prediction && !shown.controls.empty() && offered->kind == script::TurnKind::kPick)
      shown.control_order = course::option_order(*prediction, reader.seed);
  }
  if (place.has_moved || (!place.narrates && place.pictured == nullptr)) shown.hide_results();
  // What a client did last could read as what it should do next.
  if (offered != nullptr && offered->kind == script::TurnKind::kPick && offered->has_outcomes())
    return still_of(*place.run, place.at, shown);
  return still_of(*place.run, place.at, shown,
                  motion::direct(*place.run, place.from, place.at, shown, reader.language).caption());
}

/// A sandbox run's headline is worded like a caption, so the two can be the same.
StopPicture undirected_still(const AtStep& place, const Reader& reader, const course::Beat& step) {
  StopPicture still = automatic_still(*place.run, place.at, reader.language, nullptr, step);
  if (still.caption != step.headline.in(reader.language)) return still;
  return still_of(*place.run, place.at, std::move(still.shown));
}

Figure figure_at(const AtStep& place, const Reader& reader, const script::Turn* offered) {
  const course::Beat* step = place.pictured != nullptr ? place.pictured : place.current.step;
  const std::optional<script::Direction>& direction = step->direction;
  Figure figure;
  if (direction && place.segment && is_directed(*place.lesson)) {
    figure.still = [=, directed = &*direction] { return directed_still(place, reader, *directed, offered); };
    figure.vary = open_sliders_at(place);
  } else {
    figure.still = [=] { return undirected_still(place, reader, *step); };
  }
  return figure;
}

Listing listing_at(const AtStep& place, const course::Review& review, const Reader& reader) {
  const auto is_revealed = [&](size_t question) {
    if (!place.judged || place.judged->index != question) return place.current.index > question;
    return reader.audience != Audience::kClass || place.part != Part::kQuestion;
  };
  if (review.has_bug() && is_revealed(course::kFixQuestion)) return {course::listing_lines(review, review.right_fix)};
  Listing listing = {course::listing_lines(review)};
  const bool is_found = is_revealed(course::kLineQuestion);
  for (const size_t line : is_found ? review.faulty_lines : review.suspects)
    listing.marks[line] = is_found ? LineMark::kBug : LineMark::kSelected;
  return listing;
}

void name_suspects(const course::Review& review, i18n::Language language, Question& question) {
  for (Option& option : question.options) {
    if (question.step == course::kLineQuestion && option.index < review.suspects.size())
      option.brief = i18n::tr(language, "review.line", review.suspects[option.index]);
  }
}

/// A later run is often named after the option that solves such a step.
bool asks_for_solution(const course::Beat& step) {
  const script::Turn* turn = turn_of(step);
  if (turn == nullptr || !turn->has_outcomes()) return false;
  return turn->kind == script::TurnKind::kPick || !turn->own_option() || has_right_action(*turn);
}

/// The run of `here` has the steps that the others leave of `total`, because an altered run may lack some.
std::vector<ProgressSegment> progress_segments(const course::Lesson& lesson, course::RoutePosition here, size_t total,
                                               i18n::Language language) {
  const std::vector<course::Segment>& runs = lesson.route.segments;
  std::vector<ProgressSegment> segments;
  bool awaits_solution = false;
  for (size_t run = 0; run < runs.size(); ++run) {
    const std::vector<course::Beat>& steps = runs[run].steps;
    segments.push_back({runs.size() > 1 ? runs[run].title.in(language) : "", steps.size(), awaits_solution});
    if (run < here.segment) continue;
    const size_t passed = run == here.segment ? std::min(here.step, steps.size()) : 0;
    awaits_solution = awaits_solution || lesson.review ||
                      std::any_of(steps.begin() + static_cast<ptrdiff_t>(passed), steps.end(), asks_for_solution);
  }
  if (!lesson.route.compare.empty()) segments.push_back({i18n::tr(language, "route.comparison"), 1});
  size_t others = 0;
  for (size_t index = 0; index < segments.size(); ++index) others += index == here.segment ? 0 : segments[index].steps;
  segments[here.segment].steps = total - std::min(others, total);
  return segments;
}

/// A checkpoint's question is not shown as a lesson, and a variant is a run of its own.
std::vector<ProgressSegment> progress_segments(const AtStep& place, i18n::Language language) {
  if (course::parse_question_address(place.lesson->file)) return {};
  if (!place.segment) return {{"", place.total}};
  return progress_segments(*place.lesson, {*place.segment, place.current.index}, place.total, language);
}

/// Says where the stop is in its lesson, and what follows.
Stop located_stop(const AtStep& place, i18n::Language language) {
  const course::Lesson& lesson = *place.lesson;
  const std::vector<course::Segment>& segments = lesson.route.segments;
  Stop stop = {.id = place.narrates || !place.judged ? place.current.step->id : place.judged->step->id + "-result",
               .title = lesson.title.in(language),
               .number = place.number,
               .total = place.total,
               .position = i18n::tr(language, "gui.beat", place.number, place.total),
               .is_first = place.starts_run && place.segment.value_or(0) == 0};
  if (const auto question = course::parse_question_address(lesson.file)) {
    stop.number = question->index + 1;
    stop.total = course::kQuestionsPerCheckpoint;
    stop.position = i18n::tr(language, "course.checkpoint.position", stop.number, stop.total);
    // The first step has the scenario, and then the question as its last paragraph.
    const std::string& asked = lesson.beats.front().text.in(language);
    if (place.current.index > 0) stop.situation = asked.substr(0, asked.rfind("\n\n"));
  }
  if (place.segment && segments.size() > 1)
    stop.run_title =
        i18n::tr(language, "route.run", *place.segment + 1, segments.size(), segments[*place.segment].title);
  if (!place.ends_run) {
    stop.onward = i18n::tr(language, "gui.next");
  } else if (place.segment && *place.segment + 1 < segments.size()) {
    stop.onward = segments[*place.segment + 1].action.in(language);
  } else if (place.segment && !lesson.route.compare.empty()) {
    stop.onward = i18n::tr(language, "route.compare");
  } else {
    stop.onward = i18n::tr(language, "gui.go_on");
    stop.is_last = true;
  }
  return stop;
}

void add_narration(const AtStep& place, const Reader& reader, Stop& stop) {
  const course::Beat& step = *place.current.step;
  stop.text = step.text.in(reader.language);
  if (reader.has_teacher || reader.audience == Audience::kLearner) stop.headline = step.headline.in(reader.language);
  if (reader.has_teacher) {
    // The narration stands in for a missing headline, and for a question's missing premise.
    const std::string& premise = step.premise.in(reader.language);
    if (!premise.empty() || (!stop.headline.empty() && !step.predict)) stop.text = premise;
  }
  stop.question = question_of(place.current, reader, reader.audience == Audience::kLearner);
  if (reader.audience == Audience::kPaper || !place.offers_turn || !place.segment) return;
  stop.turn = is_directed(*place.lesson) ? open_turn_at(place) : nullptr;
  if (stop.turn != nullptr)
    stop.prompt = i18n::tr(reader.language, "turn.yours") + stop.turn->prompt.in(reader.language);
}

/// The two sides stop at different moments of their runs, so a small difference between them means nothing.
void add_measures(const AtComparison& place, i18n::Language language, Stop& stop) {
  const auto& [upper, lower] = place.sides;
  if (upper.measures == nullptr || lower.measures == nullptr) return;
  const std::array tables = measure_tables({*upper.measures, *lower.measures}, language);
  for (size_t side = 0; side < tables.size(); ++side)
    stop.figures[side].measures = tables[side].shortened(tables[side].rows_with(Contrast::kStriking));
}

void add_slide(const AtStep& place, const Reader& reader, Stop& stop) {
  stop.run_title.clear();
  if (place.part == Part::kSummary) {
    stop.summary = place.lesson->summary.in(reader.language);
  } else if (place.part == Part::kText || !place.judged) {
    const size_t segment = place.segment.value_or(0);
    if (place.starts_run)
      stop.run_title = segment == 0 ? stop.title : place.lesson->route.segments[segment].title.in(reader.language);
    add_narration(place, reader, stop);
    if (stop.headline.empty()) std::swap(stop.headline, stop.run_title);
  } else {
    stop.question = question_of(*place.judged, reader, place.part == Part::kAnswer);
    if (place.part == Part::kAnswer) stop.remark = outcome_of(*place.judged, reader).why;
  }
}

/// A class does not follow the course, so the numbers of its other lessons mean nothing there.
void remove_lesson_references(Stop& stop) {
  const course::LessonNumbers& numbers = course::built_in_numbers();
  for (std::string* text : {&stop.text, &stop.remark, &stop.summary}) *text = numbers.without_references(*text);
  if (stop.consequence) stop.consequence->text = numbers.without_references(stop.consequence->text);
  for (Figure& figure : stop.figures) figure.conclusion = numbers.without_references(figure.conclusion);
}

void add_speaker_notes(const AtStep& place, const Reader& reader, Stop& stop) {
  stop.text = place.current.step->text.in(reader.language);
  stop.summary = place.lesson->summary.in(reader.language);
  const bool revisits = place.part == Part::kQuestion || place.part == Part::kAnswer;
  const StepQuestion& asked = revisits && place.judged ? *place.judged : place.current;
  const std::optional<course::Prediction>& prediction = asked.step->predict;
  if (!prediction) return;
  stop.outcome = outcome_of(asked, reader);
  stop.outcome->why = reason_of(with_answer(*prediction, asked.quiz, reader.language), reader.language);
}

}  // namespace

Stop stop_at(const AtStep& place, const Reader& reader) {
  Stop stop = located_stop(place, reader.language);
  if (reader.audience == Audience::kClass) {
    add_slide(place, reader, stop);
  } else if (reader.audience == Audience::kSpeaker) {
    add_speaker_notes(place, reader, stop);
  } else {
    if (reader.audience == Audience::kLearner) stop.segments = progress_segments(place, reader.language);
    if (place.judged) stop.outcome = outcome_of(*place.judged, reader);
    if (stop.outcome && place.follows_steps) stop.outcome->note = i18n::tr(reader.language, "turn.steps_between");
    if (place.narrates) add_narration(place, reader, stop);
    if (stop.is_last) stop.summary = course::recap_of(*place.lesson, reader.language);
    for (const StepQuestion& asked : place.earlier) stop.earlier.push_back(outcome_of(asked, reader));
  }
  const std::optional<course::Review>& review = place.lesson->review;
  if (review && place.segment == course::kListingSegment) {
    stop.listing = listing_at(place, *review, reader);
    if (stop.question) name_suspects(*review, reader.language, *stop.question);
  } else {
    stop.figures.push_back(figure_at(place, reader, stop.turn));
    add_choices(place, reader, stop);
  }
  if (reader.audience == Audience::kClass) remove_lesson_references(stop);
  return stop;
}

Stop stop_at(const AtComparison& place, const Reader& reader) {
  const course::Lesson& lesson = *place.lesson;
  const i18n::Language language = reader.language;
  Stop stop = {.id = std::string(course::kComparisonId),
               .title = lesson.title.in(language),
               .number = place.total,
               .total = place.total,
               .position = i18n::tr(language, "gui.beat", place.total, place.total),
               .summary = lesson.summary.in(language),
               .onward = lesson.review ? i18n::tr(language, "review.back") : i18n::tr(language, "gui.go_on"),
               .is_last = true};
  if (reader.audience == Audience::kLearner)
    stop.segments = progress_segments(lesson, {lesson.route.segments.size(), 0}, place.total, language);
  for (const AtComparison::Side& side : place.sides) {
    const course::ComparedRun& compared = lesson.route.compare[stop.figures.size()];
    const auto still = [&lesson, &compared, side, language] {
      if (!is_directed(lesson)) return automatic_still(*side.run, side.at, language);
      return still_of(*side.run, side.at, shown_of(lesson, compared, language));
    };
    std::string title = lesson.route.segments[compared.segment].title.in(language);
    if (place.sides[0].is_live || place.sides[1].is_live)
      title += "  ·  " + (side.is_live ? i18n::tr(language, "free.real") : i18n::tr(language, "gui.simulated"));
    stop.figures.push_back({still, title, course::with_values(compared.text, *side.run, side.at).in(language)});
  }
  add_measures(place, language, stop);
  if (reader.audience == Audience::kClass) remove_lesson_references(stop);
  return stop;
}

}  // namespace lockstep::storyboard
