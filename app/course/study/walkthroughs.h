// The lessons that play an interview, and the mistakes that a candidate has made in them. Each step that asks something
// is a round, and a card lists the rounds that ask for its points.
#pragma once

#include <array>
#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "course/lesson/lesson.h"
#include "course/study/cards.h"
#include "course/study/progress.h"

namespace lockstep::course {

inline constexpr std::array<std::string_view, 4> kWalkthroughs = {"L44", "L52", "L53", "L54"};

bool is_walkthrough(std::string_view lesson);

/// What to merge into `progress` after an answer at a lesson's step. Only the first answer in a walkthrough's round counts.
Progress answer_round(const Progress& progress, const std::string& lesson, const std::string& step,
                      ReviewAnswer answer);

struct WalkthroughMistake {
  const Card* card = nullptr;
  std::vector<size_t> points = {};       ///< the indexes of those that the missed rounds asked for
  std::vector<std::string> rounds = {};  ///< those that were missed, as in Card::rounds
};

/// One for each card, the most frequent first. A mistake stays until its card is answered in full on a later day.
std::vector<WalkthroughMistake> walkthrough_mistakes(const Progress& progress, const std::vector<Topic>& topics);

/// What a round asks, in the walkthrough's own words. Empty if the step asks nothing.
Text round_question(const Beat& step);

}  // namespace lockstep::course
