// The judge's harms that contradict the outcome of an option or a slider: it is not marked as harmful, and does not
// accept them. Each list has the first harm of each kind, with damage to the data first.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "course/script/branch.h"
#include "i18n/messages.h"

namespace lockstep::storyboard {

std::vector<trace::Harm> undeclared_harms(const script::Branch& branch);
/// For a position of the sliders that has this outcome and these harms.
std::vector<trace::Harm> undeclared_harms(const script::Vary& vary, std::optional<size_t> outcome,
                                          const std::vector<trace::Harm>& harms);

/// The harm's caption, with a period.
std::string harm_sentence(const trace::Trace& run, const trace::Harm& harm, i18n::Language language);

}  // namespace lockstep::storyboard
