// A run as a scenario: the one that it is of, with a script that makes happen again what has happened. Every step waits
// for what came before it, a condition or a line; a time of its own it has only where the story needs it.
//
// Of a run that somebody has interfered with, the interventions are the script. What the explorer has found follows an
// order that no clock would keep: there clients stand still for a moment ("hang B"), or come later, as far as the story
// depends on it.
#pragma once

#include "base/problem.h"
#include "scenario/scenario.h"
#include "trace/trace.h"

namespace lockstep::play {

/// Whether `run` begins with the same story: who got the lock after whom, what each client was told about it, every write
/// and task as the resource judged it; and whether as many are stuck at its end.
bool tells(const trace::Trace& run, const trace::Trace& story);

/// A scenario whose run tells the story. A problem, if none is found, says what to do.
scenario::Result<scenario::Scenario> retold(const trace::Trace& story);

/// Whether a script's delays are rounded or dropped where that does not change the outcome.
enum class Delays : uint8_t { kRounded, kExact };
scenario::Result<scenario::Scenario> retold(const trace::Trace& story, Delays delays);

}  // namespace lockstep::play
