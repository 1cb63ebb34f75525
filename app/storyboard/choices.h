// The options of a step's turn, each played to its outcome.
#pragma once

#include "scene/motion/motion.h"
#include "storyboard/describe.h"

namespace lockstep::storyboard {

/// Whether an act asks for a fix or for harm, so that its options are judged.
bool has_right_action(const script::Turn& turn);

/// The turn of this stop, if choosing one of its options shows an outcome.
const script::Turn* played_turn(const AtStep& place);

/// The place with this option's outcome. Requires played_turn(). In a live run, it branches from the simulated one.
scenario::Result<AtStep> with_option(AtStep place, size_t option);
/// That for each option that has an outcome and can be played, in the file's order.
std::vector<AtStep> with_each_option(const AtStep& place);

/// Whether the first step of a code review's run has one patched or explained option for each fix.
bool plays_fixes(const course::Lesson& lesson);

// These require `place.tried`.
views::VisibleItems outcome_shown(const AtStep& place, i18n::Language language);
motion::Motion outcome_motion(const AtStep& place, const views::VisibleItems& shown, i18n::Language language);
/// As the list of options has it.
std::string option_label(const AtStep& place, i18n::Language language);

}  // namespace lockstep::storyboard
