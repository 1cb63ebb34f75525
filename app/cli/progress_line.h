// How every command shows that it is working: one line on standard error.
#pragma once

#include <chrono>
#include <condition_variable>
#include <cstdint>
#include <string>
#include <thread>

namespace lockstep {

/// While it lives, a terminal shows its text and the seconds that have passed. It leaves nothing behind. Lines can be
/// nested, and the innermost one is shown. Its methods may be called from any thread.
class ProgressLine {
 public:
  static constexpr std::chrono::seconds kNotLogged{0};

  /// If standard error is not a terminal, set() prints its text as an ordinary line, at most once per `log_interval`.
  explicit ProgressLine(std::string text, std::chrono::seconds log_interval = kNotLogged);
  ~ProgressLine();
  ProgressLine(const ProgressLine&) = delete;
  ProgressLine& operator=(const ProgressLine&) = delete;

  void set(std::string text);
  /// Adds a percentage to the text.
  void set_share(int64_t done, int64_t all);

  /// Keeps the line off the terminal while it lives, so that other text can be printed.
  class Pause {
   public:
    Pause();
    ~Pause();
    Pause(const Pause&) = delete;
    Pause& operator=(const Pause&) = delete;
  };

 private:
  using Clock = std::chrono::steady_clock;

  void redraw_until_ended();
  /// Requires the lock that all lines share.
  void draw() const;

  const bool is_on_terminal_;
  const std::chrono::seconds log_interval_;
  const Clock::time_point started_ = Clock::now();
  Clock::time_point logged_ = started_;
  std::string text_;
  std::string share_;
  const ProgressLine* outer_ = nullptr;
  bool has_ended_ = false;
  std::condition_variable ended_;
  std::thread redrawer_;  // only on a terminal
};

}  // namespace lockstep
