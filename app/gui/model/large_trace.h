// A trace file that takes too long to read in one frame.
#pragma once

#include <string>

namespace lockstep::gui {

bool is_large_trace(const std::string& path);

struct LargeTraceStatus {
  bool is_reading = false;
};

namespace cmd {
/// Opens it some frames later. Close cancels that.
struct OpenLargeTrace {
  std::string path;
};
}  // namespace cmd

}  // namespace lockstep::gui
