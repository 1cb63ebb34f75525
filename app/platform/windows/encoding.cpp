#include "platform/encoding.h"

#include "platform/windows/win32.h"

namespace lockstep::platform {
namespace {

/// MultiByteToWideChar does not accept the code pages of UTF-16.
std::optional<std::string> utf16_to_utf8(std::string_view bytes, bool is_big_endian) {
  if (bytes.size() % 2 != 0) return std::nullopt;
  std::wstring wide;
  for (size_t at = 0; at < bytes.size(); at += 2) {
    const auto first = static_cast<uint8_t>(bytes[at]);
    const auto second = static_cast<uint8_t>(bytes[at + 1]);
    wide += static_cast<wchar_t>(is_big_endian ? MAKEWORD(second, first) : MAKEWORD(first, second));
  }
  return to_utf8(wide);
}

}  // namespace

std::optional<std::string> convert_to_utf8(std::string_view bytes, const Encoding& encoding) {
  const UINT code_page = encoding.windows_code_page;
  if (code_page == kUtf16Le.windows_code_page) return utf16_to_utf8(bytes, /*is_big_endian=*/false);
  if (code_page == kUtf16Be.windows_code_page) return utf16_to_utf8(bytes, /*is_big_endian=*/true);
  const int size = static_cast<int>(bytes.size());
  std::wstring wide(bytes.size(), L'\0');
  const int length = MultiByteToWideChar(code_page, MB_ERR_INVALID_CHARS, bytes.data(), size, wide.data(), size);
  if (length == 0 && !bytes.empty()) return std::nullopt;
  wide.resize(static_cast<size_t>(length));
  return to_utf8(wide);
}

}  // namespace lockstep::platform
