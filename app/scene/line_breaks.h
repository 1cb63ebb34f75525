// Where a line of English or Chinese text may break.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "scene/text_measure.h"

namespace lockstep::scene {

/// Takes two neighbouring characters. No line begins with a closing mark or ends with an opening one.
bool may_break(std::string_view before, std::string_view after);
/// The pieces between which a line may break, in order.
std::vector<std::string> breakable_pieces(std::string_view text);
/// Breaks text into at least one line. A word that is wider than `width` is split.
std::vector<std::string> wrap_lines(const TextMeasure& measure, std::string_view text, FontSize size, float width);

}  // namespace lockstep::scene
