// Client details that a snapshot does not store, recovered from the events before it.
#pragma once

#include <optional>
#include <string>

#include "scene/stage/stage_census.h"
#include "scene/stage/stage_model.h"

namespace lockstep::scene {

/// The result of a console's last command, or the error that another client has just received from ZooKeeper.
ReplyView last_reply(const StageInput& input, const Member& member);

/// The hold count of a client that thinks it holds a reentrant mutex.
std::optional<int> hold_count(const StageInput& input, const Member& member);

}  // namespace lockstep::scene
