// Carries an event to a copy of its trace in another thread. A whole snapshot per event is too slow with many clients.
#pragma once

#include <functional>
#include <vector>

#include "trace/writer.h"

namespace lockstep::live {

class EventPatch {
 public:
  /// Copies the event at `cursor` and the rows that it changed.
  EventPatch(const trace::Trace& source, const trace::Cursor& cursor);

  const trace::Event& event() const { return event_; }
  /// `copy` must be in the state before the event.
  void append_to(trace::Trace& copy) const;

 private:
  trace::Event event_;
  std::vector<std::function<void(trace::Writer&)>> changes_;
};

}  // namespace lockstep::live
