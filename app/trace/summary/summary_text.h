// The short forms of a run that `lockstep play` prints.
#pragma once

#include <iosfwd>
#include <string>

#include "i18n/language.h"
#include "trace/trace.h"

namespace lockstep::trace {

/// Like write_text(), but only acquisitions, releases, faults, writes and similar events. They keep their numbers.
void write_key_events(const Trace& trace, Language language, std::ostream& out);

/// `ending` says why the run ended, and is empty while it goes on.
void write_summary(const Trace& trace, const std::string& ending, Language language, std::ostream& out);

}  // namespace lockstep::trace
