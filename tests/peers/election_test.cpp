// Our leader election and Curator's in one queue for one leadership, on a real server.
#include <algorithm>

#include "meeting.h"
#include "support/catch.h"

using namespace lockstep;
using namespace lockstep::peers;

namespace {

Meeting of_leaders(Library ours, Library theirs) {
  return {.libraries = {ours, theirs}, .clients = 3, .rounds = 25, .times = 10, .enough_us = 5 * kSecond};
}

/// Everybody has led as often as it was told to, and nobody while somebody else did.
void check_leaders(const Meeting& meeting, const Seen& seen) {
  const size_t terms = seen.grants.size();
  const size_t together = static_cast<size_t>(meeting.rounds) * 2 * static_cast<size_t>(meeting.clients);
  INFO(terms << " terms");
  CHECK(terms >= together);
  CHECK(terms % together == 0);
  CHECK(seen.ledger.size() == 2 * terms);
  CHECK(intrusions(seen.ledger) == 0);
  CHECK(refusals(seen.ledger) == 0);
  CHECK(seen.queue.left == 0);
}

}  // namespace

TEST_CASE("our leaders and Curator's: one at a time, in the order of their coming", "[slow]") {
  const auto [ours, theirs] = GENERATE(std::pair(Library::kOurLatch, Library::kLeaderLatch),
                                       std::pair(Library::kOurLeader, Library::kLeaderSelector));
  const Meeting meeting = of_leaders(ours, theirs);
  const Seen seen = play(meeting);
  check_leaders(meeting, seen);
  CHECK(entered(seen.ledger) == seen.queue.joined);
  CHECK(std::is_sorted(seen.queue.numbers.begin(), seen.queue.numbers.end()));
}

TEST_CASE("a waiting leader whose node is deleted queues again, ours and LeaderLatch alike", "[slow]") {
  Meeting meeting = of_leaders(Library::kOurLatch, Library::kLeaderLatch);
  meeting.with_thief = true;
  const Seen seen = play(meeting);
  check_leaders(meeting, seen);
  CHECK(seen.queue.stolen > 0);
  const std::vector<zk::Zxid> led = entered(seen.ledger);
  const std::vector<zk::Zxid>& joined = seen.queue.joined;
  CHECK(std::is_sorted(led.begin(), led.end()));
  CHECK(std::includes(joined.begin(), joined.end(), led.begin(), led.end()));
  CHECK(joined.size() == led.size() + static_cast<size_t>(seen.queue.stolen));
}

TEST_CASE("under their own names LeaderLatch takes our nodes for late, both lead, and the fence holds") {
  const auto ledger = overtake(Library::kOurLeader, Library::kLeaderLatch);
  CHECK(intrusions(ledger) == 1);
  CHECK(refusals(ledger) == 1);
  CHECK_FALSE(ledger.back().answer.accepted);
}
