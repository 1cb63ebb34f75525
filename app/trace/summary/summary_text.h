// The short forms of a run that `lockstep play` prints.
#pragma once

#include <iosfwd>
#include <string>
#include <vector>

#include "i18n/language.h"
#include "trace/formats/mermaid.h"
#include "trace/trace.h"

namespace lockstep::trace {

/// Like write_text(), but only acquisitions, releases, faults, writes and similar events. They keep their numbers.
/// One line stands for each of the `repetitions`, which are in order.
void write_key_events(const Trace& trace, Language language, std::ostream& out,
                      const std::vector<Span>& repetitions = {});

/// `ending` says why the run ended, and is empty while it goes on.
void write_summary(const Trace& trace, const std::string& ending, Language language, std::ostream& out);

}  // namespace lockstep::trace
