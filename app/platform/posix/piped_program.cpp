#include "platform/piped_program.h"

#include <fcntl.h>
#include <signal.h>
#include <spawn.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <utility>

namespace lockstep::platform {

struct PipedProgram::Handles {
  int input = -1;
  pid_t process = -1;
};

PipedProgram::PipedProgram(const std::vector<std::string>& command) : handles_(std::make_unique<Handles>()) {
  // Unlike a pipe, a socket can be written to without SIGPIPE after the reader has exited.
  int ends[2];
  if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends) != 0) {
    start_error_.assign(errno, std::generic_category());
    return;
  }
  handles_->input = ends[0];
  std::vector<char*> arguments;
  arguments.reserve(command.size() + 1);
  for (const std::string& word : command) arguments.push_back(const_cast<char*>(word.c_str()));
  arguments.push_back(nullptr);
  posix_spawn_file_actions_t actions;
  posix_spawn_file_actions_init(&actions);
  posix_spawn_file_actions_adddup2(&actions, ends[1], STDIN_FILENO);
  posix_spawn_file_actions_addopen(&actions, STDOUT_FILENO, "/dev/null", O_WRONLY, 0);
  pid_t process = -1;
  start_error_.assign(posix_spawnp(&process, arguments[0], &actions, nullptr, arguments.data(), environ),
                      std::generic_category());
  if (!start_error_) handles_->process = process;
  posix_spawn_file_actions_destroy(&actions);
  ::close(ends[1]);
}

PipedProgram::~PipedProgram() {
  if (handles_->process > 0) kill(handles_->process, SIGKILL);
  finish();
}

bool PipedProgram::write(std::string_view bytes) {
  while (!bytes.empty()) {
    const ssize_t count = send(handles_->input, bytes.data(), bytes.size(), MSG_NOSIGNAL);
    if (count < 0 && errno == EINTR) continue;
    if (count <= 0) return false;
    bytes.remove_prefix(static_cast<size_t>(count));
  }
  return true;
}

bool PipedProgram::finish() {
  if (handles_->input >= 0) ::close(std::exchange(handles_->input, -1));
  const pid_t process = std::exchange(handles_->process, -1);
  if (process <= 0) return false;
  int status = 0;
  while (waitpid(process, &status, 0) < 0 && errno == EINTR) continue;
  return status == 0;
}

}  // namespace lockstep::platform
