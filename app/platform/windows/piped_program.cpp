#include "platform/piped_program.h"

#include <filesystem>
#include <utility>

#include "platform/path_search.h"
#include "platform/windows/process_start.h"

namespace lockstep::platform {
namespace {

/// Returns the process, or nullptr with the reason in `error`.
HANDLE start_piped(const std::string& program, std::wstring line, HANDLE input, std::error_code& error) {
  const Handle null =
      own_handle(CreateFileW(L"NUL", GENERIC_WRITE, FILE_SHARE_WRITE, nullptr, OPEN_EXISTING, 0, nullptr));
  HANDLE messages = GetStdHandle(STD_ERROR_HANDLE);
  StartupInfo startup({input, null.get(), GetFileType(messages) == FILE_TYPE_UNKNOWN ? null.get() : messages});
  const DWORD flags = EXTENDED_STARTUPINFO_PRESENT | (GetConsoleCP() == 0 ? CREATE_NO_WINDOW : 0);
  PROCESS_INFORMATION started = {};
  if (CreateProcessW(std::filesystem::path(program).make_preferred().c_str(), line.data(), nullptr, nullptr, TRUE,
                     flags, nullptr, nullptr, startup.get(), &started) == 0) {
    error.assign(static_cast<int>(GetLastError()), std::system_category());
    return nullptr;
  }
  CloseHandle(started.hThread);
  return started.hProcess;
}

}  // namespace

struct PipedProgram::Handles {
  HANDLE input = nullptr;
  HANDLE process = nullptr;
};

PipedProgram::PipedProgram(const std::vector<std::string>& command) : handles_(std::make_unique<Handles>()) {
  constexpr DWORD kPipeBytes = 1 << 20;
  const std::string program = find_on_path(command.front());
  HANDLE read_end = nullptr;
  if (program.empty()) {
    start_error_ = std::make_error_code(std::errc::no_such_file_or_directory);
  } else if (CreatePipe(&read_end, &handles_->input, nullptr, kPipeBytes) == 0) {
    start_error_.assign(static_cast<int>(GetLastError()), std::system_category());
    handles_->input = nullptr;
  } else {
    handles_->process = start_piped(program, command_line(command), read_end, start_error_);
    CloseHandle(read_end);
  }
}

PipedProgram::~PipedProgram() {
  if (handles_->process != nullptr) TerminateProcess(handles_->process, 1);
  finish();
}

bool PipedProgram::write(std::string_view bytes) {
  for (DWORD count = 0; !bytes.empty(); bytes.remove_prefix(count)) {
    if (WriteFile(handles_->input, bytes.data(), static_cast<DWORD>(bytes.size()), &count, nullptr) == 0) return false;
  }
  return true;
}

bool PipedProgram::finish() {
  if (handles_->input != nullptr) CloseHandle(std::exchange(handles_->input, nullptr));
  HANDLE process = std::exchange(handles_->process, nullptr);
  if (process == nullptr) return false;
  DWORD code = 1;
  WaitForSingleObject(process, INFINITE);
  GetExitCodeProcess(process, &code);
  CloseHandle(process);
  return code == 0;
}

}  // namespace lockstep::platform
