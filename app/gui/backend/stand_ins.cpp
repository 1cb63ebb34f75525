#include "gui/backend/stand_ins.h"

#include <algorithm>
#include <array>

#include "base/utf8.h"

namespace lockstep::gui {
namespace {

// The Yi blocks, for which the preferred fonts have no glyphs. Dear ImGui drops typed private-use characters.
constexpr uint32_t kFirstStandIn = 0xA000;
constexpr uint32_t kLastStandIn = 0xA4CF;
constexpr uint64_t kStandInFrames = 4;  // How long a stand-in is reserved. Each open window counts its own frames.

struct StandIn {
  uint32_t original = 0xFFFD;
  uint64_t reserved_until = 0;  ///< a frame number
};

std::array<StandIn, kLastStandIn - kFirstStandIn + 1> stand_ins;
uint64_t stand_in_frame = 0;

bool is_stand_in(uint32_t code) { return code >= kFirstStandIn && code <= kLastStandIn; }

uint32_t original_of_stand_in(uint32_t code) {
  return is_stand_in(code) ? stand_ins[code - kFirstStandIn].original : code;
}

std::string map_characters(std::string_view text, uint32_t (*map)(uint32_t)) {
  std::string mapped;
  for (size_t at = 0; at < text.size();) {
    const Utf8Character character = character_at(text, at);
    mapped += character.valid ? utf8(map(character.code)) : std::string(character.bytes);
    at += character.bytes.size();
  }
  return mapped;
}

}  // namespace

uint32_t stand_in_for(uint32_t code) {
  if (code <= 0xFFFF && !is_stand_in(code)) return code;
  auto slot =
      std::find_if(stand_ins.begin(), stand_ins.end(), [&](const StandIn& one) { return one.original == code; });
  if (slot == stand_ins.end()) {
    // Reuse the oldest, because the undo history may still contain the recent ones.
    slot = std::min_element(stand_ins.begin(), stand_ins.end(),
                            [](const StandIn& a, const StandIn& b) { return a.reserved_until < b.reserved_until; });
    if (slot->reserved_until > stand_in_frame) return 0xFFFD;
  }
  *slot = {code, stand_in_frame + kStandInFrames};
  return kFirstStandIn + static_cast<uint32_t>(slot - stand_ins.begin());
}

std::string with_stand_ins(std::string_view text) { return map_characters(text, stand_in_for); }
std::string without_stand_ins(std::string_view text) { return map_characters(text, original_of_stand_in); }

void age_stand_ins() { ++stand_in_frame; }

}  // namespace lockstep::gui
