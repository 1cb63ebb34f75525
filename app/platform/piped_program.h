// Runs another program and writes to its standard input.
#pragma once

#include <memory>
#include <string>
#include <string_view>
#include <system_error>
#include <vector>

namespace lockstep::platform {

/// The program's standard output is discarded, and its standard error is this process's.
class PipedProgram {
 public:
  /// `command` is a name in PATH followed by the arguments.
  explicit PipedProgram(const std::vector<std::string>& command);
  /// Kills the program if it is still running, and waits for it.
  ~PipedProgram();
  PipedProgram(const PipedProgram&) = delete;
  PipedProgram& operator=(const PipedProgram&) = delete;

  /// Set if the program could not be started.
  std::error_code start_error() const { return start_error_; }
  /// False if the program no longer reads.
  bool write(std::string_view bytes);
  /// Closes its input and waits for it. True if it exited with code 0.
  bool finish();

 private:
  struct Handles;
  std::unique_ptr<Handles> handles_;
  std::error_code start_error_;
};

}  // namespace lockstep::platform
