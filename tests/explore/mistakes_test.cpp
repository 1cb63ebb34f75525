// Each mistake of a recipe breaks a property, and the explorer finds the shortest story that shows it. Its length can be
// counted by hand: a move is a line of a client, or a fault. With the right option all worlds hold.
#include "explore/worlds_of.h"

using namespace lockstep;
using explore::Property;

namespace {

struct Mistake {
  const char* what;
  int clients;
  const char* faults;
  const char* rule;
  const char* mistake;  // options of the recipe
  const char* right;
  Property broken;
  size_t moves;
  const char* recipe = "fair_lock";
};

constexpr const char* kFenced = "greater_or_equal";

const Mistake kMistakes[] = {
    // A: create, list, look, (work,) pause, expire, resume, write; B: create, list, look, (work,) write.
    {"a write after a pause, and nobody checks", 2, R"({"pause": 1})", "none", "{}", "", Property::kNoDoubleWrite, 13},
    {"the client checks the token itself, before it writes", 2, R"({"pause": 1})", "none",
     R"({"check_in_client": true})", "", Property::kNoDoubleWrite, 15},
    {"a token that has no order", 2, R"({"pause": 1})", kFenced, R"({"token": "uuid"})", R"({"token": "czxid"})",
     Property::kNoDoubleWrite, 13},
    {"a predecessor that has vanished is taken for the lock", 3, R"({"expire": 1})", kFenced,
     R"({"vanished_predecessor": "take_for_lock"})", "{}", Property::kOneHolder, 9},
    {"a predecessor that has vanished is waited for", 2, R"({"pause": 1})", kFenced,
     R"({"vanished_predecessor": "ignore"})", "{}", Property::kNobodyStuck, 5},
    {"whoever is woken believes that it holds the lock", 3, R"({"expire": 1})", kFenced, R"({"believe_wake_up": true})",
     "{}", Property::kOneHolder, 9},
    {"an event that comes before the wait is lost", 2, R"({"pause": 1})", kFenced, R"({"forget_early_events": true})",
     "{}", Property::kNobodyStuck, 7},
    {"who gives up deletes the smallest node", 3, R"({"cancel": 1})", kFenced, R"({"released_node": "smallest"})", "{}",
     Property::kOneHolder, 10},
    {"who was away believes that nothing has changed", 2, R"({"cut": 1})", kFenced, R"({"after_reconnect": "believe"})",
     "{}", Property::kOneHolder, 10},
    {"a create without a reply is done again", 2, R"({"cut zk1>A": 1})", kFenced,
     R"({"lost_create_reply": "create_again"})", "{}", Property::kNobodyStuck, 3},
    {"nobody listens to what becomes of the session", 2, R"({"pause": 1})", kFenced,
     R"({"ignore_session_events": true})", "{}", Property::kOneHolder, 10},
    {"who closes its leadership leaves its work running", 2, R"({"release": 1})", kFenced,
     R"({"old_work": "leave_running", "stop_ms": 3000})", R"({"stop_ms": 3000})", Property::kOneHolder, 8,
     "leader_election"},
    {"a leader works on without a connection", 2, R"({"cut": 1})", kFenced, R"({"when_suspended": "carry_on"})", "{}",
     Property::kOneHolder, 9, "leader_election"},
};

const explore::Finding& of(const std::vector<explore::Finding>& findings, Property property) {
  const auto found = std::find_if(findings.begin(), findings.end(),
                                  [&](const explore::Finding& finding) { return finding.property == property; });
  REQUIRE(found != findings.end());
  return *found;
}

}  // namespace

TEST_CASE("each mistake has a shortest story, and its repair has none") {
  for (const Mistake& mistake : kMistakes) {
    INFO(mistake.what);
    const nlohmann::json faults = nlohmann::json::parse(mistake.faults);
    explore::Search search(
        alike(mistake.clients, faults, mistake.rule, nlohmann::json::parse(mistake.mistake), mistake.recipe));
    finish(search);
    const std::vector<explore::Finding> findings = search.findings();
    const explore::Finding& broken = of(findings, mistake.broken);
    INFO(told(search, broken));
    CHECK_FALSE(broken.holds());
    CHECK(broken.story.size() == mistake.moves);
    // Without a right option in the client, it is the resource that has to check.
    const bool fences = std::string_view(mistake.right).empty();
    const nlohmann::json right = nlohmann::json::parse(fences ? mistake.mistake : mistake.right);
    explore::Search repaired(alike(mistake.clients, faults, fences ? kFenced : mistake.rule, right, mistake.recipe));
    finish(repaired);
    for (const explore::Finding& finding : repaired.findings()) {
      INFO(explore::name_of(finding.property) << "\n" << told(repaired, finding));
      CHECK(finding.holds());
    }
  }
}

// A: create, list, look, work, pause, expire, resume, write. Nobody with a higher token has written yet.
TEST_CASE("a token that the resource has not seen stops nobody: the first write of each holder is its claim") {
  explore::Search search(alike(2, {{"pause", 1}}, kFenced));
  finish(search);
  const std::vector<explore::Finding> findings = search.findings();
  const explore::Finding& late = of(findings, Property::kWriteWithoutLock);
  INFO(told(search, late));
  CHECK(late.found);
  CHECK(late.story.size() == 8);
  CHECK(of(findings, Property::kNoDoubleWrite).holds());
}

// A: create, list, look, work, pause, expire; B: create, list, look, work (it is at it now); A: resume, write.
TEST_CASE("a late write lands while the next holder is at work, unless that one has claimed the resource first") {
  for (const bool claims : {false, true}) {
    CAPTURE(claims);
    scenario::Scenario scenario = alike(2, {{"pause", 1}}, kFenced);
    for (scenario::ClientSpec& client : scenario.clients) client.job.claim_first = claims;
    explore::Search search(scenario);
    finish(search);
    const std::vector<explore::Finding> findings = search.findings();
    const explore::Finding& late = of(findings, Property::kWriteUnderWork);
    INFO(told(search, late));
    CHECK(late.found != claims);
    if (!claims) CHECK(late.story.size() == 11);
    for (const explore::Finding& finding : findings) CHECK(finding.holds());
  }
}

// A: create, list, look, work, hold, write, deadline, write, let go.
TEST_CASE("a write that is sent again is done twice, unless the resource knows requests") {
  for (const bool knows : {false, true}) {
    CAPTURE(knows);
    scenario::Scenario scenario = alike(2, {{"hold", 1}}, kFenced);
    for (scenario::ClientSpec& client : scenario.clients) client.job.resend_us = kSecond;
    scenario.resource.knows_requests = knows;
    explore::Search search(scenario);
    finish(search);
    const std::vector<explore::Finding> findings = search.findings();
    const explore::Finding& once = of(findings, Property::kWrittenOnce);
    INFO(told(search, once));
    CHECK(once.holds() == knows);
    if (!knows) CHECK(once.story.size() == 9);
  }
}

TEST_CASE("a stale sale is accepted only if a stock that is never negative has an item left for it") {
  for (const int64_t stock : {1, 2}) {
    CAPTURE(stock);
    scenario::Scenario scenario = alike(2, {{"pause", 1}}, "none");
    scenario.resource.initial_value = stock;
    scenario.resource.never_negative = true;
    for (scenario::ClientSpec& client : scenario.clients) {
      client.job.writes = {-1};
      client.job.sum = recipes::Sum::kByResource;
    }
    explore::Search search(scenario);
    finish(search);
    CHECK(of(search.findings(), Property::kNoDoubleWrite).holds() == (stock == 1));
  }
}

// A: look, work; B: look, work, write; A: write. With the lock nobody looks before it is alone.
TEST_CASE("without a lock a change is lost, though nothing goes wrong, and with the lock none is") {
  for (const bool locks : {false, true}) {
    CAPTURE(locks);
    scenario::Scenario scenario = alike(2, nlohmann::json::object());
    for (scenario::ClientSpec& client : scenario.clients) {
      client.job = {.work_us = 0, .writes = {-10}, .sum = recipes::Sum::kByClient};
      if (!locks) client.options = recipes::NoLockOptions();
    }
    explore::Search search(scenario);
    finish(search);
    const std::vector<explore::Finding> findings = search.findings();
    const explore::Finding& lost = of(findings, Property::kNoLostChange);
    INFO(told(search, lost));
    CHECK(lost.holds() == locks);
    if (!locks) CHECK(lost.story.size() == 6);
  }
}

// A and B: create, list, look, claim, work, bill; between them A crashes, and its session expires.
TEST_CASE("a task whose worker dies after its bill is billed twice, unless the provider is asked first") {
  for (const bool asks : {false, true}) {
    CAPTURE(asks);
    scenario::Scenario scenario = alike(2, {{"crash", 1}});
    for (scenario::ClientSpec& client : scenario.clients) {
      client.options = recipes::BillingRunOptions{.bill_unasked = !asks};
    }
    scenario.resource.tasks = {"a"};
    explore::Search search(scenario);
    finish(search);
    const std::vector<explore::Finding> findings = search.findings();
    const explore::Finding& billed = of(findings, Property::kBilledOnce);
    INFO(told(search, billed));
    CHECK(billed.holds() == asks);
    if (!asks) CHECK(billed.story.size() == 14);
  }
}
