// The requests that the billing provider has answered, recovered from the trace.
#include <algorithm>
#include <map>

#include "i18n/messages.h"
#include "scene/stage/stage_history.h"
#include "scene/stage/stage_requests.h"

namespace lockstep::scene {
namespace {

constexpr size_t kLogLinesMax = 24;

/// `bills` is the number of bills for the task just after the event.
RequestLine provider_line(trace::Language language, const trace::Event& event, int32_t bills) {
  RequestLine line = {.who = event.data.peer};
  const std::string& what = event.data.what;
  line.request = i18n::tr(language, what == "find" ? "scene.ask_billed" : "scene.ask_bill", event.data.path);
  if (what == "find") {
    line.result = i18n::message(language, bills > 0 ? "scene.billed_yes" : "scene.billed_no");
  } else if (what == "known") {
    line.outcome = RequestOutcome::kIgnored;
    line.result = i18n::message(language, "scene.bill_ignored");
    line.brief_result = i18n::message(language, "scene.duplicate_ignored");
  } else if (what == "bill") {
    line.outcome = RequestOutcome::kApplied;
    line.result = i18n::message(language, "scene.billed");
  } else {
    line.outcome = RequestOutcome::kHarmful;
    line.result =
        bills > 2 ? i18n::tr(language, "scene.billed_times", bills) : i18n::tr(language, "scene.billed_twice");
  }
  return line;
}

}  // namespace

std::vector<RequestLine> provider_requests(const StageInput& input) {
  std::vector<RequestLine> lines;
  std::map<std::string, int32_t> later_bills;
  const RecentEvents recent = recent_events(input);
  for (int64_t i = recent.end - 1; i >= recent.begin && lines.size() < kLogLinesMax; --i) {
    if (input.history->kind_at(i) != trace::EventKind::kTaskChanged) continue;
    const trace::Event event = input.history->event(i);
    const bool bills = event.data.what.starts_with("bill");
    const trace::TaskRow* task = trace::find(input.snapshot.tasks, event.data.path);
    if (task == nullptr || (!bills && event.data.what != "find" && event.data.what != "known")) continue;
    int32_t& later = later_bills[event.data.path];
    lines.push_back(provider_line(input.language, event, task->bills - later));
    later += bills ? 1 : 0;
  }
  std::reverse(lines.begin(), lines.end());
  return lines;
}

}  // namespace lockstep::scene
