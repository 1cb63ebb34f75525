#include "scene/motion/key_events.h"

#include <algorithm>
#include <optional>
#include <set>
#include <utility>

#include "i18n/messages.h"
#include "scene/views/database.h"
#include "scene/views/znodes.h"
#include "trace/locks.h"

namespace lockstep::motion {
namespace {

class EventFinder {
  using EventKind = trace::EventKind;

 public:
  EventFinder(const trace::Trace& run, const views::Shown& shown) : run_(run), shown_(shown), cursor_(run) {}

  std::vector<KeyEvent> find(int64_t from, int64_t to) {
    cursor_.seek(from);
    last_us_ = cursor_.snapshot().time_us;
    for (int64_t index = from + 1; index <= to; ++index) {
      std::set<std::string> watches;
      for (const auto& [id, watch] : cursor_.snapshot().watches) watches.insert(id);
      const std::string silent = silent_client();
      const trace::Event event = run_.event(index);
      const trace::ClientRow before = row_of(event.lane);
      cursor_.seek(index);
      const size_t count = found_.size();
      classify(event, to);
      classify_detail(event);
      if (shown_.has("/servers")) classify_server(event);
      classify_belief(event, before);
      classify_state(event, before);
      for (const auto& [id, watch] : cursor_.snapshot().watches) {
        const std::string client = views::client_of(watch.session);
        if (watches.count(id) == 0 && shown_.has_watch(client))
          add(Happening::kWatch, event, client, views::traits_in(run_, client).contends ? "" : "motion.watch_data");
      }
      if (found_.size() == count && index < to) continue;
      const bool ends_lease = found_.size() > count && found_.back().words == "motion.key.expire";
      if ((!silent.empty() || ends_lease) && event.time_us - last_us_ >= kSecond) {
        // It ends just before the event that follows it.
        trace::Event end = event;
        end.index -= found_.size() > count ? 1 : 0;
        found_.insert(found_.begin() + static_cast<std::ptrdiff_t>(count),
                      {Happening::kSilence, {end}, {silent}, ends_lease ? "motion.key.runs_down" : ""});
      }
      last_us_ = event.time_us;
    }
    if (to > from) add_stuck_waiters(from, to);
    return std::move(found_);
  }

 private:
  void add(Happening what, const trace::Event& event, const std::string& client, i18n::Key words = {}) {
    if (shown_.has_client(client) || shown_.has_node(client)) found_.push_back({what, {event}, {client}, words});
  }

  /// A client whose shown session lives, although it cannot send heartbeats; empty if there is none.
  std::string silent_client() const {
    const trace::Snapshot& snapshot = cursor_.snapshot();
    for (const auto& [id, session] : snapshot.sessions) {
      const trace::ClientRow* row = trace::find(snapshot.clients, session.client);
      if (row == nullptr || session.life != trace::SessionLife::kLive || !shown_.has("/sessions/" + id)) continue;
      bool is_silent = row->process == trace::Process::kPaused || row->process == trace::Process::kCrashed;
      for (const auto& [name, link] : snapshot.links)
        is_silent = is_silent || (link.cut && link.from == session.client &&
                                  link.to == (session.server.empty() ? row->server : session.server));
      if (is_silent) return session.client;
    }
    return {};
  }

  trace::ClientRow row_of(const std::string& client) const {
    const trace::ClientRow* row = trace::find(cursor_.snapshot().clients, client);
    return row == nullptr ? trace::ClientRow() : *row;
  }

  /// A client's row changes one event before it reports the change, and a step may stop between the two.
  void classify_belief(trace::Event event, const trace::ClientRow& before) {
    const trace::ClientRow now = row_of(event.lane);
    const bool holds = now.belief == trace::Belief::kHolding && now.belief != before.belief;
    const auto waits = [](const trace::ClientRow& row) {
      return row.belief == trace::Belief::kWaiting || row.belief == trace::Belief::kAcquiring;
    };
    if (waits(before) && !waits(now) && is_timing_out(event))
      add(Happening::kFault, event, event.lane, "motion.time_out");
    if (now.locks_held > before.locks_held) {
      event.data.what = recipes::kOneOfSeveral;
      event.data.path = trace::current_lock_of(now, run_.lock_path());
    }
    if ((holds || now.locks_held > before.locks_held) && before.belief != trace::Belief::kSuspended)
      add(Happening::kAcquire, event, event.lane, acquire_words(event.lane));
    if (now.belief == before.belief) return;
    if (now.belief == trace::Belief::kLost)
      add(Happening::kLose, event, event.lane,
          views::traits_in(run_, event.lane).elects       ? "motion.lose_leadership"
          : now.connection == trace::Connection::kExpired ? ""
                                                          : "motion.lose_by_guess");
    if (now.belief == trace::Belief::kWaiting && shown_.has_client(event.lane) &&
        (!shown_.has_watch(event.lane) || shown_.has("/keys")))
      add(Happening::kDetail, event, event.lane, "motion.wait");
    if (now.belief == trace::Belief::kSuspended && !shown_.has_any("/tasks") && !shown_.has_any("/ledger"))
      add(Happening::kDetail, event, event.lane, "motion.suspend");
    if (holds && before.belief == trace::Belief::kSuspended)
      add(Happening::kChange, event, event.lane, "motion.confirm");
  }

  /// A client reports a timeout only after it has cleaned up.
  bool is_timing_out(const trace::Event& event) const {
    for (int64_t index = event.index; index < run_.size(); ++index) {
      const EventKind kind = run_.kind_at(index);
      if (kind >= EventKind::kAcquired && kind <= EventKind::kFailed && run_.lane_at(index) == event.lane)
        return kind == EventKind::kTimedOut && run_.event(index).data.what != recipes::kTriedOnce;
    }
    return false;
  }

  /// What changes in a client's row, apart from its belief.
  void classify_state(trace::Event event, const trace::ClientRow& before) {
    const trace::ClientRow now = row_of(event.lane);
    const auto shows = [&](const char* field) { return shown_.has("/clients/" + event.lane + field); };
    if (now.belief == trace::Belief::kFollowing && now.token != before.token) {
      const trace::ZnodeRow* node = trace::find(cursor_.snapshot().znodes, run_.lock_path());
      event.data.value = now.token;
      event.data.peer = node != nullptr && node->stat.version == now.token ? node->data : "";
      add(Happening::kChange, event, event.lane, event.data.peer.empty() ? "motion.adopt" : "motion.adopt_data");
    }
    if (now.hold_count != before.hold_count && before.hold_count > 0 && shows("/hold_count")) {
      event.data.value = now.hold_count;
      add(Happening::kChange, event, event.lane, "motion.hold_count");
    }
    if (now.call_site != before.call_site && now.call_site == trace::CallSite::kReleaseThrew)
      add(Happening::kChange, event, event.lane, "motion.release_throws");
    if (now.call_site != before.call_site && now.call_site == trace::CallSite::kNotReleased)
      add(Happening::kChange, event, event.lane, "motion.not_released");
    if (before.works && !now.works && shows("/works") && views::traits_in(run_, event.lane).elects)
      add(Happening::kChange, event, event.lane, "motion.job_ends");
    if (now.connection == before.connection || !shows("/connection") || before.session.empty()) return;
    if (now.connection == trace::Connection::kConnecting && before.connection == trace::Connection::kConnected)
      add(Happening::kChange, event, event.lane, "motion.disconnect");
    if (now.connection == trace::Connection::kExpired) add(Happening::kChange, event, event.lane, "motion.expired");
    if (now.connection == trace::Connection::kConnected && now.session == before.session)
      add(Happening::kDetail, event, event.lane, "motion.reconnect");
  }

  void add_stuck_waiters(int64_t from, int64_t to) {
    const trace::Snapshot& now = cursor_.snapshot();
    const auto stuck = [&](const trace::Snapshot& at) { return trace::facts_of(at, run_.lock_path()).stuck_waiters; };
    if (!run_.ends_moment(to) || stuck(now) <= stuck(run_.snapshot(from))) return;
    for (const auto& client : now.clients) {
      const auto is_own = [&](const auto& watch) { return watch.second.session == client.second.session; };
      if (client.second.belief == trace::Belief::kWaiting && client.second.process == trace::Process::kRunning &&
          std::none_of(now.watches.begin(), now.watches.end(), is_own))
        add(Happening::kLose, run_.event(to), client.first, "motion.stuck");
    }
  }

  void classify_notification(const trace::Event& event) {
    const std::string& client = event.data.peer;
    const trace::Belief belief = row_of(client).belief;
    const bool cares =
        belief == trace::Belief::kWaiting || belief == trace::Belief::kAcquiring || recipes::owns_nothing(belief);
    if (!cares || !(shown_.has_watch(client) || (shown_.has_client(client) && shown_.has_node(client)))) return;
    const trace::LinkRow* link = trace::find(cursor_.snapshot().links, event.lane + ">" + client);
    if (link != nullptr && (link->cut || link->held))
      return add(Happening::kChange, event, client, "motion.notify_blocked");
    add(Happening::kNotify, event, client);
  }

  i18n::Key acquire_words(const std::string& client) const {
    const trace::Truth truth = trace::truth_for(trace::truth_of(cursor_.snapshot(), run_.lock_path()), row_of(client));
    const recipes::Traits traits = views::traits_in(run_, client);
    if (!trace::holds_in(truth, client)) return "motion.acquire_wrongly";
    if (traits.elects) return "motion.lead";
    if (traits.counts_permits) return "motion.acquire_permit";
    return traits.single_node || trace::place_of(truth, client) != 0 || !shown_.has_node(client) ||
                   shown_.view == views::Kind::kCode
               ? "motion.acquire_plainly"
               : "";
  }

  void classify_commit(const trace::Event& event) {
    const trace::EventData& data = event.data;
    const bool is_named = views::names_znode(shown_, data.path);
    if (data.what == "setData" || data.what == "multi") {
      const trace::ZnodeRow* node =
          data.what == "setData" ? trace::find(cursor_.snapshot().znodes, data.path) : nullptr;
      trace::Event change = event;
      if (node != nullptr) change.data.peer = node->data;
      if (shown_.has_any("/znodes/"))
        add(Happening::kChange, change, data.peer, node != nullptr ? "motion.set_value" : "motion.set_data");
      return;
    }
    if ((data.what != "create" && data.what != "delete") || (!shown_.has_node(data.peer) && !is_named)) return;
    const bool is_in_queue = shown_.has_lock_grid || zk::parent_of(data.path) == run_.lock_path();
    if (!is_in_queue && !is_named && shown_.view != views::Kind::kTree) return;
    if (data.what == "create") {
      if (!views::traits_in(run_, data.peer).contends)
        return add(Happening::kChange, event, data.peer, "motion.create_path");
      return add(Happening::kCreate, event, data.peer);
    }
    const trace::Snapshot before = run_.snapshot(event.index - 1);
    const trace::ZnodeRow* node = trace::find(before.znodes, data.path);
    const bool is_own = node == nullptr || views::client_of(node->owner) == data.peer;
    trace::Event deletion = event;
    if (!is_own) deletion.data.peer = views::client_of(node->owner);
    add(Happening::kDelete, deletion, data.peer,
        is_own                ? ""
        : node->owner.empty() ? "motion.delete_path"
                              : "motion.delete_other");
  }

  void classify_detail(const trace::Event& event) {
    const trace::EventData& data = event.data;
    if (event.kind == EventKind::kInput && data.what == "reply (integer) 0" && cursor_.snapshot().servers.size() == 1)
      add(Happening::kChange, event, event.lane, "motion.key.not_owner");
    const bool is_query = data.what == "getChildren" || data.what == "getData" || data.what == "exists";
    if (event.kind == EventKind::kSent && is_query && !views::traits_in(run_, event.lane).contends)
      add(Happening::kDetail, event, event.lane, data.what == "getChildren" ? "motion.list" : "motion.read_node");
    if (event.kind == EventKind::kInput && data.what == "reply NoNode" && views::traits_in(run_, event.lane).contends &&
        row_of(event.lane).belief == trace::Belief::kWaiting)
      add(Happening::kChange, event, event.lane, "motion.no_node");
    if (event.kind == EventKind::kFailedRequest && !data.error.empty() &&
        (shown_.has("/clients/" + data.peer + "/reply") || views::traits_in(run_, data.peer).single_node)) {
      trace::Event failed = event;
      failed.data.peer = data.error;
      add(Happening::kCreate, failed, data.peer, "motion.request_fails");
    }
    if (event.kind == EventKind::kTaskChanged && (shown_.has("/tasks") || shown_.has("/tasks/" + data.path)))
      add(data.what.starts_with("bill") || data.what == "known" || data.what == "find" ? Happening::kBill
                                                                                       : Happening::kChange,
          event, data.peer);
  }

  void classify_server(const trace::Event& event) {
    constexpr std::pair<std::string_view, i18n::Key> kChanges[] = {
        {"LOOKING", "motion.server.looks"}, {"FOLLOWING", "motion.server.follows"}, {"LEADING", "motion.server.leads"},
        {"set", "motion.key.set"},          {"extend", "motion.key.extend"},        {"delete", "motion.key.delete"},
        {"expire", "motion.key.expire"},    {"receive", "motion.key.receive"}};
    i18n::Key words;
    for (const auto& [what, key] : kChanges) {
      if ((event.kind == EventKind::kRoleChanged || event.kind == EventKind::kKeyChanged) && event.data.what == what)
        words = key;
    }
    if (shown_.has_any("/servers/", "/logged")) {
      if (event.kind == EventKind::kLogged) words = "motion.server.logs";
      if (event.kind == EventKind::kCommitted) words = "motion.server.commits";
      if (event.kind == EventKind::kTruncated) words = "motion.server.truncates";
    }
    if (words == "motion.key.delete") {
      const trace::Snapshot before = run_.snapshot(event.index - 1);
      const trace::KeyRow* key = trace::find(before.keys, event.lane + " " + event.data.path);
      if (key != nullptr && key->owner != event.data.peer) words = "motion.key.delete_other";
    }
    if (!words.empty()) found_.push_back({Happening::kServer, {event}, {event.lane}, words});
  }

  void classify_fault(trace::Event event) {
    using scenario::Action;
    constexpr std::pair<Action, i18n::Key> kFaults[] = {
        {Action::kPause, "motion.pause"},         {Action::kResume, "motion.resume"},
        {Action::kCrash, "motion.crash"},         {Action::kHang, "motion.hang"},
        {Action::kFree, "motion.free"},           {Action::kRestart, "motion.restart"},
        {Action::kCancel, "motion.cancel"},       {Action::kRelease, "motion.release"},
        {Action::kCut, "motion.cut_one_way"},     {Action::kHeal, "motion.heal_all"},
        {Action::kHold, "motion.delay"},          {Action::kLetGo, "motion.let_go"},
        {Action::kPartition, "motion.partition"}, {Action::kPromote, "motion.promote"},
        {Action::kJump, "motion.clock_jump"}};
    const std::optional<scenario::Intervention> fault = scenario::intervention_named(event.data.what);
    // The session's end and the message's arrival say it.
    if (!fault || !event.data.error.empty() || fault->action == Action::kExpire || fault->action == Action::kDeliver)
      return;
    const bool is_link = scenario::target_of(fault->action) == scenario::TargetKind::kLink;
    const size_t middle = is_link ? fault->target.find_first_of("->") : std::string::npos;
    const std::string subject = fault->target.substr(0, middle);
    event.data.peer = middle == std::string::npos ? "" : fault->target.substr(middle + 1);
    i18n::Key words;
    for (const auto& [action, key] : kFaults) words = action == fault->action ? key : words;
    const trace::Snapshot& snapshot = cursor_.snapshot();
    const auto is_client = [&](const std::string& id) { return snapshot.clients.count(id) > 0; };
    const bool is_only_link = is_client(subject) && !views::uses_redis(snapshot) && snapshot.servers.size() == 1 &&
                              snapshot.servers.count(event.data.peer) > 0;
    if (fault->action == Action::kCut && middle != std::string::npos && fault->target[middle] == '-')
      words = is_only_link ? "motion.cut" : "motion.cut_link";
    if (fault->action == Action::kHeal && middle != std::string::npos)
      words = is_only_link ? "motion.heal" : "motion.heal_link";
    const std::string& client = is_client(subject) ? subject : event.data.peer;
    const bool is_shown = is_client(client)
                              ? shown_.has_client(client) || shown_.has_node(client)
                              : shown_.has("/servers") || (snapshot.servers.size() == 1 && !shown_.database_is_alone) ||
                                    shown_.has_any("/links/");
    if (fault->action == Action::kHang && views::uses_redis(snapshot)) words = "motion.hang_plainly";
    if (fault->action == Action::kRelease && views::traits_in(run_, client).elects) words = "motion.step_down";
    // A scenario also delays messages and holds a console back only to put events in order.
    const bool is_delay = fault->action == Action::kHold || fault->action == Action::kLetGo;
    const bool is_hang = fault->action == Action::kHang || fault->action == Action::kFree;
    if (!is_shown || (is_delay && !shown_.has("/links/" + fault->target)) ||
        (is_hang && views::traits_in(run_, client).is_console))
      return;
    found_.push_back(
        {fault->action == Action::kRelease ? Happening::kDetail : Happening::kFault, {event}, {subject}, words});
  }

  void classify_session_end(const trace::Event& event) {
    const bool had_node = run_.snapshot(event.index - 1).znodes.size() > cursor_.snapshot().znodes.size();
    if (!shown_.has("/sessions/" + event.data.session) && !(had_node && shown_.has_node(event.data.peer))) return;
    const i18n::Key plain = event.kind == EventKind::kSessionExpired ? "motion.expire_plainly" : "motion.close_plainly";
    add(Happening::kSessionEnd, event, event.data.peer, had_node ? "" : plain);
  }

  bool is_in_flight_at(const trace::Event& sent, int64_t position) const {
    return run_.snapshot(position).messages.count(std::to_string(sent.data.message)) > 0;
  }

  void classify(const trace::Event& event, int64_t to) {
    const trace::EventData& data = event.data;
    const bool has_database = shown_.has("/resources/" + run_.header().scenario.resource.id);
    const auto add_if = [&](bool is_shown, Happening what, const std::string& client) {
      if (is_shown) add(what, event, client);
    };
    switch (event.kind) {
      case EventKind::kCommitted: return classify_commit(event);
      case EventKind::kArrived: {
        const trace::ClientRow* sender = trace::find(cursor_.snapshot().clients, data.peer);
        const bool is_followed = sender != nullptr && shown_.has("/sessions/" + sender->session + "/heard_us");
        return add_if(data.what == "ping" && is_followed, Happening::kHeartbeat, data.peer);
      }
      case EventKind::kSent:
        add_if(data.what == "getChildren" && shown_.has_client(event.lane) && shown_.has_node(event.lane) &&
                   views::traits_in(run_, event.lane).contends,
               Happening::kList, event.lane);
        return add_if(views::is_write(data.what) && shown_.has("/links/" + event.lane + ">" + data.peer) &&
                          is_in_flight_at(event, to),
                      Happening::kSend, event.lane);
      case EventKind::kWatchFired: return classify_notification(event);
      case EventKind::kSessionExpired:
      case EventKind::kSessionClosed: return classify_session_end(event);

      case EventKind::kResourceRead:
        if (!has_database || data.what.empty()) return add_if(has_database, Happening::kRead, data.peer);
        return add(Happening::kWrite, event, data.peer,
                   data.what == "known"   ? "motion.duplicate"
                   : data.what == "claim" ? "motion.claim"
                                          : "motion.claim_rejected");
      case EventKind::kWriteAccepted:
      case EventKind::kWriteRefused: return add_if(has_database, Happening::kWrite, data.peer);
      case EventKind::kIntervened: return classify_fault(event);
      default: return;
    }
  }

  const trace::Trace& run_;
  const views::Shown& shown_;
  trace::Cursor cursor_;
  TimeUs last_us_ = 0;  // of the last event that was found
  std::vector<KeyEvent> found_;
};

/// Whether several of these, by different clients, can play at once.
bool plays_together(Happening what) { return what <= Happening::kNotify; }

/// Of neighbours that say the same, the later one stays.
void join_repeats(std::vector<KeyEvent>& keys) {
  const auto says_same = [](const KeyEvent& one, const KeyEvent& other) {
    return one.what <= Happening::kSilence && one.what == other.what && one.words == other.words &&
           one.clients == other.clients;
  };
  keys.erase(keys.begin(), std::unique(keys.rbegin(), keys.rend(), says_same).base());
}

}  // namespace

std::vector<KeyEvent> shown_events(const trace::Trace& run, int64_t from, int64_t to, const views::Shown& shown) {
  return EventFinder(run, shown).find(from, to);
}

std::vector<KeyEvent> key_events(const std::vector<KeyEvent>& events) {
  std::vector<KeyEvent> keys;
  for (const KeyEvent& event : events) {
    const std::string& client = event.clients.front();
    const auto same = std::find_if(keys.rbegin(), keys.rend(), [&](const KeyEvent& key) {
      const bool is_same_change = event.what != Happening::kServer ||
                                  (key.events.back().data.zxid == event.events.front().data.zxid &&
                                   key.events.back().data.peer == event.events.front().data.peer) ||
                                  event.events.front().kind == trace::EventKind::kRoleChanged;
      return key.what == event.what && key.words == event.words && is_same_change;
    });
    const bool repeats = same != keys.rend() && std::count(same->clients.begin(), same->clients.end(), client) > 0;
    if (repeats && (event.what == Happening::kHeartbeat || event.words == "motion.key.extend")) continue;
    // Joining would move that key event behind something that it has caused.
    const auto depends = [&](const KeyEvent& later) {
      return !plays_together(later.what) &&
             std::count(same->clients.begin(), same->clients.end(), later.clients.front()) > 0;
    };
    if (same == keys.rend() || repeats || !plays_together(event.what) || std::any_of(keys.rbegin(), same, depends)) {
      keys.push_back(event);
      continue;
    }
    same->events.push_back(event.events.front());
    same->clients.push_back(client);
  }
  std::stable_sort(keys.begin(), keys.end(), [](const KeyEvent& one, const KeyEvent& other) {
    return one.events.back().index < other.events.back().index;
  });
  const auto is_routine = [](const KeyEvent& key) { return key.words == "motion.key.extend"; };
  if (std::any_of(keys.begin(), keys.end(), [](const KeyEvent& key) { return key.what > Happening::kServer; }))
    std::erase_if(keys, is_routine);
  join_repeats(keys);
  while (keys.size() > kKeyEventsMax) {
    keys.erase(std::min_element(keys.begin(), keys.end(),
                                [](const KeyEvent& one, const KeyEvent& other) { return one.what < other.what; }));
    join_repeats(keys);
  }
  return keys;
}

}  // namespace lockstep::motion
