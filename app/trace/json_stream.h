// Writes a trace as JSON Lines in parts: to show the progress, or so that a live run's file survives a crash.
#pragma once

#include <iosfwd>

#include "trace/trace.h"

namespace lockstep::trace {

/// Writes a header without an event count. For such a live trace, read_json_lines() ignores an incomplete last line and
/// adds the clients that joined later to the scenario.
void write_stream_header(const Trace& trace, std::ostream& out);

/// The first line of write_json_lines().
void write_header(const Trace& trace, std::ostream& out);

class EventLineWriter {
 public:
  explicit EventLineWriter(const Trace& trace) : trace_(trace), before_(trace), after_(trace) {}
  /// Writes the events that are not written yet, but at most `limit` of them.
  void write_new(std::ostream& out, int64_t limit = INT64_MAX);
  int64_t written() const { return before_.index() + 1; }

 private:
  const Trace& trace_;
  Cursor before_;
  Cursor after_;
};

/// If the event adds a client, adds it to the trace's scenario as a copy of the last client.
void add_joined_client(const Event& event, Trace& trace);

}  // namespace lockstep::trace
