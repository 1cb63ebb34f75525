#include "scene/stage/stage_client_note.h"

#include <algorithm>
#include <variant>

#include "i18n/messages.h"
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

/// Words the note of one client, with one overload for each family of recipes.
class NoteWriter {
 public:
  NoteWriter(const StageInput& input, const Member& member) : input_(input), member_(member), row_(*member.row) {}

  NoteForms of(const recipes::FairLockOptions& lock) const {
    using recipes::TokenSource;
    using recipes::VanishedPredecessor;
    if (lock.check_in_client) {
      if (!is_at("write")) return forms({"scene.note_own_check", "scene.note_own_check_briefly"});
      return forms({"scene.note_check_passed", "scene.note_check_passed_briefly", "scene.note_own_check_briefly"});
    }
    if (lock.token == TokenSource::kClock && lock.clock_ahead_us > 0) {
      return {i18n::tr(input_.language, "scene.note_clock_ahead", span(lock.clock_ahead_us))};
    }
    if (lock.token == TokenSource::kClock) return form("scene.note_clock_token");
    if (lock.token == TokenSource::kUuid) return form("scene.note_uuid_token");
    if (lock.vanished_predecessor == VanishedPredecessor::kIgnore) return form("scene.note_ignores_no_node");
    if (lock.vanished_predecessor == VanishedPredecessor::kTakeForLock) {
      return forms({"scene.note_no_node_is_lock", "scene.note_no_node_is_lock_briefly"});
    }
    if (lock.lost_create_reply == recipes::LostCreateReply::kCreateAgain) return form("scene.note_creates_again");
    if (lock.believe_wake_up) return skips_recheck();
    return lock.forget_early_events ? wait_notify(lock) : NoteForms();
  }

  /// The first bug that remains. Learners are asked to find the first two, so those are named only once they show:
  /// here when the client enters wrongly, and in mark_queue when it is stuck.
  NoteForms of(const recipes::ZkLockOptions& lock) const {
    if (lock.believe_wake_up) return member_.dangerous && member_.place > 0 ? skips_recheck() : NoteForms();
    if (lock.vanished_predecessor == recipes::VanishedPredecessor::kIgnore) return {};
    return lock.forget_early_events ? wait_notify(lock) : NoteForms();
  }

  NoteForms of(const recipes::ReentrantMutexOptions& mutex) const {
    const auto is_deaf = [](const scenario::ClientSpec& client) {
      const auto* other = std::get_if<recipes::ReentrantMutexOptions>(&client.options);
      return other != nullptr && other->count_after_loss == recipes::CountAfterLoss::kKeep;
    };
    const auto& clients = input_.scenario.clients;
    if (mutex.count_after_loss == recipes::CountAfterLoss::kKeep ||
        std::none_of(clients.begin(), clients.end(), is_deaf)) {
      return {};
    }
    return forms({"scene.note_listener", "scene.note_listener_briefly"});
  }

  NoteForms of(const recipes::LeaderElectionOptions& election) const {
    const bool carries_on = election.when_suspended == recipes::WhenSuspended::kCarryOn;
    if (row_.works && row_.belief != recipes::Belief::kHolding && !election.work_unelected) {
      const bool runs_on = carries_on && row_.belief == recipes::Belief::kSuspended;
      return form(runs_on ? "scene.note_job_not_canceled" : "scene.note_job_canceling");
    }
    if (const std::optional<trace::Event> notice = last_notice(input_, member_)) {
      if (notice->data.what == recipes::kJobCancelled && !row_.works) return form("scene.note_job_canceled");
      if (notice->data.what == recipes::kJobRestarted && row_.works) return form("scene.note_job_restarted");
    }
    if (carries_on) return forms({"scene.note_carries_on", "scene.note_carries_on_briefly"});
    const recipes::JobPlan& job = member_.spec->job;
    if (election.term != recipes::Term::kWhileWorking || election.rounds < 2 || job.until_told) return {};
    const std::string turn = span(job.work_us * std::max<int64_t>(std::ssize(job.writes), 1));
    NoteForms note = {i18n::tr(input_.language, "scene.note_turn", turn)};
    if (row_.belief == recipes::Belief::kHolding) note.push_back(turn);  // Below "waiting", it would read as the wait.
    return note;
  }

  NoteForms of(const recipes::SemaphoreOptions& semaphore) const {
    if (semaphore.crowd == recipes::Crowd::kWatchPredecessor) {
      return forms({"scene.note_watches_predecessor", "scene.note_watches_predecessor_briefly"});
    }
    if (semaphore.crowd == recipes::Crowd::kWatchAll) return form("scene.note_watches_all");
    return forms({"scene.note_child_watch", "scene.note_child_watch_briefly"});
  }

  NoteForms of(const recipes::ConfigWatchOptions& config) const {
    if (config.poll_us > 0) return {i18n::tr(input_.language, "scene.note_polls", span(config.poll_us))};
    if (config.watch_apart) return forms({"scene.note_watch_apart", "scene.note_watch_apart_briefly"});
    if (config.watch_once) return form("scene.note_watch_once");
    if (config.any_version) return form("scene.note_any_version");
    return config.no_check ? form("scene.note_no_validation") : NoteForms();
  }

  NoteForms of(const recipes::ConsoleOptions& console) const {
    if (const std::string path = path_meant_by_console(input_, member_); !path.empty()) {
      return {i18n::tr(input_.language, "scene.note_full_name", zk::name_in(path)),
              i18n::tr(input_.language, "scene.note_full_name_briefly", short_guid(path))};
    }
    if (!is_focused() || row_.line < 1 || row_.line > std::ssize(console.commands)) return {};
    const i18n::Key key = has_sent_command(input_, member_) ? "scene.note_sent" : "scene.note_next";
    const std::string& command = console.commands[static_cast<size_t>(row_.line - 1)];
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
  NoteForms skips_recheck() const { return forms({"scene.note_no_recheck", "scene.note_no_recheck_briefly"}); }
  NoteForms wait_notify(const recipes::FairLockOptions& lock) const {
    const std::string call = lock.acquire_timeout_us > 0
                                 ? "wait(" + std::to_string(lock.acquire_timeout_us / kMillisecond) + ")"
                                 : std::string("wait/notify");
    return {i18n::tr(input_.language, "scene.note_uses", call), call};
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
};

}  // namespace

std::vector<std::string> client_note(const StageInput& input, const Census& census, const Member& member) {
  const trace::ClientRow& row = *member.row;
  if (member.spec == nullptr || input.snapshot.clients.size() > kUnfoldedClientsMax ||
      row.process == trace::Process::kCrashed || row.belief == recipes::Belief::kUntold) {
    return {};
  }
  const NoteWriter writer(input, member);
  const auto of_options = [&]<class Options>(const Options& options) {
    if constexpr (requires { writer.of(options); }) {
      return writer.of(options);
    } else {
      return NoteForms();
    }
  };
  NoteForms note = writer.guid(census.truth.queue);
  if (note.empty()) note = std::visit(of_options, member.spec->options);
  return note.empty() ? writer.pending_writes() : note;
}

}  // namespace lockstep::scene
