// Opens URL fragments such as "lesson=L18&variant=fenced&step=3&lang=en". address.h writes them.
#pragma once

#include <string>

#include "gui/shell/application.h"
#include "gui/shell/web/address.h"

namespace lockstep::gui {

/// Opens what the fragment names. Returns a message if it is invalid; the open document then stays as it is.
/// `revisit`: it comes from Back or Forward, which keep the language and the sandbox's later edits.
[[nodiscard]]  /// `download`: the path of the assignment that the link names, if the page has fetched it.
std::string follow_link(App& app, Addresses& addresses, const std::string& fragment, bool revisit,
                        const std::string& download = {});

}  // namespace lockstep::gui
