#include "recipes/passwords.h"

#include <algorithm>
#include <optional>

namespace lockstep::recipes {
namespace {

/// Where the credentials begin if a part of the command is `addauth`. A scheme is one word without a colon.
std::optional<size_t> credentials_position(std::string_view command) {
  constexpr std::string_view kAddAuth = "addauth ";
  for (size_t part = 0; part < command.size(); part = std::min(command.find(';', part), command.size()) + 1) {
    const size_t name = std::min(command.find_first_not_of(' ', part), command.size());
    if (!command.substr(name).starts_with(kAddAuth)) continue;
    const size_t scheme = command.find_first_not_of(' ', name + kAddAuth.size());
    const size_t scheme_end = command.find_first_of(" :", scheme);
    if (scheme_end == std::string_view::npos) return std::nullopt;
    return command[scheme_end] == ' ' ? scheme_end + 1 : scheme;
  }
  return std::nullopt;
}

/// Masks each word of the form digest:USER:HASH:PERMS.
std::string with_masked_hashes(std::string command) {
  constexpr std::string_view kDigest = " digest:";
  for (size_t acl = command.find(kDigest); acl != std::string::npos; acl = command.find(kDigest, acl + 1)) {
    const size_t user_end = command.find_first_of(": ;", acl + kDigest.size());
    if (user_end == std::string::npos || command[user_end] != ':') continue;
    const size_t hash_end = command.find_first_of(": ;", user_end + 1);
    if (hash_end == std::string::npos || command[hash_end] != ':') continue;
    command.replace(user_end + 1, hash_end - user_end - 1, kPasswordMask);
  }
  return command;
}

}  // namespace

std::string masked_command(std::string_view command, std::string_view mask) {
  const std::optional<size_t> credentials = credentials_position(command);
  if (!credentials) return with_masked_hashes(std::string(command));
  // All the rest goes, because an invalid command may have a password with spaces or semicolons.
  const size_t colon = command.find(':', *credentials);
  const size_t password = colon == std::string_view::npos ? *credentials : colon + 1;
  return with_masked_hashes(std::string(command.substr(0, password))).append(mask);
}

}  // namespace lockstep::recipes
