// The state of a client's session and link, for its wire and its labels.
#pragma once

#include <string>

#include "scene/views/sheet.h"

namespace lockstep::views {

/// Nothing expires while the only server is stopped or an ensemble has no leader with a quorum.
bool is_timer_stopped(const Sheet& sheet, const trace::SessionRow& session);
/// Client libraries send a heartbeat after a third of the timeout.
bool is_overdue(const Sheet& sheet, const trace::SessionRow& session);
/// The direction between them that is cut or held; nullptr if there is none, or if that is withheld.
const trace::LinkRow* faulty_link(const Sheet& sheet, const std::string& client, const std::string& server);
/// In either direction.
bool names_link(const Sheet& sheet, const std::string& client, const std::string& server);

}  // namespace lockstep::views
