// Client details that a snapshot does not store, recovered from the events before it.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "scene/stage/stage_census.h"
#include "scene/stage/stage_model.h"

namespace lockstep::scene {

/// The result of a console's last command, or the error that another client has just received from ZooKeeper.
ReplyView last_reply(const StageInput& input, const Member& member);

/// What the client's recipe last reported about the lock in this process, such as kAcquired or kLost.
std::optional<trace::Event> last_notice(const StageInput& input, const Member& member);

/// If a console's last command got NoNode for a name without its GUID, the path that it should have used.
std::string path_meant_by_console(const StageInput& input, const Member& member);

/// The state from which ZooKeeper answered the client's last getChildren on the lock's path, if the client has read
/// that reply in its current attempt to acquire the lock.
std::optional<trace::Snapshot> snapshot_last_listed(const StageInput& input, const Member& member);

/// The client that created a znode, which may since have been deleted; empty if unknown.
std::string creator_of(const StageInput& input, const std::string& path);

/// The client that deleted the znode that `creator` last created at this path; empty if none did, or unknown.
std::string deleter_of(const StageInput& input, const std::string& path, std::string_view creator);

/// Whether the client has looked for its node by GUID since it last sent a create, or is about to.
bool searches_by_guid(const StageInput& input, const Member& member);

/// Whether the notified client has since acquired the lock, or read the notification and then a reply.
bool has_acted_on(const StageInput& input, const trace::Event& watch_fired);

/// Whether a console has sent the command at its current line, and waits for the reply.
bool has_sent_command(const StageInput& input, const Member& member);

/// How many writes the client has sent since it acquired the lock.
std::optional<size_t> writes_since_acquired(const StageInput& input, const Member& member);

/// The value that the database returned for the client's latest read.
std::optional<int64_t> last_value_read(const StageInput& input, const Member& member);

/// The data of the version that a following client uses; empty if unknown.
std::string followed_data(const StageInput& input, const Member& member);

/// The clients whose watches the last release triggered.
std::vector<std::string> notified_by_last_release(const StageInput& input);

}  // namespace lockstep::scene
