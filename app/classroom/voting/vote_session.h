// Votes on presented lessons, from the phone page to the log. It needs no ZooKeeper.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "classroom/phone_server.h"
#include "classroom/voting/vote_room.h"

namespace lockstep::voting {

struct VoteOptions {
  std::string address = "127.0.0.1";  ///< of this machine
  uint16_t port = 0;                  ///< 0: any that is free
  std::string log = {};               ///< an existing file is kept, and a free name is used instead
  /// The file in which the vote is saved. A vote found there continues, with its own log and, where `address` and
  /// `port` allow, its link. Empty: the vote ends with the session.
  std::string saved = {};
  bool from_window = false;  ///< as in SavedLink
};

/// "votes-2026-03-02-141500", after the local time.
std::string dated_votes_name();
/// A dated log in the folder "votes" below `folder`, which is created. Empty: in the temporary folder.
std::string default_log_path(const std::string& folder);

class VoteSession {
 public:
  static scenario::Result<std::shared_ptr<VoteSession>> open(const VoteOptions& options);
  explicit VoteSession(const std::string& log_path) : log_path_(log_path), room_(log_path) {}

  VoteRoom& room() { return room_; }
  const std::string& link() const { return link_; }
  /// As of open(). See VoteRoom::log_path() for a log whose name was taken later.
  const std::string& log_path() const { return log_path_; }
  /// What could not be continued as it was saved.
  const std::vector<i18n::Text>& warnings() const { return warnings_; }
  /// Ends the class, and opens a new vote. It has the same port, so that phones which were asleep learn of the end too.
  scenario::Result<std::shared_ptr<VoteSession>> start_afresh();
  /// True if only this machine can join.
  bool is_private() const { return link().starts_with("http://127."); }

 private:
  std::optional<scenario::Problem> listen(uint16_t port, const std::string& word);

  std::string log_path_;
  std::string link_;
  VoteOptions options_;
  std::vector<i18n::Text> warnings_;
  VoteRoom room_;
  std::unique_ptr<classroom::PhoneServer> server_;  // Destroyed first: it calls the room.
};

}  // namespace lockstep::voting
