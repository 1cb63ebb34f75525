#include "live/system/windows/launch.h"

#include <filesystem>
#include <map>
#include <vector>

namespace lockstep::live {
namespace {

using platform::to_utf16;

/// Sorted by name, ignoring case, as Windows expects.
std::wstring environment_block(const std::vector<std::string>& overrides) {
  std::map<std::wstring, std::wstring> entries;
  const auto add = [&](const std::wstring& entry) {
    std::wstring name = entry.substr(0, entry.find(L'=', 1));
    CharUpperW(name.data());
    entries[name] = entry;
  };
  add(L"PYTHONUTF8=1");
  wchar_t* const own = GetEnvironmentStringsW();
  for (const wchar_t* entry = own; *entry != L'\0'; entry += wcslen(entry) + 1) add(entry);
  FreeEnvironmentStringsW(own);
  for (const std::string& entry : overrides) add(to_utf16(entry));
  std::wstring block;
  for (const auto& [name, entry] : entries) block.append(entry).push_back(L'\0');
  return block;
}

/// CreateProcess gives a batch file to cmd.exe, which would interpret its arguments.
bool is_batch_file(std::wstring program) {
  CharLowerW(program.data());
  program.erase(program.find_last_not_of(L". ") + 1);
  return program.ends_with(L".bat") || program.ends_with(L".cmd");
}

}  // namespace

DWORD launch_suspended(const ProcessOptions& options, const platform::StandardHandles& handles, HANDLE job,
                       PROCESS_INFORMATION& created) {
  const std::wstring program = std::filesystem::path(to_utf16(options.arguments.at(0))).make_preferred().wstring();
  if (is_batch_file(program)) return ERROR_BAD_EXE_FORMAT;
  std::vector<std::string> words = options.arguments;
  words[0] = platform::to_utf8(program);
  std::wstring command = platform::command_line(words);
  std::wstring environment = environment_block(options.environment);
  platform::StartupInfo startup(handles, job);

  // No child shares our console, so Ctrl-C reaches only us. Other programs get a hidden one for their own children.
  const DWORD flags = CREATE_SUSPENDED | CREATE_UNICODE_ENVIRONMENT | EXTENDED_STARTUPINFO_PRESENT |
                      (options.arguments[0] == own_program() ? DETACHED_PROCESS : CREATE_NO_WINDOW);
  const auto create = [&](DWORD more_flags) {
    return CreateProcessW(program.c_str(), command.data(), nullptr, nullptr, TRUE, flags | more_flags,
                          environment.data(), nullptr, startup.get(), &created) != FALSE;
  };
  // Our own job, if we are in one, may forbid breaking away.
  return (options.outlives_us && create(CREATE_BREAKAWAY_FROM_JOB)) || create(0) ? 0 : GetLastError();
}

}  // namespace lockstep::live
