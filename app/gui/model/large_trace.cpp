#include "gui/model/large_trace.h"

#include <filesystem>
#include <fstream>

#include "course/catalog/opening.h"
#include "course/lesson/file_kind.h"
#include "scenario/reading.h"

namespace lockstep::gui {

bool is_large_trace(const std::string& path) {
  constexpr uintmax_t kLargeBytes = uintmax_t{4} << 20;
  std::error_code error;
  if (std::filesystem::file_size(path, error) < kLargeBytes || error) return false;
  scenario::Result<std::ifstream> in = scenario::open_input(path);
  return in && course::is_trace(course::read_start(in.value()));
}

}  // namespace lockstep::gui
