// The packaged Dear ImGui edits text as 16-bit characters and replaces larger ones, such as emoji, with U+FFFD.
// It is therefore given a 16-bit stand-in for each of them. Use these functions on the GUI thread only.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace lockstep::gui {

/// The character itself if it needs no stand-in. U+FFFD if all 1,232 stand-ins are in use.
uint32_t stand_in_for(uint32_t code);

/// Both keep the number of characters, and copy invalid bytes.
std::string with_stand_ins(std::string_view text);
std::string without_stand_ins(std::string_view text);

/// Call once per frame. A stand-in that recent frames did not ask for may be given to another character.
void age_stand_ins();

}  // namespace lockstep::gui
