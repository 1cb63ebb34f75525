#include "course/drills/readout.h"

#include <algorithm>
#include <map>
#include <utility>
#include <vector>

#include "course/drills/application_log.h"
#include "course/drills/java_stack.h"
#include "course/drills/readout_table.h"
#include "recipes/traits.h"
#include "trace/facts.h"
#include "trace/formats/text.h"
#include "trace/metrics/client_metrics.h"

namespace lockstep::course {
namespace {

using trace::FourLetters;
using trace::ServerReport;
using trace::Snapshot;
using trace::Trace;

constexpr size_t kRowsShown = 20;
constexpr TimeUs kBetweenDumps = 5 * kSecond;
constexpr std::string_view kNothing = "-";

ReadoutCell text_cell(const std::string& text) { return {text, text}; }
ReadoutCell count_cell(int64_t number) { return {number, std::to_string(number)}; }
ReadoutCell empty_cell() { return {{}, std::string(kNothing)}; }

/// "12.3", with the value in milliseconds; empty for a negative time.
ReadoutCell seconds_cell(TimeUs time) {
  if (time < 0) return empty_cell();
  const TimeUs tenths = (time + kSecond / 20) / (kSecond / 10);
  return {tenths * 100, std::to_string(tenths / 10) + "." + std::to_string(tenths % 10)};
}

ReadoutCell milliseconds_cell(TimeUs time) {
  return time < 0 ? empty_cell() : count_cell((time + kMillisecond / 2) / kMillisecond);
}

ReadoutCell token_cell(int64_t token) {
  if (token == -1) return empty_cell();
  return {token, trace::token_text(token)};
}

ReadoutCell process_cell(trace::Process process) {
  if (process == trace::Process::kNotStarted) return text_cell("not_started");
  if (process == trace::Process::kCrashed) return text_cell("crashed");
  return text_cell(process == trace::Process::kPaused ? "paused" : "running");
}

// ---- ZooKeeper ---------------------------------------------------------------------------------

ReadoutContent queue_content(const Trace& trace, const Snapshot& now, ServerReport report) {
  const bool is_served = std::any_of(now.servers.begin(), now.servers.end(), [](const auto& server) {
    return server.second.process == trace::Process::kRunning && server.second.serving;
  });
  if (!is_served && report == ServerReport::kRealistic)
    return {"$ ls " + trace.lock_path() + "\n\nKeeperErrorCode = ConnectionLoss for " + trace.lock_path() + "\n"};
  std::vector<ReadoutCells> rows;
  for (const std::string& name : trace::queue_of(now, trace.lock_path())) {
    const trace::ZnodeRow& znode = *trace::find(now.znodes, node_path(trace.lock_path(), name));
    const trace::SessionRow* session = trace::find(now.sessions, znode.owner);
    const bool connected = session != nullptr && !session->server.empty();
    rows.push_back({text_cell(trace::short_name(name)), text_cell(trace::hex_text(znode.stat.ephemeral_owner)),
                    connected ? text_cell(session->client) : empty_cell(),
                    seconds_cell(now.time_us - znode.stat.ctime * kMillisecond)});
  }
  ReadoutContent content{"$ ls, stat " + trace.lock_path() + "\n\n"};
  add_table(tables_of(Readout::kQueue).front(), rows, content);
  return content;
}

std::string answers(const std::vector<FourLetters>& words, const Trace& trace, int64_t index, ServerReport report) {
  std::string text;
  for (const scenario::ServerSpec& server : trace.header().scenario.servers) {
    for (const FourLetters word : words) {
      text += (text.empty() ? "$ echo " : "\n$ echo ") + std::string(name_of(word)) + " | nc " + server.id + " 2181\n";
      std::string answer = trace::answer_to(word, trace, index, server.id, report);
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

/// A client's cells in each of the four tables, after its name and process state.
std::vector<ReadoutCells> metric_cells(const trace::ClientMetrics& metrics, TimeUs now_us) {
  const auto part = [](const std::vector<TimeUs>& times, int32_t percent) {
    return seconds_cell(trace::percentile(times, percent));
  };
  const auto since = [&](TimeUs start_us) { return seconds_cell(start_us < 0 ? -1 : now_us - start_us); };
  const std::vector<TimeUs>& waits = metrics.waits;
  const std::vector<TimeUs>& holds = metrics.holds;
  return {{count_cell(static_cast<int64_t>(waits.size())), since(metrics.waits_since_us), part(waits, 50),
           part(waits, 95), part(waits, 99), since(metrics.holds_since_us), part(holds, 50), part(holds, 95),
           part(holds, 99), count_cell(metrics.timed_out)},
          {count_cell(metrics.disconnected), count_cell(metrics.expired), seconds_cell(metrics.longest_pause_us),
           count_cell(metrics.unanswered)},
          {count_cell(metrics.creates), count_cell(metrics.deletes), count_cell(metrics.lists),
           count_cell(metrics.watch_events), milliseconds_cell(trace::percentile(metrics.answers, 50)),
           milliseconds_cell(trace::percentile(metrics.answers, 95))},
          {count_cell(metrics.works ? 1 : 0), token_cell(metrics.token), count_cell(metrics.writes_accepted),
           count_cell(metrics.writes_refused)}};
}

ReadoutContent metrics_content(const Trace& trace, int64_t index, const Snapshot& now) {
  const std::map<std::string, trace::ClientMetrics> all = trace::client_metrics(trace, index);
  const std::vector<ReadoutColumns> tables = tables_of(Readout::kMetrics);
  std::vector<std::vector<ReadoutCells>> rows(tables.size());
  for (const scenario::ClientSpec& client : trace.header().scenario.clients) {
    const auto found = all.find(client.id);
    if (found == all.end() || !is_program(client)) continue;
    const trace::ClientRow& state = *trace::find(now.clients, client.id);
    const std::string silence(silence_of(state));
    std::vector<ReadoutCells> cells = metric_cells(found->second, now.time_us);
    for (size_t i = 0; i < tables.size(); ++i) {
      if (!silence.empty()) cells[i].assign(1, {.text = silence});
      cells[i].insert(cells[i].begin(), {text_cell(client.id), process_cell(state.process)});
      rows[i].push_back(std::move(cells[i]));
    }
  }
  ReadoutContent content;
  for (size_t i = 0; i < tables.size(); ++i) {
    if (i > 0) content.text += "\n";
    add_table(tables[i], rows[i], content);
  }
  return content;
}

/// The line of its program on which a client stands.
ReadoutCell line_cell(const recipes::Listing& listing, const trace::ClientRow* row, bool uses_redis) {
  if (row == nullptr || row->process == trace::Process::kNotStarted) return {.text = "not started"};
  if (row->process == trace::Process::kCrashed) return {.text = "no such process"};
  if (row->process == trace::Process::kPaused) return {.text = "no answer"};
  const auto with_stack = [&](const std::string& heading, const recipes::ListingLine* line) {
    std::string text = heading + "\n" + java_stack(line, uses_redis);
    text.pop_back();
    return text;
  };
  for (const recipes::ListingLine& line : listing) {
    if (line.number == row->line) return {line.id, with_stack("at " + line.id, &line)};
  }
  return {std::string("idle"), with_stack("idle", nullptr)};
}

ReadoutContent threads_content(const Trace& trace, const Snapshot& now) {
  const scenario::Scenario& scenario = trace.header().scenario;
  const TimeUs first = std::max<TimeUs>(0, now.time_us - kBetweenDumps);
  const Snapshot before = trace.snapshot(trace.index_at(first));
  const ReadoutColumns columns = tables_of(Readout::kThreads).front();
  ReadoutContent content;
  for (const auto& [time_us, snapshot] : {std::pair(first, &before), std::pair(now.time_us, &now)}) {
    const bool latest = snapshot == &now;
    content.text += (latest ? "\n$ jstack (" : "$ jstack (") + trace::time_text(time_us) + ")\n";
    for (const scenario::ClientSpec& client : scenario.clients) {
      if (!is_program(client)) continue;
      const trace::ClientRow* row = trace::find(snapshot->clients, client.id);
      const ReadoutCell process = process_cell(row == nullptr ? trace::Process::kNotStarted : row->process);
      const ReadoutCell line =
          line_cell(recipes::listing(scenario::recipe_of(scenario, client)), row, scenario::uses_redis(scenario));
      add_fields(columns, {text_cell(client.id), process, line, {.value = latest}}, content);
      content.text += client.id + "  " + line.text + "\n";
    }
  }
  return content;
}

// ---- The database ------------------------------------------------------------------------------

ReadoutContent rows_content(const Snapshot& now) {
  std::vector<ReadoutCells> rows;
  const size_t skipped = now.ledger.size() - std::min(now.ledger.size(), kRowsShown);
  for (auto row = std::next(now.ledger.begin(), static_cast<ptrdiff_t>(skipped)); row != now.ledger.end(); ++row) {
    const trace::LedgerRow& one = row->second;
    rows.push_back({{one.time_us / kMillisecond, trace::time_text(one.time_us)},
                    text_cell(one.client),
                    token_cell(one.token),
                    {one.value, (one.adds ? "add " : "set ") + std::to_string(one.value)},
                    {one.accepted, one.accepted ? "accepted" : "rejected"}});
  }
  ReadoutContent content;
  for (const auto& [id, resource] : now.resources)
    content.text += id + ": value " + std::to_string(resource.value) + "\n";
  content.text += "\n";
  add_table(tables_of(Readout::kRows).front(), rows, content);
  return content;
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
    case Readout::kLog: return "log";
  }
  return "unknown";
}

bool is_continuation(Readout readout, std::string_view text) {
  return readout == Readout::kThreads && (text.starts_with(' ') || text.starts_with('\t'));
}

std::string node_path(const std::string& lock_path, const std::string& name) {
  return zk::path_in(lock_path, name);
}

std::string read_out(Readout readout, const Trace& trace, TimeUs now_us) {
  return readout_content(readout, trace, now_us, ServerReport::kRealistic).text;
}

ReadoutContent readout_content(Readout readout, const Trace& trace, TimeUs now_us, ServerReport report) {
  const int64_t index = trace.index_at(now_us);
  Snapshot now = trace.snapshot(index);
  now.time_us = now_us;
  switch (readout) {
    case Readout::kQueue: return queue_content(trace, now, report);
    case Readout::kServers: return {answers({FourLetters::kSrvr, FourLetters::kMntr}, trace, index, report)};
    case Readout::kCons: return {answers({FourLetters::kCons}, trace, index, report)};
    case Readout::kDump: return {answers({FourLetters::kDump}, trace, index, report)};
    case Readout::kWchp: return {answers({FourLetters::kWchp}, trace, index, report)};
    case Readout::kMetrics: return metrics_content(trace, index, now);
    case Readout::kThreads: return threads_content(trace, now);
    case Readout::kRows: return rows_content(now);
    case Readout::kLog: return application_log(trace, index);
  }
  return {};
}

}  // namespace lockstep::course
