#include "migration/readout.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <sstream>
#include <utility>
#include <vector>

#include "recipes/shelf.h"

namespace lockstep::migration {
namespace {

using ReadoutCells = std::vector<std::string>;

constexpr std::string_view kColumnGap = "  ";

ReadoutCells readout_cells(const std::string& line) {
  ReadoutCells cells;
  for (size_t begin = 0; begin < line.size();) {
    const size_t end = std::min(line.find(kColumnGap, begin), line.size());
    cells.push_back(line.substr(begin, end - begin));
    begin = line.find_first_not_of(' ', end);
  }
  return cells;
}

std::string aligned_table(const std::vector<ReadoutCells>& rows) {
  std::vector<size_t> widths;
  for (const ReadoutCells& row : rows) {
    widths.resize(std::max(widths.size(), row.size()));
    for (size_t i = 0; i < row.size(); ++i) widths[i] = std::max(widths[i], row[i].size());
  }
  std::string text;
  for (const ReadoutCells& row : rows) {
    for (size_t i = 0; i < row.size(); ++i) {
      text += row[i];
      if (i + 1 < row.size()) text.append(widths[i] - row[i].size() + kColumnGap.size(), ' ');
    }
    text += '\n';
  }
  return text;
}

std::string first_heading(const std::string& heading) {
  constexpr std::array<std::pair<std::string_view, std::string_view>, 6> kHeadings = {{
      {"age (s)", "age, s"},
      {"wait (s)", "waits, s"},
      {"hold (s)", "holds, s"},
      {"longest pause (s)", "longest pause, s"},
      {"latency p50 (ms)", "answered in, ms  p50"},
      {"rejected", "refused"},
  }};
  for (const auto& [now, then] : kHeadings) {
    if (heading == now) return std::string(then);
  }
  return heading;
}

std::string first_cell(const std::string& heading, const std::string& cell) {
  if (heading == "result" && cell == "rejected") return "refused";
  if (heading != "token" && heading != "last token") return cell;
  int64_t token = 0;
  if (std::from_chars(cell.data(), cell.data() + cell.size(), token).ec != std::errc()) return cell;
  return fmt::format("{:#x}", static_cast<uint64_t>(token));
}

/// The first row has the headings.
std::string first_table(std::vector<ReadoutCells> rows) {
  if (rows.empty()) return {};
  ReadoutCells& headings = rows.front();
  for (size_t row = 1; row < rows.size(); ++row) {
    for (size_t i = 0; i < std::min(headings.size(), rows[row].size()); ++i)
      rows[row][i] = first_cell(headings[i], rows[row][i]);
  }
  for (std::string& heading : headings) heading = first_heading(heading);
  return aligned_table(rows);
}

/// Empty lines separate the tables. A part that is no table has one column, and so stays as it is.
std::string first_tables(const std::string& text) {
  std::string converted;
  std::vector<ReadoutCells> rows;
  std::istringstream lines(text);
  for (std::string line; std::getline(lines, line);) {
    if (line.empty()) {
      converted += first_table(std::exchange(rows, {})) + "\n";
    } else {
      rows.push_back(readout_cells(line));
    }
  }
  return converted + first_table(rows);
}

std::string first_java(const recipes::ListingLine& line) {
  struct JavaChange {
    std::string_view now;
    std::string_view then;
    std::string_view in_pseudo = {};  ///< limits the change to lines whose pseudocode contains this
  };
  constexpr std::array<JavaChange, 5> kJavaChanges = {{
      {"nameOf(node)", "node"},
      {"node = path + \"/\" + c;", "node = c;"},
      {"pool.shutdownNow(); pool.awaitTermination(30, SECONDS);", "job.cancel(true); pool.awaitTermination(...);"},
      {"work();", "// job: while (!Thread.interrupted()) {", "job: work"},
      {"resource.write(value, token);", "//   work(); resource.write(value, token); }", "job: write"},
  }};
  std::string java = line.java;
  for (const JavaChange& change : kJavaChanges) {
    const size_t at = java.find(change.now);
    if (at != std::string::npos && line.pseudo.contains(change.in_pseudo))
      java.replace(at, change.now.size(), change.then);
  }
  return java;
}

/// What followed a heading such as "A  at write" on its line; empty for any other line.
std::string code_after(const std::string& heading, ReadoutWording wording, const scenario::Scenario& scenario) {
  for (const scenario::ClientSpec& client : scenario.clients) {
    const std::string prefix = client.id + "  at ";
    if (!heading.starts_with(prefix)) continue;
    for (const recipes::ListingLine& line : recipes::listing(scenario::recipe_of(scenario, client))) {
      if (heading != prefix + line.id) continue;
      const std::string code = wording == ReadoutWording::kHexTokens ? first_java(line) : line.pseudo;
      return ": " + code.substr(std::min(code.find_first_not_of(' '), code.size()));
    }
  }
  return {};
}

std::string threads_without_stacks(const std::string& text, ReadoutWording wording,
                                   const scenario::Scenario& scenario) {
  std::string converted;
  std::istringstream lines(text);
  for (std::string line; std::getline(lines, line);) {
    const bool is_in_stack = line.starts_with(' ') || line.starts_with('\t');
    if (!is_in_stack) converted += line + code_after(line, wording, scenario) + "\n";
  }
  return converted;
}

}  // namespace

std::string readout_in_wording(ReadoutWording wording, std::string_view readout, const std::string& text,
                               const scenario::Scenario& scenario) {
  if (wording == ReadoutWording::kJavaStacks) return text;
  if (readout == "threads") return threads_without_stacks(text, wording, scenario);
  const bool has_tables = readout == "queue" || readout == "metrics" || readout == "rows";
  return has_tables && wording == ReadoutWording::kHexTokens ? first_tables(text) : text;
}

}  // namespace lockstep::migration
