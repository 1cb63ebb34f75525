// What a command is about: what has happened in a file's run, a moment of it, somebody in it.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/problem.h"
#include "course/catalog/opening.h"
#include "course/catalog/shelf.h"
#include "storyboard/incident.h"
#include "trace/formats/ending.h"
#include "trace/formats/text.h"
#include "trace/trace.h"

namespace lockstep {

/// course::open_file() with a progress line, since a large trace takes seconds to read.
scenario::Result<course::Opened> open_input(const std::string& file);
/// play::play_to_end() with a progress line.
trace::Trace simulate_to_end(const scenario::Scenario& scenario, trace::Ending* ending = nullptr);

/// The trace that the file holds, else the run of its scenario, played now without real servers.
scenario::Result<trace::Trace> run_of(course::Opened& opened, const std::string& variant);

/// Says on stderr what a trace lacks that breaks off: what is there of it is taken all the same.
void tell_missing(const course::Opened& opened);

/// The event just after which the moment `at` is that the option names: a step as the window counts them, from 1 (0 is the
/// start), a time ("8.5s"), or "end", which "" means too.
scenario::Result<int64_t> event_at(const trace::Trace& trace, const std::string& option, const std::string& at);

/// What an animation or a diagram covers by default: the whole run or, if its clients keep repeating their rounds, its
/// incident. Says on stderr when it leaves something out.
trace::Span default_span(const storyboard::RunLog& log);

/// A problem if `id` (of --client) is nobody's: clients are known by the scenario, or by what was added in the run.
std::optional<scenario::Problem> unknown_client(const trace::Trace& trace, const std::string& id);

/// The interview questions of the course.
scenario::Result<std::vector<course::Topic>> read_topics();

}  // namespace lockstep
