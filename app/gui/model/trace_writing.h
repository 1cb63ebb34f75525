// Exports a trace in parts, so that the export shows its progress and can be stopped.
#pragma once

#include <memory>
#include <ostream>
#include <utility>

#include "gui/model/taking.h"
#include "trace/json_stream.h"

namespace lockstep::gui {

class TraceWriting {
 public:
  explicit TraceWriting(std::shared_ptr<const trace::Trace> run) : run_(std::move(run)), events_(*run_) {}

  /// True once all is written. Otherwise `go_on` or the stream has stopped it, and another call continues.
  bool write(std::ostream& out, const Taking::GoOn& go_on) {
    constexpr int64_t kEventsPerPart = 500;
    if (events_.written() == 0) trace::write_header(*run_, out);
    while (events_.written() < run_->size()) {
      events_.write_new(out, kEventsPerPart);
      if (!out || !go_on(events_.written(), run_->size())) return false;
    }
    return true;
  }

 private:
  std::shared_ptr<const trace::Trace> run_;
  trace::EventLineWriter events_;
};

}  // namespace lockstep::gui
