// Reads a trace line by line, so that a window can draw between the lines. read_json_lines() reads it at once.
#pragma once

#include <cstdint>
#include <iosfwd>
#include <optional>
#include <string>

#include "base/problem.h"
#include "migration/trace.h"
#include "trace/trace.h"

namespace lockstep::trace {

class JsonLinesReader {
 public:
  /// `in` must outlive the reader. Problems name `file`.
  JsonLinesReader(std::istream& in, std::string file);

  /// Reads one line. False at the end, and at the first problem.
  bool advance();
  /// Call it once, after advance() has returned false. For `missing`, see read_json_lines().
  scenario::Result<Trace> take_trace(int64_t* missing = nullptr);

 private:
  std::istream& in_;
  std::string file_;
  Trace trace_;
  std::optional<scenario::Problem> problem_;
  migration::TraceEvents events_;
  std::string text_;
  int64_t line_number_ = 0;
  int64_t announced_events_ = 0;
  bool has_header_ = false;
  bool is_streamed_ = false;  // see write_stream_header()
};

}  // namespace lockstep::trace
