#include "watch/watch_report.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include <fmt/format.h>

#include "base/text_width.h"
#include "i18n/messages.h"
#include "live/system/printable.h"
#include "platform/terminal.h"
#include "watch/deadlock_report.h"
#include "watch/watch_words.h"

namespace lockstep {
namespace {

using nlohmann::json;
using terminal::add_wrapped;
using terminal::cut;
using trace::Language;

using TableRow = std::vector<std::string>;

constexpr size_t kHostCharacters = 40;
constexpr size_t kDataCharacters = 30;
constexpr size_t kDataBytesTold = 256;
constexpr size_t kWatchersShown = 3;

std::string session_text(zk::SessionId session) { return fmt::format("{:#x}", static_cast<uint64_t>(session)); }

/// One directory, with what is known of its nodes and their owners.
class DirectoryReport {
 public:
  DirectoryReport(const live::LockWatch& watch, size_t index, Language language)
      : watch_(watch), directory_(watch.directory(index)), queue_(watch.queue(index)), language_(language) {
    for (size_t i = 0; i < queue_.places.size(); ++i) {
      if (const zk::Stat* stat = stat_at(i)) places_.emplace(stat->ephemeral_owner, i);
    }
  }

  std::vector<TableRow> table(size_t nodes_max) const {
    std::vector<TableRow> rows = {heads()};
    for (size_t i = 0; i < std::min(nodes_max, queue_.places.size()); ++i) rows.push_back(row(i));
    return rows;
  }

  json to_json(const std::vector<watch::Deadlock>& deadlocks) const {
    json nodes = json::array();
    for (size_t i = 0; i < queue_.places.size(); ++i) nodes.push_back(node_json(i));
    json hints = json::array();
    for (const live::Finding& finding : findings()) {
      json hint = {{"id", live::name_of(finding.advice)},
                   {"text", advice_text(finding, directory_, queue_, language_)}};
      if (finding.place < queue_.places.size()) hint["node"] = queue_.places[finding.place].name;
      hints.push_back(std::move(hint));
    }
    for (const watch::Deadlock& deadlock : deadlocks) add_deadlock_hint(deadlock, hints);
    constexpr const char* kPresence[] = {"unread", "there", "absent", "forbidden"};
    const auto maker = queue_.places.empty() ? live::LockMaker::kUnknown : queue_.places.front().maker;
    json out = {{"path", directory_.path},
                {"state", kPresence[static_cast<size_t>(directory_.presence)]},
                {"made_by", live::name_of(maker)},
                {"holding", queue_.holders},
                {"waiting", queue_.waiting},
                {"nodes", std::move(nodes)},
                {"hints", std::move(hints)},
                {"layout", queue_.layout ? queue_.layout->id : "unknown"},
                {"holder_known", directory_.presence != live::Presence::kForbidden && queue_.holder_known()}};
    if (const std::string assumed = assumption_text(queue_, language_); !assumed.empty()) out["assumed"] = assumed;
    return out;
  }

  std::vector<live::Finding> findings() const {
    return live::findings_of(directory_, queue_, watch_.words(), watch_.now_ms());
  }

 private:
  const zk::Stat* stat_at(size_t place) const {
    const live::LockNode& node = directory_.nodes.at(queue_.places[place].name);
    return node.stat ? &*node.stat : nullptr;
  }

  /// Adds a hint if a node of the cycle waits here.
  void add_deadlock_hint(const watch::Deadlock& deadlock, json& hints) const {
    for (const live::Place& place : queue_.places) {
      const std::string node = live::child_of(directory_.path, place.name);
      if (std::none_of(deadlock.begin(), deadlock.end(), [&](const auto& one) { return one.waiter.node == node; }))
        continue;
      hints.push_back({{"id", "deadlock"}, {"text", watch::deadlock_text(deadlock, language_)}, {"node", place.name}});
    }
  }

  TableRow heads() const {
    return {i18n::tr(language_, "watch.table.position"),   i18n::tr(language_, "watch.table.state"),
            i18n::tr(language_, "watch.table.node"),       i18n::tr(language_, "watch.table.age"),
            i18n::tr(language_, "watch.table.watched_by"), i18n::tr(language_, "watch.table.host"),
            i18n::tr(language_, "watch.table.session"),    i18n::tr(language_, "watch.table.data")};
  }

  TableRow row(size_t place) const {
    const live::Place& one = queue_.places[place];
    const live::LockNode& node = directory_.nodes.at(one.name);
    const bool queues = one.state != live::PlaceState::kOutside;
    TableRow row = {queues ? std::to_string(place + 1) : "-",
                    !queues                                   ? ""
                    : one.state == live::PlaceState::kUnknown ? i18n::tr(language_, "watch.table.unknown")
                    : one.state == live::PlaceState::kHolds   ? i18n::tr(language_, "watch.table.holds")
                                                              : i18n::tr(language_, "watch.table.waits"),
                    node_text(one.name)};
    if (!node.stat) return row;
    const int64_t age_ms = std::max<int64_t>(watch_.now_ms() - node.stat->ctime, 0);
    row.push_back(node.stat->ctime == 0 ? "" : duration_text(age_ms, language_));  // /zookeeper has none.
    row.push_back(watchers_text(one.name));
    const zk::SessionId owner = node.stat->ephemeral_owner;
    const auto told = watch_.words().sessions.find(owner);
    row.push_back(told == watch_.words().sessions.end() ? "" : live::printable(told->second.host, kHostCharacters));
    row.push_back(owner == 0 ? i18n::tr(language_, "watch.table.none") : session_text(owner));
    row.push_back(data_text(node));
    return row;
  }

  std::string data_text(const live::LockNode& node) const {
    if (node.data) return live::printable(*node.data, kDataCharacters);
    if (node.stat->data_length <= live::kDataBytesMax) return "";
    return i18n::tr(language_, "watch.table.bytes", node.stat->data_length);
  }

  const std::vector<zk::SessionId>* watchers_of(const std::string& name) const {
    const auto watched = watch_.words().watchers.find(watch_.chroot() + live::child_of(directory_.path, name));
    return watched == watch_.words().watchers.end() ? nullptr : &watched->second;
  }

  /// By their places, where they queue here too. Our own watch is none of theirs.
  std::string watchers_text(const std::string& name) const {
    const std::vector<zk::SessionId>* sessions = watchers_of(name);
    std::string all;
    size_t shown = 0;
    for (size_t i = 0; sessions && i < sessions->size(); ++i) {
      const zk::SessionId session = (*sessions)[i];
      if (session == watch_.session()) continue;
      if (++shown > kWatchersShown) return all + ", …";
      const auto place = places_.find(session);
      all += (all.empty() ? "" : ", ") +
             (place == places_.end() ? session_text(session) : std::to_string(place->second + 1));
    }
    return all;
  }

  json node_json(size_t place) const {
    const live::Place& one = queue_.places[place];
    const live::LockNode& node = directory_.nodes.at(one.name);
    constexpr const char* kStates[] = {"holds", "waits", "outside", "unknown"};
    json out = {
        {"name", one.name}, {"made_by", live::name_of(one.maker)}, {"state", kStates[static_cast<size_t>(one.state)]}};
    if (one.state != live::PlaceState::kOutside) out["place"] = place + 1;
    if (one.behind) out["behind"] = queue_.places[*one.behind].name;
    if (!node.stat) return out;
    out["created_ms"] = node.stat->ctime;
    out["czxid"] = node.stat->czxid;
    out["data_length"] = node.stat->data_length;
    if (node.data) out["data"] = node.data->substr(0, kDataBytesTold);
    if (node.stat->ephemeral_owner != 0) out["session"] = session_text(node.stat->ephemeral_owner);
    const auto told = watch_.words().sessions.find(node.stat->ephemeral_owner);
    if (told != watch_.words().sessions.end()) {
      out["host"] = told->second.host;
      out["silent_ms"] = told->second.silent_ms;
      out["timeout_ms"] = told->second.timeout_ms;
    }
    if (const std::vector<zk::SessionId>* sessions = watchers_of(one.name)) {
      json& watched_by = out["watched_by"] = json::array();
      for (const zk::SessionId session : *sessions) {
        if (session != watch_.session()) watched_by.push_back(session_text(session));
      }
    }
    return out;
  }

  const live::LockWatch& watch_;
  const live::LockDirectory& directory_;
  const live::LockQueue& queue_;
  Language language_;
  std::map<zk::SessionId, size_t> places_;  // of sessions: their first
};

void add_table(const std::vector<TableRow>& rows, size_t columns, std::vector<std::string>& lines) {
  std::vector<size_t> widths(rows.front().size(), 0);
  for (size_t at = 0; at < widths.size(); ++at) {
    // The heading of a column that is empty everywhere would only take room.
    const bool empty = std::all_of(rows.begin() + 1, rows.end(),
                                   [&](const TableRow& row) { return row.size() <= at || row[at].empty(); });
    for (const TableRow& row : rows) {
      if (!empty && at < row.size()) widths[at] = std::max(widths[at], columns_of(row[at]));
    }
  }
  for (const TableRow& row : rows) {
    std::string line = " ";
    for (size_t at = 0; at < row.size(); ++at) {
      if (widths[at] > 0) line += " " + row[at] + std::string(widths[at] - columns_of(row[at]) + 1, ' ');
    }
    line.erase(line.find_last_not_of(' ') + 1);
    lines.push_back(cut(line, columns));
  }
}

}  // namespace

std::vector<std::string> lines_of(const live::LockWatch& watch, const Page& page, Language language) {
  std::vector<std::string> lines;
  add_wrapped(link_text(watch.link(), language), "", page.columns, lines);
  add_wrapped(new_session_text(watch, language), "", page.columns, lines);
  for (const watch::Deadlock& deadlock : watch.deadlocks())
    watch::add_deadlock_lines(deadlock, language, page.columns, lines);
  for (size_t i = 0; i < watch.size(); ++i) {
    const live::LockDirectory& directory = watch.directory(i);
    const live::LockQueue& queue = watch.queue(i);
    if (!lines.empty()) lines.emplace_back();
    add_wrapped(live::printable(directory.path, 200) + i18n::tr(language, "common.colon") +
                    state_text(directory, queue, language),
                "", page.columns, lines);
    add_wrapped(maker_text(queue, language), "  ", page.columns, lines);
    add_wrapped(assumption_text(queue, language), "  ", page.columns, lines);
    const DirectoryReport report(watch, i, language);
    if (!queue.places.empty()) add_table(report.table(page.nodes_max), page.columns, lines);
    if (queue.places.size() > page.nodes_max) {
      const std::string more = std::to_string(queue.places.size() - page.nodes_max);
      lines.push_back(i18n::tr(language, "watch.table.and_more", more));
    }
    for (const live::Finding& finding : report.findings()) {
      add_wrapped("! " + advice_text(finding, directory, queue, language), "  ", page.columns, lines);
    }
  }
  const std::string not_told = not_told_text(watch.words(), language);
  if (!not_told.empty()) lines.emplace_back();
  add_wrapped(not_told, "", page.columns, lines);
  return lines;
}

json json_of(const live::LockWatch& watch, Language language) {
  json directories = json::array();
  const std::vector<watch::Deadlock> deadlocks = watch.deadlocks();
  for (size_t i = 0; i < watch.size(); ++i)
    directories.push_back(DirectoryReport(watch, i, language).to_json(deadlocks));
  json not_told = json::array();
  constexpr const char* kWhy[] = {"not-allowed", "no-answer", "too-much"};
  for (const live::NotTold& one : watch.words().not_told) {
    not_told.push_back({{"server", one.server}, {"word", one.word}, {"why", kWhy[static_cast<size_t>(one.why)]}});
  }
  json report = {{"time_ms", watch.now_ms()},
                 {"clock", watch.knows_servers_clock() ? "server" : "own"},
                 {"connected", watch.link() == live::LinkState::kConnected},
                 {"directories", std::move(directories)},
                 {"deadlocks", watch::deadlocks_json(deadlocks, language)},
                 {"not_told", std::move(not_told)}};
  if (const auto loss = watch.session_loss()) {
    constexpr const char* kCauses[] = {"expired", "timed-out", "data-reset", "unknown"};
    report["new_session"] = {{"cause", kCauses[static_cast<size_t>(*loss)]}, {"text", new_session_text(watch, language)}};
  }
  return report;
}

}  // namespace lockstep
