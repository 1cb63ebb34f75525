// The results of earlier classes on the Teach page. Requires LOCKSTEP_WITH_CLASSROOM.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "classroom/voting/vote_results.h"
#include "gui/model/panel.h"
#include "gui/teaching/jobs/teach_jobs.h"
#include "gui/widgets/walk.h"

namespace lockstep::gui {

/// Published by the past votes controller. Valid while the Teach page is open.
struct PastVotes {
  std::vector<voting::DatedLog> logs = {};
  std::optional<size_t> open = {};               ///< the log whose results are shown
  std::vector<voting::VoteResult> results = {};  ///< of that
  std::string problem = {};                      ///< why it cannot be read
  std::optional<TeachJob> saved = {};            ///< its table
  int reveal_frames = 0;                         ///< in which the page still scrolls to the results
};

namespace cmd {
/// Shows the results of one of PastVotes::logs, or hides them if they are shown.
struct TogglePastVotes {
  size_t log = 0;
};
struct SavePastVotes {
  voting::CsvNames names = voting::CsvNames::kNamed;
};
}  // namespace cmd

/// A card, unless no class has voted yet.
void draw_past_votes(const Frame& frame, Walk& walk);

}  // namespace lockstep::gui
