// A trace file that takes too long to read in one frame.
#pragma once

#include <string>

namespace lockstep::gui {

class Workspace;

bool is_large_trace(const std::string& path);
/// Reads it as a LongTask. The open document stays until then, and also if the file is damaged.
void open_large_trace(Workspace& workspace, const std::string& path);

}  // namespace lockstep::gui
