// Converts the lines of a trace that an earlier release wrote, one at a time.
#pragma once

#include <cstdint>
#include <map>
#include <nlohmann/json_fwd.hpp>
#include <string>

#include "recipes/reentrant_mutex.h"
#include "scenario/scenario.h"

namespace lockstep::migration {

/// A header lists every option. One without `report_timeout` is from a release that reported a timeout after the
/// cleanup, so this sets that option in `scenario`, which was read from `written`.
void convert_trace_scenario(const nlohmann::json& written, scenario::Scenario& scenario);

/// Adds `hold_count` and `call_site` to the client rows of a trace from 0.2.0 or earlier. Both follow from the events
/// so far, so it must see every line in order. It does nothing to the lines of a later trace.
class TraceEvents {
 public:
  TraceEvents() = default;
  /// `header` is the trace's first line, and `scenario` was read from it.
  TraceEvents(const nlohmann::json& header, const scenario::Scenario& scenario);

  /// Members of the wrong type are left for the trace reader to report.
  void convert(nlohmann::json& line);

 private:
  /// A client that uses the reentrant mutex.
  struct Caller {
    recipes::ReentrantMutexOptions options;
    recipes::CallerState state = {.has_ended = true};
    int32_t reentries = 0;
    bool worked_without_lock = false;

    void apply(const nlohmann::json& row);
    void complete(nlohmann::json& row);
  };

  std::map<std::string, Caller> callers_;
};

}  // namespace lockstep::migration
