// Turns the bytes of a user's file or file name into text. No other code knows of an encoding but UTF-8.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace lockstep::platform {

/// What text can be that has no byte order mark and is not UTF-8.
enum class LegacyText : uint8_t {
  kNone,     ///< Its bytes are returned unchanged, for a reader that must not guess.
  kWindows,  ///< GB 18030, which includes GBK, or else Latin-1
  kDos,      ///< GB 18030, or else code page 437, the default for the names in a zip
};

/// The text in UTF-8, without a byte order mark. It is read in the first encoding that fits all of it.
std::string decode_text(std::string_view bytes, LegacyText legacy = LegacyText::kWindows);

}  // namespace lockstep::platform
