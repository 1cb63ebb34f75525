#include "classroom/guest_host.h"

#include <chrono>
#include <cstdlib>
#include <utility>

#include "live/system/descriptor_io.h"
#include "live/system/monotonic.h"
#include "live/system/one_thread_asio.h"

namespace lockstep::live {
namespace {

constexpr auto kRound = std::chrono::milliseconds(3);
/// The shortest of so many trips tells best what time it is there.
constexpr int kTrips = 8;
constexpr TimeUs kGuestCloseTimeout = 2 * kSecond;

}  // namespace

GuestHost::GuestHost(Descriptor connection, Address door, std::string key, std::string program)
    : connection_(std::move(connection)),
      door_(std::move(door)),
      key_(std::move(key)),
      io_(std::make_unique<asio::io_context>()),
      process_(own_workplace(std::move(program))) {}

GuestHost::~GuestHost() = default;

void GuestHost::run(const std::atomic<bool>& quits) {
  ask_time();
  while (!quits && hear_run()) {
    io_->restart();
    io_->run_for(kRound);
    hear_process();
  }
  // Its session is closed, if that can be: the ways are still open.
  process_->write_line(to_line(ClientOrder{.verb = ClientVerb::kQuit}));
  process_->signal(kSignalContinue);
  const TimeUs until = monotonic_us() + kGuestCloseTimeout;
  while (process_->running() && monotonic_us() < until) {
    io_->restart();
    io_->run_for(kRound);
    process_->poll();
  }
  process_->stop(0);
}

bool GuestHost::hear_run() {
  const bool open = lines_.read_from(connection_.get());
  std::string line;
  while (lines_.take(line)) obey(line);
  return open;
}

void GuestHost::obey(const std::string& line) {
  const size_t space = std::min(line.find(' '), line.size());
  const std::string word = line.substr(0, space);
  const std::string rest = space < line.size() ? line.substr(space + 1) : "";
  if (word == "time") return take_time(std::atoll(rest.c_str()));
  if (word == "start") {
    waiting_order_ = rest;
    return start_if_ready();
  }
  if (word == "say") process_->write_line(rest);
  if (word == "signal") process_->signal(std::atoi(rest.c_str()));
}

/// Not before it is known what time it is there.
void GuestHost::start_if_ready() {
  if (times_taken_ < kTrips || waiting_order_.empty()) return;
  start(std::exchange(waiting_order_, {}));
}

/// The same order, by our clock and by ways from here.
void GuestHost::start(const std::string& order) {
  ClientOrder begin;
  const auto scenario = scenario_in(order);
  if (!scenario || !from_line(order, begin)) return;
  ways_.clear();
  begin.zero_us += ahead_us_;
  begin.connect = way_to(begin.connect);
  begin.resource = way_to(begin.resource);
  const auto problems = process_->start(to_line(begin, scenario.value()));
  if (!problems.empty()) tell("ended " + problems.front().message);
}

std::string GuestHost::way_to(const std::string& addresses) {
  std::string here;
  const auto there = addresses_of(addresses, "class");
  if (!there) return here;
  for (const Address& one : there.value()) {
    ways_.emplace_back(*io_, RelayOptions{.upstream = door_, .preface = to_line(GuestLine{key_, one.port}) + "\n"});
    here += (here.empty() ? "" : ",") + to_text(Address{.port = ways_.back().port()});
  }
  return here;
}

void GuestHost::hear_process() {
  std::string line;
  while (process_->take_line(line)) tell("said " + line);
  if (!process_->running()) return;
  switch (process_->poll()) {
    case ProcessChange::kNone: return;
    case ProcessChange::kStopped: return tell("stopped");
    case ProcessChange::kContinued: return tell("continued");
    case ProcessChange::kEnded: return tell("ended " + process_->ending());
  }
}

void GuestHost::ask_time() {
  asked_us_ = monotonic_us();
  tell("time");
}

void GuestHost::take_time(TimeUs theirs) {
  const TimeUs now = monotonic_us();
  const TimeUs trip = now - asked_us_;
  if (trip_us_ < 0 || trip < trip_us_) {
    trip_us_ = trip;
    ahead_us_ = asked_us_ + trip / 2 - theirs;
  }
  if (++times_taken_ < kTrips) return ask_time();
  start_if_ready();
}

void GuestHost::tell(const std::string& line) { send_all(connection_.get(), line + "\n"); }

}  // namespace lockstep::live
