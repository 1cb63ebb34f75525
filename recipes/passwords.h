// Hides the secrets in a console's commands: the password of `addauth`, and its hash in a `digest` ACL.
#pragma once

#include <string>
#include <string_view>

namespace lockstep::recipes {

constexpr std::string_view kPasswordMask = "***";

/// The command as it may be shown or shared, such as "addauth digest shop:***". It need not be valid, and stays valid
/// if it is. `mask` replaces a password, and kPasswordMask a hash.
std::string masked_command(std::string_view command, std::string_view mask = kPasswordMask);

}  // namespace lockstep::recipes
