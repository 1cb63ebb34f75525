// Somebody's terminal: how large it is, lines that fit, drawing in place, and single keys. What is shown may be text of
// others only if it has been made printable.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <vector>

namespace lockstep::terminal {

enum class Stream : uint8_t { kInput, kOutput, kError };
bool is_terminal(Stream stream);

/// Whether standard output can be drawn on in place.
bool is_there();

struct Size {
  size_t columns = 80;
  size_t rows = 24;
};
Size size();

/// Adds lines that fit, each after `indent`. Breaks at spaces and between Chinese characters. 0 columns: as wide as they
/// are.
void add_wrapped(const std::string& text, const std::string& indent, size_t columns, std::vector<std::string>& lines);
/// One line that fits; what is left out leaves "…".
std::string cut(const std::string& line, size_t columns);

/// Draws lines where it has drawn the last ones.
class InPlace {
 public:
  /// What to write to the terminal. There must be fewer lines than rows.
  std::string over(const std::vector<std::string>& lines);

 private:
  size_t drawn_ = 0;
};

/// While it lives, keys come from standard input one by one, and are not shown. Not a terminal: nothing changes.
class SingleKeys {
 public:
  SingleKeys();
  ~SingleKeys() {
    if (restore_) restore_();
  }
  SingleKeys(const SingleKeys&) = delete;
  SingleKeys& operator=(const SingleKeys&) = delete;

 private:
  std::function<void()> restore_;
};

/// Occupies any closed standard descriptor, so that a file opened later is not mistaken for it.
void hold_standard_descriptors();

/// Call first. On Windows it makes all files binary and the console UTF-8.
void prepare_standard_streams();

/// Call before opening the window. On Windows it closes a console that no other process uses, as after a double click.
void close_own_console();

}  // namespace lockstep::terminal
