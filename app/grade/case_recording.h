// The trace of one case.
#pragma once

#include <optional>
#include <string>

#include "grade/cases.h"
#include "live/run/recorder.h"

namespace lockstep::grade {

constexpr const char* kServerId = "zk1";

/// Identifies the event that decided a case: the client's last event of this kind. Without a kind, it is the last thing
/// that the client did or received, apart from heartbeats.
struct DecidingEvent {
  std::string client = {};
  std::optional<trace::EventKind> kind = {};
  std::string cause = {};  ///< as in CaseResult
};

class CaseRecording {
 public:
  CaseRecording(const Case& test, const live::Truth& truth);

  live::Recorder& recorder() { return recorder_; }
  TimeUs zero_us() const { return zero_us_; }
  TimeUs now() const;
  /// Moves the events that are ready into the trace.
  void flush();
  int64_t size() const { return trace_.size(); }
  /// The program has created a lock node here. The first one decides which queue the stage shows.
  void note_lock_node(const std::string& path);
  /// The cause of the last event is the deciding one, which is where the window opens the trace.
  trace::Trace finish(const DecidingEvent& deciding);

 private:
  void take_events();
  int64_t find(const DecidingEvent& deciding) const;

  TimeUs zero_us_;
  trace::Trace trace_;
  live::Recorder recorder_;
  std::string lock_path_;
};

}  // namespace lockstep::grade
