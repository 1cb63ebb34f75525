#include "scene/stage/stage_log.h"

#include <algorithm>
#include <map>
#include <set>

namespace lockstep::scene {
namespace {

/// What the trace says about one zxid.
struct RecordedTxn {
  std::string operation;
  std::string path;
  std::string client;
  bool committed = false;
  int64_t first_logged = trace::kNoEvent;
  std::set<std::string_view> logged_by;
  std::set<std::string_view> truncated_since;  // servers that logged it and truncated their log afterwards
};

using RecordedTxns = std::map<zk::Zxid, RecordedTxn>;

bool commits_txn(trace::EventKind kind) {
  using trace::EventKind;
  return kind == EventKind::kCommitted || kind == EventKind::kFailedRequest || kind == EventKind::kSessionOpened ||
         kind == EventKind::kSessionExpired || kind == EventKind::kSessionClosed;
}

std::string committed_operation(const trace::Event& event) {
  if (event.kind == trace::EventKind::kCommitted) return event.data.what;
  if (event.kind == trace::EventKind::kFailedRequest) return "error";
  return event.kind == trace::EventKind::kSessionOpened ? "createSession" : "closeSession";
}

/// Reads backwards until enough commits are found to fill a row.
RecordedTxns recent_txns(const StageInput& input) {
  constexpr int64_t kEventsMax = 20000;
  constexpr int kLoggedMax = 128;
  RecordedTxns txns;
  if (input.history == nullptr) return txns;
  const trace::Trace& history = *input.history;
  const int64_t position = input.event != nullptr ? input.event->index : history.index_at(input.snapshot.time_us);
  const int64_t last = std::min(position, history.size() - 1);
  std::set<std::string_view> truncating;
  size_t commits = 0;
  int logged = 0;
  for (int64_t i = last; i >= 0 && i > last - kEventsMax && commits <= kLogEntriesMax; --i) {
    const trace::EventKind kind = history.kind_at(i);
    if (kind == trace::EventKind::kTruncated) {
      truncating.insert(history.lane_at(i));
    } else if (kind == trace::EventKind::kLogged && logged < kLoggedMax) {
      ++logged;
      const trace::Event event = history.event(i);
      const std::string& server = history.lane_at(i);
      RecordedTxn& txn = txns[event.data.zxid];
      txn.operation = event.data.what;
      txn.path = event.data.path;
      txn.first_logged = i;
      txn.logged_by.insert(server);
      if (truncating.contains(server)) txn.truncated_since.insert(server);
    } else if (commits_txn(kind)) {
      ++commits;
      const trace::Event event = history.event(i);
      RecordedTxn& txn = txns[event.data.zxid];
      txn.operation = committed_operation(event);
      txn.path = event.data.path;
      txn.client = event.data.peer;
      txn.committed = true;
    }
  }
  return txns;
}

/// The client whose request the leader logged at `index`, directly or through a follower. Empty if there is none.
std::string requesting_client(const StageInput& input, int64_t index) {
  constexpr int kHopsMax = 4;  // two messages, each sent and received
  for (int hop = 0; hop < kHopsMax; ++hop) {
    index = input.history->event(index).cause;
    if (index < 0 || index >= input.history->size()) break;
    const trace::EventKind kind = input.history->kind_at(index);
    if (kind != trace::EventKind::kSent && kind != trace::EventKind::kArrived) break;
    const std::string& lane = input.history->lane_at(index);
    if (trace::find(input.snapshot.clients, lane) != nullptr) return lane;
  }
  return {};
}

/// Counters are consecutive within an epoch, so the snapshot proves that these entries exist.
void add_unapplied(const trace::ServerRow& server, RecordedTxns& txns) {
  zk::Zxid zxid = server.logged;
  for (size_t i = 0; i < kLogEntriesMax && zxid > server.zxid && zxid_counter(zxid) > 0; ++i) txns.try_emplace(zxid--);
}

EntryState state_on(std::string_view id, const trace::ServerRow& server, zk::Zxid zxid, const RecordedTxn& txn) {
  // A log that reaches a later epoch keeps only the committed entries of earlier ones.
  const bool present = zxid <= server.logged && (txn.committed || zxid_epoch(zxid) == zxid_epoch(server.logged));
  if (present) return zxid <= server.zxid ? EntryState::kCommitted : EntryState::kProposed;
  const bool replaced = zxid < server.logged && txn.logged_by.contains(id);
  return replaced || txn.truncated_since.contains(id) ? EntryState::kTruncated : EntryState::kMissing;
}

}  // namespace

std::string short_zxid(zk::Zxid zxid) {
  return std::to_string(zxid_epoch(zxid)) + ":" + std::to_string(zxid_counter(zxid));
}

std::vector<LogEntry> log_entries(const StageInput& input, const std::vector<std::string>& servers) {
  RecordedTxns txns = recent_txns(input);
  for (const auto& [id, server] : input.snapshot.servers) add_unapplied(server, txns);
  std::vector<LogEntry> entries;
  for (auto found = txns.rbegin(); found != txns.rend() && entries.size() < kLogEntriesMax; ++found) {
    const auto& [zxid, txn] = *found;
    LogEntry entry = {.zxid = zxid, .operation = txn.operation, .path = txn.path, .client = txn.client};
    for (const std::string_view id : servers) {
      entry.states.push_back(state_on(id, *trace::find(input.snapshot.servers, id), zxid, txn));
    }
    const auto missing = std::count(entry.states.begin(), entry.states.end(), EntryState::kMissing);
    if (zxid_counter(zxid) == 0 || missing == std::ssize(servers)) continue;
    if (!txn.committed && txn.first_logged != trace::kNoEvent)
      entry.client = requesting_client(input, txn.first_logged);
    entries.push_back(std::move(entry));
  }
  std::reverse(entries.begin(), entries.end());
  return entries;
}

}  // namespace lockstep::scene
