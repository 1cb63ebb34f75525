// Each child has a job object. Closing the job's last handle, as our own exit does, ends all processes in it.
#include "live/system/process.h"

#include <algorithm>
#include <cstring>
#include <utility>

#include "i18n/messages.h"
#include "live/system/environment.h"
#include "live/system/monotonic.h"
#include "live/system/windows/launch.h"
#include "live/system/windows/process_list.h"
#include "live/system/windows/pumps.h"

extern "C" {
LONG NTAPI NtSuspendProcess(HANDLE process);
LONG NTAPI NtResumeProcess(HANDLE process);
}

namespace lockstep::live {
namespace {

using platform::Handle;
using platform::own_handle;

constexpr DWORD kKilledExitCode = 128 + kSignalKill;
/// An ended child's last output is still in its pipes. A pump takes longer only if nobody reads.
constexpr DWORD kDrainMs = 500;
constexpr TimeUs kJobExitPatience = 10 * kSecond;
constexpr TimeUs kWritePatience = kSecond;

/// A child sets its "stop" event to be suspended, and then waits for its "continue" event.
Handle child_event(const wchar_t* kind, DWORD process) {
  const std::wstring name = L"Local\\lockstep-" + (kind + std::to_wstring(process));
  return Handle(CreateEventW(nullptr, FALSE, FALSE, name.c_str()));
}

Handle make_job() {
  Handle job(CreateJobObjectW(nullptr, nullptr));
  JOBOBJECT_EXTENDED_LIMIT_INFORMATION limits = {};
  limits.BasicLimitInformation.LimitFlags =
      JOB_OBJECT_LIMIT_KILL_ON_JOB_CLOSE | JOB_OBJECT_LIMIT_DIE_ON_UNHANDLED_EXCEPTION;
  SetInformationJobObject(job.get(), JobObjectExtendedLimitInformation, &limits, sizeof limits);
  return job;
}

struct HandlePipe {
  HandlePipe() {
    constexpr DWORD kBufferBytes = 64U << 10;
    HANDLE reads = nullptr;
    HANDLE writes = nullptr;
    CreatePipe(&reads, &writes, nullptr, kBufferBytes);
    read_end.reset(reads);
    write_end.reset(writes);
  }
  Handle read_end;
  Handle write_end;
};

/// The caller closes its own descriptor.
SharedSocket copy_of_socket(int socket) {
  WSAPROTOCOL_INFOW info = {};
  WSADuplicateSocketW(static_cast<SOCKET>(socket), GetCurrentProcessId(), &info);
  const SOCKET copy = WSASocketW(FROM_PROTOCOL_INFO, FROM_PROTOCOL_INFO, FROM_PROTOCOL_INFO, &info, 0,
                                 WSA_FLAG_OVERLAPPED | WSA_FLAG_NO_HANDLE_INHERIT);
  return std::make_shared<Descriptor>(static_cast<int>(copy));
}

std::string launch_error_text(DWORD error) {
  switch (error) {
    case ERROR_FILE_NOT_FOUND:
    case ERROR_PATH_NOT_FOUND: return std::strerror(ENOENT);
    case ERROR_ACCESS_DENIED: return std::strerror(EACCES);
    case ERROR_BAD_EXE_FORMAT: return std::strerror(ENOEXEC);
    default: return "Windows error " + std::to_string(error);
  }
}

}  // namespace

struct Process::Native {
  Handle process;
  Handle job;
  Handle stop_request;
  Handle continued;
  std::vector<Handle> drained;    // one event for each pump of its output
  std::vector<Handle> suspended;  // Suspensions nest, so each process is resumed exactly once.
  bool waits_to_continue = false;
  bool reported_stopped = false;
  bool killed = false;

  void suspend() {
    if (!suspended.empty()) return;
    for (const int id : processes_in_job(job.get())) {
      Handle one(OpenProcess(PROCESS_SUSPEND_RESUME, FALSE, static_cast<DWORD>(id)));
      if (one && NtSuspendProcess(one.get()) >= 0) suspended.push_back(std::move(one));
    }
  }

  void resume() {
    take_stop_request();
    for (const Handle& one : std::exchange(suspended, {})) NtResumeProcess(one.get());
    if (std::exchange(waits_to_continue, false)) SetEvent(continued.get());
  }

  void take_stop_request() {
    if (WaitForSingleObject(stop_request.get(), 0) != WAIT_OBJECT_0) return;
    waits_to_continue = true;
    suspend();
  }

  void kill() const {
    TerminateJobObject(job.get(), kKilledExitCode);
    TerminateProcess(process.get(), kKilledExitCode);
  }

  /// Returns whether the child had left others running. Their files cannot be removed until they are gone.
  bool end_remaining_processes() const {
    const bool any = !processes_in_job(job.get()).empty();
    kill();
    const TimeUs until = monotonic_us() + kJobExitPatience;
    while (!processes_in_job(job.get()).empty() && monotonic_us() < until) Sleep(1);
    for (const Handle& event : drained) WaitForSingleObject(event.get(), kDrainMs);
    return any && !killed;
  }
};

scenario::Result<Process> Process::start(const ProcessOptions& options) {
  const auto cannot_start = [&](const std::string& why) {
    return environment(options.arguments.at(0),
                       i18n::diagnostic("error.live.program_start", i18n::translate_external(why)));
  };
  std::string why;
  Pipe channel = open_pipe(why);
  if (!channel.read_end.ok()) return cannot_start(why);
  HandlePipe input;
  HandlePipe output;
  HandlePipe errors;
  Handle file;
  if (!options.output_file.empty()) {
    file = own_handle(CreateFileW(platform::to_utf16(options.output_file).c_str(), FILE_APPEND_DATA,
                                  FILE_SHARE_READ | FILE_SHARE_WRITE | FILE_SHARE_DELETE, nullptr, OPEN_ALWAYS, 0,
                                  nullptr));
  }
  platform::StandardHandles handles = {input.read_end.get(), output.write_end.get(),
                                       options.errors >= 0 ? errors.write_end.get() : GetStdHandle(STD_ERROR_HANDLE)};
  if (file) handles.output = handles.errors = file.get();

  auto native = std::make_shared<Native>();
  if (!options.outlives_us) native->job = make_job();
  PROCESS_INFORMATION created = {};
  if (const DWORD error = launch_suspended(options, handles, native->job.get(), created)) {
    return cannot_start(launch_error_text(error));
  }
  native->process.reset(created.hProcess);
  native->stop_request = child_event(L"stop-", created.dwProcessId);
  native->continued = child_event(L"continue-", created.dwProcessId);
  ResumeThread(Handle(created.hThread).get());

  const auto socket = std::make_shared<Descriptor>(std::move(channel.write_end));
  pump_from_socket(socket, std::move(input.write_end));
  if (!file) native->drained.push_back(pump_to_socket(std::move(output.read_end), socket));
  if (!file && options.errors >= 0) {
    native->drained.push_back(pump_to_socket(std::move(errors.read_end), copy_of_socket(options.errors)));
  }
  Process process;
  process.pid_ = static_cast<int>(created.dwProcessId);
  process.channel_ = channel.read_end.release();
  process.native_ = std::move(native);
  return process;
}

bool Process::write_line(const std::string& line) {
  return running() && WaitForSingleObject(native_->process.get(), 0) == WAIT_TIMEOUT &&
         send_all(channel_, line + "\n", kWritePatience);
}

/// Every signal reaches the whole job.
bool Process::signal(int number) {
  if (!running()) return false;
  if (number == kSignalStop) {
    native_->suspend();
  } else if (number == kSignalContinue) {
    native_->resume();
  } else {
    native_->killed = true;
    native_->kill();
  }
  return true;
}

bool Process::signal_group(int number) { return signal(number); }

void Process::signal_supervised(int number) { signal(number); }

std::vector<int> Process::supervised() const {
  return running() ? processes_in_job(native_->job.get()) : std::vector<int>();
}

ProcessChange Process::poll() {
  if (!running()) return ProcessChange::kEnded;
  if (WaitForSingleObject(native_->process.get(), 0) == WAIT_OBJECT_0) {
    DWORD code = 0;
    GetExitCodeProcess(native_->process.get(), &code);
    ending_ = native_->killed && code == kKilledExitCode ? "signal " + std::to_string(kSignalKill)
                                                         : "exit code " + std::to_string(code);
    left_children_ = native_->end_remaining_processes();
    pid_ = -1;
    native_.reset();
    return ProcessChange::kEnded;
  }
  native_->take_stop_request();
  const bool stopped = !native_->suspended.empty();
  if (std::exchange(native_->reported_stopped, stopped) == stopped) return ProcessChange::kNone;
  return stopped ? ProcessChange::kStopped : ProcessChange::kContinued;
}

ProcessChange Process::wait() {
  constexpr DWORD kPollMs = 2;
  for (;; WaitForSingleObject(native_->process.get(), kPollMs)) {
    if (const ProcessChange change = poll(); change != ProcessChange::kNone) return change;
  }
}

void pause_own_process() {
  SetEvent(child_event(L"stop-", GetCurrentProcessId()).get());
  WaitForSingleObject(child_event(L"continue-", GetCurrentProcessId()).get(), INFINITE);
}

}  // namespace lockstep::live
