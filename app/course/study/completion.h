// How far a learner has got with a lesson.
#pragma once

#include <cstdint>

namespace lockstep::course {

enum class Completion : uint8_t {
  kNew,
  kStarted,
  kViewed,  ///< reached the last step
  kPassed,  ///< also answered every question of the script correctly, in any attempt
};

}  // namespace lockstep::course
