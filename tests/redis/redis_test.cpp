// The simulated Redis is held against real servers: the same random plans, the same answers.
#include "redis/holding.h"
#include "support/catch.h"

using namespace lockstep::conformance;

TEST_CASE("a simulated Redis server answers what a real one answers") {
  const uint64_t seed = 7;
  INFO("seed " << seed << "; again: tests/redis/run --seed " << seed);
  const RedisVerdict verdict = hold_redis({.seed = seed, .steps = 14'000});
  INFO(verdict.text);
  CHECK(verdict.agree);
}

TEST_CASE("a simulated Redis master and its replica keep and lose what real ones do", "[slow]") {
  const uint64_t seed = 7;
  INFO("seed " << seed << "; again: tests/redis/run --servers 2 --seed " << seed);
  const RedisVerdict verdict = hold_redis({.seed = seed, .steps = 6'000, .servers = 2});
  INFO(verdict.text);
  CHECK(verdict.agree);
}
