// Keeps the names of a user's folders out of a report that may be published.
#pragma once

#include <string>

namespace lockstep::doctor {

/// Replaces the folders of Lockstep, Java and the user by names such as "~" and "$JAVA_HOME".
std::string without_private_paths(std::string text);

}  // namespace lockstep::doctor
