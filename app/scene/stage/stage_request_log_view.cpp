// The requests that the billing provider has answered, recovered from the trace.
#include <algorithm>
#include <map>

#include "scene/stage/stage_resources.h"
#include "scene/stage/stage_views.h"

namespace lockstep::scene {
namespace {

constexpr size_t kLogLinesMax = 24;

/// `bills` is the number of bills for the task just after the event.
RequestLine provider_line(trace::Language language, const Census& census, const trace::Event& event, int32_t bills) {
  RequestLine line = {.id = std::to_string(event.index),
                      .who = event.data.peer,
                      .number = hue_number(census, event.data.peer),
                      .subject = event.data.path};
  const std::string& what = event.data.what;
  line.request = i18n::tr(language, what == "find" ? "scene.ask_billed" : "scene.ask_bill", line.subject);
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

RecentEvents recent_events(const StageInput& input) {
  constexpr int64_t kRecentEventsMax = 4000;
  if (input.history == nullptr) return {};
  const int64_t last = input.event != nullptr ? input.event->index : input.history->index_at(input.snapshot.time_us);
  const int64_t end = std::min(last + 1, input.history->size());
  return {std::max<int64_t>(end - kRecentEventsMax, 0), end};
}

std::optional<trace::Event> line_before(const StageInput& input, std::string_view client, int64_t begin,
                                        int64_t index) {
  for (int64_t i = index; i >= begin; --i) {
    if (input.history->kind_at(i) == trace::EventKind::kLine && input.history->lane_at(i) == client)
      return input.history->event(i);
  }
  return std::nullopt;
}

std::string_view focused_row(const StageInput& input, std::string_view table) {
  if (!input.focus.starts_with(table)) return {};
  const std::string_view row = std::string_view(input.focus).substr(table.size());
  return row.substr(0, row.find('/'));
}

int32_t hue_number(const Census& census, std::string_view client) {
  const Member* member = member_named(census, client);
  return member != nullptr ? member->number : 0;
}

RequestLog provider_log(const StageInput& input, const Census& census) {
  const trace::Language language = input.language;
  const scenario::ResourceSpec& resource = input.scenario.resource;
  RequestLog log = {
      .id = "provider",
      .title = std::string(i18n::message(language, "scene.provider")),
      .note = i18n::tr(language, resource.bills_keys_once ? "scene.bills_keys_once" : "scene.bills_each_time")};
  for (const std::string& key : resource.tasks) {
    const trace::TaskRow* task = trace::find(input.snapshot.tasks, key);
    if (task == nullptr || (log.totals.size() >= kLogLinesMax && task->bills <= 1)) continue;
    const std::string bills = i18n::tr(language, "scene.bills", task->bills);
    log.totals.push_back({i18n::tr(language, "scene.task_bills", key, bills), task->bills > 1});
  }
  std::map<std::string, int32_t> later_bills;
  const RecentEvents recent = recent_events(input);
  for (int64_t i = recent.end - 1; i >= recent.begin && log.lines.size() < kLogLinesMax; --i) {
    if (input.history->kind_at(i) != trace::EventKind::kTaskChanged) continue;
    const trace::Event event = input.history->event(i);
    const bool bills = event.data.what.starts_with("bill");
    const trace::TaskRow* task = trace::find(input.snapshot.tasks, event.data.path);
    if (task == nullptr || (!bills && event.data.what != "find" && event.data.what != "known")) continue;
    int32_t& later = later_bills[event.data.path];
    log.lines.push_back(provider_line(language, census, event, task->bills - later));
    later += bills ? 1 : 0;
  }
  std::reverse(log.lines.begin(), log.lines.end());
  return log;
}

}  // namespace lockstep::scene
