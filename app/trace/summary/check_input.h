// What each of the judge's checks reads, and where it reports.
#pragma once

#include "trace/summary/client_plans.h"
#include "trace/summary/harms.h"
#include "trace/summary/summarizer.h"

namespace lockstep::trace {

/// The judge owns all of these but the run.
struct CheckInput {
  const Trace& run;
  const Summarizer& summarizer;  ///< has read the current event
  const ClientPlans& plans;
  Findings& harms;
  Findings& risks;

  const Snapshot& now() const { return summarizer.now(); }
  const Incidents& incidents() const { return summarizer.incidents().found(); }
  const scenario::Scenario& scenario() const { return run.header().scenario; }
};

}  // namespace lockstep::trace
