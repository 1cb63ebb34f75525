#include <algorithm>
#include <map>
#include <ostream>
#include <set>

#include "i18n/messages.h"
#include "recipes/behavior.h"
#include "recipes/traits.h"
#include "trace/facts.h"
#include "trace/formats/text.h"
#include "trace/summary/client_states.h"
#include "trace/summary/deadlocks.h"
#include "trace/summary/harm_words.h"
#include "trace/summary/judge.h"
#include "trace/summary/masters.h"
#include "trace/summary/summary.h"
#include "trace/summary/summary_text.h"
#include "trace/summary/verdict_text.h"
#include "trace/wait_cycle.h"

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

bool needs_majority(const scenario::Scenario& played) {
  return !played.clients.empty() && recipes::traits_of(played.clients.back().options).several_masters;
}

std::string command_text(const OperatorCommand& command, Language language) {
  const std::string& who = command.event.lane;
  if (command.result.starts_with("Ok")) {
    return i18n::tr(language, "summary.command_done", who, command.text, command.result);
  }
  const bool unknown = command.result.empty() || command.result == zk::name_of(zk::Error::kConnectionLoss) ||
                       command.result == zk::name_of(zk::Error::kOperationTimeout);
  if (unknown) return i18n::tr(language, "summary.command_unanswered", who, command.text);
  return i18n::tr(language, "summary.command_failed", who, command.text, command.result) +
         (command.full_path.empty() ? "" : i18n::tr(language, "summary.full_path", command.full_path));
}

std::string foreign_delete_text(const ForeignDelete& one, Language language) {
  return i18n::tr(language, "summary.foreign_delete", one.deletion.data.peer, one.deletion.data.path, one.owner);
}

/// The event in which the client reports this delete as its release; kNoEvent if it does not.
int64_t release_after(const Trace& trace, const Event& deletion) {
  for (int64_t index = deletion.index + 1; index < trace.size(); ++index) {
    const EventKind kind = trace.kind_at(index);
    if (!is_mark(kind) || kind == EventKind::kDisconnected || trace.lane_at(index) != deletion.data.peer) continue;
    return kind == EventKind::kReleased ? index : kNoEvent;
  }
  return kNoEvent;
}

/// For each client whose session timeout a server has changed, a sentence about its first session, by event.
std::map<int64_t, std::string> changed_timeouts(const Trace& trace, Language language) {
  std::map<std::string, TimeUs> requested;
  for (const scenario::ClientSpec& spec : trace.header().scenario.clients) requested[spec.id] = spec.session_timeout_us;
  std::map<int64_t, std::string> lines;
  Cursor cursor(trace);
  for (int64_t index = 0; index < trace.size() && !requested.empty(); ++index) {
    if (trace.kind_at(index) != EventKind::kSessionOpened) continue;
    const Event opened = trace.event(index);
    const auto asked = requested.extract(opened.data.peer);
    const TimeUs granted_us = opened.data.value;
    if (!asked || granted_us == 0 || granted_us / kMillisecond == asked.mapped() / kMillisecond) continue;
    cursor.seek(index);
    // A program of the user's own reports no lines, and asks for a timeout that the scenario does not know.
    const ClientRow* client = find(cursor.snapshot().clients, opened.data.peer);
    if (client == nullptr || client->line == 0) continue;
    lines[index] =
        i18n::tr(language, granted_us < asked.mapped() ? "summary.timeout_lowered" : "summary.timeout_raised",
                 opened.lane, opened.data.peer, time_text(asked.mapped()), time_text(granted_us));
  }
  return lines;
}

/// The key events that are not key events by their kind alone, by index.
std::multimap<int64_t, std::string> incident_lines(const Trace& trace, Language language) {
  const Incidents incidents = summarize(trace).incidents;
  std::multimap<int64_t, std::string> lines;
  for (const OperatorCommand& one : incidents.commands) lines.emplace(one.event.index, command_text(one, language));
  for (const ForeignDelete& one : incidents.foreign_deletes) {
    lines.emplace(one.deletion.index, foreign_delete_text(one, language));
    if (const int64_t release = release_after(trace, one.deletion); release != kNoEvent) {
      lines.emplace(release, i18n::tr(language, "summary.false_release", one.deletion.data.peer, one.owner));
    }
  }
  lines.merge(changed_timeouts(trace, language));
  for (const int64_t index : incidents.late_cleanups) {
    const Event event = trace.event(index);
    lines.emplace(index, i18n::tr(language, "summary.late_cleanup", event.data.peer, short_name(event.data.path)));
  }
  for (const Deadlock& one : deadlocks_in(trace, language)) {
    if (is_mark(trace.kind_at(one.event))) lines.emplace(one.event, sentence(trace, one.event, language));
    lines.emplace(one.event, one.text);
  }
  return lines;
}

class SummaryWriter {
 public:
  SummaryWriter(const Trace& trace, Language language, std::ostream& out)
      : trace_(trace),
        judge_(judge(trace)),
        summary_(judge_.take_summary()),
        states_(trace.last(), trace.header().scenario, needs_majority(trace.header().scenario)),
        language_(language),
        out_(out) {}

  void write(const std::string& ending) {
    const bool only_znodes = has_only_znodes(trace_);
    const bool has_lock = scenario::has_lock(trace_.header().scenario);
    out_ << "\n" << say("summary.title") << "\n";
    if (!has_lock) line(say(only_znodes ? "summary.no_holders" : "summary.no_lock"));
    for (const Deadlock& one : deadlocks_in(trace_, language_)) line(during(one.text, one.period));
    for (const auto& [path, lock] : summary_.locks) {
      if (has_lock) write_holdings(path, lock, only_znodes);
      if (has_lock && !only_znodes) write_overlaps(say("summary.holder_overlaps"), lock.holder_overlaps);
      if (has_lock ? !only_znodes : !lock.worker_overlaps.empty())
        write_overlaps(say("summary.worker_overlaps"), lock.worker_overlaps);
    }
    write_masters();
    if (only_znodes) {
      line(say("summary.sampled"));
    } else {
      write_effects();
      write_incidents();
      if (has_lock) write_waiters();
      if (trace_.header().source == Source::kSampled) line(say("summary.approximate"));
      section(say("summary.verdicts"), verdict_lines(trace_, judge_, language_),
              [](const std::string& text) { return text; });
    }
    const std::string time = time_text(trace_.last().time_us);
    line(ending.empty() ? say("summary.so_far", time) : say("summary.ended", time, ending));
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

  /// A client that opens a new session while it counts as the holder no longer uses the node that holds the lock.
  std::string old_session_text(const Holding& holding) const {
    for (int64_t index = 0; index < trace_.size(); ++index) {
      const TimeUs time_us = trace_.time_at(index);
      if (time_us >= holding.period.to_us.value_or(INT64_MAX)) break;
      if (time_us <= holding.period.from_us || trace_.kind_at(index) != EventKind::kSessionOpened) continue;
      if (trace_.event(index).data.peer != holding.client) continue;
      const Snapshot then = trace_.snapshot(index);
      for (const auto& [path, node] : then.znodes) {
        const SessionRow* session = find(then.sessions, node.owner);
        if (session != nullptr && session->client == holding.client)
          return say("summary.old_session", node.owner, holding.client, time_text(time_us));
      }
    }
    return {};
  }

  /// A line for each client that has stopped before its last round.
  std::vector<std::string> dropped_rounds() const {
    std::vector<std::string> lines;
    for (const scenario::ClientSpec& spec : trace_.header().scenario.clients) {
      const ClientRow* row = find(trace_.last().clients, spec.id);
      if (row == nullptr) continue;
      const auto rounds = recipes::behavior_of(spec.options).rounds;
      const bool has_stopped = row->line == 0 && row->belief != Belief::kIdle;
      if (!has_stopped || rounds <= row->rounds_done + 1) continue;
      lines.push_back(say("summary.rounds_done", spec.id, row->rounds_done, rounds));
      if (row->belief == Belief::kTimedOut && recipes::name_of(spec.options) == recipes::FairLock::kName)
        lines.back() += say("summary.could_retry");
    }
    return lines;
  }

  void write_holdings(const std::string& path, const LockSummary& lock, bool only_znodes) {
    section(say(only_znodes ? "summary.sampled_holders" : "summary.holders", path), lock.holdings,
            [&](const Holding& holding) { return during(holding.client, holding.period) + old_session_text(holding); });
    if (lock.holdings.size() <= kListedMax) return;
    const auto length = [&](const Holding& holding) {
      return static_cast<double>(holding.period.to_us.value_or(trace_.last().time_us)) -
             static_cast<double>(holding.period.from_us);
    };
    const Holding& longest = *std::max_element(lock.holdings.begin(), lock.holdings.end(),
                                               [&](const auto& a, const auto& b) { return length(a) < length(b); });
    line(say("summary.longest", during(longest.client, longest.period)));
  }

  /// The holders above are those on the master that Sentinel names. A former master may have others.
  void write_masters() {
    const Masters masters = masters_in(trace_);
    if (masters.overlaps.empty()) return;
    for (const Overlap& overlap : masters.overlaps) {
      const std::string names = client_names({overlap.clients.begin(), overlap.clients.end()}, language_);
      line(say("summary.two_masters", during(names, overlap.period)));
    }
    for (const auto& [server, holdings] : masters.holdings) {
      section(say("summary.master_holders", server), holdings,
              [&](const Holding& holding) { return during(holding.client, holding.period); });
    }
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
    for (const Harm& harm : judge_.harms()) {
      if (harm.cause == Cause::kUncheckedNode) summary_.stale_writes.push_back(trace_.event(harm.event));
    }
    // Accepted writes do the damage, so they must not be cut off the list.
    std::stable_partition(summary_.stale_writes.begin(), summary_.stale_writes.end(),
                          [](const Event& event) { return event.kind != EventKind::kWriteRefused; });
    section(say("summary.stale_writes"), summary_.stale_writes, [&](const Event& event) {
      return say(event.kind != EventKind::kWriteRefused ? "summary.accepted" : "summary.rejected", event.data.peer,
                 time_text(event.time_us));
    });
    write_update_findings();
    const Facts facts = facts_of(trace_.last(), trace_.lock_path());
    if (facts.counters.writes_repeated > 0) line(say("summary.repeated", facts.counters.writes_repeated));
    if (trace_.last().tasks.empty()) return;
    line(say("summary.tasks", facts.tasks_unfinished, facts.tasks_unbilled, facts.tasks_overbilled));
  }

  void write_update_findings() {
    const scenario::Scenario& scenario = trace_.header().scenario;
    const auto any_job = [&](const auto& test) {
      return std::any_of(scenario.clients.begin(), scenario.clients.end(),
                         [&](const scenario::ClientSpec& client) { return test(client.job); });
    };
    if (any_job([](const recipes::JobPlan& job) { return job.sum == recipes::Sum::kByClient; })) {
      section(say("summary.lost_updates"), summary_.incidents.lost_updates, [&](const LostUpdate& lost) {
        return say("summary.lost_update", lost.write.data.peer, time_text(lost.write.time_us), lost.overwritten,
                   lost.write.data.value, lost.expected);
      });
    }
    const Snapshot& end = trace_.last();
    if (end.counters.writes_accepted > 0) return;
    if (end.counters.writes_refused > 0) {
      const bool unclaimed = scenario.resource.rule == RegisterRule::kClaimed &&
                             !any_job([](const recipes::JobPlan& job) { return job.claim_first; });
      line(say("summary.all_rejected", end.counters.writes_refused) + (unclaimed ? say("summary.unclaimed") : ""));
    } else if (any_job([](const recipes::JobPlan& job) { return !job.writes.empty() && !job.until_told; })) {
      line(say("summary.no_write_arrived"));
    }
  }

  /// Unlike the other sections, these are left out when they are empty.
  void write_incidents() {
    const auto list = [&](const char* title, const auto& items, const auto& describe) {
      if (!items.empty()) section(say(title), items, describe);
    };
    const auto at = [&](const Event& event, const std::string& text) {
      return say("summary.at", time_text(event.time_us), text);
    };
    const auto as_sentence = [&](const Event& event) { return at(event, sentence(event, language_)); };
    std::vector<Event> rejected;  // Stale ones have their own section.
    std::vector<Event> gave_up;
    std::vector<Event> skipped;
    std::set<std::string> retrying;
    for (const scenario::ClientSpec& spec : trace_.header().scenario.clients) {
      if (recipes::behavior_of(spec.options).retries) retrying.insert(spec.id);
    }
    for (int64_t index = 0; index < trace_.size(); ++index) {
      const EventKind kind = trace_.kind_at(index);
      if (kind == EventKind::kWriteRefused && !trace_.event(index).data.stale) rejected.push_back(trace_.event(index));
      if (kind == EventKind::kIntervened && trace_.event(index).data.error == kNotPossible)
        skipped.push_back(trace_.event(index));
      if (kind == EventKind::kTimedOut || kind == EventKind::kCancelled || kind == EventKind::kFailed) {
        Event event = trace_.event(index);
        if (event.data.what == recipes::kWrongThread || event.data.what == recipes::kNotOwner) continue;
        if (kind != EventKind::kTimedOut || !retrying.contains(event.lane)) gave_up.push_back(std::move(event));
      }
    }
    list("summary.skipped_actions", skipped, [&](const Event& event) { return at(event, event.data.what); });
    list("summary.changed_timeouts", changed_timeouts(trace_, language_),
         [](const auto& entry) { return entry.second; });
    list("summary.rejected_writes", rejected, as_sentence);
    list("summary.gave_up", gave_up, as_sentence);
    Incidents& incidents = summary_.incidents;
    list("summary.dropped_rounds", dropped_rounds(), [](const std::string& text) { return text; });
    list("summary.starvation", incidents.starvations,
         [&](const Starvation& one) { return say("summary.starved", one.client, one.timeouts); });
    list("summary.failed_releases", incidents.failed_releases, as_sentence);
    list("summary.stopped_jobs", incidents.stopped_jobs, [&](const StoppedJob& job) {
      return say(job.crashed ? "summary.job_crashed" : "summary.job_cancelled", job.client, time_text(job.stopped_us)) +
             (job.restarted_us ? say("summary.job_restarted", time_text(*job.restarted_us)) : "");
    });
    list("summary.foreign_deletes", incidents.foreign_deletes,
         [&](const ForeignDelete& one) { return at(one.deletion, foreign_delete_text(one, language_)); });
    std::erase_if(incidents.commands, [](const OperatorCommand& command) { return command.result.starts_with("Ok"); });
    list("summary.failed_commands", incidents.commands,
         [&](const OperatorCommand& command) { return at(command.event, command_text(command, language_)); });
  }

  void write_waiters() {
    // A holder can be stuck too.
    if (const Harm* blockage = final_blockage()) {
      for (const std::string& id : blockage->clients) {
        if (id != blockage->other && blockage->kind != HarmKind::kNoLeader)
          summary_.waiting_since.try_emplace(id, std::max(blocked_since(*blockage), judge_.last_advance_of(id)));
      }
    }
    std::vector<std::pair<std::string, TimeUs>> waiters(summary_.waiting_since.begin(), summary_.waiting_since.end());
    std::stable_sort(waiters.begin(), waiters.end(), [](const auto& a, const auto& b) { return a.second < b.second; });
    cycles_ = circular_waits(trace_.last());
    section(say("summary.waiters"), waiters, [&](const auto& waiter) {
      return say("summary.waiter", waiter.first, time_text(waiter.second),
                 waiting_reason(waiter.first) + stuck_mark(waiter.first));
    });
    // Otherwise the candidates have finished, or the next one is about to lead.
    if (judge_.standing(Invariant::kProgress, trace_.size() - 1) == Standing::kHolds) return;
    for (const auto& [path, lock] : summary_.locks) {
      if (lock.no_leader_since_us) line(say("summary.no_leader", path, time_text(*lock.no_leader_since_us)));
    }
  }

  /// What keeps clients from getting on at the end, if that is a violation.
  const Harm* final_blockage() const {
    const int64_t end = trace_.size() - 1;
    if (judge_.standing(Invariant::kProgress, end) != Standing::kViolated) return nullptr;
    const Harm* harm = judge_.finding(Invariant::kProgress, end);
    return harm->kind == HarmKind::kStarved || harm->kind == HarmKind::kGraded ? nullptr : harm;
  }

  /// A blockage is a risk before it is a violation.
  TimeUs blocked_since(const Harm& blockage) const {
    int64_t first = blockage.event;
    for (const std::vector<Harm>* findings : {&judge_.harms(), &judge_.risks()}) {
      for (const Harm& episode : episodes_of(*findings)) {
        if (episode.kind == blockage.kind && episode.event < first && episode.ends_at >= first) first = episode.event;
      }
    }
    return trace_.time_at(first);
  }

  std::string stuck_mark(const std::string& id) const {
    const Harm* blockage = final_blockage();
    if (blockage == nullptr || std::count(blockage->clients.begin(), blockage->clients.end(), id) == 0) return {};
    if (blockage->kind == HarmKind::kNeverWoken) return say("summary.stuck");
    // The reason for its wait names a cycle.
    const bool is_in_cycle =
        std::any_of(cycles_.begin(), cycles_.end(), [&](const auto& wait) { return wait.client == id; });
    return is_in_cycle ? "" : say("summary.stuck_by", text_of(trace_, *blockage, language_).headline);
  }

  std::string waiting_reason(const std::string& id) const {
    const Snapshot& end = trace_.last();
    const ClientRow& client = end.clients.at(id);
    if (client.process != Process::kRunning) return say("summary.paused");
    if (has_never_connected(end, id, client)) return say("summary.never_connected");
    if (states_.is_cut_off(id, client)) return say("summary.cut_off");
    if (client.call_site == CallSite::kSecondAcquire && client.node.empty()) return say("summary.own_key");
    const ZnodeRow* ahead = find(end.znodes, path_ahead(client));
    const SessionRow* session = ahead == nullptr ? nullptr : find(end.sessions, ahead->owner);
    if (session == nullptr) return {};
    const ClientRow* owner = find(end.clients, session->client);
    const auto& specs = trace_.header().scenario.clients;
    const bool reacquires = std::any_of(specs.begin(), specs.end(), [&](const scenario::ClientSpec& spec) {
      return spec.id == id && recipes::traits_of(spec.options).queues_behind_itself;
    });
    const bool abandoned = owner != nullptr && owner->session == ahead->owner &&
                           !(reacquires && session->client == id) &&
                           (session->client == id || owner->belief == Belief::kTimedOut ||
                            owner->belief == Belief::kCancelled || owner->belief == Belief::kFailed);
    const auto cycle =
        std::find_if(cycles_.begin(), cycles_.end(), [&](const auto& wait) { return wait.client == id; });
    const CircularWait wait = cycle != cycles_.end() ? *cycle : CircularWait{id, path_ahead(client), session->client};
    const std::string lock = trace_.has_own_locks() ? zk::parent_of(wait.node) + "/" : "";
    return say(abandoned ? "summary.behind_abandoned" : "summary.behind", lock + short_name(wait.node), wait.owner) +
           (cycle != cycles_.end() ? say("summary.deadlock") : "");
  }

  const Trace& trace_;
  Judge judge_;
  Summary summary_;
  ClientStates states_;               // at the end
  std::vector<CircularWait> cycles_;  // at the end
  Language language_;
  std::ostream& out_;
};

}  // namespace

void write_key_events(const Trace& trace, Language language, std::ostream& out, const std::vector<Span>& repetitions) {
  // Without acquisitions to show, the changes to znodes are the key events.
  const bool shows_commits = has_only_znodes(trace) || !scenario::has_lock(trace.header().scenario);
  const size_t number_width = std::to_string(trace.size()).size();
  const size_t time_width = time_text(trace.last().time_us).size();
  const std::multimap<int64_t, std::string> incidents = incident_lines(trace, language);
  auto incident = incidents.begin();
  auto repetition = repetitions.begin();
  for (int64_t index = 0; index < trace.size(); ++index) {
    if (repetition != repetitions.end() && repetition->first == index) {
      index = (repetition++)->last;
      incident = incidents.upper_bound(index);
      out << fmt::format("{:>{}}  {}\n", "...", number_width + 2 + time_width,
                         i18n::tr(language, "summary.repeats", time_text(trace.time_at(index))));
      continue;
    }
    const auto print = [&](const std::string& text) {
      out << fmt::format("{:>{}}  {:>{}}  {}\n", index + 1, number_width, time_text(trace.time_at(index)), time_width,
                         text);
    };
    const EventKind kind = trace.kind_at(index);
    const bool is_key = is_mark(kind) || kind == EventKind::kTaskChanged ||
                        (shows_commits && kind == EventKind::kCommitted) ||
                        (kind == EventKind::kKeyChanged && trace.event(index).data.what == "expire") ||
                        (kind == EventKind::kResourceRead && trace.event(index).data.what == "claim refused") ||
                        (kind == EventKind::kDeadline && trace.event(index).data.what == "work stopped");
    const bool is_incident = incident != incidents.end() && incident->first == index;
    if (is_key && !is_incident) print(sentence(trace, index, language));
    for (; incident != incidents.end() && incident->first == index; ++incident) print(incident->second);
  }
}

void write_summary(const Trace& trace, const std::string& ending, Language language, std::ostream& out) {
  SummaryWriter(trace, language, out).write(ending);
}

}  // namespace lockstep::trace
