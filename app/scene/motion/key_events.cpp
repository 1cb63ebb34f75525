#include "scene/motion/key_events.h"

#include <algorithm>
#include <optional>
#include <set>
#include <utility>

#include "i18n/messages.h"
#include "scene/views/parts.h"
#include "trace/formats/sentences.h"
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
      classify_belief(event, before);
      for (const auto& [id, watch] : cursor_.snapshot().watches) {
        const std::string client = views::client_of(watch.session);
        if (watches.count(id) == 0 && shown_.has_watch(client)) add(Happening::kWatch, event, client);
      }
      if (found_.size() == count && index < to) continue;
      if (!silent.empty() && event.time_us - last_us_ >= kSecond) {
        // It ends just before the event that follows it.
        trace::Event end = event;
        end.index -= found_.size() > count ? 1 : 0;
        found_.insert(found_.begin() + static_cast<std::ptrdiff_t>(count), {Happening::kSilence, {end}, {silent}});
      }
      last_us_ = event.time_us;
    }
    return std::move(found_);
  }

 private:
  void add(Happening what, const trace::Event& event, const std::string& client) {
    if (shown_.has_client(client) || shown_.has_node(client)) found_.push_back({what, {event}, {client}});
  }

  /// A client whose shown session lives, although it cannot send heartbeats; empty if there is none.
  std::string silent_client() const {
    const trace::Snapshot& snapshot = cursor_.snapshot();
    for (const auto& [id, session] : snapshot.sessions) {
      const trace::ClientRow* row = trace::find(snapshot.clients, session.client);
      if (row == nullptr || session.life != trace::SessionLife::kLive || !shown_.has("/sessions/" + id)) continue;
      bool is_silent = row->process == trace::Process::kPaused || row->process == trace::Process::kCrashed;
      for (const auto& [name, link] : snapshot.links)
        is_silent = is_silent || (link.cut && link.from == session.client);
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
    if (now.locks_held > before.locks_held) {
      event.data.what = recipes::kOneOfSeveral;
      event.data.path = trace::current_lock_of(now, run_.lock_path());
    }
    if ((holds || now.locks_held > before.locks_held) && before.belief != trace::Belief::kSuspended)
      add(Happening::kAcquire, event, event.lane);
    if (now.belief == trace::Belief::kLost && now.belief != before.belief) add(Happening::kLose, event, event.lane);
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
      case EventKind::kCommitted:
        add_if(data.what == "create" && shown_.has_node(data.peer), Happening::kCreate, data.peer);
        return add_if(data.what == "delete" && shown_.has_node(data.peer), Happening::kDelete, data.peer);
      case EventKind::kArrived: {
        const trace::ClientRow* sender = trace::find(cursor_.snapshot().clients, data.peer);
        const bool is_followed = sender != nullptr && shown_.has("/sessions/" + sender->session + "/heard_us");
        return add_if(data.what == "ping" && is_followed, Happening::kHeartbeat, data.peer);
      }
      case EventKind::kSent:
        add_if(data.what == "getChildren" && shown_.has_node(event.lane), Happening::kList, event.lane);
        return add_if(
            data.what == "write" && shown_.has("/links/" + event.lane + ">" + data.peer) && is_in_flight_at(event, to),
            Happening::kSend, event.lane);
      case EventKind::kWatchFired:
        return add_if(shown_.has_watch(data.peer) || (shown_.has_client(data.peer) && shown_.has_node(data.peer)),
                      Happening::kNotify, data.peer);
      case EventKind::kSessionExpired:
      case EventKind::kSessionClosed:
        return add_if(shown_.has("/sessions/" + data.session), Happening::kSessionEnd, data.peer);
      case EventKind::kTimedOut: return add(Happening::kFault, event, event.lane);
      case EventKind::kResourceRead: return add_if(has_database, Happening::kRead, data.peer);
      case EventKind::kWriteAccepted:
      case EventKind::kWriteRefused: return add_if(has_database, Happening::kWrite, data.peer);
      case EventKind::kIntervened: {
        const std::optional<scenario::Intervention> fault = scenario::intervention_named(data.what);
        if (!fault || fault->action == scenario::Action::kExpire) return;  // The session's end says it.
        return add(Happening::kFault, event, fault->target.substr(0, fault->target.find_first_of("->")));
      }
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

constexpr size_t kNamedClientsMax = 3;

std::string client_names(const std::vector<std::string>& clients, i18n::Language language) {
  if (clients.size() > kNamedClientsMax) return i18n::tr(language, "motion.clients", clients.size());
  std::string names = clients.front();
  for (size_t i = 1; i + 1 < clients.size(); ++i) names += i18n::tr(language, "common.list_separator") + clients[i];
  return clients.size() == 1 ? names : i18n::tr(language, "motion.and", names, clients.back());
}

/// Takes the clients' names, their number and the value. Empty for a fault.
i18n::Key caption_key(const KeyEvent& key, const views::Shown& shown) {
  const trace::Event& event = key.events.back();
  switch (key.what) {
    case Happening::kList: return "motion.list";
    case Happening::kHeartbeat: return "motion.heartbeat";
    case Happening::kRead: return reads_token(event, shown) ? i18n::Key("motion.read_token") : i18n::Key("motion.read");
    case Happening::kCreate: return "motion.create";
    case Happening::kWatch: return "motion.watch";
    case Happening::kNotify: return "motion.notify";
    case Happening::kSilence: return "motion.silence";
    case Happening::kDelete: return "motion.delete";
    case Happening::kLose: return "motion.lose";
    case Happening::kAcquire: return "motion.acquire";
    case Happening::kSend: return "motion.send";
    case Happening::kSessionEnd:
      return event.kind == trace::EventKind::kSessionExpired ? i18n::Key("motion.expire") : i18n::Key("motion.close");
    case Happening::kWrite:
      return event.kind == trace::EventKind::kWriteAccepted ? i18n::Key("motion.accept") : i18n::Key("motion.reject");
    case Happening::kFault: break;
  }
  return {};
}

std::string fault_caption(const trace::Event& event, const std::string& client, i18n::Language language) {
  constexpr std::pair<std::string_view, i18n::Key> kFaults[] = {
      {"pause ", "motion.pause"}, {"resume ", "motion.resume"}, {"crash ", "motion.crash"},  {"hang ", "motion.hang"},
      {"cut ", "motion.cut"},     {"heal ", "motion.heal"},     {"cancel ", "motion.cancel"}};
  if (event.kind == trace::EventKind::kTimedOut) return i18n::tr(language, "motion.time_out", client);
  for (const auto& [verb, key] : kFaults) {
    if (event.data.what.starts_with(verb)) return i18n::tr(language, key, client);
  }
  return trace::sentence(event, language);
}

}  // namespace

std::vector<KeyEvent> shown_events(const trace::Trace& run, int64_t from, int64_t to, const views::Shown& shown) {
  return EventFinder(run, shown).find(from, to);
}

std::vector<KeyEvent> key_events(const std::vector<KeyEvent>& events) {
  std::vector<KeyEvent> keys;
  for (const KeyEvent& event : events) {
    const std::string& client = event.clients.front();
    const auto same =
        std::find_if(keys.rbegin(), keys.rend(), [&](const KeyEvent& key) { return key.what == event.what; });
    const bool repeats = same != keys.rend() && std::count(same->clients.begin(), same->clients.end(), client) > 0;
    if (repeats && event.what == Happening::kHeartbeat) continue;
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
  while (keys.size() > kKeyEventsMax) {
    keys.erase(std::min_element(keys.begin(), keys.end(),
                                [](const KeyEvent& one, const KeyEvent& other) { return one.what < other.what; }));
  }
  return keys;
}

bool reads_token(const trace::Event& read, const views::Shown& shown) {
  return shown.has("/resources/" + read.lane + "/token_max") && read.data.token >= 0;
}

std::string waiters_caption(const trace::Trace& run, const views::Shown& shown, TimeUs after_us,
                            i18n::Language language) {
  std::vector<std::string> waiters;
  for (const auto& [id, row] : run.last().clients) {
    if (shown.has_client(id) && row.belief == trace::Belief::kWaiting && row.process != trace::Process::kCrashed)
      waiters.push_back(id);
  }
  if (waiters.empty()) return {};
  return i18n::tr(language, "motion.still_waiting", client_names(waiters, language),
                  views::seconds_text(after_us, language));
}

std::string caption_of(const KeyEvent& key, const views::Shown& shown, i18n::Language language) {
  const trace::Event& event = key.events.back();
  if (key.what == Happening::kFault) return fault_caption(event, key.clients.front(), language);
  if (event.data.what == recipes::kOneOfSeveral)
    return i18n::tr(language, "motion.acquire_named", key.clients.front(), zk::name_in(event.data.path));
  if (key.what == Happening::kDelete && shown.has_lock_grid)
    return i18n::tr(language, "motion.delete_named", key.clients.front(), zk::name_in(zk::parent_of(event.data.path)));
  const std::string names = client_names(key.clients, language);
  std::string caption = i18n::tr(language, caption_key(key, shown), names, key.clients.size(), event.data.value);
  // Chinese has a space after a Latin name, but not after a Chinese word.
  if (language == i18n::Language::kZh && key.clients.size() > kNamedClientsMax && caption.starts_with(names + " "))
    caption.erase(names.size(), 1);
  return caption;
}

}  // namespace lockstep::motion
