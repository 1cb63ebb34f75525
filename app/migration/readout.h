// A text clue in a user's drill quotes a readout as the release that it was written for printed it. What a clue quotes
// depends on the drill's run, so the clue itself cannot be converted. Instead, today's readout is converted back.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>

#include "scenario/scenario.h"

namespace lockstep::migration {

/// If you change the text of a readout, add the released text as another wording.
enum class ReadoutWording : uint8_t {
  kHexTokens,   ///< 80f963f: hexadecimal tokens, "refused", other headings, and a line of Java in thread dumps
  kPseudocode,  ///< 6832928: a line of pseudocode in thread dumps
  kJavaStacks,  ///< aa98f138 to cf05ed09
};
inline constexpr std::array kReadoutWordings = {ReadoutWording::kHexTokens, ReadoutWording::kPseudocode,
                                                ReadoutWording::kJavaStacks};

/// `text` is the readout with this name, such as "threads", from simplified servers (trace::ServerReport). The result
/// has the same lines in the same order, apart from the lines of a thread's stack.
std::string readout_in_wording(ReadoutWording wording, std::string_view readout, const std::string& text,
                               const scenario::Scenario& scenario);

}  // namespace lockstep::migration
