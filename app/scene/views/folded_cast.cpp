#include "scene/views/folded_cast.h"

#include <algorithm>
#include <iterator>
#include <set>

#include "scene/views/parts.h"
#include "trace/damage.h"
#include "trace/facts.h"

namespace lockstep::views {
namespace {

using Clients = std::vector<std::string>;

bool lists_client(const Clients& clients, const std::string& client) {
  return std::find(clients.begin(), clients.end(), client) != clients.end();
}

/// The owners of the queue's nodes in its order, each once.
Clients queued_clients(const Moment& moment, const Clients& clients) {
  const std::string& lock = moment.run.lock_path();
  std::set<std::string> unlisted(clients.begin(), clients.end());
  Clients queued;
  for (const std::string& name : trace::queue_of(moment.snapshot, lock)) {
    std::string owner = client_of(moment.snapshot.znodes.at(lock + "/" += name).owner);
    if (unlisted.erase(owner) > 0) queued.push_back(std::move(owner));
  }
  return queued;
}

std::set<std::string> clients_with_faults(const trace::Snapshot& now) {
  std::set<std::string> clients;
  for (const auto& [id, row] : now.clients) {
    if (row.process > trace::Process::kRunning) clients.insert(id);
  }
  for (const auto& [id, link] : now.links) {
    if (link.cut || link.held) clients.insert({link.from, link.to});
  }
  return clients;
}

/// The senders of the latest write to the database and of the one before it, or else of the latest data in a znode.
Clients latest_writers(const Moment& moment, bool has_queue) {
  constexpr size_t kWritersMax = 2;
  Clients writers;
  const auto& ledger = moment.snapshot.ledger;
  for (size_t number = ledger.size(); number > 0 && writers.size() < kWritersMax; --number) {
    const trace::LedgerRow* row = trace::find(ledger, std::to_string(number));
    if (row != nullptr) writers.push_back(row->client);
    if (row == nullptr || !trace::damage_by(moment.run, *row)) break;
  }
  const size_t most = writers.size() + kWritersMax;
  for (int64_t index = moment.position; !has_queue && index >= 0 && writers.size() < most; --index) {
    if (moment.run.kind_at(index) != trace::EventKind::kCommitted) continue;
    const trace::EventData data = moment.run.event(index).data;
    if (data.what == "setData") writers.push_back(data.peer);
  }
  return writers;
}

/// All of them, from the most important to the least. A client may be listed again further down.
Clients by_importance(const Moment& moment, const Clients& clients, const Clients& queued) {
  const trace::Snapshot& now = moment.snapshot;
  constexpr size_t kHoldersMax = 3;
  constexpr size_t kFrontCount = 2;
  constexpr size_t kFaultsMax = 2;
  Clients ranked;
  for (const std::string& client : clients) {
    const trace::ClientRow* row = trace::find(now.clients, client);
    if (row != nullptr && trace::believes_to_hold(*row) && ranked.size() < kHoldersMax) ranked.push_back(client);
  }
  std::copy_n(queued.begin(), std::min(kFrontCount, queued.size()), std::back_inserter(ranked));
  for (const std::string& writer : latest_writers(moment, !queued.empty())) {
    if (lists_client(clients, writer)) ranked.push_back(writer);
  }
  const std::set<std::string> faulty = clients_with_faults(now);
  Clients successors;
  size_t faults = 0;
  // A fault matters most while the client's node still blocks others.
  for (auto client = queued.begin(); client != queued.end() && faults < kFaultsMax; ++client) {
    if (!faulty.contains(*client)) continue;
    ++faults;
    ranked.push_back(*client);
    if (std::next(client) != queued.end()) successors.push_back(*std::next(client));
  }
  for (const std::string& client : clients) {
    if (faults == kFaultsMax || !faulty.contains(client) || lists_client(queued, client)) continue;
    ++faults;
    ranked.push_back(client);
  }
  ranked.insert(ranked.end(), successors.begin(), successors.end());
  if (!queued.empty()) ranked.push_back(queued.back());
  ranked.insert(ranked.end(), queued.begin(), queued.end());
  ranked.insert(ranked.end(), clients.begin(), clients.end());
  return ranked;
}

}  // namespace

Clients active_clients(const Moment& moment, Clients clients) {
  const Clients queued = queued_clients(moment, clients);
  const Clients writers = latest_writers(moment, true);
  std::erase_if(clients, [&](const std::string& client) {
    const trace::ClientRow* row = trace::find(moment.snapshot.clients, client);
    const bool has_process =
        row != nullptr && row->process != trace::Process::kNotStarted && row->process != trace::Process::kCrashed;
    return !has_process && !lists_client(queued, client) && !lists_client(writers, client);
  });
  return clients;
}

FoldedCast fold_cast(const Moment& moment, const Clients& clients, FoldLimit limit, const std::string& selected) {
  const size_t count = clients.size() > limit.most ? limit.kept : limit.most;
  const Clients queued = queued_clients(moment, clients);
  Clients kept;
  for (const std::string& client : by_importance(moment, clients, queued)) {
    if (kept.size() < count && !lists_client(kept, client)) kept.push_back(client);
  }
  if (!kept.empty() && lists_client(clients, selected) && !lists_client(kept, selected)) kept.back() = selected;
  const std::set<std::string_view> in_queue(queued.begin(), queued.end());
  // A holder that has lost its node stays at the front, where its deleted node is drawn.
  Clients front;
  Clients rest;
  for (const std::string& client : clients) {
    if (in_queue.contains(client)) continue;
    const trace::ClientRow* row = trace::find(moment.snapshot.clients, client);
    const bool was_first = !queued.empty() && row != nullptr && trace::believes_to_hold(*row);
    Clients& group = was_first ? front : rest;
    group.push_back(client);
  }
  front.insert(front.end(), queued.begin(), queued.end());
  front.insert(front.end(), rest.begin(), rest.end());
  FoldedCast cast;
  for (const std::string& client : front) {
    if (lists_client(kept, client)) {
      cast.shown.push_back(client);
      continue;
    }
    cast.folded.push_back(client);
  }
  return cast;
}

std::optional<VisibleItems> with_fold(const Moment& moment, const VisibleItems& shown, FoldLimit limit) {
  if (shown.cast.size() <= limit.most) return std::nullopt;
  Clients clients = shown.cast;
  std::erase_if(clients, [&](const std::string& id) { return !shown.has_client(id); });
  if (clients.size() <= limit.most) return std::nullopt;
  FoldedCast cast = fold_cast(moment, clients, limit, shown.selected);
  VisibleItems few = shown;
  few.cast = std::move(cast.shown);
  for (std::string& client : cast.folded) {
    std::erase(few.pointers, "/clients/" + client);
    few.folded.push_back(std::move(client));
  }
  return few;
}

}  // namespace lockstep::views
