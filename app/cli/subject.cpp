#include "cli/subject.h"

#include <algorithm>
#include <cstdlib>
#include <iostream>
#include <vector>

#include "cli/commands.h"
#include "cli/progress_line.h"
#include "course/lesson/reading.h"
#include "i18n/messages.h"
#include "play/run.h"
#include "scenario/reading.h"
#include "scenario/schema.h"

namespace lockstep {

using scenario::Problem;
using scenario::Result;

namespace {

bool parse_seconds(const std::string& text, TimeUs& time) {
  if (text.size() < 2 || text.back() != 's') return false;
  char* end = nullptr;
  const double seconds = std::strtod(text.c_str(), &end);
  if (end != text.c_str() + text.size() - 1 || !(seconds >= 0) || seconds > 1e9) return false;
  time = static_cast<TimeUs>(seconds * static_cast<double>(kSecond));
  return true;
}

}  // namespace

Result<course::Opened> open_input(const std::string& file) {
  if (file == kStandardStream) return course::open_file(file);  // The user may be typing.
  const ProgressLine progress(i18n::diagnostic("cli.working.reading", file));
  return course::open_file(file);
}

trace::Trace simulate_to_end(const scenario::Scenario& scenario, trace::Ending* ending) {
  const ProgressLine progress(i18n::diagnostic("cli.working.simulating"));
  return play::play_to_end(scenario, ending);
}

void tell_missing(const course::Opened& opened) {
  if (opened.missing_events == 0) return;
  print_notice(i18n::diagnostic("cli.error.truncated", opened.file, opened.recorded->size() + opened.missing_events,
                                opened.missing_events, opened.recorded->size()));
}

Result<trace::Trace> run_of(course::Opened& opened, const std::string& variant) {
  if (opened.recorded && variant.empty()) {
    tell_missing(opened);
    return std::move(*opened.recorded);
  }
  if (opened.recorded)
    return bad_argument("--variant " + variant, i18n::diagnostic("cli.error.variant_of_trace", opened.file));
  const Result<scenario::Scenario> scenario = course::scenario_of(opened, variant);
  if (!scenario) return scenario.problems();
  return simulate_to_end(scenario.value());
}

Result<int64_t> event_at(const trace::Trace& trace, const std::string& option, const std::string& at) {
  const int64_t last = trace.size() - 1;
  if (at.empty() || at == "end") return last;
  TimeUs time = 0;
  if (parse_seconds(at, time)) {
    const TimeUs end = last < 0 ? 0 : trace.time_at(last);
    if (time <= end) return trace.index_at(time);
    return bad_argument(option + " " + at, i18n::diagnostic("cli.error.after_end", trace::time_text(end)));
  }
  char* end = nullptr;
  const int64_t step = std::strtoll(at.c_str(), &end, 10);
  if (*end != '\0' || step < 0 || step > trace.size()) {
    return bad_argument(option + " " + at, i18n::diagnostic("cli.error.moment", trace.size()));
  }
  return step - 1;
}

trace::Span default_span(const storyboard::RunLog& log) {
  if (storyboard::repetitions_in(log).empty()) return {};
  const trace::Span span = storyboard::incident_in(log);
  if (span.first > 0 || span.last + 1 < log.run().size()) {
    print_notice(i18n::diagnostic("cli.shortened", trace::time_text(log.run().time_at(span.first)),
                                  trace::time_text(log.run().time_at(span.last))));
  }
  return span;
}

std::optional<Problem> unknown_client(const trace::Trace& trace, const std::string& id) {
  if (id.empty()) return std::nullopt;
  std::vector<std::string> known;
  for (const scenario::ClientSpec& client : trace.header().scenario.clients) known.push_back(client.id);
  const trace::Snapshot end = trace.snapshot(trace.size() - 1);
  if (std::count(known.begin(), known.end(), id) > 0 || trace::find(end.clients, id) != nullptr) return std::nullopt;
  return bad_argument("--client " + id, i18n::diagnostic("cli.error.client", scenario::some_of(known)));
}

Result<std::vector<course::Topic>> read_topics() {
  const Result<std::vector<std::string>> files =
      course::lesson_files(scenario::data_folder() + "/lessons/" + course::kInterviewFolder);
  if (!files) return files.problems();
  course::Shelf shelf;
  for (const std::string& file : files.value()) {
    std::vector<Problem> problems = course::add_file(file, shelf);
    if (!problems.empty()) return problems;
  }
  return std::move(shelf.topics);
}

}  // namespace lockstep
