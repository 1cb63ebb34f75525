#include "live/redis/redis_refusals.h"

#include <array>
#include <string_view>

#include "i18n/messages.h"

namespace lockstep::live {
namespace {

struct RedisRefusal {
  std::string_view text;
  i18n::Key explanation;
};

constexpr std::array<RedisRefusal, 4> kRedisRefusals = {{
    {"OOM command not allowed", "error.redis.out_of_memory"},
    {"MISCONF ", "error.redis.cannot_persist"},
    {"NOREPLICAS ", "error.redis.too_few_replicas"},
    {"ERR max number of clients", "error.redis.too_many_clients"},
}};

/// Before Redis 7, an error in a script is wrapped in another, so the text can be anywhere.
const RedisRefusal* find_redis_refusal(const std::string& error) {
  for (const RedisRefusal& refusal : kRedisRefusals) {
    if (error.contains(refusal.text)) return &refusal;
  }
  return nullptr;
}

}  // namespace

bool is_redis_refusal(const redis::Reply& reply) {
  return reply.kind == redis::ReplyKind::kError && find_redis_refusal(reply.text) != nullptr;
}

std::string explain_redis_error(const std::string& error) {
  const RedisRefusal* refusal = find_redis_refusal(error);
  return refusal != nullptr ? i18n::diagnostic(refusal->explanation) : error;
}

}  // namespace lockstep::live
