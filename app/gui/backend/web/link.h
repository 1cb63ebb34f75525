// URL fragments such as "lesson=L18&variant=fenced&step=3&lang=en".
#pragma once

#include <string>

#include "gui/application.h"

namespace lockstep::gui {

/// Opens what the fragment names. Returns a message if it is invalid; the open document then stays as it is.
[[nodiscard]] std::string follow_link(App& app, const std::string& fragment);

/// The fragment for what is on the screen; empty unless that is a built-in lesson or challenge.
std::string link_to(const App& app);

}  // namespace lockstep::gui
