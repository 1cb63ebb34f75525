// The arguments of CreateProcess.
#pragma once

#include <array>
#include <string>
#include <vector>

#include "platform/windows/win32.h"

namespace lockstep::platform {

/// Quotes each word so that the program's C runtime reads it back unchanged.
std::wstring command_line(const std::vector<std::string>& words);

/// Empty if `handle` is not valid.
Handle duplicate_handle(HANDLE handle, bool inheritable = false);

struct StandardHandles {
  HANDLE input = nullptr;
  HANDLE output = nullptr;
  HANDLE errors = nullptr;
};

/// With EXTENDED_STARTUPINFO_PRESENT, a process inherits only these handles, and starts in `job` unless that is null.
class StartupInfo {
 public:
  explicit StartupInfo(const StandardHandles& handles, HANDLE job = nullptr);
  ~StartupInfo();
  StartupInfo(const StartupInfo&) = delete;
  StartupInfo& operator=(const StartupInfo&) = delete;

  STARTUPINFOW* get() { return &info_.StartupInfo; }

 private:
  // The attribute list points into these.
  std::array<Handle, 3> copies_;
  std::vector<HANDLE> inherited_;
  HANDLE job_;
  std::vector<char> attributes_;
  STARTUPINFOEXW info_ = {};
};

}  // namespace lockstep::platform
