// Saves a vote log as a table in the user's documents. Requires LOCKSTEP_WITH_CLASSROOM.
#pragma once

#include <string>

#include "classroom/voting/vote_log.h"

namespace lockstep::gui {

/// Returns the path of the new file, which is named after `name` and the lecture's title.
scenario::Result<std::string> save_votes_csv(const voting::LogRecords& records, const std::string& name,
                                             voting::CsvNames names);

}  // namespace lockstep::gui
