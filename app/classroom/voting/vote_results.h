// What the saved vote logs say after class.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "classroom/voting/vote_log.h"

namespace lockstep::voting {

/// A question with its votes.
struct VoteResult {
  LogRecords::Asked question;
  std::vector<std::vector<size_t>> rounds = {};  ///< the votes for each option, in each round that has any
};

/// In the order in which they were asked. A question without votes is left out.
std::vector<VoteResult> vote_results(const LogRecords& records);

/// A log that default_log_path() has named.
struct DatedLog {
  std::string path;
  std::string time;          ///< "2026-03-02 14:15"
  std::string lecture = {};  ///< as in LogRecords
};

/// Of the user whose data is in `folder`, the newest first.
std::vector<DatedLog> dated_logs(const std::string& folder);

}  // namespace lockstep::voting
