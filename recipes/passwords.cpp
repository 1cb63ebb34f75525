#include "recipes/passwords.h"

#include <algorithm>
#include <optional>

namespace lockstep::recipes {
namespace {

constexpr std::string_view kAddAuth = "addauth ";

/// In any case, because the error for a mistyped `addAuth` quotes the command.
bool starts_with_addauth(std::string_view text) {
  const auto is_same = [](char lower, char any) { return any == lower || any == lower - 'a' + 'A'; };
  return text.size() >= kAddAuth.size() && std::equal(kAddAuth.begin(), kAddAuth.end(), text.begin(), is_same);
}

/// Where the credentials begin if a part of the command is `addauth`. A scheme is one word without a colon.
std::optional<size_t> credentials_position(std::string_view command) {
  for (size_t part = 0; part < command.size(); part = std::min(command.find(';', part), command.size()) + 1) {
    const size_t name = std::min(command.find_first_not_of(' ', part), command.size());
    if (!starts_with_addauth(command.substr(name))) continue;
    const size_t scheme = command.find_first_not_of(' ', name + kAddAuth.size());
    const size_t scheme_end = command.find_first_of(" :", scheme);
    if (scheme_end == std::string_view::npos) return std::nullopt;
    return command[scheme_end] == ' ' ? scheme_end + 1 : scheme;
  }
  return std::nullopt;
}

/// Masks the secret in each ACL entry of the form digest:USER:HASH:PERMS or auth:USER:PASSWORD:PERMS.
std::string with_masked_acls(std::string_view command) {
  std::string masked;
  while (!command.empty()) {
    const std::string_view word = command.substr(0, std::max<size_t>(1, command.find_first_of(" ,;")));
    command.remove_prefix(word.size());
    const size_t user_end = word.find(':', word.find(':') + 1);
    const size_t secret_end = word.rfind(':');
    const bool has_secret = (word.starts_with("digest:") || word.starts_with("auth:")) && user_end < secret_end;
    if (has_secret) {
      masked.append(word.substr(0, user_end + 1)).append(kPasswordMask).append(word.substr(secret_end));
    } else {
      masked.append(word);
    }
  }
  return masked;
}

}  // namespace

std::string masked_command(std::string_view command, std::string_view mask) {
  const std::optional<size_t> credentials = credentials_position(command);
  if (!credentials) return with_masked_acls(command);
  // All the rest goes, because an invalid command may have a password with spaces or semicolons.
  const size_t colon = command.find(':', *credentials);
  const size_t password = colon == std::string_view::npos ? *credentials : colon + 1;
  return with_masked_acls(command.substr(0, password)).append(mask);
}

}  // namespace lockstep::recipes
