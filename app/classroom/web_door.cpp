#include "classroom/web_door.h"

#include <functional>
#include <nlohmann/json.hpp>
#include <thread>
#include <utility>

#include "classroom/join_json.h"
#include "live/system/monotonic.h"

namespace lockstep::live {
namespace {

using classroom::PhoneReply;
using classroom::refusal;
using classroom::string_member;
using nlohmann::json;

/// What happens at once is told at once: nobody sees more pictures a second.
constexpr auto kPace = std::chrono::milliseconds(60);
constexpr const char* kNoSeat[] = {"unreadable", "taken", "full", "over"};

/// Identifies a screen's content without building the JSON of its queue.
std::string screen_fingerprint(JoinScreen screen) {
  std::string queue;
  for (const Neighbour& one : std::exchange(screen.queue, {})) queue.append(one.name).append(one.holds ? "+\n" : "-\n");
  return std::to_string(std::hash<std::string>()(queue + screen_to_json(screen).dump()));
}

class QueueActivity final : public classroom::PhoneActivity {
 public:
  explicit QueueActivity(std::shared_ptr<Seats> seats) : seats_(std::move(seats)) {}

  bool has_participant(const std::string& key) const override { return !seats_->client_of(key).empty(); }
  void end() override { seats_->close(); }

  PhoneReply take(const json& body) override {
    const auto taken = seats_->take(string_member(body, "name"), body.value("brings_process", json()) == true,
                                    string_member(body, "key"));
    if (const auto* problem = std::get_if<NoSeat>(&taken)) return refusal(409, kNoSeat[static_cast<size_t>(*problem)]);
    return {.json = json{{"key", std::get<std::string>(taken)}}.dump()};
  }

  PhoneReply view(const classroom::ViewRequest& request) override {
    for (;;) {
      const uint64_t changes = seats_->wait_for_news(0, 0);
      const auto screen = seats_->view(request.key, request.language);
      if (!screen) return refusal(404, seats_->is_over() ? "over" : "gone");
      const std::string name = screen_fingerprint(*screen);
      if (name != request.seen || monotonic_us() > request.until_us) {
        json all = screen_to_json(*screen);
        all["seen"] = name;
        return {.json = all.dump(), .unchanged = name == request.seen};
      }
      while (!seats_->wait_for_refresh(request.key, changes, kSecond) && monotonic_us() < request.until_us) continue;
      std::this_thread::sleep_for(kPace);
    }
  }

  PhoneReply press(const json& body) override {
    const std::string wanted = string_member(body, "action");
    for (const JoinAction action :
         {JoinAction::kQueue, JoinAction::kLetGo, JoinAction::kFreeze, JoinAction::kThaw, JoinAction::kLeave}) {
      if (wanted != std::string(1, key_of(action))) continue;
      return seats_->press(string_member(body, "key"), action) ? PhoneReply()
                                                               : refusal(404, "nobody sits here any more");
    }
    return refusal(400, "\"action\": expected \"q\", \"r\", \"f\", \"w\" or \"x\"");
  }

  PhoneReply vote(const json& body) override {
    const std::optional<size_t> option = classroom::index_member(body, "option");
    if (!option) return refusal(400, "\"option\": expected a number");
    return seats_->vote(string_member(body, "key"), *option) ? PhoneReply() : refusal(409, "nothing is asked now");
  }

  Route route_guest(std::string& bytes) const override {
    const size_t end = bytes.find('\n');
    if (end == std::string::npos) return {};
    GuestLine wanted;
    const uint16_t way = from_line(bytes.substr(0, end), wanted) ? seats_->way_of(wanted.key, wanted.port) : 0;
    if (way == 0) return {Route::State::kRefused};
    if (wanted.port != 0) bytes.erase(0, end + 1);  // Only the run itself wants to know who it is.
    return {Route::State::kKnown, {.port = way}};
  }

 private:
  std::shared_ptr<Seats> seats_;
};

}  // namespace

scenario::Result<std::unique_ptr<WebDoor>> WebDoor::open(std::shared_ptr<Seats> seats, const std::string& address,
                                                         uint16_t port) {
  auto server =
      classroom::PhoneServer::open(std::make_unique<QueueActivity>(std::move(seats)),
                                   {.address = address, .port = port, .mode = "queue", .participants_max = kSeatsMax});
  if (!server) return server.problems();
  std::unique_ptr<WebDoor> door(new WebDoor);
  door->server_ = std::move(server.value());
  return door;
}

}  // namespace lockstep::live
