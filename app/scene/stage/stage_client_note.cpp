#include "scene/stage/stage_client_note.h"

#include <algorithm>

#include "i18n/messages.h"
#include "recipes/passwords.h"
#include "recipes/traits.h"
#include "scene/span_text.h"
#include "scene/stage/stage_focus.h"
#include "scene/stage/stage_history.h"
#include "scene/stage/stage_queue_marks.h"

namespace lockstep::scene {
namespace {

using NoteForms = std::vector<std::string>;

/// "check; set" for "check /lock; set /site 2". With `keeps_last`, "check; set /site 2".
std::string command_names(std::string_view commands, bool keeps_last) {
  std::string names;
  while (true) {
    commands.remove_prefix(std::min(commands.find_first_not_of(' '), commands.size()));
    const size_t end = commands.find(';');
    const bool last = end == std::string_view::npos;
    names += last && keeps_last ? commands : commands.substr(0, commands.find_first_of(" ;"));
    if (last) return names;
    names += "; ";
    commands.remove_prefix(end + 1);
  }
}

/// Words the note of one client.
class NoteWriter {
  using Variation = recipes::Variation;

 public:
  NoteWriter(const StageInput& input, const Member& member)
      : input_(input), member_(member), row_(*member.row), behavior_(behavior_of(member)) {}

  /// A puzzle's bug is named only once it shows: here if the client enters wrongly, in mark_queue if it is stuck.
  NoteForms variation() const {
    const bool has_entered_wrongly = member_.dangerous && member_.place > 0;
    if (behavior_.is_puzzle && !(behavior_.variation == Variation::kSkipsRecheck && has_entered_wrongly)) return {};
    switch (behavior_.variation) {
      case Variation::kChecksTokenItself: return own_check();
      case Variation::kClockToken: return clock_token();
      case Variation::kUuidToken: return form("scene.note_uuid_token");
      case Variation::kIgnoresNoNode: return form("scene.note_ignores_no_node");
      case Variation::kTakesNoNodeAsLock:
        return forms({"scene.note_no_node_is_lock", "scene.note_no_node_is_lock_briefly"});
      case Variation::kCreatesAgain: return form("scene.note_creates_again");
      case Variation::kSkipsRecheck: return forms({"scene.note_no_recheck", "scene.note_no_recheck_briefly"});
      case Variation::kUsesWaitNotify: return wait_notify();
      case Variation::kListensForSessionLoss: return listener();
      case Variation::kLeadsWhileSuspended: return forms({"scene.note_carries_on", "scene.note_carries_on_briefly"});
      case Variation::kLeadsInTurns: return turn();
      case Variation::kWatchesPredecessor:
        return forms({"scene.note_watches_predecessor", "scene.note_watches_predecessor_briefly"});
      case Variation::kWatchesAll: return form("scene.note_watches_all");
      case Variation::kWatchesChildren: return forms({"scene.note_child_watch", "scene.note_child_watch_briefly"});
      case Variation::kPolls: return {i18n::tr(input_.language, "scene.note_polls", span(behavior_.poll_us))};
      case Variation::kWatchesSeparately: return forms({"scene.note_watch_apart", "scene.note_watch_apart_briefly"});
      case Variation::kWatchesOnce: return form("scene.note_watch_once");
      case Variation::kWritesAnyVersion: return form("scene.note_any_version");
      case Variation::kSkipsValidation: return form("scene.note_no_validation");
      case Variation::kIgnoresSessionLoss:
      case Variation::kNone: break;
    }
    return {};
  }

  NoteForms leader_job() const {
    if (!behavior_.has_leader_job) return {};
    if (row_.works && row_.belief != recipes::Belief::kHolding && !behavior_.works_unelected) {
      const bool runs_on =
          behavior_.variation == Variation::kLeadsWhileSuspended && row_.belief == recipes::Belief::kSuspended;
      return form(runs_on ? "scene.note_job_not_canceled" : "scene.note_job_canceling");
    }
    if (const std::optional<trace::Event> notice = last_notice(input_, member_)) {
      if (notice->data.what == recipes::kJobCancelled && !row_.works) return form("scene.note_job_canceled");
      if (notice->data.what == recipes::kJobRestarted && row_.works) return form("scene.note_job_restarted");
    }
    return {};
  }

  NoteForms console() const {
    const recipes::Traits traits = recipes::traits_of(member_.spec->options);
    if (!traits.is_console) return {};
    if (const std::string path = path_meant_by_console(input_, member_); !path.empty()) {
      return {i18n::tr(input_.language, "scene.note_full_name", zk::name_in(path)),
              i18n::tr(input_.language, "scene.note_full_name_briefly", short_guid(path))};
    }
    if (!is_focused() || row_.line < 1 || row_.line > std::ssize(traits.commands)) return {};
    const i18n::Key key = has_sent_command(input_, member_) ? "scene.note_sent" : "scene.note_next";
    const std::string command = recipes::masked_command(traits.commands[static_cast<size_t>(row_.line - 1)]);
    NoteForms note;
    for (const std::string& text : {command, command_names(command, true), command_names(command, false)}) {
      note.push_back(i18n::tr(input_.language, key, text));
    }
    return note;
  }

  NoteForms guid(const std::vector<std::string>& queue) const {
    if (member_.place < 0 || !searches_by_guid(input_, member_)) return {};
    const std::string guid = short_guid("/" + queue[static_cast<size_t>(member_.place)]);
    return guid.empty() ? NoteForms() : NoteForms{i18n::tr(input_.language, "scene.note_guid", guid)};
  }

  /// What the focused holder has yet to write.
  NoteForms pending_writes() const {
    constexpr size_t kListedMax = 6;
    const recipes::JobPlan& job = member_.spec->job;
    const bool plain = job.sum == recipes::Sum::kNone && job.resend_us == 0 && !job.until_told && !job.unless_written;
    if (!is_focused() || !plain || input_.hidden.database || !trace::believes_to_hold(row_)) return {};
    const size_t sent = writes_since_acquired(input_, member_).value_or(job.writes.size());
    if (sent >= job.writes.size() || job.writes.size() - sent > kListedMax) return {};
    std::string values;
    for (size_t i = sent; i < job.writes.size(); ++i) values += (i == sent ? "" : ", ") + std::to_string(job.writes[i]);
    if (job.writes.size() > 1 || !is_at("work")) return {i18n::tr(input_.language, "scene.note_writes", values)};
    return {i18n::tr(input_.language, "scene.note_write_after", values, span(job.work_us))};
  }

 private:
  NoteForms own_check() const {
    if (!is_at("write")) return forms({"scene.note_own_check", "scene.note_own_check_briefly"});
    return forms({"scene.note_check_passed", "scene.note_check_passed_briefly", "scene.note_own_check_briefly"});
  }
  NoteForms clock_token() const {
    if (behavior_.clock_ahead_us <= 0) return form("scene.note_clock_token");
    return {i18n::tr(input_.language, "scene.note_clock_ahead", span(behavior_.clock_ahead_us))};
  }
  NoteForms wait_notify() const {
    const std::string call = behavior_.acquire_timeout_us > 0 ? "wait(timeout)" : "wait/notify";
    return {i18n::tr(input_.language, "scene.note_uses", call), call};
  }
  /// Worth a note only beside a client that has no listener.
  NoteForms listener() const {
    const auto has_none = [](const scenario::ClientSpec& client) {
      return recipes::behavior_of(client.options).variation == Variation::kIgnoresSessionLoss;
    };
    const auto& clients = input_.scenario.clients;
    if (std::none_of(clients.begin(), clients.end(), has_none)) return {};
    return forms({"scene.note_listener", "scene.note_listener_briefly"});
  }
  NoteForms turn() const {
    const recipes::JobPlan& job = member_.spec->job;
    if (job.until_told) return {};
    const std::string length = span(job.work_us * std::max<int64_t>(std::ssize(job.writes), 1));
    NoteForms note = {i18n::tr(input_.language, "scene.note_turn", length)};
    if (row_.belief == recipes::Belief::kHolding)
      note.push_back(length);  // Below "waiting", it would read as the wait.
    return note;
  }
  bool is_focused() const { return focused_client(input_.focus) == member_.id; }
  bool is_at(std::string_view line) const {
    return row_.line > 0 && recipes::line_id(scenario::recipe_of(input_.scenario, *member_.spec), row_.line) == line;
  }
  std::string span(TimeUs span_us) const { return span_text(span_us, input_.language); }
  NoteForms form(i18n::Key key) const { return {std::string(i18n::message(input_.language, key))}; }
  NoteForms forms(std::initializer_list<i18n::Key> keys) const {
    NoteForms note;
    for (const i18n::Key key : keys) note.emplace_back(i18n::message(input_.language, key));
    return note;
  }

  const StageInput& input_;
  const Member& member_;
  const trace::ClientRow& row_;
  recipes::Behavior behavior_;
};

}  // namespace

std::vector<std::string> client_note(const StageInput& input, const Census& census, const Member& member) {
  const trace::ClientRow& row = *member.row;
  if (member.spec == nullptr || input.snapshot.clients.size() > kUnfoldedClientsMax ||
      row.process == trace::Process::kCrashed || row.belief == recipes::Belief::kUntold) {
    return {};
  }
  const NoteWriter writer(input, member);
  NoteForms note = writer.guid(census.truth.queue);
  if (note.empty()) note = writer.console();
  if (note.empty()) note = writer.leader_job();
  if (note.empty()) note = writer.variation();
  return note.empty() ? writer.pending_writes() : note;
}

}  // namespace lockstep::scene
