#include "classroom/seats.h"

#include <algorithm>
#include <chrono>
#include <utility>

#include "classroom/participant.h"
#include "classroom/phone_server.h"
#include "classroom/seat_hooks.h"
#include "live/system/monotonic.h"

namespace lockstep::live {
namespace {

using trace::EventKind;

/// After this, a guest that has taken a name but never connected can take it again.
constexpr TimeUs kGuestConnectTimeout = 30 * kSecond;
/// Between the turns of two phones. A full class is refreshed in half a second.
constexpr TimeUs kRefreshTurn = 5 * kMillisecond;

/// The client whose session owns the node; empty if nobody's.
std::string owner_of_node(const trace::Snapshot& now, const std::string& path) {
  const trace::ZnodeRow* node = trace::find(now.znodes, path);
  const trace::SessionRow* session = node ? trace::find(now.sessions, node->owner) : nullptr;
  return session ? session->client : "";
}

}  // namespace

bool is_over(trace::Belief belief) {
  using trace::Belief;
  constexpr Belief kOver[] = {Belief::kReleased, Belief::kLost, Belief::kTimedOut, Belief::kCancelled, Belief::kFailed};
  return std::find(std::begin(kOver), std::end(kOver), belief) != std::end(kOver);
}

Participation participation_in(const trace::Snapshot& now, const trace::Truth& truth, const std::string& client,
                               Participation all) {
  all.link = LinkState::kConnected;
  all.presence = Presence::kThere;
  if (const trace::ClientRow* row = trace::find(now.clients, client)) {
    all.belief = is_over(row->belief) ? trace::Belief::kIdle : row->belief;
    all.connected = row->connection == trace::Connection::kConnected;
    all.frozen = row->process == trace::Process::kPaused;
    all.token = row->token;
  }
  for (const std::string& name : truth.queue) {
    const std::string owner = owner_of_node(now, truth.lock_path + "/" + name);
    const bool own = owner == client;
    all.queue.push_back({owner.empty() ? trace::short_name(name) : owner, own, trace::holds_in(truth, owner)});
    if (own) all.place = all.queue.size();
  }
  return all;
}

Seats::Seats(std::string host, std::string lock_path)
    : guests_door_(listen_on_free_port(guests_port_)), lock_path_(std::move(lock_path)), clients_{std::move(host)} {}

void Seats::reserve(std::string id) {
  const std::lock_guard lock(mutex_);
  reserved_.insert(std::move(id));
}

// ---- For those who take part ---------------------------------------------------------------------------

std::variant<std::string, NoSeat> Seats::take(const std::string& name, bool brings_process,
                                              const std::string& old_key) {
  if (!is_valid_name(name)) return NoSeat::kUnreadable;
  const std::lock_guard lock(mutex_);
  if (over_) return NoSeat::kOver;
  const std::string client = id_of(name);
  const auto abandoned = [&](const auto& entry) {
    const Seat& seat = entry.second;
    const bool is_vacant = seat.vacant_from_us && *seat.vacant_from_us <= monotonic_us();
    return entry.first == old_key && seat.client == client && is_vacant;
  };
  if (std::erase_if(seats_, abandoned) == 0) {
    if (reserved_.contains(client)) return NoSeat::kTaken;
    if (std::find(clients_.begin(), clients_.end(), client) != clients_.end()) return NoSeat::kTaken;
    if (seats_.size() >= kSeatsMax) return NoSeat::kFull;
    clients_.push_back(client);
  }
  const std::string key = classroom::new_participant_key();
  Seat& seat = seats_[key] = {.client = client, .name = name, .brings_process = brings_process};
  seat.now = participation_in(now_, {}, client);
  if (brings_process) seat.vacant_from_us = monotonic_us() + kGuestConnectTimeout;
  ++changes_;
  return key;
}

/// The client goes, and its name can be taken again.
void Seats::vacate(const std::string& client) {
  wishes_.push_back({client, JoinAction::kLeave});
  notify_all();
  std::erase_if(seats_, [&](const auto& seat) { return seat.second.client == client; });
  std::erase(clients_, client);
}

const Seats::Seat* Seats::seat_of(const std::string& key) const {
  const auto found = seats_.find(key);
  return found == seats_.end() ? nullptr : &found->second;
}

std::optional<JoinScreen> Seats::view(const std::string& key, trace::Language language) {
  std::unique_lock lock(mutex_);
  const Seat* seat = seat_of(key);
  if (seat == nullptr) return std::nullopt;
  JoinScreen screen = {.name = seat->name, .ballot = ballot_.page_for(seat->client, language)};
  const std::string client = seat->client;
  Participation now = seat->now;
  now.queue = queue_;
  lock.unlock();  // All phones refresh together, and presses must not wait for them.
  for (size_t i = 0; i < now.queue.size(); ++i) {
    now.queue[i].own = now.queue[i].name == client;
    if (now.queue[i].own) now.place = i + 1;
  }
  screen.page = page_of(now, screen.name, language);
  screen.queue = std::move(now.queue);
  return screen;
}

uint16_t Seats::way_of(const std::string& key, uint16_t port) const {
  const std::lock_guard lock(mutex_);
  const Seat* seat = seat_of(key);
  if (seat == nullptr) return 0;
  if (port == 0) return guests_port_;
  const auto way = ways_.find(port);
  return way != ways_.end() && way->second == seat->client ? port : 0;
}

bool Seats::press(const std::string& key, JoinAction action) {
  const std::lock_guard lock(mutex_);
  const auto found = seats_.find(key);
  if (found == seats_.end()) return false;
  Seat& seat = found->second;
  if (action == JoinAction::kLeave) {
    vacate(std::string(seat.client));
    return true;
  }
  wishes_.push_back({seat.client, action});
  if (action == JoinAction::kQueue && !seat.now.begins && !seat.now.queues()) {
    seat.now.begins = true;
    notify(seat);
  }
  return true;
}

bool Seats::is_over() const {
  const std::lock_guard lock(mutex_);
  return over_;
}

bool Seats::vote(const std::string& key, size_t option) {
  const std::lock_guard lock(mutex_);
  const Seat* seat = seat_of(key);
  if (seat == nullptr || !ballot_.vote(seat->client, option)) return false;
  notify(seats_.at(key));
  return true;
}

uint64_t Seats::wait_for_news(uint64_t seen, TimeUs patience_us) {
  std::unique_lock lock(mutex_);
  changed_.wait_for(lock, std::chrono::microseconds(patience_us), [&] { return changes_ > seen; });
  return changes_;
}

bool Seats::wait_for_refresh(const std::string& key, uint64_t seen, TimeUs timeout_us) {
  std::unique_lock lock(mutex_);
  const auto urgent = [&] {
    const Seat* seat = seat_of(key);
    return seat == nullptr || seat->own_change > seen;
  };
  if (urgent()) return true;
  const auto changed = seat_of(key)->changed;  // The seat may be vacated during the wait.
  if (!changed->wait_for(lock, std::chrono::microseconds(timeout_us),
                         [&] { return urgent() || shared_change_ > seen; }))
    return false;
  if (urgent()) return true;
  const TimeUs now = monotonic_us();
  last_turn_us_ = std::clamp(last_turn_us_ + kRefreshTurn, now, now + kRefreshTurn * std::ssize(seats_));
  changed->wait_for(lock, std::chrono::microseconds(last_turn_us_ - now), urgent);
  return true;
}

void Seats::notify(Seat& seat) {
  seat.own_change = ++changes_;
  seat.changed->notify_all();
  changed_.notify_all();
}

void Seats::notify_all() {
  shared_change_ = ++changes_;
  for (const auto& [key, seat] : seats_) seat.changed->notify_all();
  changed_.notify_all();
}

// ---- For who teaches -----------------------------------------------------------------------------------

std::vector<std::string> Seats::clients() const {
  const std::lock_guard lock(mutex_);
  return clients_;
}

void Seats::wish(const std::string& client, JoinAction action) {
  const std::lock_guard lock(mutex_);
  wishes_.push_back({client, action});
}

void Seats::wish_of_all(JoinAction action) {
  const std::lock_guard lock(mutex_);
  for (size_t i = 1; i < clients_.size(); ++i) wishes_.push_back({clients_[i], action});
}

void Seats::remove(const std::string& client) {
  const std::lock_guard lock(mutex_);
  vacate(client);
}

void Seats::close() {
  const std::lock_guard lock(mutex_);
  over_ = true;
  notify_all();
  seats_.clear();
}

void Seats::ask(Ballot ballot) {
  const std::lock_guard lock(mutex_);
  ballot_ = std::move(ballot);
  notify_all();
}

void Seats::close_ballot() {
  const std::lock_guard lock(mutex_);
  ballot_.close();
  notify_all();
}

Ballot Seats::ballot() const {
  const std::lock_guard lock(mutex_);
  return ballot_;
}

// ---- For the run ---------------------------------------------------------------------------------------

std::unique_ptr<RunHooks> Seats::attach(RunControl& run) { return std::make_unique<SeatHooks>(*this, run); }

std::vector<SeatWish> Seats::wishes() {
  const std::lock_guard lock(mutex_);
  return std::exchange(wishes_, {});
}

std::string Seats::client_of(const std::string& key) const {
  const std::lock_guard lock(mutex_);
  const Seat* seat = seat_of(key);
  return seat == nullptr ? "" : seat->client;
}

bool Seats::brings_process(const std::string& client) const {
  const std::lock_guard lock(mutex_);
  return std::any_of(seats_.begin(), seats_.end(),
                     [&](const auto& seat) { return seat.second.client == client && seat.second.brings_process; });
}

void Seats::set_guest_connected(const std::string& key, bool connected) {
  const std::lock_guard lock(mutex_);
  const auto found = seats_.find(key);
  if (found != seats_.end()) found->second.vacant_from_us = connected ? std::nullopt : std::optional(monotonic_us());
}

void Seats::lead(const std::string& client, uint16_t port) {
  const std::lock_guard lock(mutex_);
  ways_[port] = client;
}

void Seats::show(const std::vector<Recorded>& recorded) {
  if (recorded.empty()) return;
  const std::lock_guard lock(mutex_);
  for (const Recorded& one : recorded) show_event(one.event, one.after);
  show_state(recorded.back().after);
}

void Seats::show(const trace::Trace& recorded, trace::Cursor& shown) {
  const std::lock_guard lock(mutex_);
  while (shown.index() + 1 < recorded.size()) {
    shown.seek(shown.index() + 1);
    show_event(recorded.event(shown.index()), shown.snapshot());
  }
  show_state(shown.snapshot());
}

void Seats::show_event(const trace::Event& event, const trace::Snapshot& after) {
  const std::optional<size_t> answer = ballot_.answer();
  ballot_.see(event, after);
  if (answer != ballot_.answer()) notify_all();
  const bool is_write = event.kind == EventKind::kWriteAccepted || event.kind == EventKind::kWriteRefused;
  const std::string& whose = is_write ? event.data.peer : event.lane;
  for (auto& [key, seat] : seats_) {
    if (seat.client == whose && follow(event, seat.now)) notify(seat);
  }
}

/// Most events, such as heartbeats, change no screen.
void Seats::show_state(const trace::Snapshot& last) {
  std::vector<Neighbour> queue = participation_in(last, trace::truth_of(last, lock_path_), "").queue;
  now_.clients = last.clients;
  for (auto& [key, seat] : seats_) {
    const Participation before = std::exchange(seat.now, participation_in(now_, {}, seat.client, seat.now));
    if (seat.now.queues()) seat.now.begins = false;
    if (seat.now != before) notify(seat);
  }
  if (queue == queue_) return;
  queue_ = std::move(queue);
  std::map<std::string, std::optional<bool>> holds;
  for (const Neighbour& one : queue_) holds[one.name] = one.holds;
  for (auto& [key, seat] : seats_) {
    if (seat.holds != holds[seat.client]) notify(seat);
    seat.holds = holds[seat.client];
  }
  notify_all();
}

/// How somebody's stay in the queue has ended, and what he should hear of. True if a screen may have changed.
bool Seats::follow(const trace::Event& event, Participation& now) {
  switch (event.kind) {
    case EventKind::kStarted: now = {}; return true;
    case EventKind::kExpired: now.parting = Parting::kExpired; return true;
    case EventKind::kReleased:
    case EventKind::kCancelled: now.parting = Parting::kLeft; return true;
    case EventKind::kWriteAccepted:
      if (event.data.stale) now.late_write = LateWrite::kAccepted;
      return event.data.stale;
    case EventKind::kWriteRefused:
      if (event.data.stale) now.late_write = LateWrite::kRefused;
      return event.data.stale;
    default: return false;
  }
}

}  // namespace lockstep::live
