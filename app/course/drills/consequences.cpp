#include "course/drills/consequences.h"

#include "play/counterexample/aftermath.h"

namespace lockstep::course {

std::vector<explore::Move> consequences_of(const Challenge& challenge, const std::vector<explore::Move>& solution) {
  return play::aftermath_of(challenge.scenario, challenge.goal, solution);
}

}  // namespace lockstep::course
