// The HTTP server behind the phone page, shared by the lock queue (web_door.h) and by votes on lessons (voting/).
// WORD is a part of the link that cannot be guessed.
//
//   GET  /WORD          the page, assets/class.html
//   POST /WORD/take     joins with a name; the reply has the participant's "key"
//   GET  /WORD/view     ?key&lang&seen: the screen, once it differs from the one called `seen`, or after some seconds
//   POST /WORD/press    {"key", ...}
//   POST /WORD/vote     {"key", ...}
//
// A failure is {"problem": ...}. Requests over the limits of request_limiter.h get status 429 and "too_many_requests".
#pragma once

#include <cstdint>
#include <memory>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>

#include "base/problem.h"
#include "i18n/language.h"
#include "live/system/relay.h"

namespace lockstep::classroom {

struct PhoneReply {
  int status = 200;
  std::string json = "{}";
  bool unchanged = false;  ///< a view that equals the one that the phone has
};
PhoneReply refusal(int status, const std::string& problem);

struct ViewRequest {
  std::string key;
  std::string seen;
  i18n::Language language = i18n::Language::kEn;
  TimeUs until_us = 0;  ///< CLOCK_MONOTONIC; reply by then even if nothing has changed
};

/// Members of a request's body. A missing one, or one of another type, gives "" or nullopt.
std::string string_member(const nlohmann::json& body, const char* name);
std::optional<size_t> index_member(const nlohmann::json& body, const char* name);

/// 95 random bits that identify a participant.
std::string new_participant_key();
/// True if the text can be the WORD of a link.
bool is_link_word(const std::string& text);

/// What phones take part in. Called from many threads.
class PhoneActivity {
 public:
  virtual ~PhoneActivity() = default;

  virtual bool has_participant(const std::string& key) const = 0;
  virtual PhoneReply take(const nlohmann::json& body) = 0;
  virtual PhoneReply view(const ViewRequest& request) = 0;
  virtual PhoneReply press(const nlohmann::json& body) = 0;
  virtual PhoneReply vote(const nlohmann::json& body) = 0;
  /// Routes a connection that starts with a line of JSON instead of HTTP.
  virtual live::Route route_guest(std::string& /*bytes*/) const { return {live::Route::State::kRefused}; }
  /// The server is stopping. From now on, every view() returns at once and says whether the class has ended.
  virtual void end() = 0;
};

struct PhoneServerOptions {
  std::string address = "127.0.0.1";  ///< of this machine
  uint16_t port = 0;                  ///< 0: any that is free
  std::string mode = {};              ///< tells the page what it is for: "queue" or "vote"
  size_t participants_max = 0;
  std::string word = {};  ///< of an earlier link; empty: a new one
};

class PhoneServer {
 public:
  /// Listens in threads of its own.
  static scenario::Result<std::unique_ptr<PhoneServer>> open(std::unique_ptr<PhoneActivity> activity,
                                                             const PhoneServerOptions& options);
  /// Ends the activity, and waits up to a second for connected phones to learn of it.
  ~PhoneServer();

  /// "http://192.168.1.5:8080/k7fq3m"
  const std::string& link() const { return link_; }
  uint16_t port() const;
  std::string word() const { return link_.substr(link_.rfind('/') + 1); }

 private:
  struct State;
  PhoneServer();

  std::string link_;
  std::unique_ptr<State> state_;
};

}  // namespace lockstep::classroom
