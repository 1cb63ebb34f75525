#include "course/drills/readout.h"

#include <algorithm>
#include <map>
#include <utility>
#include <vector>

#include "recipes/traits.h"
#include "trace/facts.h"
#include "trace/formats/text.h"
#include "trace/metrics/client_metrics.h"
#include "trace/metrics/four_letters.h"

namespace lockstep::course {
namespace {

using trace::FourLetters;
using trace::Snapshot;
using trace::Trace;

constexpr size_t kRowsShown = 20;
constexpr TimeUs kBetweenDumps = 5 * kSecond;
constexpr std::string_view kNothing = "-";

/// Rows of cells with their columns aligned; the first row names them.
class Columns {
 public:
  explicit Columns(std::vector<std::string> names) : rows_{std::move(names)} {}

  void add(std::vector<std::string> row) { rows_.push_back(std::move(row)); }

  std::string text() const {
    std::vector<size_t> widths(rows_.front().size(), 0);
    for (const auto& row : rows_) {
      for (size_t i = 0; i < row.size(); ++i) widths[i] = std::max(widths[i], row[i].size());
    }
    std::string text;
    for (const auto& row : rows_) {
      std::string line;
      for (size_t i = 0; i < row.size(); ++i) line += row[i] + std::string(widths[i] - row[i].size() + 2, ' ');
      text += line.substr(0, line.find_last_not_of(' ') + 1) + "\n";
    }
    return text;
  }

 private:
  std::vector<std::vector<std::string>> rows_;
};

/// "12.3"; nothing for what has not been.
std::string seconds(TimeUs time) {
  if (time < 0) return std::string(kNothing);
  const TimeUs tenths = (time + kSecond / 20) / (kSecond / 10);
  return std::to_string(tenths / 10) + "." + std::to_string(tenths % 10);
}

std::string milliseconds(TimeUs time) {
  return time < 0 ? std::string(kNothing) : std::to_string((time + kMillisecond / 2) / kMillisecond);
}

// ---- ZooKeeper ---------------------------------------------------------------------------------

std::string queue_text(const Trace& trace, const Snapshot& now) {
  Columns columns({"node", "ephemeralOwner", "connected as", "age (s)"});
  for (const std::string& name : trace::queue_of(now, trace.lock_path())) {
    const trace::ZnodeRow& znode = *trace::find(now.znodes, node_path(trace.lock_path(), name));
    const trace::SessionRow* session = trace::find(now.sessions, znode.owner);
    const bool connected = session != nullptr && !session->server.empty();
    columns.add({std::string(trace::short_name(name)), trace::hex_text(znode.stat.ephemeral_owner),
                 connected ? session->client : std::string(kNothing),
                 seconds(now.time_us - znode.stat.ctime * kMillisecond)});
  }
  return "$ ls, stat " + trace.lock_path() + "\n\n" + columns.text();
}

std::string answers(const std::vector<FourLetters>& words, const Trace& trace, int64_t index) {
  std::string text;
  for (const scenario::ServerSpec& server : trace.header().scenario.servers) {
    for (const FourLetters word : words) {
      text += (text.empty() ? "$ echo " : "\n$ echo ") + std::string(name_of(word)) + " | nc " + server.id + " 2181\n";
      std::string answer = trace::answer_to(word, trace, index, server.id);
      while (answer.size() > 1 && answer[answer.size() - 2] == '\n') answer.pop_back();
      text += answer;
    }
  }
  return text;
}

// ---- Clients -----------------------------------------------------------------------------------

/// Somebody at a command line reports no metrics, and has no program to look into.
bool is_program(const scenario::ClientSpec& client) {
  return !recipes::traits_of(client.options).is_console;
}

/// What comes instead of a process's metrics; empty: it answers. One whose application is stuck does.
std::string_view silence_of(const trace::ClientRow& client) {
  if (client.process == trace::Process::kPaused) return "no answer";
  return client.process == trace::Process::kCrashed ? "connection refused" : "";
}

/// Four tables with a row for each client.
class MetricTables {
 public:
  explicit MetricTables(TimeUs now_us) : now_us_(now_us) {}

  void add(const std::string& id, const trace::ClientMetrics& metrics) {
    const std::vector<TimeUs>& waits = metrics.waits;
    const std::vector<TimeUs>& holds = metrics.holds;
    lock_.add({id, count(static_cast<int64_t>(waits.size())), since(metrics.waits_since_us), part(waits, 50),
               part(waits, 95), part(waits, 99), since(metrics.holds_since_us), part(holds, 50), part(holds, 95),
               part(holds, 99), count(metrics.timed_out)});
    session_.add({id, count(metrics.disconnected), count(metrics.expired), seconds(metrics.longest_pause_us),
                  count(metrics.unanswered)});
    requests_.add({id, count(metrics.creates), count(metrics.deletes), count(metrics.lists),
                   count(metrics.watch_events), milliseconds(trace::percentile(metrics.answers, 50)),
                   milliseconds(trace::percentile(metrics.answers, 95))});
    work_.add({id, count(metrics.works ? 1 : 0),
               metrics.token == -1 ? std::string(kNothing) : trace::token_text(metrics.token),
               count(metrics.writes_accepted), count(metrics.writes_refused)});
  }
  void add_silent(const std::string& id, std::string_view silence) {
    for (Columns* columns : {&lock_, &session_, &requests_, &work_}) columns->add({id, std::string(silence)});
  }

  std::string text() const {
    return lock_.text() + "\n" + session_.text() + "\n" + requests_.text() + "\n" + work_.text();
  }

 private:
  static std::string count(int64_t number) { return std::to_string(number); }
  static std::string part(const std::vector<TimeUs>& times, int32_t percent) {
    return seconds(trace::percentile(times, percent));
  }
  std::string since(TimeUs start_us) const { return seconds(start_us < 0 ? -1 : now_us_ - start_us); }

  TimeUs now_us_;
  Columns lock_{{"lock", "grants", "wait (s)", "p50", "p95", "p99", "hold (s)", "p50", "p95", "p99", "timed out"}};
  Columns session_{{"session", "disconnected", "expired", "longest pause (s)", "unanswered requests"}};
  Columns requests_{{"requests", "creates", "deletes", "lists", "watch events", "latency p50 (ms)", "p95"}};
  Columns work_{{"work", "jobs running", "last token", "writes accepted", "rejected"}};
};

std::string metrics_text(const Trace& trace, int64_t index, const Snapshot& now) {
  const std::map<std::string, trace::ClientMetrics> all = trace::client_metrics(trace, index);
  MetricTables tables(now.time_us);
  for (const scenario::ClientSpec& client : trace.header().scenario.clients) {
    const auto found = all.find(client.id);
    if (found == all.end() || !is_program(client)) continue;
    const std::string_view silence = silence_of(*trace::find(now.clients, client.id));
    if (silence.empty()) {
      tables.add(client.id, found->second);
    } else {
      tables.add_silent(client.id, silence);
    }
  }
  return tables.text();
}

/// The line of its program on which a client stands.
std::string line_of(const scenario::Scenario& scenario, const Snapshot& snapshot, const scenario::ClientSpec& client) {
  const trace::ClientRow* row = trace::find(snapshot.clients, client.id);
  if (row == nullptr || row->process == trace::Process::kNotStarted) return "not started";
  if (row->process == trace::Process::kCrashed) return "no such process";
  if (row->process == trace::Process::kPaused) return "no answer";
  for (const recipes::ListingLine& line : recipes::listing(scenario::recipe_of(scenario, client))) {
    if (line.number != row->line) continue;
    return "at " + line.id + ": " + line.pseudo.substr(line.pseudo.find_first_not_of(' '));
  }
  return "idle";
}

std::string threads_text(const Trace& trace, const Snapshot& now) {
  const scenario::Scenario& scenario = trace.header().scenario;
  const TimeUs first = std::max<TimeUs>(0, now.time_us - kBetweenDumps);
  const Snapshot before = trace.snapshot(trace.index_at(first));
  std::string text;
  for (const auto& [time_us, snapshot] : {std::pair(first, &before), std::pair(now.time_us, &now)}) {
    text += (text.empty() ? "$ jstack (" : "\n$ jstack (") + trace::time_text(time_us) + ")\n";
    for (const scenario::ClientSpec& client : scenario.clients) {
      if (is_program(client)) text += client.id + "  " + line_of(scenario, *snapshot, client) + "\n";
    }
  }
  return text;
}

// ---- The database ------------------------------------------------------------------------------

std::string rows_text(const Snapshot& now) {
  Columns columns({"time", "client", "token", "request", "result"});
  const size_t skipped = now.ledger.size() - std::min(now.ledger.size(), kRowsShown);
  for (auto row = std::next(now.ledger.begin(), static_cast<ptrdiff_t>(skipped)); row != now.ledger.end(); ++row) {
    const trace::LedgerRow& one = row->second;
    columns.add({trace::time_text(one.time_us), one.client,
                 one.token == -1 ? std::string(kNothing) : trace::token_text(one.token),
                 (one.adds ? "add " : "set ") + std::to_string(one.value), one.accepted ? "accepted" : "rejected"});
  }
  std::string text;
  for (const auto& [id, resource] : now.resources) text += id + ": value " + std::to_string(resource.value) + "\n";
  return text + "\n" + columns.text();
}

}  // namespace

std::string_view name_of(Readout readout) {
  switch (readout) {
    case Readout::kQueue: return "queue";
    case Readout::kServers: return "servers";
    case Readout::kCons: return "cons";
    case Readout::kDump: return "dump";
    case Readout::kWchp: return "wchp";
    case Readout::kMetrics: return "metrics";
    case Readout::kThreads: return "threads";
    case Readout::kRows: return "rows";
  }
  return "unknown";
}

std::string node_path(const std::string& lock_path, const std::string& name) {
  return lock_path == "/" ? "/" + name : lock_path + "/" + name;
}

std::string read_out(Readout readout, const Trace& trace, TimeUs now_us) {
  const int64_t index = trace.index_at(now_us);
  Snapshot now = trace.snapshot(index);
  now.time_us = now_us;
  switch (readout) {
    case Readout::kQueue: return queue_text(trace, now);
    case Readout::kServers: return answers({FourLetters::kSrvr, FourLetters::kMntr}, trace, index);
    case Readout::kCons: return answers({FourLetters::kCons}, trace, index);
    case Readout::kDump: return answers({FourLetters::kDump}, trace, index);
    case Readout::kWchp: return answers({FourLetters::kWchp}, trace, index);
    case Readout::kMetrics: return metrics_text(trace, index, now);
    case Readout::kThreads: return threads_text(trace, now);
    case Readout::kRows: return rows_text(now);
  }
  return {};
}

}  // namespace lockstep::course
