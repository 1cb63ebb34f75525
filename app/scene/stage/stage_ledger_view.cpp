// The contents of the database band: its rows, its value, and the damage that a stale write has done.
#include <algorithm>
#include <map>
#include <variant>

#include "recipes/traits.h"
#include "scenario/locks.h"
#include "scene/judged_writes.h"
#include "scene/span_text.h"
#include "scene/stage/stage_ledger_reads.h"
#include "scene/stage/stage_resources.h"
#include "scene/stage/stage_views.h"
#include "trace/damage.h"
#include "trace/time_math.h"

namespace lockstep::scene {
namespace {

/// What the clients send with a write so that the resource can order it.
enum class WriteGuard : uint8_t { kNone, kVersion, kToken };

WriteGuard guard_of(const scenario::ClientSpec& client) {
  const recipes::Traits traits = recipes::traits_of(client.options);
  if (traits.follows) return WriteGuard::kVersion;
  return traits.contends && recipes::behavior_of(client.options).sends_token ? WriteGuard::kToken : WriteGuard::kNone;
}

/// Decided by the scenario where possible, so that the token column does not appear in the middle of a run.
WriteGuard shown_guard(const StageInput& input, const trace::ResourceRow* resource) {
  if (input.hidden.tokens) return WriteGuard::kNone;
  WriteGuard guard = WriteGuard::kNone;
  for (const scenario::ClientSpec& client : input.scenario.clients) {
    guard = std::max(guard, guard_of(client));
    if (guard == WriteGuard::kToken) break;
  }
  return guard == WriteGuard::kNone && resource != nullptr && resource->token_max >= 0 ? WriteGuard::kToken : guard;
}

void add_guard(const StageInput& input, const trace::ResourceRow& resource, WriteGuard guard, LedgerView& view) {
  const trace::Language language = input.language;
  const bool versions = guard == WriteGuard::kVersion;
  view.token_head = i18n::message(language, versions ? "scene.version_head" : "scene.token_head");
  view.token_max = i18n::tr(language, versions ? "scene.version_max" : "scene.token_max",
                            token_or_none(resource.token_max, language));
  if (scenario::has_different_locks(input.scenario)) view.token_max += i18n::tr(language, "scene.of_latest_lock");
  std::string_view rule = trace::rule_label(resource.rule, language);
  if (versions && resource.rule == trace::RegisterRule::kNone) rule = i18n::message(language, "scene.rule_any_version");
  if (versions && resource.rule == trace::RegisterRule::kGreater) rule = i18n::message(language, "scene.rule_newer");
  if (versions && resource.rule == trace::RegisterRule::kGreaterOrEqual)
    rule = i18n::message(language, "scene.rule_not_older");
  if (resource.rule == trace::RegisterRule::kNone && input.scenario.resource.never_negative)
    rule = i18n::message(language, "picture.rule.never_negative_brief");
  view.rule = i18n::tr(language, scenario::has_own_locks(input.scenario) ? "scene.rule_per_lock" : "scene.rule", rule);
}

void add_verdict(const StageInput& input, int64_t number, const trace::LedgerRow& row, WriteGuard guard,
                 LedgerLine& line) {
  const trace::Language language = input.language;
  const std::string token = trace::token_text(row.token);
  const bool versions = guard == WriteGuard::kVersion;
  if (row.repeated) {
    line.verdict = i18n::message(language, "scene.accepted_again");
  } else if (row.accepted) {
    line.verdict = i18n::message(language, row.stale ? "scene.accepted_stale" : "scene.accepted");
  } else if (input.history != nullptr && is_forced(*input.history, verdict_event(*input.history, number))) {
    line.verdict = i18n::message(language, "picture.write.forced_reject");
  } else if (input.history != nullptr && is_below_zero(*input.history, verdict_event(*input.history, number))) {
    line.verdict = i18n::message(language, "scene.refused_below_zero");
  } else if (input.hidden.tokens) {
    line.verdict = i18n::message(language, "scene.rejected");
  } else if (row.token < 0) {
    line.verdict = i18n::message(language, "scene.refused_no_token");
  } else if (row.token > row.token_max_before) {
    line.verdict = i18n::tr(language, "scene.refused_unclaimed", token);
  } else if (row.token == row.token_max_before) {
    line.verdict = i18n::tr(language, "scene.refused_equal", token);
    line.reason = i18n::message(language, versions ? "scene.why_same_version" : "scene.why_same_token");
  } else {
    line.verdict = i18n::tr(language, "scene.refused", token, trace::token_text(row.token_max_before));
    line.reason = i18n::message(language, versions ? "scene.why_old_version" : "scene.why_old_token");
    if (!versions && !row.stale) line.reason = i18n::tr(language, "scene.why_holder_rejected", row.client);
  }
}

/// Whether the tokens prove that `row` is at least as recent as `before`. Only czxids and versions always increase.
bool follows_in_order(const Census& census, const trace::LedgerRow& row, const trace::LedgerRow& before) {
  const Member* writer = member_named(census, row.client);
  if (writer == nullptr || writer->spec == nullptr || before.token < 0) return false;
  const recipes::Traits traits = recipes::traits_of(writer->spec->options);
  return traits.token == recipes::TokenSource::kCzxid && !traits.lease && before.token <= row.token;
}

/// What a harmful write has destroyed, given the accepted write before it (which may be null). Empty: nothing.
std::string damage_of(const StageInput& input, const Census& census, const trace::LedgerRow& row,
                      const trace::LedgerRow* before, bool loses_update) {
  if (row.adds)
    return row.repeated ? i18n::tr(input.language, "scene.damage_twice", change_text(input, row.value)) : "";
  if (before == nullptr || before->client == row.client) return {};
  const bool in_order = !row.repeated && follows_in_order(census, row, *before);
  if (!loses_update && (in_order || (!before->adds && before->value == row.value))) return {};
  return i18n::tr(input.language, "scene.damage_overwrote", row.client, before->client,
                  before->adds ? change_text(input, before->value) : std::to_string(before->value));
}

/// A ledger row that is shown.
struct ListedWrite {
  int64_t number = 0;
  const trace::LedgerRow* row = nullptr;
  std::string request_id = {};  ///< empty: not shown
};

/// The latest accepted write, other than a retry, that asked for the same as `row`; null if there is none.
const ListedWrite* original_of(const std::vector<ListedWrite>& earlier, const trace::LedgerRow& row) {
  const auto found = std::find_if(earlier.rbegin(), earlier.rend(), [&](const ListedWrite& write) {
    const trace::LedgerRow& other = *write.row;
    return other.accepted && !other.repeated && other.value == row.value && other.token == row.token &&
           other.adds == row.adds && other.client == row.client;
  });
  return found == earlier.rend() ? nullptr : &*found;
}

/// The judge's finding about a write. To keep frames cheap, a large run is judged only for a stale or repeated one.
std::optional<trace::Harm> harm_of(const StageInput& input, const trace::LedgerRow& row) {
  const bool is_large = input.snapshot.clients.size() > kUnfoldedClientsMax;
  if (input.history == nullptr || input.hidden.database || (is_large && !row.stale && !row.repeated))
    return std::nullopt;
  return trace::damage_by(*input.history, row);
}

/// Marks a retry that was applied again, and a write that undoes its own holder's later writes.
void mark_repeat(const StageInput& input, const std::vector<ListedWrite>& earlier, const trace::LedgerRow& row,
                 const trace::LedgerRow& before, LedgerLine& line) {
  const bool restores = !line.stale && !row.adds && before.client == row.client && before.value != row.value;
  const ListedWrite* original = row.repeated || restores ? original_of(earlier, row) : nullptr;
  if (original == nullptr) return;
  line.suspect = !row.repeated;
  if (line.suspect) {
    line.verdict = i18n::tr(input.language, "scene.accepted_repeat", original->number);
  } else {
    line.reason = i18n::tr(input.language, "scene.why_repeats", original->number);
  }
}

void add_read(const StageInput& input, const std::vector<ListedWrite>& earlier, const ResourceRead& read,
              LedgerView& view) {
  LedgerLine& line = view.lines.emplace_back(read.line);
  const ListedWrite* original = line.ignored ? original_of(earlier, read.repeats) : nullptr;
  if (original != nullptr && !original->request_id.empty())
    line.reason = i18n::tr(input.language, "scene.request_id", original->request_id);
}

void add_writes(const StageInput& input, const Census& census, WriteGuard guard, LedgerView& view) {
  const auto& ledger = input.snapshot.ledger;
  const size_t shown = std::min(ledger.size(), kLedgerLinesMax);
  view.earlier = static_cast<int64_t>(ledger.size() - shown);
  const bool just_written = input.event != nullptr && (input.event->kind == trace::EventKind::kWriteAccepted ||
                                                       input.event->kind == trace::EventKind::kWriteRefused);
  const std::vector<ResourceRead> reads = resource_reads(input, census);
  auto read = reads.begin();
  std::vector<ListedWrite> earlier;
  std::map<std::string_view, int> requests;  // by client
  ListedWrite last_accepted;
  for (auto entry = std::prev(ledger.end(), static_cast<std::ptrdiff_t>(shown)); entry != ledger.end(); ++entry) {
    const trace::LedgerRow& row = entry->second;
    ListedWrite write = {view.earlier + std::ssize(earlier) + 1, &row};
    for (; read != reads.end() && read->writes_before < write.number; ++read) add_read(input, earlier, *read, view);
    LedgerLine line = {.id = entry->first,
                       .who = row.client,
                       .number = hue_number(census, row.client),
                       .token = token_or_none(row.token, input.language),
                       .write = row.adds ? change_text(input, row.value) : value_text(input, row.value),
                       .accepted = row.accepted,
                       .stale = row.stale || row.repeated,
                       .emphasised = just_written && std::next(entry) == ledger.end(),
                       .focused = focused_row(input, "/ledger/") == entry->first};
    add_verdict(input, write.number, row, guard, line);
    // A trace does not record request IDs, so each client's requests are numbered from its first.
    if (input.scenario.resource.knows_requests && view.earlier == 0) {
      write.request_id = row.client + "-" + std::to_string(++requests[row.client]);
      if (line.reason.empty()) line.reason = i18n::tr(input.language, "scene.request_id", write.request_id);
    }
    if (row.accepted) {
      const std::optional<trace::Harm> harm = harm_of(input, row);
      const bool loses_update = harm && harm->kind == trace::HarmKind::kLostUpdate;
      if (loses_update && !line.stale) {
        line.stale = true;
        line.verdict = i18n::message(input.language, "scene.accepted_lost_update");
        if (last_accepted.row != nullptr)
          line.reason = i18n::tr(input.language, "scene.why_read_before", last_accepted.number);
      }
      if (last_accepted.row != nullptr && guard != WriteGuard::kVersion)
        mark_repeat(input, earlier, row, *last_accepted.row, line);
      std::string damage = harm ? damage_of(input, census, row, last_accepted.row, loses_update) : "";
      view.damage_is_latest = !damage.empty();
      if (view.damage_is_latest) view.damage = std::move(damage);
      last_accepted = write;
    }
    view.lines.push_back(std::move(line));
    earlier.push_back(std::move(write));
  }
  for (; read != reads.end(); ++read) add_read(input, earlier, *read, view);
  if (!view.damage.empty() && !view.damage_is_latest)
    view.damage = i18n::tr(input.language, "scene.damage_earlier", view.damage);
}

/// Adds the time left on its lease to each running task's state. Searches the recent events once.
void add_leases(const StageInput& input, const Census& census, LedgerView& view) {
  std::map<std::string, LedgerLine*> running;
  for (LedgerLine& line : view.lines) {
    if (line.open && !line.who.empty()) running[line.write] = &line;
  }
  const RecentEvents recent = recent_events(input);
  for (int64_t i = recent.end - 1; i >= recent.begin && !running.empty(); --i) {
    if (input.history->kind_at(i) != trace::EventKind::kTaskChanged) continue;
    const trace::Event event = input.history->event(i);
    const auto task = running.find(event.data.path);
    if (task == running.end() || (event.data.what != "claim" && event.data.what != "take over")) continue;
    LedgerLine& line = *task->second;
    running.erase(task);
    const Member* worker = member_named(census, line.who);
    const TimeUs lease_us = worker == nullptr ? 0 : behavior_of(*worker).lease_us;
    if (lease_us == 0) continue;
    const TimeUs left = trace::between(trace::between(event.time_us, now_of(input)), lease_us);
    add_part(line.verdict, left > 0 ? i18n::tr(input.language, "scene.task_lease", span_text(left, input.language))
                                    : i18n::tr(input.language, "scene.task_lease_expired"));
  }
}

/// One row for each task, in the scenario's order. The table knows nothing of bills: those are the provider's.
void add_tasks(const StageInput& input, const Census& census, LedgerView& view) {
  const trace::Language language = input.language;
  constexpr i18n::Key kStates[] = {"scene.task_pending", "scene.task_running", "scene.task_done"};
  const std::vector<std::string>& keys = input.scenario.resource.tasks;
  int64_t done = 0;
  for (const std::string& key : keys) {
    const trace::TaskRow* task = trace::find(input.snapshot.tasks, key);
    if (task == nullptr) continue;
    const bool finished = task->state == trace::TaskState::kSucceeded;
    done += finished ? 1 : 0;
    if (view.lines.size() == kLedgerLinesMax) continue;
    view.lines.push_back(
        {.id = std::to_string(view.lines.size() + 1),
         .who = task->worker,
         .number = hue_number(census, task->worker),
         .write = key,
         .verdict = std::string(i18n::message(language, kStates[static_cast<size_t>(task->state)])),
         .accepted = true,
         .open = !finished,
         .emphasised =
             finished && input.event != nullptr && input.event->data.path == key && input.event->data.what == "finish",
         .focused = focused_row(input, "/tasks/") == key,
         .task = true,
         .reason = task->claim > 1 ? i18n::tr(language, "scene.claim_number", task->claim) : std::string()});
  }
  view.value = i18n::tr(language, "scene.tasks_done", std::to_string(done), std::to_string(keys.size()));
  add_leases(input, census, view);
  view.provider = provider_log(input, census);
}

}  // namespace

std::string token_or_none(int64_t token, trace::Language language) {
  return token < 0 ? std::string(i18n::message(language, "scene.none")) : trace::token_text(token);
}

LedgerView ledger_view(const StageInput& input, const Census& census) {
  const auto& resources = input.snapshot.resources;
  const trace::ResourceRow* resource = resources.empty() ? nullptr : &resources.begin()->second;
  LedgerView view{.resource = resources.empty() ? input.scenario.resource.id : resources.begin()->first};
  if (!input.snapshot.tasks.empty()) {
    add_tasks(input, census, view);
    return view;
  }
  const WriteGuard guard = shown_guard(input, resource);
  if (resource != nullptr) view.value = value_text(input, resource->value);
  if (resource != nullptr && guard != WriteGuard::kNone) add_guard(input, *resource, guard, view);
  add_writes(input, census, guard, view);
  if (input.scenario.resource.knows_requests)
    view.deduplication = i18n::message(input.language, "scene.remembers_requests");
  view.znode_writes = znode_write_log(input, census);
  const RequestLog& log = view.znode_writes;
  if (resource != nullptr && !log.damage.empty() && log.data == std::to_string(resource->value)) {
    view.damage = log.damage;  // It has reached the resource.
    view.damage_is_latest = true;
  }
  return view;
}

}  // namespace lockstep::scene
