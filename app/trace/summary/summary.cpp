#include "trace/summary/summary.h"

#include "trace/summary/summarizer.h"

namespace lockstep::trace {

Summary summarize(const Trace& trace) {
  Summarizer summarizer(trace);
  for (int64_t index = 0; index < trace.size(); ++index) summarizer.read_event(index);
  return summarizer.take_summary();
}

}  // namespace lockstep::trace
