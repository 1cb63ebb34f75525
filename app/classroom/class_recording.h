// Appends the events of a class to a trace file as they happen.
#pragma once

#include <fstream>
#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "base/problem.h"
#include "classroom/background_sync.h"
#include "trace/json_stream.h"

namespace lockstep::live {

class ClassRecording {
 public:
  using WarningHandler = std::function<void(const scenario::Problem&)>;

  /// Replaces the file with the header of `empty`.
  [[nodiscard]] std::optional<scenario::Problem> open(const std::string& path, const trace::Trace& empty,
                                                      WarningHandler on_warning);
  /// Writes and flushes the new events of `trace`, which is the same object in every call. Does nothing unless the file
  /// is open. A write error is reported once and closes the file.
  void append(const trace::Trace& trace);

 private:
  std::string path_;
  WarningHandler on_warning_;
  std::ofstream file_;
  std::unique_ptr<classroom::BackgroundSync> sync_;  // set once the file is open
  std::optional<trace::EventLineWriter> events_;
};

}  // namespace lockstep::live
