// One connection to a Redis server, over hiredis. For one thread.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "live/system/address.h"
#include "live/system/sockets.h"
#include "recipes/redis.h"

struct redisContext;

namespace lockstep::live {

class RedisConnection {
 public:
  /// Connects at once. `patience_us` is also how long ask() and read() wait for an answer.
  /// The login is sent without waiting for its replies, which read() and take() skip.
  RedisConnection(const Address& server, TimeUs patience_us, const RedisLogin& login = {});

  /// Why the connection or the login failed, as far as replies have been read; empty if neither did. Has no password.
  std::string error() const;

  /// The last reply, if it was a refusal (see is_redis_refusal); otherwise empty.
  const std::string& refusal() const { return refusal_; }

  bool ok() const;
  /// Readable when an answer may have come.
  int descriptor() const;
  void send(const std::vector<std::string>& words);
  /// The answer to the oldest request that has none; kConnectionLost: it did not come.
  redis::Reply read();
  /// The same without waiting; nullopt: not yet.
  std::optional<redis::Reply> take();
  redis::Reply ask(const std::vector<std::string>& words);
  /// ROLE: "master" or "slave"; empty: it does not answer.
  std::string role();

 private:
  struct Free {
    void operator()(redisContext* context) const;
  };
  void check_login(const redis::Reply& reply);
  void* next_answer();
  redis::Reply taken(void* answer);

  std::unique_ptr<redisContext, Free> context_;
  std::vector<std::string> pending_login_;  // for each unanswered login command, the message if it fails
  std::string connect_error_;
  std::string login_error_;
  std::string refusal_;
};

}  // namespace lockstep::live
