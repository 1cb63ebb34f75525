// Makes the advice in messages fit the way in which the program is used.
#pragma once

#include <string>

#include "i18n/messages.h"

namespace lockstep::i18n {

/// What the user types to start the program. It replaces "lockstep" in suggested commands.
const std::string& program_name();
/// Call this before any thread starts.
void set_program_name(std::string name);
bool has_program_name();
/// From now on, a message that names a flag is replaced by "KEY.in_window", which names the window's controls.
void use_window_hints();

/// The message, with its advice adjusted. Empty if it needs no change.
std::string adjusted_hint(Language language, Key key, std::string_view pattern);

}  // namespace lockstep::i18n
