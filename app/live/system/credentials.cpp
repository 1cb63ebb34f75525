#include "live/system/credentials.h"

#include <iostream>
#include <sstream>

#include "i18n/messages.h"
#include "live/system/descriptor_io.h"
#include "platform/terminal.h"
#include "platform/text_decoding.h"
#include "scenario/reading.h"

namespace lockstep::live {
namespace {

/// What follows the line is for somebody else.
bool ask_for(std::string& line) {
  if (terminal::is_terminal(terminal::Stream::kInput)) std::cerr << "user:password: " << std::flush;
  line = receive_line(standard_input());
  if (line.empty()) return false;
  if (line.ends_with('\n')) line.pop_back();
  line = platform::decode_text(line, platform::LegacyText::kNone);
  return true;
}

bool read_first_line(const std::string& file, std::string& line) {
  const auto bytes = scenario::read_file(file);
  if (!bytes) return false;
  std::istringstream text(platform::decode_text(bytes.value(), platform::LegacyText::kNone));
  return static_cast<bool>(std::getline(text, line));
}

}  // namespace

scenario::Result<std::string> credentials_in(const std::string& file, ServerKind kind) {
  std::string line;
  if (file.empty()) return line;
  if (file == "-" ? !ask_for(line) : !read_first_line(file, line)) {
    return scenario::Problem{"--auth-file " + file, "", i18n::diagnostic("error.live.auth_file_unreadable")};
  }
  while (!line.empty() && (line.back() == '\r' || line.back() == ' ')) line.pop_back();
  if (kind == ServerKind::kRedis && !line.empty()) return line;
  const size_t colon = line.find(':');
  if (colon == std::string::npos || colon == 0 || colon + 1 == line.size()) {
    return scenario::Problem{"--auth-file " + file, "", i18n::diagnostic("error.live.auth_file_format")};
  }
  return line;
}

scenario::Result<ParsedAddress> parse_redis_address(const std::string& text, const std::string& credentials) {
  auto parsed = parse_address(text, ServerKind::kRedis, "--redis");
  if (!parsed) return parsed;
  const size_t colon = credentials.find(':');
  for (RedisLogin& login : parsed.value().logins) {
    if (!login.password.empty()) continue;
    if (colon != std::string::npos && colon > 0) login.user = credentials.substr(0, colon);
    login.password = colon == std::string::npos ? credentials : credentials.substr(colon + 1);
  }
  return parsed;
}

}  // namespace lockstep::live
