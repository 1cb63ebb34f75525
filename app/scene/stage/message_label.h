// The label of a message in the language of the window.
#pragma once

#include <string>
#include <string_view>

#include "trace/formats/text.h"

namespace lockstep::scene {

/// Translates a message's `what`. Names of protocol operations and errors (getChildren, PROPOSAL, NoNode) stay.
std::string translated_message(std::string_view what, trace::Language language);

}  // namespace lockstep::scene
