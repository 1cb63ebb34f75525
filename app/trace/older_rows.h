// Adds `hold_count` and `call_site` to the client rows of a trace from version 0.2.0 or earlier, while it is read.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>

#include "recipes/reentrant_mutex.h"
#include "trace/writer.h"

namespace lockstep::trace {

class OlderRows {
 public:
  /// Does nothing.
  OlderRows() = default;
  /// Does nothing if that version of Lockstep wrote these members itself.
  OlderRows(const scenario::Scenario& scenario, std::string_view version);

  bool is_needed() const { return !callers_.empty(); }
  /// Call for each client whose row the event has changed, before the commit.
  void complete(const std::string& client, const Event& event, const Snapshot& last, Writer& writer);

 private:
  struct Caller {
    recipes::ReentrantMutexOptions options;
    int32_t reentries = 0;
    bool worked_without_lock = false;
  };

  std::map<std::string, Caller> callers_;
};

}  // namespace lockstep::trace
