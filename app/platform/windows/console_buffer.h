// Writes UTF-8 text to a Windows console.
#pragma once

#include <mutex>
#include <streambuf>
#include <string>

#include "base/utf8.h"
#include "platform/windows/win32.h"

namespace lockstep::platform {

/// The C library passes text to a console byte by byte, which is slow and can split a character.
/// This buffer writes at once, and holds back only an incomplete character.
class ConsoleBuffer final : public std::streambuf {
 public:
  /// `stream` is STD_OUTPUT_HANDLE or STD_ERROR_HANDLE.
  explicit ConsoleBuffer(DWORD stream) : stream_(stream) {}

 private:
  int_type overflow(int_type character) override {
    if (traits_type::eq_int_type(character, traits_type::eof())) return traits_type::not_eof(character);
    const char byte = traits_type::to_char_type(character);
    xsputn(&byte, 1);
    return character;
  }

  /// Reports no failure, because the console may have been closed on purpose.
  std::streamsize xsputn(const char* bytes, std::streamsize count) override {
    const std::lock_guard lock(mutex_);
    pending_.append(bytes, static_cast<size_t>(count));
    const size_t complete = is_truncated_utf8(pending_) ? find_invalid_utf8(pending_) : pending_.size();
    const std::wstring text = to_utf16(pending_.substr(0, complete));
    pending_.erase(0, complete);
    DWORD written = 0;
    WriteConsoleW(GetStdHandle(stream_), text.data(), static_cast<DWORD>(text.size()), &written, nullptr);
    return count;
  }

  DWORD stream_;
  std::mutex mutex_;
  std::string pending_;
};

}  // namespace lockstep::platform
