// files.js stores a file when it is renamed into place, so there is nothing to flush.
#include "platform/disk.h"

#include <emscripten/val.h>

namespace lockstep::scenario {

int sync_to_disk(const std::string& /*path*/) { return 0; }

/// Browsers have no synchronous lock. Reading what other tabs have stored lets the caller merge with it.
FileLock::FileLock(const std::string& /*path*/) { emscripten::val::global("loadStoredFiles")(); }

FileLock::~FileLock() { static_cast<void>(file_); }

}  // namespace lockstep::scenario
