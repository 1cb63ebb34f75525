// The part of a guest that the class's run commands: a process here, and the ways by which it reaches what belongs to the
// run. One thread does all of it, the one that calls run().
#pragma once

#include <atomic>
#include <memory>
#include <string>
#include <vector>

#include "live/run/workplace.h"
#include "live/system/relay.h"
#include "live/worker/wire.h"

namespace lockstep::live {

class GuestHost {
 public:
  /// `connection` leads to the run. `door`: where the class lets people in.
  GuestHost(Descriptor connection, Address door, std::string key, std::string program);
  ~GuestHost();

  /// Until the run hangs up, or `quits` is set.
  void run(const std::atomic<bool>& quits);

 private:
  bool hear_run();
  void obey(const std::string& line);
  void start_if_ready();
  void start(const std::string& order);
  std::string way_to(const std::string& addresses);
  void hear_process();
  void ask_time();
  void take_time(TimeUs theirs);
  void tell(const std::string& line);

  Descriptor connection_;
  Address door_;
  std::string key_;
  LineBuffer lines_;
  std::unique_ptr<asio::io_context> io_;
  std::vector<Relay> ways_;
  std::unique_ptr<Workplace> process_;
  TimeUs asked_us_ = 0;  // when the time was asked for, by our clock
  TimeUs trip_us_ = -1;  // the shortest there and back; -1: none yet
  TimeUs ahead_us_ = 0;  // how far our clock is before the run's
  int times_taken_ = 0;
  std::string waiting_order_;  // to start, until the time is known
};

}  // namespace lockstep::live
