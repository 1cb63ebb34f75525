#include "course/drills/readout_table.h"

#include <algorithm>

namespace lockstep::course {
namespace {

constexpr ReadoutColumn kQueueColumns[] = {
    {"node", "node"},
    {"session", "ephemeralOwner"},
    {"client", "connected as"},
    {"age_ms", "age (s)"},
};
constexpr ReadoutColumn kLockMetricColumns[] = {
    {"client", "lock"},     {"process"},
    {"grants", "grants"},   {"wait_ms", "wait (s)"},
    {"wait_p50_ms", "p50"}, {"wait_p95_ms", "p95"},
    {"wait_p99_ms", "p99"}, {"hold_ms", "hold (s)"},
    {"hold_p50_ms", "p50"}, {"hold_p95_ms", "p95"},
    {"hold_p99_ms", "p99"}, {"timed_out", "timed out"},
};
constexpr ReadoutColumn kSessionMetricColumns[] = {
    {"client", "session"},
    {"process"},
    {"disconnected", "disconnected"},
    {"expired", "expired"},
    {"longest_pause_ms", "longest pause (s)"},
    {"unanswered", "unanswered requests"},
};
constexpr ReadoutColumn kRequestMetricColumns[] = {
    {"client", "requests"},
    {"process"},
    {"creates", "creates"},
    {"deletes", "deletes"},
    {"lists", "lists"},
    {"watch_events", "watch events"},
    {"latency_p50_ms", "latency p50 (ms)"},
    {"latency_p95_ms", "p95"},
};
constexpr ReadoutColumn kWorkMetricColumns[] = {
    {"client", "work"},
    {"process"},
    {"jobs", "jobs running"},
    {"token", "last token"},
    {"writes_accepted", "writes accepted"},
    {"writes_rejected", "rejected"},
};
constexpr ReadoutColumn kThreadColumns[] = {{"client"}, {"process"}, {"line"}, {"latest"}};
constexpr ReadoutColumn kLedgerColumns[] = {
    {"time_ms", "time"}, {"client", "client"}, {"token", "token"}, {"value", "request"}, {"accepted", "result"},
};
constexpr ReadoutColumn kLogColumns[] = {
    {"time_ms", "time"}, {"client", "client"}, {"level", "level"}, {"event", "message"}};

std::string aligned_line(const std::vector<std::string>& texts, const std::vector<size_t>& widths) {
  std::string line;
  for (size_t i = 0; i < texts.size(); ++i) line += texts[i] + std::string(widths[i] - texts[i].size() + 2, ' ');
  return line.substr(0, line.find_last_not_of(' ') + 1) + "\n";
}

}  // namespace

std::vector<ReadoutColumns> tables_of(Readout readout) {
  switch (readout) {
    case Readout::kQueue: return {ReadoutColumns(kQueueColumns)};
    case Readout::kMetrics:
      return {kLockMetricColumns, kSessionMetricColumns, kRequestMetricColumns, kWorkMetricColumns};
    case Readout::kThreads: return {ReadoutColumns(kThreadColumns)};
    case Readout::kRows: return {ReadoutColumns(kLedgerColumns)};
    case Readout::kLog: return {ReadoutColumns(kLogColumns)};
    case Readout::kServers:
    case Readout::kCons:
    case Readout::kDump:
    case Readout::kWchp: break;
  }
  return {};
}

void add_fields(ReadoutColumns columns, const ReadoutCells& cells, ReadoutContent& content) {
  ReadoutRow& row = content.rows.emplace_back();
  row.offset = content.text.size();
  for (size_t i = 0; i < columns.size(); ++i)
    row.fields.emplace(columns[i].field, i < cells.size() ? cells[i].value : scenario::Value{});
}

void add_table(ReadoutColumns columns, const std::vector<ReadoutCells>& rows, ReadoutContent& content) {
  std::vector<std::string> headings;
  std::vector<std::vector<std::string>> lines(rows.size());
  std::vector<size_t> widths;
  for (size_t i = 0; i < columns.size(); ++i) {
    const ReadoutColumn& column = columns[i];
    if (column.heading.empty()) continue;
    headings.emplace_back(column.heading);
    widths.push_back(headings.back().size());
    for (size_t row = 0; row < rows.size(); ++row) {
      lines[row].push_back(i < rows[row].size() ? rows[row][i].text : "");
      widths.back() = std::max(widths.back(), lines[row].back().size());
    }
  }
  content.text += aligned_line(headings, widths);
  for (size_t row = 0; row < rows.size(); ++row) {
    add_fields(columns, rows[row], content);
    content.text += aligned_line(lines[row], widths);
  }
}

}  // namespace lockstep::course
