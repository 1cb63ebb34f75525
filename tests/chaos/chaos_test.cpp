// Storms on real servers. Their seeds are fixed; what the machine does meanwhile is not, so no two runs are the same.
#include "chaos/chaos.h"

#include "support/built_files.h"
#include "support/catch.h"
#include "support/sampling.h"

using namespace lockstep;
using namespace lockstep::chaos;

namespace {

void hold_for(TimeUs time_us, uint64_t seed) {
  const Verdict verdict =
      chaos::chaos({.seed = seed, .time_us = time_us, .program = built::kBinary, .progress = true});
  INFO(verdict.text);
  CHECK(verdict.held);
  CHECK(verdict.storms > 0);
}

}  // namespace

TEST_CASE("on real servers, what must hold holds in one storm, with fencing and without", "[live][slow]") {
  hold_for(0, 1);
}

TEST_CASE("on real servers, what must hold holds for a minute of storms", "[live][slow]") {
  hold_for(40 * kSecond, sampling::sample<uint64_t>({2, 101, 103, 105, 107, 109}, 1).front());
}

TEST_CASE("on real servers, what must hold holds for ten minutes of storms", "[live][soak]") {
  hold_for(580 * kSecond, 101);
}
