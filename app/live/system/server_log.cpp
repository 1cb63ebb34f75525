#include "live/system/server_log.h"

#include <algorithm>
#include <deque>
#include <filesystem>
#include <fstream>

#include "i18n/messages.h"
#include "live/system/disk_space.h"
#include "live/system/printable.h"

namespace lockstep::live {
namespace {

constexpr size_t kQuotedLogLines = 3;
constexpr size_t kQuotedLogCharacters = 220;

bool is_log_noise(const std::string& line) {
  return line.find_first_not_of(" \t\r") == std::string::npos || line.starts_with("\tat ") ||
         line.starts_with("\t... ") || line.contains("Exiting JVM");
}

bool is_log_error(const std::string& line) {
  return std::ranges::any_of(std::initializer_list<const char*>{"ERROR", "Error", "Exception"},
                             [&](const char* word) { return line.contains(word); });
}

}  // namespace

std::string quote_server_log(const std::string& path) {
  if (const auto full = disk_space_problem(std::filesystem::path(path).parent_path().string())) return full->message;
  std::ifstream file(path, std::ios::binary);
  std::deque<std::string> lines;
  std::string last_error;
  for (std::string line; std::getline(file, line);) {
    if (is_log_noise(line)) continue;
    if (is_log_error(line)) last_error = line;
    lines.push_back(line);
    if (lines.size() > kQuotedLogLines) lines.pop_front();
  }
  if (lines.empty()) return i18n::diagnostic("error.live.log_empty");
  if (!last_error.empty() && std::ranges::find(lines, last_error) == lines.end()) lines.push_front(last_error);
  std::string text;
  for (const std::string& line : lines)
    text.append(text.empty() ? "" : " | ").append(printable(line, kQuotedLogCharacters));
  return i18n::diagnostic("error.live.log_says", text);
}

}  // namespace lockstep::live
