#include "gui/teaching/presenting/next_play.h"

#include <algorithm>
#include <iterator>
#include <vector>

#include "gui/model/commands/turn_commands.h"
#include "gui/model/lesson_position.h"
#include "gui/player/places.h"
#include "gui/player/turns/turn_state.h"
#include "gui/teaching/lecture/lecture_notes.h"

namespace lockstep::gui {
namespace {

/// The option with the most votes in the last round. In a tie, a wrong one has more to teach.
std::optional<size_t> class_choice(const Document& document, const View& view, const script::Turn& turn) {
  const std::vector<std::vector<size_t>>& rounds = view.presenter.votes;
  const auto question = screen::shown_stop(document, view).question;
  if (turn.kind != script::TurnKind::kPick || rounds.empty() || !question) return std::nullopt;
  const std::vector<size_t>& votes = rounds.back();
  std::optional<size_t> winner;
  size_t most = 0;
  for (size_t place = 0; place < std::min(votes.size(), question->options.size()); ++place) {
    const bool wins_tie = winner && votes[place] == most && winner == turn.own_option();
    if (votes[place] <= most && !wins_tie) continue;
    winner = question->options[place].index;
    most = votes[place];
  }
  return winner;
}

std::vector<size_t> options_to_play(const Document& document, const View& view, const script::Turn& turn,
                                    const std::vector<size_t>& planned) {
  std::vector<size_t> options;
  const auto add = [&](std::optional<size_t> option) {
    if (!option || *option >= turn.choices.size() || std::count(options.begin(), options.end(), *option) > 0) return;
    // Real servers play the lesson's own option themselves, when it goes on.
    const script::Choice& choice = turn.choices[*option];
    if (choice.has_outcome() && !(choice.is_own() && document.world() == World::kLive)) options.push_back(*option);
  };
  const std::optional<size_t> winner = class_choice(document, view, turn);
  add(winner);
  for (const size_t option : lecture::presented_options(turn, planned)) add(option);
  if (winner) add(turn.own_option());
  return options;
}

std::optional<AnyCommand> next_option(const Document& document, const View& view, const script::Turn& turn,
                                      const std::vector<size_t>& planned) {
  const std::vector<size_t> options = options_to_play(document, view, turn, planned);
  const auto& open = view.tried;
  const auto shown = open ? std::find(options.begin(), options.end(), open->option) : options.end();
  const auto next = shown == options.end() ? options.begin() : std::next(shown);
  if (next == options.end()) return std::nullopt;
  return cmd::PressControl{*next};
}

/// Sliders that the teacher has moved elsewhere stay there.
std::optional<AnyCommand> next_position(const std::vector<std::vector<size_t>>& positions,
                                        const std::vector<size_t>& current, bool has_moved) {
  auto next = positions.begin();
  if (has_moved) next = std::find(positions.begin(), positions.end(), current);
  if (next != positions.end() && *next == current) ++next;
  if (next == positions.end()) return std::nullopt;
  return cmd::SweepSliders{*next};
}

}  // namespace

std::optional<AnyCommand> next_play(const Document& document, const View& view, const Models& models) {
  const auto& state = models.get<turns::TurnState>();
  const bool offers_turn = state.turn != nullptr && view.presenter.slide() == Slide::kText;
  if (!offers_turn || !document.has_steps()) return std::nullopt;
  const lecture::Plays planned = planned_plays(models.get<lecture::Plan>(), document);
  if (!state.experiment) return next_option(document, view, *state.turn, planned.options);
  if (!state.book_positions) return std::nullopt;
  return next_position(planned.positions.empty() ? *state.book_positions : planned.positions,
                       state.experiment->positions(), state.has_varied);
}

}  // namespace lockstep::gui
