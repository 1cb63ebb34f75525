#include "scene/stage/stage_ledger_reads.h"

#include <algorithm>
#include <utility>
#include <variant>

#include "scene/stage/stage_resources.h"
#include "scene/stage/stage_views.h"

namespace lockstep::scene {
namespace {

void describe_duplicate(const StageInput& input, const trace::Event& event, ResourceRead& read) {
  const trace::EventData request = input.history->event(event.cause).data;
  const bool adds = request.what == "add";
  read.repeats = {.resource = {}, .client = event.data.peer, .token = event.data.token, .value = request.value};
  read.repeats.adds = adds;
  LedgerLine& line = read.line;
  line.id = "duplicate/" + std::to_string(event.index);
  line.token = token_or_none(event.data.token, input.language);
  line.write = adds ? change_text(input, request.value) : value_text(input, request.value);
  line.verdict = i18n::message(input.language, "scene.duplicate_ignored");
  line.reason = i18n::message(input.language, "scene.why_same_request");
  line.ignored = true;
}

bool is_token_check(const StageInput& input, const scenario::ClientSpec& client, int64_t begin, int64_t index) {
  if (recipes::behavior_of(client.options).variation != recipes::Variation::kChecksTokenItself) return false;
  const auto line = line_before(input, client.id, begin, index);
  return line && line->data.what == "check";
}

void describe_read(const StageInput& input, const scenario::ClientSpec& client, const trace::Event& event,
                   int64_t begin, LedgerLine& line) {
  const trace::Language language = input.language;
  const trace::EventData& data = event.data;
  const bool tokens = !input.hidden.tokens;
  line.id = "read/" + std::to_string(event.index);
  line.read = true;
  line.write = i18n::message(language, "scene.ask_read");
  line.verdict = value_text(input, data.value);
  if (tokens && data.what.starts_with("claim")) {
    line.about_token = true;
    line.token = token_or_none(data.token, language);
    line.write = i18n::message(language, "scene.read_claim");
    line.reason = std::exchange(line.verdict,
                                i18n::tr(language, data.what == "claim" ? "scene.token_registered" : "scene.rejected"));
  } else if (tokens && is_token_check(input, client, begin, event.index)) {
    line.about_token = true;
    line.write = i18n::message(language, "scene.read_check");
    line.verdict = i18n::tr(language, data.token < 0 ? "scene.read_no_token" : "scene.read_highest",
                            trace::token_text(data.token));
  } else if (client.job.unless_written && !client.job.writes.empty()) {
    const bool hit = data.value == client.job.writes.back();
    if (client.job.sum == recipes::Sum::kNone) {
      line.verdict = i18n::tr(language, hit ? "scene.read_hit" : "scene.read_miss", line.verdict);
    } else {
      line.verdict = i18n::tr(language, hit ? "scene.read_done" : "scene.read_not_done", line.verdict);
    }
  }
}

/// A step can stop when a duplicate arrives. Recognizing it is the next event, and changes nothing in the snapshot.
bool is_duplicate_next(const trace::Trace& history, int64_t end) {
  if (end == 0 || end >= history.size() || history.kind_at(end) != trace::EventKind::kResourceRead) return false;
  const trace::Event next = history.event(end);
  return next.data.what == "known" && next.cause == end - 1;
}

}  // namespace

std::vector<ResourceRead> resource_reads(const StageInput& input, const Census& census) {
  const bool few_clients = input.snapshot.clients.size() <= kUnfoldedClientsMax;
  if (input.history == nullptr || (!few_clients && !input.scenario.resource.knows_requests)) return {};
  const trace::Trace& history = *input.history;
  const RecentEvents recent = recent_events(input);
  const int64_t rows = std::ssize(input.snapshot.ledger);
  const int64_t oldest_row = rows - static_cast<int64_t>(kLedgerLinesMax);
  std::vector<ResourceRead> found;
  int64_t writes = rows;
  for (int64_t i = recent.end - (is_duplicate_next(history, recent.end) ? 0 : 1);
       i >= recent.begin && writes > oldest_row && found.size() < kLedgerLinesMax; --i) {
    const trace::EventKind kind = history.kind_at(i);
    if (kind == trace::EventKind::kWriteAccepted || kind == trace::EventKind::kWriteRefused) --writes;
    if (kind != trace::EventKind::kResourceRead) continue;
    const trace::Event event = history.event(i);
    const Member* reader = member_named(census, event.data.peer);
    const bool duplicate = event.data.what == "known";
    if (reader == nullptr || (duplicate ? event.cause < 0 || event.cause >= i : !few_clients)) continue;
    ResourceRead read = {.writes_before = writes};
    read.line.who = event.data.peer;
    read.line.number = reader->number;
    if (duplicate) {
      describe_duplicate(input, event, read);
    } else if (reader->spec != nullptr) {
      describe_read(input, *reader->spec, event, recent.begin, read.line);
      const bool just_read = event.time_us == input.snapshot.time_us && input.focus.starts_with("/resources/");
      read.line.focused = writes == rows && (just_read || focused_row(input, "/clients/") == event.data.peer);
    } else {
      continue;
    }
    found.push_back(std::move(read));
  }
  std::reverse(found.begin(), found.end());
  return found;
}

}  // namespace lockstep::scene
