#include "platform/gbk.h"

#include "platform/windows/win32.h"

namespace lockstep::platform {

std::optional<std::string> gbk_to_utf8(const std::string& text) {
  constexpr UINT kGbkCodePage = 936;
  const int size = static_cast<int>(text.size());
  std::wstring wide(text.size(), L'\0');
  wide.resize(static_cast<size_t>(
      MultiByteToWideChar(kGbkCodePage, MB_ERR_INVALID_CHARS, text.data(), size, wide.data(), size)));
  if (wide.empty() && !text.empty()) return std::nullopt;
  return to_utf8(wide);
}

}  // namespace lockstep::platform
