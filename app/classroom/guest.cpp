#include "classroom/guest.h"

#include <httplib.h>

#include <atomic>
#include <mutex>
#include <nlohmann/json.hpp>
#include <thread>
#include <utility>

#include "classroom/guest_host.h"
#include "classroom/join_json.h"
#include "classroom/phone_server.h"
#include "classroom/saved_key.h"
#include "i18n/messages.h"
#include "live/system/descriptor_io.h"
#include "live/system/environment.h"
#include "scenario/plain_json.h"

namespace lockstep::live {

/// "http://192.168.1.5:8080/k7fq3m" in its parts.
struct ClassLink {
  std::string site;  // "http://192.168.1.5:8080"
  std::string path;  // "/k7fq3m"
  Address address;
};

namespace {

using nlohmann::json;
using scenario::Problem;
using trace::Language;

constexpr TimeUs kConnectPatience = 5 * kSecond;
constexpr int kReadSeconds = 20;  ///< longer than the class lets a question for news wait
constexpr auto kTryAgainAfter = std::chrono::milliseconds(500);
constexpr const char* kScheme = "http://";

scenario::Result<ClassLink> link_of(const std::string& text) {
  const size_t host = std::string(kScheme).size();
  const size_t slash = text.find('/', host);
  const Problem wrong = {text, "", i18n::diagnostic("error.class.link")};
  if (!text.starts_with(kScheme) || slash == std::string::npos || slash + 1 == text.size()) return wrong;
  const auto address = addresses_of(text.substr(host, slash - host), text);
  if (!address || address.value().size() != 1) return wrong;
  return ClassLink{text.substr(0, slash), text.substr(slash), address.value().front()};
}

std::string text_of(const httplib::Result& answer, const char* member) {
  return answer ? classroom::string_member(scenario::try_parse_json(answer->body), member) : "";
}

Problem no_seat(const ClassLink& link, const std::string& name, const httplib::Result& answer) {
  if (!answer) {
    return environment(link.site, i18n::diagnostic("error.class.connect", httplib::to_string(answer.error())));
  }
  const std::string why = text_of(answer, "problem");
  if (why == "taken") return {"--name " + name, "", i18n::diagnostic("error.class.name_taken")};
  if (why == "unreadable") return {"--name", "", i18n::diagnostic("error.class.name_unreadable")};
  if (why == "browser_only") return {link.site + link.path, "", i18n::diagnostic("error.class.browser_only")};
  if (why == "full") return environment(link.site, i18n::diagnostic("error.class.full"));
  if (why == "over") return environment(link.site, i18n::diagnostic("error.class.ended"));
  return environment(link.site + link.path, i18n::diagnostic("error.class.link_expired"));
}

}  // namespace

struct Guest::State {
  GuestOptions options;
  ClassLink link;
  std::string key;
  std::atomic<bool> quits{false};
  bool was_heard = false;  // the last thing that `telling` posted; read it after joining that thread
  std::thread host;
  std::thread eyes;
  std::unique_ptr<httplib::Client> looking;  // for news, which take their time
  std::thread telling;                       // what he has pressed last
  WakeEvent news;                            // readable while there are some

  std::mutex mutex;  // of all below
  JoinScreen screen;
  Language language = Language::kEn;
  bool fresh = false;
  bool is_away = false;

  void lend(const std::string& program);
  void look();
  void take(const httplib::Result& answer, std::string& seen);
  void post(const std::string& what, const json& body);
};

/// Lends the run a process, and calls again if the line breaks.
void Guest::State::lend(const std::string& program) {
  while (!quits) {
    std::string why;
    Descriptor connection = connect_to(link.address, kConnectPatience, why);
    const std::string who = to_line(GuestLine{.key = key}) + "\n";
    if (connection.ok() && send_all(connection.get(), who))
      GuestHost(std::move(connection), link.address, key, program).run(quits);
    if (!quits) std::this_thread::sleep_for(kTryAgainAfter);
  }
}

/// Asks for what is new until he leaves.
void Guest::State::look() {
  std::string seen;
  while (!quits) {
    std::string query = "?key=" + key + "&seen=" + seen;
    {
      const std::lock_guard lock(mutex);
      query += language == Language::kZh ? "&lang=zh" : "&lang=en";
    }
    take(looking->Get(link.path + "/view" + query), seen);
  }
}

void Guest::State::take(const httplib::Result& answer, std::string& seen) {
  if (quits) return;
  if (answer && answer->status == 429) return std::this_thread::sleep_for(kTryAgainAfter);
  const bool is_there = answer && answer->status == 200;
  if (is_there) seen = text_of(answer, "seen");
  {
    const std::lock_guard lock(mutex);
    is_away = !is_there;
    if (is_there) screen = screen_from_json(scenario::try_parse_json(answer->body));
    fresh = true;
  }
  news.notify();
  if (!is_there) std::this_thread::sleep_for(kTryAgainAfter);
}

/// Beside the window, which must not stand still while the network does.
void Guest::State::post(const std::string& what, const json& body) {
  if (telling.joinable()) telling.join();
  telling = std::thread([this, path = link.path + "/" + what, text = body.dump()] {
    httplib::Client client(link.site);
    client.set_connection_timeout(1);
    const httplib::Result answer = client.Post(path, text, "application/json");
    was_heard = answer && answer->status != 429;
  });
}

Guest::Guest(std::unique_ptr<State> state) : state_(std::move(state)) {}

scenario::Result<std::unique_ptr<Guest>> Guest::open(const GuestOptions& options) {
  const auto link = link_of(options.link);
  if (!link) return link.problems();
  auto state = std::make_unique<State>();
  state->options = options;
  state->link = link.value();
  httplib::Client client(state->link.site);
  client.set_connection_timeout(kConnectPatience / kSecond);
  const classroom::SavedKey saved(options.link, options.name);
  const json request = {{"name", options.name}, {"brings_process", true}, {"key", saved.read()}};
  const httplib::Result answer =
      client.Post(state->link.path + "/take", request.dump(-1, ' ', false, json::error_handler_t::replace),
                  "application/json");
  state->key = text_of(answer, "key");
  if (state->key.empty()) return no_seat(state->link, options.name, answer);
  saved.write(state->key);

  state->looking = std::make_unique<httplib::Client>(state->link.site);
  state->looking->set_read_timeout(kReadSeconds);
  State* all = state.get();
  const std::string program = options.program.empty() ? own_program() : options.program;
  all->host = std::thread([all, program] { all->lend(program); });
  all->eyes = std::thread([all] { all->look(); });
  return std::unique_ptr<Guest>(new Guest(std::move(state)));
}

/// Gives the seat back, so that the name can be taken again.
Guest::~Guest() {
  press(JoinAction::kLeave);
  state_->telling.join();  // Otherwise the class may take the exit of the process for a crash.
  if (state_->was_heard) classroom::SavedKey(state_->options.link, state_->options.name).remove();
  state_->quits = true;
  state_->looking->stop();
  if (state_->host.joinable()) state_->host.join();
  if (state_->eyes.joinable()) state_->eyes.join();
}

bool Guest::work() {
  if (!state_->news.clear()) return false;
  const std::lock_guard lock(state_->mutex);
  return std::exchange(state_->fresh, false);
}

std::vector<int> Guest::wakes() const { return {state_->news.descriptor()}; }

TimeUs Guest::patience_us() const { return kSecond; }

JoinScreen Guest::screen(Language language) {
  const std::lock_guard lock(state_->mutex);
  if (std::exchange(state_->language, language) != language) state_->looking->stop();  // It asks again, in this one.
  JoinScreen screen = state_->screen;
  screen.name = state_->options.name;
  if (screen.page.headline.empty()) screen.page.headline = i18n::tr(language, "join.joining");
  if (state_->is_away) {
    screen.page.notes.push_back(i18n::tr(language, "join.class_unreachable"));
  }
  return screen;
}

void Guest::press(JoinAction action) {
  state_->post("press", {{"key", state_->key}, {"action", std::string(1, key_of(action))}});
}

void Guest::vote(size_t option) { state_->post("vote", {{"key", state_->key}, {"option", option}}); }

}  // namespace lockstep::live
