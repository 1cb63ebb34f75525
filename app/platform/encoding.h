// The system's converter between encodings, for text_decoding.cpp.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace lockstep::platform {

struct Encoding {
  const char* iconv_name;
  uint32_t windows_code_page;
  std::string_view mark = {};  ///< the byte order mark that its text starts with
};

inline constexpr Encoding kUtf16Le = {"UTF-16LE", 1200, "\xFF\xFE"};
inline constexpr Encoding kUtf16Be = {"UTF-16BE", 1201, "\xFE\xFF"};
inline constexpr Encoding kMarkedUtf8 = {"UTF-8", 65001, "\xEF\xBB\xBF"};
inline constexpr Encoding kUtf8 = {"UTF-8", 65001};
inline constexpr Encoding kGb18030 = {"GB18030", 54936};
inline constexpr Encoding kGbk = {"GBK", 936};  ///< It has a one-byte euro sign, which GB 18030 lacks.
inline constexpr Encoding kLatin1 = {"ISO-8859-1", 28591};
inline constexpr Encoding kCodePage437 = {"CP437", 437};

/// nullopt if the bytes are not valid in this encoding, or the system has no converter for it.
std::optional<std::string> convert_to_utf8(std::string_view bytes, const Encoding& encoding);

}  // namespace lockstep::platform
