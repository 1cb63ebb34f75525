#include "base/printable.h"

#include <cstdint>

#include "base/utf8.h"

namespace lockstep::base {
namespace {

bool is_control(uint32_t code) {
  return code < 0x20 || (code >= 0x7F && code < 0xA0) || code == 0x2028 || code == 0x2029;
}

bool is_noncharacter(uint32_t code) { return (code >= 0xFDD0 && code <= 0xFDEF) || (code & 0xFFFE) == 0xFFFE; }

}  // namespace

std::string printable(std::string_view text, std::string_view kept) {
  std::string result;
  result.reserve(text.size());
  for (size_t at = 0; at < text.size();) {
    const Utf8Character character = character_at(text, at);
    if (!character.valid || is_noncharacter(character.code)) {
      result += "\uFFFD";
    } else if (is_control(character.code) && !kept.contains(text[at])) {
      result += ' ';
    } else {
      result += character.bytes;
    }
    at += character.bytes.size();
  }
  return result;
}

}  // namespace lockstep::base
