#include "classroom/web_door.h"

#include <httplib.h>
#include <sys/socket.h>

#include <algorithm>
#include <atomic>
#include <cctype>
#include <functional>
#include <nlohmann/json.hpp>
#include <random>
#include <thread>
#include <utility>

#include "classroom/join_json.h"
#include "i18n/messages.h"
#include "live/system/environment.h"
#include "live/system/monotonic.h"
#include "live/system/one_thread_asio.h"
#include "live/system/relay.h"
#include "live/system/sockets.h"
#include "scenario/reading.h"

namespace lockstep::live {
namespace {

using httplib::Request;
using httplib::Response;
using nlohmann::json;

/// So long a question for news is left open, and then answered with what there is.
constexpr TimeUs kNewsPatience = 8 * kSecond;
/// What happens at once is told at once: nobody sees more pictures a second.
constexpr auto kPace = std::chrono::milliseconds(60);
constexpr size_t kRequestBytesMax = 4096;
/// Per seat: a long poll, and one that a page reload has abandoned. The rest keep presses from waiting.
constexpr size_t kThreads = 2 * kSeatsMax + 20;
constexpr const char* kJson = "application/json";

/// Part of the link: 30 bits, which one can also type.
std::string new_word() {
  constexpr const char* kLetters = "abcdefghjkmnpqrstuvwxyz23456789x";
  std::random_device random;
  std::string word;
  for (int i = 0; i < 6; ++i) word += kLetters[random() & 31];
  return word;
}

constexpr const char* kNoSeat[] = {"unreadable", "taken", "full", "over"};
void refuse(Response& response, int status, const std::string& problem) {
  response.status = status;
  response.set_content(json{{"problem", problem}}.dump(), kJson);
}

/// Replaces each MESSAGE("key") in the page's script with {"zh": ..., "en": ...}.
std::string with_messages(std::string page) {
  constexpr std::string_view kOpen = "MESSAGE(\"";
  constexpr std::string_view kClose = "\")";
  for (size_t at = page.find(kOpen); at != std::string::npos; at = page.find(kOpen, at + 1)) {
    const size_t key = at + kOpen.size();
    const size_t end = page.find(kClose, key);
    if (end == std::string::npos) break;
    const i18n::Text text = i18n::both(page.substr(key, end - key));
    page.replace(at, end + kClose.size() - at, nlohmann::json{{"zh", text.zh}, {"en", text.en}}.dump());
  }
  return page;
}

/// Says so to whoever has mistyped the link.
void no_such_class(Response& response) {
  const i18n::Text text = i18n::both("class.invalid_link");
  response.status = 404;
  response.set_content(
      "<!doctype html><meta charset=\"utf-8\"><meta name=\"viewport\" "
      "content=\"width=device-width\"><title>Lockstep</title><body style=\"font: 1.1rem/1.6 system-ui, sans-serif; "
      "margin: 2rem\"><p>" +
          text.zh + "<p>" + text.en,
      "text/html; charset=utf-8");
}

/// The request's object, or none; what it lacks counts as empty.
json body_of(const Request& request) {
  json body = json::parse(request.body, nullptr, false);
  return body.is_object() ? body : json::object();
}

std::string text_at(const json& body, const char* member) {
  const auto found = body.find(member);
  return found != body.end() && found->is_string() ? found->get<std::string>() : "";
}

/// Identifies a screen's content without building the JSON of its queue.
std::string screen_fingerprint(JoinScreen screen) {
  std::string queue;
  for (const Neighbour& one : std::exchange(screen.queue, {})) queue.append(one.name).append(one.holds ? "+\n" : "-\n");
  return std::to_string(std::hash<std::string>()(queue + screen_to_json(screen).dump()));
}

}  // namespace

class PageServer : public httplib::Server {
 public:
  /// Returns the port, or 0. The packaged httplib has a backlog of 5 compiled in; calling listen() again raises it.
  uint16_t bind_to_loopback() {
    const int port = bind_to_any_port("127.0.0.1");
    return port > 0 && ::listen(svr_sock_, SOMAXCONN) == 0 ? static_cast<uint16_t>(port) : uint16_t{0};
  }
};

struct WebDoor::State {
  std::shared_ptr<Seats> seats;
  std::string page;
  PageServer server;
  std::thread thread;
  std::atomic<bool> closing{false};
  uint16_t port = 0;  // of the page, on loopback
  asio::io_context io;
  std::unique_ptr<Relay> front;  // where everybody comes in
  std::thread front_thread;

  void serve(const std::string& word);
  Route route(std::string& bytes) const;
  void take(const Request& request, Response& response);
  void view(const Request& request, Response& response);
  void press(const Request& request, Response& response);
  void vote(const Request& request, Response& response);
};

void WebDoor::State::serve(const std::string& word) {
  server.new_task_queue = [] { return new httplib::ThreadPool(kThreads); };
  server.set_tcp_nodelay(true);
  server.set_payload_max_length(kRequestBytesMax);
  server.set_keep_alive_max_count(1);  // A connection that only rests would keep a thread.
  server.set_default_headers({{"Cache-Control", "no-store"},
                              {"X-Content-Type-Options", "nosniff"},
                              {"Referrer-Policy", "no-referrer"},
                              {"Content-Security-Policy",
                               "default-src 'none'; connect-src 'self'; img-src data:; style-src 'unsafe-inline'; "
                               "script-src 'unsafe-inline'; base-uri 'none'; form-action 'none'; "
                               "frame-ancestors 'none'"}});
  const std::string root = "/" + word;
  const auto here = [this](void (State::*answer)(const Request&, Response&)) {
    return [this, answer](const Request& request, Response& response) { (this->*answer)(request, response); };
  };
  server.Get(root,
             [this](const Request&, Response& response) { response.set_content(page, "text/html; charset=utf-8"); });
  // As people type it, and their phones.
  server.Get("/([A-Za-z0-9]+)/?", [word](const Request& request, Response& response) {
    std::string typed = request.matches[1];
    std::transform(typed.begin(), typed.end(), typed.begin(), [](unsigned char c) { return std::tolower(c); });
    if (typed == word) return response.set_redirect("/" + word);
    no_such_class(response);
  });
  server.set_error_handler([](const Request&, Response& response) {
    if (response.status == 404 && response.body.empty()) no_such_class(response);
  });
  server.Post(root + "/take", here(&State::take));
  server.Get(root + "/view", here(&State::view));
  server.Post(root + "/press", here(&State::press));
  server.Post(root + "/vote", here(&State::vote));
}

/// One port for all: a page's questions begin with a letter, what people's own processes say with an object.
Route WebDoor::State::route(std::string& bytes) const {
  if (bytes.front() != '{') return {Route::State::kKnown, {.port = port}};
  const size_t end = bytes.find('\n');
  if (end == std::string::npos) return {};
  GuestLine wanted;
  const uint16_t way = from_line(bytes.substr(0, end), wanted) ? seats->way_of(wanted.key, wanted.port) : 0;
  if (way == 0) return {Route::State::kRefused};
  if (wanted.port != 0) bytes.erase(0, end + 1);  // Only the run itself wants to know who it is.
  return {Route::State::kKnown, {.port = way}};
}

void WebDoor::State::take(const Request& request, Response& response) {
  const json body = body_of(request);
  const auto taken = seats->take(text_at(body, "name"), body.value("brings_process", json()) == true);
  if (const auto* problem = std::get_if<NoSeat>(&taken)) {
    return refuse(response, 409, kNoSeat[static_cast<size_t>(*problem)]);
  }
  response.set_content(json{{"key", std::get<std::string>(taken)}}.dump(), kJson);
}

void WebDoor::State::view(const Request& request, Response& response) {
  const std::string key = request.get_param_value("key");
  const std::string seen = request.get_param_value("seen");
  const auto language = request.get_param_value("lang") == "zh" ? trace::Language::kZh : trace::Language::kEn;
  const TimeUs until = monotonic_us() + kNewsPatience;
  for (;;) {
    const uint64_t changes = seats->wait_for_news(0, 0);
    const auto view = seats->view(key, language);
    if (!view) return refuse(response, 404, seats->is_over() ? "over" : "gone");
    const std::string name = screen_fingerprint(*view);
    if (name != seen || closing || monotonic_us() > until) {
      json all = screen_to_json(*view);
      all["seen"] = name;
      return response.set_content(all.dump(), kJson);
    }
    while (!seats->wait_for_refresh(key, changes, kSecond) && !closing && monotonic_us() < until) continue;
    std::this_thread::sleep_for(kPace);
  }
}

void WebDoor::State::press(const Request& request, Response& response) {
  const json body = body_of(request);
  const std::string wanted = text_at(body, "action");
  for (const JoinAction action :
       {JoinAction::kQueue, JoinAction::kLetGo, JoinAction::kFreeze, JoinAction::kThaw, JoinAction::kLeave}) {
    if (wanted != std::string(1, key_of(action))) continue;
    if (!seats->press(text_at(body, "key"), action)) return refuse(response, 404, "nobody sits here any more");
    return response.set_content("{}", kJson);
  }
  refuse(response, 400, "\"action\": expected \"q\", \"r\", \"f\", \"w\" or \"x\"");
}

void WebDoor::State::vote(const Request& request, Response& response) {
  const json body = body_of(request);
  const auto option = body.find("option");
  if (option == body.end() || !option->is_number_unsigned())
    return refuse(response, 400, "\"option\": expected a number");
  if (!seats->vote(text_at(body, "key"), option->get<size_t>())) return refuse(response, 409, "nothing is asked now");
  response.set_content("{}", kJson);
}

WebDoor::WebDoor() = default;

scenario::Result<std::unique_ptr<WebDoor>> WebDoor::open(std::shared_ptr<Seats> seats, const std::string& address,
                                                         uint16_t port) {
  auto page = scenario::read_file(scenario::data_folder() + "/assets/class.html");
  if (!page) return page.problems();
  std::unique_ptr<WebDoor> door(new WebDoor);
  door->state_ = std::make_unique<State>();
  State& state = *door->state_;
  state.seats = std::move(seats);
  state.page = with_messages(std::move(page.value()));
  const std::string word = new_word();
  state.serve(word);
  state.port = state.server.bind_to_loopback();
  state.front = std::make_unique<Relay>(
      state.io, RelayOptions{.host = address, .port = port, .route = [&state](std::string& bytes) {
                               return state.route(bytes);
                             }});
  if (state.port == 0 || state.front->port() == 0) {
    return environment("--web " + std::to_string(port), i18n::diagnostic("error.class.web_port", address));
  }
  door->link_ = "http://" + to_text(Address{.host = address, .port = state.front->port()}) + "/" + word;
  state.thread = std::thread([&state] { state.server.listen_after_bind(); });
  while (!state.server.is_running()) std::this_thread::yield();  // What has not begun cannot be stopped.
  state.front_thread = std::thread([&state] { state.io.run(); });
  return door;
}

WebDoor::~WebDoor() {
  if (!state_) return;
  state_->closing = true;
  state_->io.stop();
  if (state_->front_thread.joinable()) state_->front_thread.join();
  state_->server.stop();
  if (state_->thread.joinable()) state_->thread.join();
}

}  // namespace lockstep::live
