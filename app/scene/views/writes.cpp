#include "scene/views/writes.h"

#include <algorithm>
#include <optional>
#include <string>
#include <utility>

#include "scenario/actions.h"
#include "scene/judged_writes.h"
#include "scene/views/database.h"
#include "scene/views/parts.h"
#include "scene/views/request_ids.h"
#include "trace/damage.h"

namespace lockstep::views {
namespace {

using scene::Role;

i18n::Key stale_write_state(scene::Staleness staleness) {
  switch (staleness) {
    case scene::Staleness::kNeverHeld: return "picture.write.never_held";
    case scene::Staleness::kReleasedEarly: return "picture.write.released_early";
    case scene::Staleness::kStaleRead: return "picture.write.stale_read";
    case scene::Staleness::kLostLock: break;
  }
  return "picture.write.stale";
}

/// The last thing that the database has done is to recognize a retry of one of these writes. It has no row in the ledger.
void add_ignored_retry(const Sheet& sheet, std::vector<ShownWrite>& writes) {
  if (!sheet.scenario().resource.knows_requests) return;
  const trace::Event retry = sheet.last_event(trace::EventKind::kResourceRead,
                                              [](const trace::Event& event) { return event.data.what == "known"; });
  if (retry.index <= scene::verdict_event(sheet.moment.run, std::ssize(sheet.moment.snapshot.ledger))) return;
  const int64_t request = RequestIds(sheet.moment, retry.data.peer).of_event(retry.index);
  const auto first = std::find_if(writes.begin(), writes.end(), [&](const ShownWrite& write) {
    return request > 0 && write.request == request && write.client == retry.data.peer;
  });
  if (first == writes.end()) return;
  ShownWrite ignored = {
      {"/resources/" + retry.lane + "/retry"}, first->client, first->data, "picture.write.ignored", Role::kOk};
  ignored.request = request;
  ignored.is_ignored = true;
  writes.push_back(std::move(ignored));
}

/// In a run that plays on, the registration of a token stays in front of the database until the next write.
void add_registration(const Sheet& sheet, std::vector<ShownWrite>& writes) {
  if (!sheet.shown.is_steady || !sheet.scenario().clients.front().job.claim_first || writes.size() > 1) return;
  const trace::Event claim = sheet.last_event(
      trace::EventKind::kResourceRead, [](const trace::Event& event) { return event.data.what.starts_with("claim"); });
  if (claim.index <= scene::verdict_event(sheet.moment.run, std::ssize(sheet.moment.snapshot.ledger))) return;
  const bool is_accepted = claim.data.what == "claim";
  writes = {{.pointers = {"/resources/" + claim.lane + "/registration"},
             .client = claim.data.peer,
             .data = claim.data,
             .state = is_accepted ? i18n::Key("picture.write.registered") : i18n::Key("picture.write.rejected"),
             .role = is_accepted ? Role::kOk : Role::kWarn,
             .is_registered = is_accepted}};
}

}  // namespace

std::vector<ShownWrite> shown_writes(const Sheet& sheet) {
  const trace::Snapshot& snapshot = sheet.moment.snapshot;
  std::vector<ShownWrite> writes;
  int64_t count = 0;
  for (const auto& [number, row] : snapshot.ledger) {
    ++count;
    const std::string pointer = "/ledger/" + number;
    if (!sheet.shown.has(pointer)) continue;
    ShownWrite write = {
        {pointer, pointer + "/accepted", pointer + "/value"}, row.client, {}, "picture.write.accepted", Role::kTextDim};
    write.verdict = &row;
    write.data.token = row.token;
    write.data.value = row.value;
    const bool shows_damage =
        !sheet.shown.spares_data && sheet.shown.damages(pointer) && sheet.shown.damages("/resources/" + row.resource);
    const bool is_stale = row.stale && traits_in(sheet.moment.run, row.client).contends;
    // A write that looks like any other turns red only once the picture is about its damage.
    const bool is_noticed = is_stale || row.repeated || (shows_damage && count == std::ssize(snapshot.ledger));
    if (is_noticed && trace::damage_by(sheet.moment.run, row)) {
      write.role = Role::kDanger;
      if (!row.adds) write.state = "picture.write.overwrites";
    } else if (is_stale || row.repeated) {
      write.role = Role::kWarn;
    }
    const int64_t verdict = scene::verdict_event(sheet.moment.run, count);
    write.request = RequestIds(sheet.moment, row.client).of_event(verdict);
    if (is_stale) write.state = stale_write_state(scene::staleness_of(sheet.moment.run, verdict));
    if (row.repeated) write.state = "picture.write.repeated";
    if (!row.accepted) {
      write.state = "picture.write.rejected";
      write.role = row.stale ? Role::kText : Role::kWarn;
    }
    if (scene::is_forced(sheet.moment.run, verdict)) {
      write.state = row.accepted ? "picture.write.forced_accept" : "picture.write.forced_reject";
      if (sheet.shown.damages(pointer)) write.role = Role::kDanger;
    }
    if (shows_tokens(sheet.shown)) write.pointers.push_back(pointer + "/token");
    writes.push_back(std::move(write));
  }
  add_ignored_retry(sheet, writes);
  add_registration(sheet, writes);
  for (const auto& [number, message] : snapshot.messages) {
    const trace::LinkRow* link = trace::find(snapshot.links, message.link);
    if (link == nullptr || !is_write(message.what) || !sheet.shown.has("/links/" + message.link)) continue;
    ShownWrite write = {{"/links/" + message.link},
                        link->from,
                        {},
                        link->held || link->cut ? "picture.write.delayed" : "picture.write.arriving"};
    write.data.token = message.token;
    write.data.value = message.value;
    write.request = RequestIds(sheet.moment, link->from).of_message(std::stoll(number));
    writes.insert(writes.begin(), std::move(write));
  }
  return writes;
}

const trace::LedgerRow* compared_write(const Sheet& sheet, const std::vector<ShownWrite>& writes) {
  if (writes.empty() || writes.back().verdict == nullptr || !writes.front().has_arrived()) return nullptr;
  const auto& ledger = sheet.moment.snapshot.ledger;
  const trace::LedgerRow* compared = nullptr;
  if (writes.back().verdict == trace::find(ledger, std::to_string(ledger.size()))) compared = writes.back().verdict;
  for (const ShownWrite& write : writes) {
    if (write.verdict != nullptr && !write.verdict->accepted) compared = write.verdict;
  }
  return compared;
}

}  // namespace lockstep::views
