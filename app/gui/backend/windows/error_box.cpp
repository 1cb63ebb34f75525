#include "gui/backend/error_box.h"

#include <array>
#include <filesystem>

#include "i18n/messages.h"
#include "platform/windows/win32.h"
// After windows.h.
#include <shellapi.h>

namespace lockstep::gui {
namespace {

bool standard_error_is_read() {
  HANDLE error = GetStdHandle(STD_ERROR_HANDLE);
  const DWORD type = GetFileType(error);
  if (type == FILE_TYPE_DISK || type == FILE_TYPE_PIPE) return true;
  // A console that no other process uses closes with this one.
  DWORD mode = 0;
  std::array<DWORD, 2> processes = {};
  return GetConsoleMode(error, &mode) != 0 && GetConsoleProcessList(processes.data(), processes.size()) > 1;
}

}  // namespace

void show_error_box(const std::string& text, const std::string& page) {
  if (standard_error_is_read()) return;
  const std::string shown = page.empty() ? text : text + "\n" + i18n::diagnostic("error.window.open_page");
  const UINT style = (page.empty() ? MB_OK : MB_YESNO) | MB_ICONERROR | MB_SETFOREGROUND;
  if (MessageBoxW(nullptr, platform::to_utf16(shown).c_str(), L"Lockstep", style) != IDYES) return;
  const std::filesystem::path file = std::filesystem::path(platform::to_utf16(page)).make_preferred();
  // The program exits next, so the call must finish its work first.
  SHELLEXECUTEINFOW request = {
      .cbSize = sizeof request, .fMask = SEE_MASK_NOASYNC, .lpFile = file.c_str(), .nShow = SW_SHOWNORMAL};
  ShellExecuteExW(&request);
}

void show_file_error_box(const std::string& text, const std::string& /*file*/) { show_error_box(text); }

}  // namespace lockstep::gui
