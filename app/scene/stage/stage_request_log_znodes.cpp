// The writes to ZooKeeper that are listed beside the resource, recovered from the trace.
#include <algorithm>
#include <map>
#include <utility>

#include "i18n/messages.h"
#include "recipes/passwords.h"
#include "recipes/plan.h"
#include "recipes/traits.h"
#include "scene/stage/stage_history.h"
#include "scene/stage/stage_requests.h"
#include "trace/damage.h"

namespace lockstep::scene {
namespace {

/// The path in a multi that begins with "check PATH;". Otherwise empty.
std::string checked_path(std::string_view command) {
  if (!command.starts_with("check ")) return {};
  const std::string_view check = command.substr(0, command.find(';'));
  return std::string(check.substr(check.rfind(' ') + 1));
}

void add_rejection(const StageInput& input, const std::string& error, const std::string& checked, RequestLine& line) {
  const trace::Language language = input.language;
  line.outcome = RequestOutcome::kRejected;
  line.result = i18n::tr(language, "scene.rejected_because", error);
  line.brief_result = error;
  std::string reason;
  if (error == "BadVersion") reason = i18n::message(language, "scene.why_bad_version");
  if (error == "NoNode" && !checked.empty() && trace::find(input.snapshot.znodes, checked) == nullptr) {
    const bool is_lock = zk::parent_of(checked) == input.scenario.lock_path;
    reason = i18n::message(language, is_lock ? "scene.why_lock_node_gone" : "scene.why_checked_node_gone");
  }
  if (reason.empty()) return;
  line.brief_result = reason;
  line.result = i18n::tr(language, "scene.rejected_with_error", reason, error);
}

struct ZnodeWrite {
  trace::Event event;
  size_t changes = 0;  ///< how many of its client's earlier writes were accepted
};

/// The recent setData and multi requests, oldest first.
std::vector<ZnodeWrite> recent_znode_writes(const StageInput& input, RecentEvents recent) {
  using trace::EventKind;
  std::map<std::string, size_t> changes;  // by client
  std::vector<ZnodeWrite> writes;
  for (int64_t i = recent.begin; i < recent.end; ++i) {
    const EventKind kind = input.history->kind_at(i);
    if (kind != EventKind::kCommitted && kind != EventKind::kFailedRequest) continue;
    const trace::Event event = input.history->event(i);
    if (event.data.what != "setData" && event.data.what != "multi") continue;
    writes.push_back({event, changes[event.data.peer]});
    if (kind == EventKind::kCommitted) ++changes[event.data.peer];
  }
  return writes;
}

/// What a write asked for, as far as the trace tells.
struct ZnodeChange {
  std::string data = {};
  std::string checked = {};  ///< the path that it checks first
};

ZnodeChange describe_command(const StageInput& input, std::span<const std::string> commands, int64_t begin,
                             int64_t index, RequestLine& line) {
  const auto ran = line_before(input, line.who, begin, index);
  if (!ran || ran->data.line < 1 || ran->data.line > std::ssize(commands)) return {};
  const std::string command = recipes::masked_command(commands[static_cast<size_t>(ran->data.line - 1)]);
  ZnodeChange change = {.checked = checked_path(command)};
  line.request = command;
  if (const size_t set = command.rfind("set "); set != std::string::npos) {
    line.brief_request = command.substr(set);
    change.data = command.substr(command.rfind(' ') + 1);
  }
  if (command.starts_with("check ")) line.brief_request.insert(0, "check; ");
  return change;
}

/// A change such as "+10" applied to the data that the editor had read, which may be unknown. Empty: unknown.
std::string changed_data(const std::string& change, const std::string* read) {
  const bool shifts = change.starts_with('+') || change.starts_with('-');
  const auto by = recipes::number_in(change.starts_with('+') ? change.substr(1) : change);
  if (!shifts || !by) return change;
  const auto from = read != nullptr ? recipes::number_in(*read) : std::nullopt;
  return from ? std::to_string(recipes::added(*from, *by)) : std::string();
}

/// A trace does not record a request's arguments. They follow from the state in which the client began its edit.
ZnodeChange describe_edit(const StageInput& input, const recipes::Behavior& behavior, const ZnodeWrite& write,
                          int64_t begin, RequestLine& line) {
  auto edit = line_before(input, line.who, begin, write.event.index);
  while (edit && edit->data.what != "edit") edit = line_before(input, line.who, begin, edit->index - 1);
  if (!edit) return {};
  trace::Cursor cursor(*input.history);
  cursor.seek(edit->index);
  const trace::ClientRow* editor = trace::find(cursor.snapshot().clients, line.who);
  const trace::ZnodeRow* node = trace::find(cursor.snapshot().znodes, input.scenario.lock_path);
  if (editor == nullptr || node == nullptr || editor->token < 0) return {};
  int64_t version = editor->token;
  ZnodeChange change;
  if (begin == 0 && write.changes < behavior.changes.size())
    change.data = changed_data(behavior.changes[write.changes], node->stat.version == version ? &node->data : nullptr);
  if (write.event.kind == trace::EventKind::kCommitted) {
    cursor.seek(write.event.index);
    node = trace::find(cursor.snapshot().znodes, input.scenario.lock_path);
    if (node == nullptr) return {};
    change.data = node->data;
    version = node->stat.version - 1;
  }
  const std::string data = change.data.empty() ? "…" : change.data;
  line.brief_request = "setData(" + data + (behavior.writes_any_version ? ")" : ", v" + std::to_string(version) + ")");
  line.request = i18n::tr(input.language, behavior.writes_any_version ? "scene.set_any_version" : "scene.set_version",
                          data, std::to_string(version));
  return change;
}

}  // namespace

ZnodeWriteLog znode_write_log(const StageInput& input, const Census& census) {
  constexpr size_t kWritesMax = 24;
  constexpr size_t kEditsMax = 6;  // Each one costs a snapshot.
  if (input.history == nullptr || input.snapshot.clients.size() > kSearchedClientsMax ||
      !any_client(input.scenario, &recipes::Traits::follows))
    return {};
  const trace::Language language = input.language;
  ZnodeWriteLog log;
  const RecentEvents recent = recent_events(input);
  const std::vector<ZnodeWrite> writes = recent_znode_writes(input, recent);
  std::string last_writer;
  for (size_t i = writes.size() - std::min(writes.size(), kWritesMax); i < writes.size(); ++i) {
    const trace::Event& event = writes[i].event;
    const Member* writer = member_named(census, event.data.peer);
    if (writer == nullptr || writer->spec == nullptr) continue;
    RequestLine line = {.who = event.data.peer,
                        .request = event.data.what + " " + event.data.path,
                        .brief_request = event.data.what,
                        .result = i18n::tr(language, "scene.accepted"),
                        .outcome = RequestOutcome::kApplied};
    const recipes::Behavior behavior = behavior_of(*writer);
    const ZnodeChange change = behavior.edits_config && i + kEditsMax >= writes.size()
                                   ? describe_edit(input, behavior, writes[i], recent.begin, line)
                                   : describe_command(input, recipes::traits_of(writer->spec->options).commands,
                                                      recent.begin, event.index, line);
    if (event.kind == trace::EventKind::kFailedRequest) {
      add_rejection(input, event.data.error, change.checked, line);
    } else {
      log.damage.clear();
      if (const std::optional<trace::Harm> harm = trace::damage_at(*input.history, event.index)) {
        const bool stale = harm->kind == trace::HarmKind::kStaleWrite;
        line.outcome = RequestOutcome::kHarmful;
        line.result = i18n::message(language, stale ? "scene.accepted_stale" : "scene.accepted_lost_update");
        line.brief_result = i18n::message(language, stale ? "scene.stale_write_briefly" : "scene.lost_update_briefly");
        if (last_writer != line.who && !log.data.empty() && log.data != change.data)
          log.damage = i18n::tr(language, "scene.damage_overwrote", line.who, last_writer, log.data);
      }
      log.data = change.data;
      last_writer = line.who;
    }
    log.lines.push_back(std::move(line));
  }
  return log;
}

}  // namespace lockstep::scene
