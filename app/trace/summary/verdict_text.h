// The judge's verdicts, as lines of a summary.
#pragma once

#include <string>
#include <vector>

#include "i18n/language.h"
#include "trace/summary/judge.h"

namespace lockstep::trace {

/// For each invariant: its first violation of each kind, and how it stands at the end.
std::vector<std::string> verdict_lines(const Trace& run, const Judge& judged, Language language);

/// Whether clients follow a znode's data, which explains a data verdict that is unchecked.
bool follows_znode(const Trace& run);

}  // namespace lockstep::trace
