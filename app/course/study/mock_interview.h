// The order in which a mock interview asks its cards.
#pragma once

#include <string>
#include <vector>

#include "course/study/cards.h"
#include "course/study/practice.h"

namespace lockstep::course {

/// The cards of these topics in the order in which an interview asks them: first what was never asked or longest ago, so that
/// the next interview has other questions; topics mixed.
std::vector<std::string> interview_cards(const std::vector<Topic>& topics, const std::vector<std::string>& chosen,
                                         const Progress& progress);

}  // namespace lockstep::course
