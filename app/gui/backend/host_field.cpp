#include "gui/backend/host_field.h"

namespace lockstep::gui {

/// A desktop's input method works with Dear ImGui's own fields.
std::optional<std::string> edit_in_host(const HostField& /*field*/) { return std::nullopt; }

}  // namespace lockstep::gui
