#include "trace/older_rows.h"

#include <variant>

namespace lockstep::trace {

OlderRows::OlderRows(const scenario::Scenario& scenario, std::string_view version) {
  if (!version.starts_with("0.1.") && !version.starts_with("0.2.")) return;
  for (const scenario::ClientSpec& client : scenario.clients) {
    if (const auto* mutex = std::get_if<recipes::ReentrantMutexOptions>(&client.options))
      callers_[client.id].options = *mutex;
  }
}

void OlderRows::complete(const std::string& client, const Event& event, const Snapshot& last, Writer& writer) {
  const auto found = callers_.find(client);
  const ClientRow* read = find(last.clients, client);
  if (found == callers_.end() || read == nullptr) return;
  Caller& caller = found->second;
  ClientRow row = *read;
  const bool holds = row.belief == Belief::kHolding || row.belief == Belief::kSuspended;
  if (event.kind == EventKind::kLine && event.lane == client) {
    if (event.data.what == "reenter") ++caller.reentries;
    if (event.data.what == "leave") --caller.reentries;
  }
  if (!holds) caller.reentries = 0;
  const bool counts = holds && row.token >= 0 && !caller.options.not_reentrant;
  row.hold_count = counts ? 1 + caller.reentries : 0;
  row.call_site = recipes::call_site_of(caller.options,
                                        {.belief = row.belief,
                                         .has_token = row.token >= 0,
                                         .works = row.works,
                                         .has_ended = row.line == 0,
                                         .release_threw = row.belief == Belief::kFailed && caller.worked_without_lock});
  if (row.belief != Belief::kFailed) caller.worked_without_lock = row.call_site == CallSite::kAcquireFailed;
  writer.put(&Snapshot::clients, client, row);
}

}  // namespace lockstep::trace
