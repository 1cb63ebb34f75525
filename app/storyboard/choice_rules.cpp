#include "storyboard/choice_rules.h"

#include <algorithm>
#include <set>
#include <utility>

#include "i18n/messages.h"
#include "storyboard/harm_words.h"
#include "storyboard/outcome_harms.h"

namespace lockstep::storyboard {
namespace {

scenario::Place turn_in_file(const AtStep& place) {
  return course::step_in_file(*place.lesson, course::index_of(place.lesson->beats, place.current.step->id)).at("turn");
}

/// Whether the lesson's own run, up to `end`, passes a later question or reveals an open one other than the pick's.
bool passes_question(const Board& board, size_t stop, int64_t end) {
  const course::ScriptStep& here = board.step(stop);
  return std::any_of(board.script().steps.begin(), board.script().steps.end(), [&](const course::ScriptStep& step) {
    if (step.run != here.run || !step.answer) return false;
    if (step.place.step > here.place.step) return end > step.at;
    const bool is_own = &step == &here && board.turn(stop)->kind == script::TurnKind::kPick;
    return !is_own && step.answer->at > here.at && step.answer->at <= end;
  });
}

/// Whether these steps come right after the stop, only narrate, and are not the end of the lesson.
bool can_be_passed_over(const Board& board, size_t stop, const std::vector<std::string>& ids) {
  const course::Script& script = board.script();
  size_t next = script.stops[stop].step;
  for (const std::string& id : ids) {
    if (++next >= script.steps.size()) return false;
    const course::Beat& step = script.steps[next].beat;
    if (step.id != id || step.predict || turn_of(step) != nullptr) return false;
  }
  return ids.empty() || next + 1 < script.steps.size() || !script.comparison.empty();
}

/// Empty if the option keeps the rules.
std::string fault_of_option(const Board& board, size_t stop, size_t option) {
  const script::Turn& turn = *board.turn(stop);
  const script::Choice& choice = turn.choices[option];
  const course::ScriptStep& step = board.step(stop);
  if (turn.kind == script::TurnKind::kPick && choice.is_own() && step.right != option)
    return i18n::diagnostic("error.choice.wrong_pick");
  for (const script::ChoiceOutcome& outcome : choice.outcomes) {
    if (!can_be_passed_over(board, stop, outcome.covers)) return i18n::diagnostic("error.choice.covers");
  }
  const auto branch = script::play_choice(board.run(stop).header().scenario, step.at, choice);
  if (!branch) return i18n::diagnostic("error.picture.turn", branch.problems().front().message);
  if (choice.explanation) return "";
  if (choice.outcomes.empty()) return i18n::diagnostic("error.choice.no_outcomes");
  if (!branch.value().outcome) return i18n::diagnostic("error.choice.none_holds", choice.span_us / kMillisecond);
  if (choice.is_own() && passes_question(board, stop, branch.value().end()))
    return i18n::diagnostic("error.choice.too_late");
  return "";
}

std::string called_safe(const i18n::Text& label, const trace::Trace& run, const trace::Harm& harm) {
  const i18n::Text caption = {harm_caption(run, harm, i18n::Language::kZh),
                              harm_caption(run, harm, i18n::Language::kEn)};
  return i18n::diagnostic("error.choice.called_safe", label, caption, name_of(harm.kind));
}

std::vector<scenario::Problem> safe_option_problems(const Board& board, size_t stop, const AtStep& place) {
  const std::vector<script::Choice>& choices = board.turn(stop)->choices;
  std::vector<scenario::Problem> problems;
  for (size_t option = 0; option < choices.size(); ++option) {
    if (choices[option].outcomes.empty()) continue;
    const auto played = script::play_choice(board.run(stop).header().scenario, board.step(stop).at, choices[option]);
    if (!played) continue;  // check_choices() reports this, and a missing outcome.
    const script::Branch& branch = played.value();
    if (!branch.outcome) continue;
    for (const trace::Harm& harm : undeclared_harms(branch))
      problems.push_back(option_in_file(place, option).problem(called_safe(branch.outcome->label, branch.run, harm)));
  }
  return problems;
}

/// Every setting of the sliders, or an even sample if there are too many.
std::vector<std::vector<size_t>> slider_settings(const script::Vary& vary) {
  constexpr size_t kSettingsMax = 400;
  size_t total = 1;
  for (const script::Slider& slider : vary.sliders) total *= slider.positions();
  const size_t count = std::min(total, kSettingsMax);
  std::vector<std::vector<size_t>> settings(count);
  for (size_t sample = 0; sample < count; ++sample) {
    size_t rest = sample * (total - 1) / std::max<size_t>(1, count - 1);
    for (const script::Slider& slider : vary.sliders) {
      settings[sample].push_back(rest % slider.positions());
      rest /= slider.positions();
    }
  }
  return settings;
}

std::vector<scenario::Problem> safe_slider_problems(const script::Vary& vary, const scenario::Place& outcomes) {
  if (vary.outcomes.empty()) return {};
  const script::Experiment experiment(vary);
  std::set<std::pair<size_t, trace::HarmKind>> reported;  // by outcome
  std::vector<scenario::Problem> problems;
  for (const std::vector<size_t>& setting : slider_settings(vary)) {
    const script::Trial trial = experiment.trial_at(setting);
    if (!trial.outcome) continue;
    const size_t outcome = *trial.outcome;
    for (const trace::Harm& harm : undeclared_harms(vary, outcome, trial.harms)) {
      if (!reported.emplace(outcome, harm.kind).second) continue;
      problems.push_back(
          outcomes.at(outcome).problem(called_safe(vary.outcomes[outcome].label, trial.runs.front(), harm)));
    }
  }
  return problems;
}

}  // namespace

scenario::Place option_in_file(const AtStep& place, size_t option) {
  return turn_in_file(place)
      .at(turn_of(*place.current.step)->kind == script::TurnKind::kAct ? "act" : "pick")
      .at(option);
}

std::vector<scenario::Problem> check_choices(const Board& board, size_t stop) {
  const AtStep place = place_of(board.lesson(), board.script(), stop);
  const script::Turn& turn = *board.turn(stop);
  if (!turn.has_outcomes()) return {};
  std::vector<scenario::Problem> problems;
  for (size_t option = 0; option < turn.choices.size(); ++option) {
    if (std::string fault = fault_of_option(board, stop, option); !fault.empty())
      problems.push_back(option_in_file(place, option).problem(std::move(fault)));
  }
  return problems;
}

std::vector<scenario::Problem> check_safe_outcomes(const Board& board, size_t stop) {
  const AtStep place = place_of(board.lesson(), board.script(), stop);
  const script::Turn& turn = *board.turn(stop);
  if (turn.kind != script::TurnKind::kVary) return safe_option_problems(board, stop, place);
  return safe_slider_problems(turn.vary, turn_in_file(place).at("vary").at("outcomes"));
}

}  // namespace lockstep::storyboard
