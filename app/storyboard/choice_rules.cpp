#include "storyboard/choice_rules.h"

#include <algorithm>

#include "i18n/messages.h"
#include "storyboard/mentions.h"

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

/// Empty if the option keeps the rules.
std::string fault_of_option(const Board& board, size_t stop, size_t option) {
  const script::Turn& turn = *board.turn(stop);
  const script::Choice& choice = turn.choices[option];
  const course::ScriptStep& step = board.step(stop);
  if (turn.kind == script::TurnKind::kPick && choice.is_own() && step.right != option)
    return i18n::diagnostic("error.choice.wrong_pick");
  const auto branch = script::play_choice(board.run(stop).header().scenario, step.at, choice);
  if (!branch) return i18n::diagnostic("error.picture.turn", branch.problems().front().message);
  if (choice.explanation) return "";
  if (choice.outcomes.empty()) return i18n::diagnostic("error.choice.no_outcomes");
  if (!branch.value().outcome) return i18n::diagnostic("error.choice.none_holds", choice.span_us / kMillisecond);
  if (choice.is_own() && passes_question(board, stop, branch.value().end()))
    return i18n::diagnostic("error.choice.too_late");
  return "";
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
  std::vector<scenario::Problem> problems;
  if (!turn.has_outcomes()) {
    const std::optional<course::Prediction>& question = place.current.step->predict;
    // A role promises that the choice is played.
    if (turn.kind == script::TurnKind::kPick && question && (assigns_role(turn.prompt) || assigns_role(question->ask)))
      problems.push_back(turn_in_file(place).problem(i18n::diagnostic("error.choice.role")));
    return problems;
  }
  for (size_t option = 0; option < turn.choices.size(); ++option) {
    if (std::string fault = fault_of_option(board, stop, option); !fault.empty())
      problems.push_back(option_in_file(place, option).problem(std::move(fault)));
  }
  return problems;
}

}  // namespace lockstep::storyboard
