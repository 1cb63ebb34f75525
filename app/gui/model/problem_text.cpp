#include "gui/model/problem_text.h"

#include <string_view>

#include "platform/data_folder.h"

namespace lockstep::gui {
namespace {

/// Removes the folders from each path that starts with `root`. Znode paths and JSON pointers stay whole.
void remove_folders(std::string& text, const std::string& root) {
  constexpr std::string_view kPathLetters = "/._-0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";
  for (size_t at = text.find(root); at != std::string::npos; at = text.find(root, at + 1)) {
    const bool is_inside_path = at > 0 && kPathLetters.contains(text[at - 1]);
    if (is_inside_path) continue;
    const size_t end = text.find_first_not_of(kPathLetters, at);
    text.erase(at, text.rfind('/', end) + 1 - at);
  }
}

}  // namespace

std::string shown_path(const std::string& path, const platform::Host& host) {
  const bool is_browser = !host.download_folder.empty();
  return is_browser && path.starts_with('/') ? path.substr(path.rfind('/') + 1) : path;
}

std::string problem_text(scenario::Problem problem, const platform::Host& host) {
  if (host.download_folder.empty()) return scenario::describe(problem);
  const size_t root_end = problem.file.starts_with('/') ? problem.file.find('/', 1) : std::string::npos;
  if (root_end != std::string::npos) remove_folders(problem.message, problem.file.substr(0, root_end + 1));
  remove_folders(problem.message, platform::data_folder() + "/");
  problem.file = shown_path(problem.file, host);
  return scenario::describe(problem);
}

}  // namespace lockstep::gui
