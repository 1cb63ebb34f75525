#include "storyboard/choices.h"

#include "course/lesson/route.h"
#include "course/review/review_questions.h"
#include "i18n/messages.h"
#include "scene/motion/key_events.h"
#include "storyboard/harm_words.h"
#include "storyboard/kinds.h"
#include "storyboard/outcome_harms.h"
#include "storyboard/shown.h"
#include "storyboard/stills.h"
#include "trace/summary/summary.h"

#include <algorithm>

namespace lockstep::storyboard {
namespace {

bool is_simulated(const AtStep& place) { return place.run->header().source == trace::Source::kSimulated; }

const script::Choice& tried_choice(const AtStep& place) { return played_turn(place)->choices[place.tried->option]; }

/// For an option whose author gave no outcome that holds.
script::ChoiceOutcome automatic_outcome(const script::Branch& branch, TimeUs span_us) {
  const auto waiters = [&](i18n::Language language) {
    return motion::waiters_caption(branch.run, {.pointers = {"/clients"}}, span_us, language);
  };
  script::ChoiceOutcome outcome = {.when = {},
                                   .label = i18n::both("choice.nothing_found"),
                                   .text = {waiters(i18n::Language::kZh), waiters(i18n::Language::kEn)}};
  const trace::Summary summary = trace::summarize(branch.run);
  for (const auto& [path, lock] : summary.locks) {
    for (const trace::Holding& holding : lock.holdings) {
      if (!holding.period.to_us) outcome.label = i18n::both("choice.holder", holding.client);
    }
  }
  return outcome;
}

/// The run decides: the harm replaces the outcome's headline, and the benefit in its picture.
void overrule(script::ChoiceOutcome& outcome, const trace::Trace& run, const trace::Harm& harm) {
  using i18n::Language;
  outcome.harms = true;
  outcome.label = {harm_sentence(run, harm, Language::kZh), harm_sentence(run, harm, Language::kEn)};
  if (!outcome.picture) return;
  script::Direction picture = *outcome.picture;
  picture.benefit = {};
  picture.damage = {explain(run, harm, Language::kZh).headline, explain(run, harm, Language::kEn).headline};
  outcome.picture = std::make_shared<const script::Direction>(std::move(picture));
}

/// nullopt for an act, and while the answer is not known. A pick's own option is always the right one.
std::optional<bool> is_right_pick(const AtStep& place) {
  const script::Turn& turn = *played_turn(place);
  const std::optional<size_t> right = place.current.quiz.right ? place.current.quiz.right : turn.own_option();
  if (turn.kind != script::TurnKind::kPick || !right) return std::nullopt;
  return *right == place.tried->option;
}

/// The mark of the learner's own pick, whichever option is shown. The outcome gives the reason.
std::optional<Outcome> pick_verdict(const AtStep& place, i18n::Language language) {
  const course::Quiz& quiz = place.current.quiz;
  const std::optional<course::Prediction>& question = place.current.step->predict;
  if (played_turn(place)->kind != script::TurnKind::kPick || !question || !quiz.chosen || !quiz.right)
    return std::nullopt;
  Outcome verdict = {verdict_on(with_answer(*question, quiz, language), quiz.given(), language)};
  const bool is_right = verdict.judgment == Judgment::kRight;
  if (is_right) verdict.answer.clear();
  verdict.why.clear();
  if (place.tried->option != *quiz.chosen)
    verdict.lead = i18n::tr(language, is_right ? i18n::Key("turn.first_correct") : i18n::Key("turn.first_wrong"));
  verdict.given.clear();  // Its option has a tag.
  return verdict;
}

/// The mark of an action, where the task was to break something or to find a fix. An outcome that is neither safe nor
/// harmful says nothing about a fix.
std::optional<Outcome> act_verdict(const AtStep& place, const Consequence& consequence, i18n::Language language) {
  const script::Turn& turn = *played_turn(place);
  if (turn.seeks_harm) {
    if (consequence.is_mistake) return Outcome{{Judgment::kWrong, i18n::tr(language, "turn.no_harm")}};
    return Outcome{{Judgment::kRight, i18n::tr(language, "turn.harm")}};
  }
  if (consequence.is_mistake) return Outcome{{Judgment::kWrong, i18n::tr(language, "turn.no_fix")}};
  if (consequence.tone != Tone::kGood || !turn.seeks_fix) return std::nullopt;
  return Outcome{{Judgment::kRight, i18n::tr(language, "turn.fix")}};
}

Consequence consequence_at(const AtStep& place, i18n::Language language) {
  const script::Branch& branch = place.tried->branch;
  const script::Choice& choice = tried_choice(place);
  Consequence result;
  if (const std::optional<script::ChoiceOutcome>& outcome = branch.outcome) {
    result = {outcome->label.in(language), outcome->text.in(language)};
    if (outcome->picture && !outcome->picture->benefit.in(language).empty()) result.tone = Tone::kGood;
    if (outcome->harms) result.tone = Tone::kHarmful;
  }
  if (const std::optional<bool> is_right = is_right_pick(place)) {
    // The color never contradicts the mark.
    if (result.tone == (*is_right ? Tone::kHarmful : Tone::kGood)) result.tone = Tone::kNeutral;
    const bool happens = branch.outcome && branch.outcome->happens;
    if (!*is_right && result.tone == Tone::kNeutral && !happens)
      result.note = i18n::tr(language, "choice.does_not_happen");
  }
  const script::Turn& turn = *played_turn(place);
  result.is_mistake = result.tone == Tone::kHarmful ? turn.seeks_fix : turn.seeks_harm;
  if (!is_simulated(place)) result.note = i18n::tr(language, "choice.simulated");
  if (choice.explanation) result.note = i18n::tr(language, "choice.not_played");
  return result;
}

/// Fills in the run's values once, since a stop is described in every frame.
script::ChoiceOutcome worded_outcome(const script::Branch& branch, const script::Choice& choice) {
  script::ChoiceOutcome outcome = branch.outcome ? *branch.outcome : automatic_outcome(branch, choice.span_us);
  if (branch.outcome) {
    outcome.label = course::with_values(outcome.label, branch.run, branch.end());
    outcome.text = course::with_values(outcome.text, branch.run, branch.end());
  }
  const std::vector<trace::Harm> harms = undeclared_harms(branch);
  if (!harms.empty()) overrule(outcome, branch.run, harms.front());
  return outcome;
}

StopPicture outcome_still(const AtStep& place, i18n::Language language) {
  const script::Branch& branch = place.tried->branch;
  const views::VisibleItems shown = outcome_shown(place, language);
  StopPicture still = still_of(branch.run, branch.end(), shown, outcome_motion(place, shown, language).caption());
  // The picture keeps its branch alive.
  still.draw = [owner = place.tried, draw = std::move(still.draw)](const views::Look& look) { return draw(look); };
  return still;
}

/// An act's options are listed beside the picture if it has no buttons for them, or if no question needs that place.
bool lists_actions(const script::Turn& act, const Stop& stop) {
  const bool has_buttons = !act.choices.front().on.empty();
  return !has_buttons || (act.has_outcomes() && !stop.question);
}

void mark_tried(const AtStep& place, const Reader& reader, std::vector<Option>& options) {
  const bool is_pick = played_turn(place)->kind == script::TurnKind::kPick;
  const std::optional<size_t> own = is_pick ? place.current.quiz.chosen : place.tried->option;
  for (Option& option : options) {
    const bool is_shown = option.index == place.tried->option;
    option.state = is_shown ? OptionState::kChosen : OptionState::kPlain;
    if (reader.audience != Audience::kLearner) continue;
    if (!is_shown) option.tag = i18n::tr(reader.language, "choice.try");
    if (option.index == own)
      option.tag = i18n::tr(reader.language, is_shown ? i18n::Key("choice.yours") : i18n::Key("choice.first"));
  }
}

}  // namespace

bool has_right_action(const script::Turn& turn) { return turn.seeks_harm || turn.seeks_fix; }

const script::Turn* played_turn(const AtStep& place) {
  const script::Turn* turn = place.narrates && place.segment ? turn_of(*place.current.step) : nullptr;
  return turn != nullptr && turn->has_outcomes() && is_directed(*place.lesson) ? turn : nullptr;
}

scenario::Result<AtStep> with_option(AtStep place, size_t option) {
  const size_t segment = place.segment.value_or(0);
  const scenario::Scenario& played = course::scenario_of(*place.lesson, place.lesson->route.segments[segment].variant);
  int64_t position = place.at;
  if (!is_simulated(place)) {
    const course::Script simulated = course::compile_segment(std::make_shared<const course::Lesson>(*place.lesson),
                                                             segment, play::play_to_end(played));
    if (simulated.problem) return *simulated.problem;
    position = simulated.steps[place.current.index].at;
  }
  const script::Choice& choice = played_turn(place)->choices[option];
  scenario::Result<script::Branch> branch = script::play_choice(played, position, choice);
  if (!branch) return branch.problems();
  branch.value().outcome = worded_outcome(branch.value(), choice);
  place.tried =
      std::make_shared<const PlayedOption>(PlayedOption{place.current.step->id, option, std::move(branch.value())});
  return place;
}

std::vector<AtStep> with_each_option(const AtStep& place) {
  std::vector<AtStep> places;
  const script::Turn* turn = played_turn(place);
  for (size_t option = 0; turn != nullptr && option < turn->choices.size(); ++option) {
    if (!turn->choices[option].has_outcome()) continue;
    if (auto tried = with_option(place, option)) places.push_back(std::move(tried.value()));
  }
  return places;
}

bool plays_fixes(const course::Lesson& lesson) {
  if (!lesson.review || !is_directed(lesson)) return false;
  const script::Turn* turn = turn_of(lesson.route.segments[course::kListingSegment + 1].steps.front());
  const auto is_fix = [](const script::Choice& choice) { return choice.patched || choice.explanation; };
  return turn != nullptr && turn->choices.size() == lesson.review->fixes.size() &&
         std::all_of(turn->choices.begin(), turn->choices.end(), is_fix);
}

views::VisibleItems outcome_shown(const AtStep& place, i18n::Language language) {
  const script::Branch& branch = place.tried->branch;
  const script::Direction* own = branch.outcome ? branch.outcome->picture.get() : nullptr;
  // Not a copy, because shown_in() finds an outcome's step by the address of its picture.
  const script::Direction of_step = place.current.step->direction.value_or(script::Direction());
  views::VisibleItems shown = shown_in(branch.run.header().scenario, *place.lesson, place.segment.value_or(0),
                                       own != nullptr ? *own : of_step, language);
  shown.spares_data =
      branch.run.last().counters.writes_accepted == branch.run.snapshot(branch.from).counters.writes_accepted;
  if (own == nullptr) shown.hide_results();
  if (is_right_pick(place) == false) shown.benefit.clear();
  return shown;
}

motion::Motion outcome_motion(const AtStep& place, const views::VisibleItems& shown, i18n::Language language) {
  const script::Branch& branch = place.tried->branch;
  return motion::direct(branch.run, branch.from, branch.end(), shown, language);
}

std::string option_label(const AtStep& place, i18n::Language language) {
  const std::optional<course::Prediction>& question = place.current.step->predict;
  const bool is_pick = played_turn(place)->kind == script::TurnKind::kPick;
  if (question && is_pick) return question->options[place.tried->option].text.in(language);
  return tried_choice(place).label.in(language);
}

void add_choices(const AtStep& place, const Reader& reader, Stop& stop) {
  const script::Turn* turn = place.tried ? played_turn(place) : stop.turn;
  if (turn == nullptr || reader.audience == Audience::kSpeaker) return;
  const bool is_act = turn->kind == script::TurnKind::kAct;
  if (is_act && place.tried) stop.question.reset();
  if (is_act && lists_actions(*turn, stop)) {
    for (const script::Choice& choice : turn->choices)
      stop.actions.push_back({stop.actions.size(), choice.label.in(reader.language)});
  }
  if (!place.tried) return;
  mark_tried(place, reader, stop.question ? stop.question->options : stop.actions);
  if (stop.question) stop.question->hint.clear();
  stop.headline.clear();
  stop.text.clear();
  stop.summary.clear();
  if (tried_choice(place).patched) stop.run_title.clear();
  const Consequence consequence = consequence_at(place, reader.language);
  stop.outcome.reset();
  if (reader.audience == Audience::kLearner)
    stop.outcome = is_act ? act_verdict(place, consequence, reader.language) : pick_verdict(place, reader.language);
  stop.consequence = consequence;
  stop.figures = {{[place, language = reader.language] { return outcome_still(place, language); }}};
}

}  // namespace lockstep::storyboard
