#include <algorithm>
#include <ostream>

#include "i18n/messages.h"
#include "recipes/traits.h"
#include "trace/facts.h"
#include "trace/formats/text.h"
#include "trace/summary/summary.h"
#include "trace/summary/summary_text.h"

namespace lockstep::trace {
namespace {

constexpr size_t kListedMax = 20;

/// True for a trace from `lockstep watch`, whose clients report nothing.
bool has_only_znodes(const Trace& trace) {
  const auto& clients = trace.last().clients;
  return trace.header().source == Source::kSampled &&
         std::all_of(clients.begin(), clients.end(),
                     [](const auto& entry) { return entry.second.belief == Belief::kUntold; });
}

/// The znode that a waiting client is queued behind, or null.
const ZnodeRow* node_ahead(const Snapshot& now, const ClientRow& client) {
  if (client.belief != Belief::kWaiting || client.waits_for.empty()) return nullptr;
  return find(now.znodes, client.node.substr(0, client.node.rfind('/') + 1) + client.waits_for);
}

/// Whether the chain of clients that it waits for leads back to the client itself.
bool waits_in_cycle(const Snapshot& now, const ClientRow& start) {
  const ClientRow* client = &start;
  for (size_t hops = 0; hops < now.clients.size(); ++hops) {
    const ZnodeRow* ahead = node_ahead(now, *client);
    const SessionRow* session = ahead == nullptr ? nullptr : find(now.sessions, ahead->owner);
    client = session == nullptr ? nullptr : find(now.clients, session->client);
    // The node of a crashed process or an earlier session disappears when that session expires.
    if (client == nullptr || client->process == Process::kCrashed || client->session != ahead->owner) return false;
    if (client == &start) return true;
  }
  return false;
}

class SummaryWriter {
 public:
  SummaryWriter(const Trace& trace, Language language, std::ostream& out)
      : trace_(trace), summary_(summarize(trace)), language_(language), out_(out) {}

  void write(const std::string& ending) {
    const bool only_znodes = has_only_znodes(trace_);
    const bool has_lock = scenario::has_lock(trace_.header().scenario);
    out_ << "\n" << say("summary.title") << "\n";
    if (!has_lock) line(say("summary.no_lock"));
    for (const auto& [path, lock] : summary_.locks) {
      if (has_lock) write_holdings(path, lock, only_znodes);
      if (has_lock && !only_znodes) write_overlaps(say("summary.holder_overlaps"), lock.holder_overlaps);
      if (has_lock ? !only_znodes : !lock.worker_overlaps.empty())
        write_overlaps(say("summary.worker_overlaps"), lock.worker_overlaps);
    }
    if (only_znodes) {
      line(say("summary.sampled"));
    } else {
      write_effects();
      if (has_lock) write_waiters();
      if (trace_.header().source == Source::kSampled) line(say("summary.approximate"));
    }
    line(say("summary.ended", time_text(trace_.last().time_us), ending));
  }

 private:
  template <class... Arguments>
  std::string say(const char* key, const Arguments&... arguments) const {
    return i18n::tr(language_, key, arguments...);
  }
  void line(const std::string& text) { out_ << "  " << text << "\n"; }

  template <class Items, class Describe>
  void section(const std::string& title, const Items& items, const Describe& describe) {
    line(items.empty() ? say("summary.none", title) : say("summary.heading", title));
    size_t listed = 0;
    for (const auto& item : items) {
      if (listed++ == kListedMax) return line("  " + say("summary.more", items.size() - kListedMax));
      line("  " + describe(item));
    }
  }

  std::string during(const std::string& clients, const Period& period) const {
    if (!period.to_us) return say("summary.open_period", clients, time_text(period.from_us));
    return say("summary.period", clients, time_text(period.from_us), time_text(*period.to_us));
  }

  void write_holdings(const std::string& path, const LockSummary& lock, bool only_znodes) {
    section(say(only_znodes ? "summary.sampled_holders" : "summary.holders", path), lock.holdings,
            [&](const Holding& holding) { return during(holding.client, holding.period); });
    if (lock.holdings.size() <= kListedMax) return;
    const auto length = [&](const Holding& holding) {
      return static_cast<double>(holding.period.to_us.value_or(trace_.last().time_us)) -
             static_cast<double>(holding.period.from_us);
    };
    const Holding& longest = *std::max_element(lock.holdings.begin(), lock.holdings.end(),
                                               [&](const auto& a, const auto& b) { return length(a) < length(b); });
    line(say("summary.longest", during(longest.client, longest.period)));
  }

  void write_overlaps(const std::string& title, const std::vector<Overlap>& overlaps) {
    section(title, overlaps, [&](const Overlap& overlap) {
      std::string names;
      size_t listed = 0;
      for (const std::string& client : overlap.clients) {
        if (listed > 0) names += ", ";
        names += listed < kListedMax ? client : say("summary.more", overlap.clients.size() - kListedMax);
        if (listed++ == kListedMax) break;
      }
      return during(names, overlap.period);
    });
  }

  void write_effects() {
    // Accepted writes do the damage, so they must not be cut off the list.
    std::stable_partition(summary_.stale_writes.begin(), summary_.stale_writes.end(),
                          [](const Event& event) { return event.kind == EventKind::kWriteAccepted; });
    section(say("summary.stale_writes"), summary_.stale_writes, [&](const Event& event) {
      return say(event.kind == EventKind::kWriteAccepted ? "summary.accepted" : "summary.rejected", event.data.peer,
                 time_text(event.time_us));
    });
    const auto follows = [](const auto& client) { return recipes::traits_of(client.options).follows; };
    const auto& clients = trace_.header().scenario.clients;
    if (std::any_of(clients.begin(), clients.end(), follows)) line(say("summary.znode_writes"));
    const Facts facts = facts_of(trace_.last(), trace_.lock_path());
    if (facts.counters.writes_repeated > 0) line(say("summary.repeated", facts.counters.writes_repeated));
    if (trace_.last().tasks.empty()) return;
    line(say("summary.tasks", facts.tasks_unfinished, facts.tasks_unbilled, facts.tasks_overbilled));
  }

  void write_waiters() {
    std::vector<std::pair<std::string, TimeUs>> waiters(summary_.waiting_since.begin(), summary_.waiting_since.end());
    std::stable_sort(waiters.begin(), waiters.end(), [](const auto& a, const auto& b) { return a.second < b.second; });
    section(say("summary.waiters"), waiters, [&](const auto& waiter) {
      return say("summary.waiter", waiter.first, time_text(waiter.second), waiting_reason(waiter.first));
    });
  }

  std::string waiting_reason(const std::string& id) const {
    const Snapshot& end = trace_.last();
    const ClientRow& client = end.clients.at(id);
    if (client.process != Process::kRunning) return say("summary.paused");
    const Snapshot alone = {.clients = {{id, client}},
                            .watches = end.watches,
                            .servers = end.servers,
                            .links = end.links,
                            .messages = end.messages};
    if (facts_of(alone, trace_.lock_path()).stuck_waiters > 0) return say("summary.stuck");
    const ZnodeRow* ahead = node_ahead(end, client);
    const SessionRow* session = ahead == nullptr ? nullptr : find(end.sessions, ahead->owner);
    if (session == nullptr) return {};
    const ClientRow* owner = find(end.clients, session->client);
    const bool abandoned =
        owner != nullptr && owner->session == ahead->owner &&
        (session->client == id || owner->belief == Belief::kTimedOut || owner->belief == Belief::kCancelled);
    return say(abandoned ? "summary.behind_abandoned" : "summary.behind", short_name(client.waits_for),
               session->client) +
           (waits_in_cycle(end, client) ? say("summary.deadlock") : "");
  }

  const Trace& trace_;
  Summary summary_;
  Language language_;
  std::ostream& out_;
};

}  // namespace

void write_key_events(const Trace& trace, Language language, std::ostream& out) {
  // Without acquisitions to show, the changes to znodes are the key events.
  const bool shows_commits = has_only_znodes(trace) || !scenario::has_lock(trace.header().scenario);
  const size_t number_width = std::to_string(trace.size()).size();
  const size_t time_width = time_text(trace.last().time_us).size();
  for (int64_t index = 0; index < trace.size(); ++index) {
    const EventKind kind = trace.kind_at(index);
    const bool is_key = is_mark(kind) || kind == EventKind::kTaskChanged ||
                        (shows_commits && kind == EventKind::kCommitted) ||
                        (kind == EventKind::kKeyChanged && trace.event(index).data.what == "expire");
    if (!is_key) continue;
    out << fmt::format("{:>{}}  {:>{}}  {}\n", index + 1, number_width, time_text(trace.time_at(index)), time_width,
                       sentence(trace.event(index), language));
  }
}

void write_summary(const Trace& trace, const std::string& ending, Language language, std::ostream& out) {
  SummaryWriter(trace, language, out).write(ending);
}

}  // namespace lockstep::trace
