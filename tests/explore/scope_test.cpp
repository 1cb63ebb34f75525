// What of a large scenario is explored, and that the rest would only repeat it.
#include "explore/scope.h"

#include "explore/worlds_of.h"

using namespace lockstep;
using explore::scope_of;

namespace {

const nlohmann::json kOnePause = {{"pause", 1}};

std::string ids_of(const scenario::Scenario& scenario) {
  std::string ids;
  for (const scenario::ClientSpec& client : scenario.clients) ids += client.id;
  return ids;
}

/// Every property with how few moves decide it.
std::string decided(int clients, const nlohmann::json& options) {
  explore::Search search(alike(clients, kOnePause, "greater_or_equal", options));
  while (search.advance(1'000'000)) continue;
  std::string all;
  for (const explore::Finding& finding : search.findings())
    all += std::string(explore::name_of(finding.property)) +
           (finding.found ? " " + std::to_string(finding.story.size()) : "") + "\n";
  return all;
}

}  // namespace

TEST_CASE("of many clients that are alike three take part, and who locks for ever locks twice") {
  CHECK(scope_of(alike(4, kOnePause)).is_whole());

  scenario::Scenario many = alike(9, kOnePause, "greater_or_equal", {{"rounds", 1000}});
  std::get<recipes::FairLockOptions>(many.clients[7].options).believe_wake_up = true;
  many.faults.push_back({.action = scenario::Action::kCrash, .target = "I", .at_most = 1});
  const explore::Scope scope = scope_of(many);
  CHECK(ids_of(scope.scenario) == "ABCHI");
  CHECK(scope.left_out == 4);
  CHECK(scope.fewer_rounds);
  CHECK(std::get<recipes::FairLockOptions>(scope.scenario.clients[0].options).rounds == 2);
  CHECK(explore::words_of(scope, trace::Language::kEn) ==
        "Identical clients are limited to 3. The search skips 4 that would only repeat the same behavior. "
        "Each client acquires the lock at most twice.");
}

TEST_CASE("a fourth client breaks nothing that three do not, and nothing sooner") {
  for (const nlohmann::json& options :
       {nlohmann::json::object(), nlohmann::json{{"believe_wake_up", true}}, nlohmann::json{{"watch", "smallest"}}}) {
    INFO(options);
    CHECK(decided(4, options) == decided(3, options));
  }
}
