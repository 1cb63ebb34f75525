// A class that plays a run together. Whoever takes a seat has a client process of the run, which does what he presses and
// nothing else; he sees its belief and the queue in truth, as everywhere (join_words.h). Seats stand between those who
// take part, each asking from a thread of its own, and the run, whose thread comes by for wishes and tells what has
// happened. Nothing here touches a process.
#pragma once

#include <condition_variable>
#include <cstdint>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <variant>
#include <vector>

#include "classroom/ballot.h"
#include "classroom/joined.h"
#include "live/run/recorder.h"
#include "live/run/run_hooks.h"

namespace lockstep::live {

constexpr size_t kSeatsMax = 100;

/// Why somebody gets no seat.
enum class NoSeat : uint8_t {
  kUnreadable,  ///< others could not read the name
  kTaken,       ///< somebody else is called so
  kFull,
  kOver,  ///< the class has ended
};

/// What somebody wants of his client.
struct SeatWish {
  std::string client = {};
  JoinAction action = JoinAction::kQueue;
};

/// A stay in the queue has ended, whichever way.
bool is_over(trace::Belief belief);

/// As the queue and its own row have it. `known`: what these do not tell, such as how its last stay has ended.
Participation participation_in(const trace::Snapshot& now, const trace::Truth& truth, const std::string& client,
                               Participation known = {});

class Seats : public RunHooksFactory {
 public:
  /// `host`: the client of the scenario, who is there from the start and whose buttons are the teacher's.
  Seats(std::string host, std::string lock_path);
  /// Keeps participants from taking an id that the run uses for something else, such as a server.
  void reserve(std::string id);

  // ---- For those who take part --------------------------------------------------------------------------
  /// The client's id becomes the name, as far as an id can. What comes back is a key by which only he is known.
  /// `brings_process`: his client runs on his own machine, and waits until that has called.
  /// The name of a guest whose connection has closed can be taken again with its `old_key`, which invalidates that key.
  std::variant<std::string, NoSeat> take(const std::string& name, bool brings_process = false,
                                         const std::string& old_key = {});
  /// nullopt, or false: nobody has this key.
  std::optional<JoinScreen> view(const std::string& key, trace::Language language);
  bool is_over() const;
  /// Who leaves gives his seat and his name back.
  bool press(const std::string& key, JoinAction action);
  bool vote(const std::string& key, size_t option);
  /// Where a connection leads that he begins on behalf of his own process: to the run itself, for 0, or to a port of this
  /// machine that is his client's. 0: nowhere.
  uint16_t way_of(const std::string& key, uint16_t port) const;
  /// Waits until there is more than the `seen`-th change, or this has lasted for long enough. Returns the newest.
  uint64_t wait_for_news(uint64_t seen, TimeUs patience_us);
  /// Waits until this participant's screen should be refreshed after change `seen`; false on timeout. Changes to the
  /// participant's own state come at once. For the rest, phones take turns, so that they do not delay presses.
  bool wait_for_refresh(const std::string& key, uint64_t seen, TimeUs timeout_us);

  // ---- For who teaches ----------------------------------------------------------------------------------
  std::vector<std::string> clients() const;  ///< in the order in which they came; the host is first
  void wish(const std::string& client, JoinAction action);
  void wish_of_all(JoinAction action);
  /// Shows a client the door: its seat is free, and whoever had it is told so.
  void remove(const std::string& client);
  /// The class is over; everybody is told so.
  void close();
  void ask(Ballot ballot);
  void close_ballot();
  Ballot ballot() const;

  // ---- For the run --------------------------------------------------------------------------------------
  std::unique_ptr<RunHooks> attach(RunControl& run) override;
  std::vector<SeatWish> wishes();
  /// Empty: nobody has this key.
  std::string client_of(const std::string& key) const;
  bool brings_process(const std::string& client) const;
  void set_guest_connected(const std::string& key, bool connected);
  /// Where processes call that people bring: listens from the start, so that nobody calls too early.
  int guests_door() const { return guests_door_.get(); }
  /// A port that leads to a server, or to the resource, on behalf of this client.
  void lead(const std::string& client, uint16_t port);
  void show(const std::vector<Recorded>& recorded);
  /// Shows the events after `shown`, and moves it to the end of the trace.
  void show(const trace::Trace& recorded, trace::Cursor& shown);

 private:
  struct Seat {
    std::string client;
    std::string name;
    bool brings_process = false;
    std::optional<TimeUs> vacant_from_us = {};  // set while a guest is not connected; CLOCK_MONOTONIC
    Participation now = {};                     // without the queue
    std::optional<bool> holds = {};             // set while it is in the queue
    uint64_t own_change = 0;                    // the last change to this seat
    std::shared_ptr<std::condition_variable> changed = std::make_shared<std::condition_variable>();
  };

  const Seat* seat_of(const std::string& key) const;
  void vacate(const std::string& client);
  void notify(Seat& seat);
  void notify_all();
  void show_event(const trace::Event& event, const trace::Snapshot& after);
  void show_state(const trace::Snapshot& last);
  static bool follow(const trace::Event& event, Participation& now);

  uint16_t guests_port_ = 0;
  Descriptor guests_door_;
  mutable std::mutex mutex_;  // of all below
  std::condition_variable changed_;
  std::string lock_path_;
  std::map<std::string, Seat> seats_;  // by key
  bool over_ = false;
  std::vector<std::string> clients_;
  std::vector<SeatWish> wishes_;
  std::map<uint16_t, std::string> ways_;  // clients, by port
  Ballot ballot_;
  std::set<std::string> reserved_;
  trace::Snapshot now_;           // only the clients
  std::vector<Neighbour> queue_;  // shared by all screens
  uint64_t changes_ = 1;
  uint64_t shared_change_ = 0;  // the last change to all screens
  TimeUs last_turn_us_ = 0;     // CLOCK_MONOTONIC
};

}  // namespace lockstep::live
