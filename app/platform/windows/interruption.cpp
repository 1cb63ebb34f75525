#include "platform/interruption.h"

#include <atomic>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <mutex>

#include "platform/windows/win32.h"

namespace lockstep {
namespace {

// Windows calls a console handler in a new thread.
std::mutex unfinished_mutex;
std::wstring unfinished_file;
std::atomic<bool> work_interrupted = false;

BOOL WINAPI remove_unfinished(DWORD) {
  const std::lock_guard lock(unfinished_mutex);
  DeleteFileW(unfinished_file.c_str());
  return FALSE;
}

BOOL WINAPI interrupt_work(DWORD event) {
  if (work_interrupted.exchange(true)) return FALSE;
  // When its console closes, the process ends as soon as this returns.
  if (event == CTRL_CLOSE_EVENT) Sleep(INFINITE);
  return TRUE;
}

}  // namespace

RemovedOnInterruption::RemovedOnInterruption(const std::string& path) {
  const std::lock_guard lock(unfinished_mutex);
  unfinished_file = platform::to_utf16(path);
  SetConsoleCtrlHandler(remove_unfinished, TRUE);
}

RemovedOnInterruption::~RemovedOnInterruption() { SetConsoleCtrlHandler(remove_unfinished, FALSE); }

void leave_signals_to_other_threads() {}  // Windows handles Ctrl-C on a thread of its own.

void end_by(int signal) {
  constexpr int kSignalExitBase = 128;
  std::exit(kSignalExitBase + signal);
}

int run_until_interrupted(const std::function<int(std::function<bool()>)>& work) {
  SetConsoleCtrlHandler(interrupt_work, TRUE);
  const int code = work([] { return work_interrupted.load(); });
  if (work_interrupted) end_by(SIGINT);
  return code;
}

}  // namespace lockstep
