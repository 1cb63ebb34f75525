#include <fcntl.h>
#include <sys/ioctl.h>
#include <termios.h>
#include <unistd.h>

#include <csignal>
#include <cstdlib>

#include "platform/terminal.h"

namespace lockstep::terminal {

bool is_terminal(Stream stream) { return isatty(static_cast<int>(stream)) == 1; }

bool is_there() {
  const char* kind = std::getenv("TERM");
  return is_terminal(Stream::kOutput) && kind != nullptr && std::string(kind) != "dumb";
}

Size size() {
  winsize told = {};
  ioctl(STDOUT_FILENO, TIOCGWINSZ, &told);
  Size known;
  if (told.ws_col > 0) known.columns = told.ws_col;
  if (told.ws_row > 0) known.rows = told.ws_row;
  return known;
}

SingleKeys::SingleKeys() {
  termios before = {};
  if (tcgetattr(STDIN_FILENO, &before) != 0) return;
  termios single = before;
  single.c_lflag &= ~static_cast<tcflag_t>(ICANON | ECHO);
  if (tcsetattr(STDIN_FILENO, TCSANOW, &single) == 0)
    restore_ = [before] { tcsetattr(STDIN_FILENO, TCSANOW, &before); };
}

void hold_standard_descriptors() {
  for (int descriptor = open("/dev/null", O_RDONLY); descriptor >= 0 && descriptor <= STDERR_FILENO;) {
    descriptor = open("/dev/null", O_RDONLY);
  }
}

void prepare_standard_streams() {
  hold_standard_descriptors();
  // A write to a closed pipe or socket must fail with EPIPE, also inside a library, so that cleanup still runs.
  // Unlike SIG_IGN, a handler is not inherited by the programs that Lockstep starts.
  std::signal(SIGPIPE, [](int /*signal*/) {});
}

void close_own_console() {}

}  // namespace lockstep::terminal
