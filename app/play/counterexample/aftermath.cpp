#include "play/counterexample/aftermath.h"

#include <algorithm>
#include <cstddef>

#include "explore/fault_targets.h"
#include "explore/search.h"

namespace lockstep::play {
namespace {

/// Recovery comes first and timeouts last, so that no session expires needlessly.
int consequence_rank(const explore::Move& move) {
  switch (move.kind) {
    case explore::MoveKind::kIntervene: return 0;
    case explore::MoveKind::kArrive:
    case explore::MoveKind::kHear: return 1;
    case explore::MoveKind::kRun: return 2;
    default: return 3;
  }
}

/// The restart or replacement of a crashed server is paid for like a fault, but ends one.
bool is_new_fault(const scenario::Scenario& scenario, const std::vector<explore::Move>& story,
                  const explore::Move& move) {
  using scenario::Action;
  if (move.fault == explore::kFree || !move.intervention) return false;
  const scenario::Intervention& what = *move.intervention;
  if (what.action == Action::kRestart) return !explore::always_restarts(scenario, what.target);
  const auto crashes_server = [&](const explore::Move& made) {
    return made.intervention && made.intervention->action == Action::kCrash &&
           explore::names_server(scenario, made.intervention->target);
  };
  return what.action != Action::kPromote || !explore::may_fail_over(scenario, what.target) ||
         std::none_of(story.begin(), story.end(), crashes_server);
}

}  // namespace

std::vector<explore::Move> aftermath_of(const scenario::Scenario& scenario, explore::Property property,
                                        const std::vector<explore::Move>& story) {
  constexpr size_t kTransitionsMax = 60;  // A client that polls never comes to rest.
  if (property != explore::Property::kNobodyStuck && property != explore::Property::kWriteUnderWork) return {};
  std::vector<explore::Move> moves = story;
  std::vector<explore::Move> consequences;
  while (consequences.size() < kTransitionsMax) {
    std::vector<explore::Move> choices = explore::Search(scenario, {}, {}, moves).choices();
    std::erase_if(choices, [&](const explore::Move& move) { return is_new_fault(scenario, story, move); });
    if (choices.empty()) break;
    moves.push_back(*std::min_element(choices.begin(), choices.end(), [](const auto& a, const auto& b) {
      return consequence_rank(a) < consequence_rank(b);
    }));
    consequences.push_back(moves.back());
  }
  return consequences;
}

}  // namespace lockstep::play
