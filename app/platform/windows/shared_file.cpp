#include "platform/shared_file.h"

#include "platform/windows/win32.h"

namespace lockstep::platform {

std::string read_shared_file(const std::string& path, uint64_t offset, size_t count) {
  constexpr DWORD kShareAll = FILE_SHARE_READ | FILE_SHARE_WRITE | FILE_SHARE_DELETE;
  const Handle file = own_handle(CreateFileW(to_utf16(path).c_str(), GENERIC_READ, kShareAll, nullptr, OPEN_EXISTING,
                                             FILE_ATTRIBUTE_NORMAL, nullptr));
  LARGE_INTEGER start = {};
  start.QuadPart = static_cast<LONGLONG>(offset);
  if (!file || SetFilePointerEx(file.get(), start, nullptr, FILE_BEGIN) == FALSE) return "";
  std::string bytes(count, '\0');
  DWORD read = 0;
  ReadFile(file.get(), bytes.data(), static_cast<DWORD>(count), &read, nullptr);
  bytes.resize(read);
  return bytes;
}

void rename_file(const std::filesystem::path& from, const std::filesystem::path& to, std::error_code& error) {
  constexpr int kTries = 50;
  constexpr DWORD kBetweenMs = 20;
  for (int i = 0; i < kTries; ++i) {
    if (MoveFileExW(from.c_str(), to.c_str(), MOVEFILE_REPLACE_EXISTING) != FALSE) return error.clear();
    const DWORD reason = GetLastError();
    if (reason != ERROR_ACCESS_DENIED && reason != ERROR_SHARING_VIOLATION) break;
    Sleep(kBetweenMs);
  }
  std::filesystem::rename(from, to, error);  // The last try reports the usual error codes.
}

}  // namespace lockstep::platform
