// Client details that a snapshot does not store, recovered from the events before it.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "scene/stage/stage_census.h"

namespace lockstep::scene {

/// The indexes of the events that led to the snapshot, limited so that a frame's cost does not grow with the trace.
/// Empty if there is no history.
struct RecentEvents {
  int64_t begin = 0;
  int64_t end = 0;
};
RecentEvents recent_events(const StageInput& input);

/// The last line of its listing that a client ran in the events from `begin` to `index`.
std::optional<trace::Event> line_before(const StageInput& input, std::string_view client, int64_t begin, int64_t index);

/// The first characters of the GUID in a node's name; empty if it has none.
std::string short_guid(std::string_view path);

struct ReplyView {
  std::string text = {};        ///< "set -v 0 /site 2 → BadVersion"; empty: none
  std::string brief_text = {};  ///< "set → BadVersion"
  std::string status = {};      ///< "Ok", or the name of the error
};

/// The result of a console's last command, or the error that another client has just received from ZooKeeper.
ReplyView last_reply(const StageInput& input, const Member& member);

/// The state from which ZooKeeper answered the client's last getChildren on the lock's path, if the client has read
/// that reply in its current attempt to acquire the lock.
std::optional<trace::Snapshot> snapshot_last_listed(const StageInput& input, const Member& member);

/// Whether a console has sent the command at its current line, and waits for the reply.
bool has_sent_command(const StageInput& input, const Member& member);

/// The value that the database returned for the client's latest read, unless that was in an earlier turn.
std::optional<int64_t> last_value_read(const StageInput& input, const Member& member);

/// The data of the version that a following client uses; empty if unknown.
std::string followed_data(const StageInput& input, const Member& member);

}  // namespace lockstep::scene
