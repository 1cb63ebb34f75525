#include <fcntl.h>
#include <io.h>

#include <array>
#include <cstdio>
#include <cstdlib>
#include <iostream>

#include "platform/terminal.h"
#include "platform/windows/console_buffer.h"
#include "platform/windows/win32.h"

namespace lockstep::terminal {
namespace {

HANDLE handle_of(Stream stream) {
  constexpr std::array<DWORD, 3> kNames = {STD_INPUT_HANDLE, STD_OUTPUT_HANDLE, STD_ERROR_HANDLE};
  return GetStdHandle(kNames.at(static_cast<size_t>(stream)));
}

/// The code pages belong to the console, so the shell would keep ours.
class Utf8Console {
 public:
  Utf8Console() {
    SetConsoleCP(CP_UTF8);
    SetConsoleOutputCP(CP_UTF8);
  }
  ~Utf8Console() {
    std::fflush(nullptr);
    SetConsoleCP(input_);
    SetConsoleOutputCP(output_);
  }

 private:
  UINT input_ = GetConsoleCP();
  UINT output_ = GetConsoleOutputCP();
};

}  // namespace

bool is_terminal(Stream stream) {
  DWORD mode = 0;
  return GetConsoleMode(handle_of(stream), &mode) != FALSE;
}

bool is_there() {
  DWORD mode = 0;
  return GetConsoleMode(handle_of(Stream::kOutput), &mode) != FALSE && (mode & ENABLE_VIRTUAL_TERMINAL_PROCESSING) != 0;
}

Size size() {
  CONSOLE_SCREEN_BUFFER_INFO screen = {};
  if (GetConsoleScreenBufferInfo(handle_of(Stream::kOutput), &screen) == FALSE) return {};
  return {.columns = static_cast<size_t>(screen.srWindow.Right - screen.srWindow.Left) + 1,
          .rows = static_cast<size_t>(screen.srWindow.Bottom - screen.srWindow.Top) + 1};
}

SingleKeys::SingleKeys() {
  DWORD before = 0;
  if (GetConsoleMode(handle_of(Stream::kInput), &before) == FALSE) return;
  SetConsoleMode(handle_of(Stream::kInput), before & ~DWORD{ENABLE_LINE_INPUT | ENABLE_ECHO_INPUT});
  restore_ = [before] { SetConsoleMode(handle_of(Stream::kInput), before); };
}

void hold_standard_descriptors() {}

void prepare_standard_streams() {
  _fmode = _O_BINARY;
  for (FILE* stream : {stdin, stdout, stderr}) _setmode(_fileno(stream), _O_BINARY);
  static const Utf8Console kUntilExit;
  for (const Stream stream : {Stream::kOutput, Stream::kError}) {
    DWORD mode = 0;
    if (GetConsoleMode(handle_of(stream), &mode) == FALSE) continue;
    SetConsoleMode(handle_of(stream), mode | ENABLE_PROCESSED_OUTPUT | ENABLE_VIRTUAL_TERMINAL_PROCESSING);
  }
  // Never destroyed, because the streams are used until the process ends.
  if (is_terminal(Stream::kOutput)) std::cout.rdbuf(new platform::ConsoleBuffer(STD_OUTPUT_HANDLE));
  if (is_terminal(Stream::kError)) std::cerr.rdbuf(new platform::ConsoleBuffer(STD_ERROR_HANDLE));
}

void close_own_console() {
  std::array<DWORD, 2> sharing = {};
  if (GetConsoleProcessList(sharing.data(), 2) != 1) return;
  // Otherwise the streams would write to whichever files get the console's handles next.
  if (is_terminal(Stream::kInput)) std::freopen("NUL", "rb", stdin);
  if (is_terminal(Stream::kOutput)) std::freopen("NUL", "wb", stdout);
  if (is_terminal(Stream::kError)) std::freopen("NUL", "wb", stderr);
  FreeConsole();
}

}  // namespace lockstep::terminal
