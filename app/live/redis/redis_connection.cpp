#include "live/redis/redis_connection.h"

#include <hiredis/hiredis.h>

#include "i18n/messages.h"
#include "live/redis/redis_refusals.h"
#include "live/system/descriptor_io.h"
#include "live/system/native_socket.h"

namespace lockstep::live {
namespace {

/// What a script's call was refused with is followed by where in the script it was; that is of no interest.
std::string without_place(const std::string& error) { return error.substr(0, error.find(" script: ")); }

redis::Reply reply_of(const redisReply& reply) {
  const std::string text(reply.str ? reply.str : "", reply.str ? reply.len : 0);
  switch (reply.type) {
    case REDIS_REPLY_NIL: return {};
    case REDIS_REPLY_INTEGER: return {.kind = redis::ReplyKind::kInteger, .integer = reply.integer};
    case REDIS_REPLY_ERROR: return {.kind = redis::ReplyKind::kError, .text = without_place(text)};
    case REDIS_REPLY_STATUS:
      if (text == "OK") return {.kind = redis::ReplyKind::kOk};
      break;
    default: break;
  }
  return {.kind = redis::ReplyKind::kBulk, .text = text};
}

constexpr redis::ReplyKind kLost = redis::ReplyKind::kConnectionLost;

}  // namespace

void RedisConnection::Free::operator()(redisContext* context) const { redisFree(context); }

RedisConnection::RedisConnection(const Address& server, TimeUs patience_us, const RedisLogin& login) {
  // hiredis itself gives up at the first address that refuses, and ignores IPv6 if the host also has IPv4.
  if (Descriptor socket = connect_to(server, patience_us, connect_error_); socket.ok()) {
    native::set_blocking(socket.get());
    send_without_delay(socket.get());
    context_.reset(redisConnectFd(socket.release()));
    if (!context_) connect_error_ = "out of memory";
  }
  if (ok()) redisSetTimeout(context_.get(), native::to_timeval(patience_us));
  if (!login.password.empty()) {
    login.user.empty() ? send({"AUTH", login.password}) : send({"AUTH", login.user, login.password});
    pending_login_.emplace_back(i18n::diagnostic("error.redis.auth"));
  }
  if (login.database != 0) {
    send({"SELECT", std::to_string(login.database)});
    pending_login_.push_back(i18n::diagnostic("error.redis.database", login.database));
  }
}

redis::Reply RedisConnection::taken(void* answer) {
  const redis::Reply reply = reply_of(*static_cast<redisReply*>(answer));
  freeReplyObject(answer);
  refusal_ = is_redis_refusal(reply) ? reply.text : "";
  return reply;
}

/// The server's own error text is not kept, because it can quote the command's arguments.
void RedisConnection::check_login(const redis::Reply& reply) {
  const bool failed = reply.kind == redis::ReplyKind::kError && !reply.text.starts_with("NOAUTH");
  if (failed && refusal_.empty() && login_error_.empty()) login_error_ = pending_login_.front();
  pending_login_.erase(pending_login_.begin());
}

std::string RedisConnection::error() const {
  if (!refusal_.empty()) return explain_redis_error(refusal_);
  if (ok() || !login_error_.empty()) return login_error_;
  const std::string why = context_ ? context_->errstr : connect_error_;
  return i18n::diagnostic("error.redis.no_reply", i18n::translate_external(why));
}

void* RedisConnection::next_answer() {
  void* answer = nullptr;
  while (ok() && redisGetReply(context_.get(), &answer) == REDIS_OK) {
    if (pending_login_.empty()) return answer;
    check_login(taken(answer));
  }
  return nullptr;
}

bool RedisConnection::ok() const { return context_ && context_->err == 0; }

int RedisConnection::descriptor() const { return context_ ? static_cast<int>(context_->fd) : -1; }

void RedisConnection::send(const std::vector<std::string>& words) {
  if (!ok()) return;
  std::vector<const char*> arguments;
  std::vector<size_t> lengths;
  for (const std::string& word : words) {
    arguments.push_back(word.data());
    lengths.push_back(word.size());
  }
  redisAppendCommandArgv(context_.get(), static_cast<int>(words.size()), arguments.data(), lengths.data());
  int done = 0;
  while (done == 0 && redisBufferWrite(context_.get(), &done) == REDIS_OK) continue;
}

redis::Reply RedisConnection::read() {
  void* answer = next_answer();
  if (answer == nullptr) return {.kind = kLost};
  return taken(answer);
}

std::optional<redis::Reply> RedisConnection::take() {
  if (!ok()) return redis::Reply{.kind = kLost};
  void* answer = nullptr;
  for (;;) {
    if (redisGetReplyFromReader(context_.get(), &answer) != REDIS_OK) return redis::Reply{.kind = kLost};
    if (answer != nullptr && !pending_login_.empty()) {
      check_login(taken(answer));
      continue;
    }
    if (answer != nullptr) return taken(answer);
    if (!wait_readable(descriptor(), 0)) return std::nullopt;
    if (redisBufferRead(context_.get()) != REDIS_OK) return redis::Reply{.kind = kLost};
  }
}

redis::Reply RedisConnection::ask(const std::vector<std::string>& words) {
  send(words);
  return read();
}

std::string RedisConnection::role() {
  send({"ROLE"});
  void* answer = next_answer();
  if (answer == nullptr) return "";
  const auto* reply = static_cast<redisReply*>(answer);
  const bool tells = reply->type == REDIS_REPLY_ARRAY && reply->elements > 0 && reply->element[0]->str != nullptr;
  const std::string role = tells ? reply->element[0]->str : "";
  freeReplyObject(answer);
  return role;
}

}  // namespace lockstep::live
