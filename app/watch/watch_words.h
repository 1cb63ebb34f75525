// What `lockstep watch` says about a lock directory, in Chinese and in English. Names and data of others are made
// printable here.
#pragma once

#include <cstdint>
#include <string>

#include "trace/formats/text.h"
#include "watch/lock_watch.h"

namespace lockstep {

/// "40 min"
std::string duration_text(int64_t ms, trace::Language language);

/// A node's name as a person reads it: without its GUID.
std::string node_text(const std::string& name);

/// "held by no. 1, 3 wait"; or why there is nothing to tell.
std::string state_text(const live::LockDirectory& directory, const live::LockQueue& queue, trace::Language language);

/// Whose lock it is, by its names, and what that recipe does next; empty: there is nobody.
std::string maker_text(const live::LockQueue& queue, trace::Language language);

/// Which recipe was assumed, if others have the same node names and that matters for this queue; otherwise empty.
std::string assumption_text(const live::LockQueue& queue, trace::Language language);

/// What to know, and what to do about it.
std::string advice_text(const live::Finding& finding, const live::LockDirectory& directory,
                        const live::LockQueue& queue, trace::Language language);

/// That there is no connection, or that credentials were refused; empty: all is well.
std::string link_text(live::LinkState link, trace::Language language);

/// What the servers did not tell, and what is therefore unknown; empty: they have told all.
std::string not_told_text(const live::ServerWords& words, trace::Language language);
/// Why the watch has a new session; empty if it has kept its session.
std::string new_session_text(const live::LockWatch& watch, trace::Language language);

}  // namespace lockstep
