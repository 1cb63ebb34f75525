#include "cli/progress_line.h"

#include <algorithm>
#include <iostream>
#include <mutex>
#include <utility>

#include "base/printable.h"
#include "i18n/messages.h"
#include "platform/interruption.h"
#include "platform/terminal.h"

namespace lockstep {
namespace {

constexpr std::chrono::milliseconds kRedrawInterval{100};
constexpr const char* kEraseToLineEnd = "\033[K";

/// The terminal's last line, which all progress lines share.
struct SharedProgress {
  std::mutex mutex;
  const ProgressLine* innermost = nullptr;
  int pauses = 0;
  std::string shown;

  /// The cursor stays at the start of the line, so that a shell's prompt replaces it after an interruption.
  void show(std::string line) {
    if (line == shown) return;
    shown = std::move(line);
    std::cerr << shown + kEraseToLineEnd + "\r" << std::flush;
  }
};

SharedProgress& shared_progress() {
  static SharedProgress shared;
  return shared;
}

}  // namespace

ProgressLine::ProgressLine(std::string text, std::chrono::seconds log_interval)
    : is_on_terminal_(terminal::is_terminal(terminal::Stream::kError)),
      log_interval_(log_interval),
      text_(std::move(text)) {
  if (!is_on_terminal_) return;
  const std::scoped_lock lock(shared_progress().mutex);
  outer_ = std::exchange(shared_progress().innermost, this);
  draw();
  redrawer_ = std::thread([this] { redraw_until_ended(); });
}

ProgressLine::~ProgressLine() {
  if (!is_on_terminal_) return;
  {
    const std::scoped_lock lock(shared_progress().mutex);
    has_ended_ = true;
    shared_progress().innermost = outer_;
    shared_progress().show("");
  }
  ended_.notify_one();
  redrawer_.join();
}

void ProgressLine::set(std::string text) {
  const std::scoped_lock lock(shared_progress().mutex);
  text_ = std::move(text);
  if (is_on_terminal_ || log_interval_ == kNotLogged || Clock::now() - logged_ < log_interval_) return;
  logged_ = Clock::now();
  std::cerr << text_ << "\n" << std::flush;
}

void ProgressLine::set_share(int64_t done, int64_t all) {
  const std::scoped_lock lock(shared_progress().mutex);
  share_ = "  " + std::to_string(100 * done / std::max<int64_t>(all, 1)) + "%";
}

void ProgressLine::redraw_until_ended() {
  leave_signals_to_other_threads();  // A live run must receive Ctrl-C itself, to stop its servers.
  std::unique_lock lock(shared_progress().mutex);
  while (!ended_.wait_for(lock, kRedrawInterval, [this] { return has_ended_; })) draw();
}

void ProgressLine::draw() const {
  SharedProgress& shared = shared_progress();
  if (shared.innermost != this || shared.pauses > 0) return;
  const int64_t seconds = std::chrono::duration_cast<std::chrono::seconds>(Clock::now() - started_).count();
  const std::string figures = share_ + (seconds == 0 ? "" : "  " + i18n::diagnostic("cli.working.seconds", seconds));
  // A line that wraps could not be erased.
  constexpr size_t kFiguresColumns = 16;
  const size_t columns = std::max(terminal::size().columns, 2 * kFiguresColumns) - kFiguresColumns;
  shared.show(terminal::cut(base::printable(text_), columns) + figures);
}

ProgressLine::Pause::Pause() {
  const std::scoped_lock lock(shared_progress().mutex);
  ++shared_progress().pauses;
  shared_progress().show("");
}

ProgressLine::Pause::~Pause() {
  const std::scoped_lock lock(shared_progress().mutex);
  --shared_progress().pauses;
}

}  // namespace lockstep
