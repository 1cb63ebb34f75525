// With full links each message arrives by a move of its own. That makes more worlds, and other stories; it makes no right lock
// wrong, and no wrong one right.
#include "explore/worlds_of.h"

using namespace lockstep;
using explore::Finding;
using explore::Kind;
using explore::Links;
using explore::Search;

namespace {

struct LinkCase {
  const char* faults;
  const char* rule;
  const char* options;
};

const LinkCase kLinkCases[] = {
    {"{}", "greater_or_equal", "{}"},
    {R"({"pause": 1})", "greater_or_equal", "{}"},
    {R"({"pause": 1})", "none", "{}"},
    {R"({"cut": 1})", "greater_or_equal", R"({"after_reconnect": "believe"})"},
    {R"({"cut zk1>A": 1})", "greater_or_equal", R"({"lost_create_reply": "create_again"})"},
    {R"({"cancel": 1})", "greater_or_equal", R"({"released_node": "smallest"})"},
    {R"({"pause": 1, "cut": 1})", "none", R"({"trust_head_deleted": true})"},
};

}  // namespace

TEST_CASE("full links find what atomic ones find, in more worlds and no fewer moves") {
  for (const LinkCase& one : kLinkCases) {
    INFO(one.faults << ", " << one.rule << ", " << one.options);
    const scenario::Scenario scenario =
        alike(2, nlohmann::json::parse(one.faults), one.rule, nlohmann::json::parse(one.options));
    Search atomic(scenario);
    finish(atomic);
    Search full(scenario, {}, {.links = Links::kFull});
    finish(full);
    CHECK(full.progress().worlds > atomic.progress().worlds);
    const std::vector<Finding> of_atomic = atomic.findings();
    const std::vector<Finding> of_full = full.findings();
    for (size_t i = 0; i < of_atomic.size(); ++i) {
      INFO(explore::name_of(of_full[i].property) << "\n" << told(full, of_full[i]));
      if (of_atomic[i].found) CHECK(of_full[i].found);
      if (kind_of(of_full[i].property) != Kind::kWorthKnowing) CHECK(of_full[i].holds() == of_atomic[i].holds());
      if (of_atomic[i].found) CHECK(of_full[i].story.size() >= of_atomic[i].story.size());
    }
  }
}

TEST_CASE("with full links, too, what is forgotten of a world makes no difference to what is found", "[slow]") {
  for (const LinkCase& one : kLinkCases) {
    INFO(one.faults << ", " << one.rule << ", " << one.options);
    const scenario::Scenario scenario =
        alike(2, nlohmann::json::parse(one.faults), one.rule, nlohmann::json::parse(one.options));
    Search short_memory(scenario, {}, {.links = Links::kFull});
    finish(short_memory);
    Search long_memory(scenario, {}, {.forgets = false, .covers = false, .links = Links::kFull});
    finish(long_memory);
    CHECK(short_memory.progress().worlds <= long_memory.progress().worlds);
    for (const Finding& finding : short_memory.findings()) {
      const Finding other = finding_of(long_memory, finding.property);
      INFO(explore::name_of(finding.property) << "\n"
                                              << told(short_memory, finding) << "-\n"
                                              << told(long_memory, other));
      CHECK(finding.found == other.found);
      CHECK(finding.story.size() == other.story.size());
    }
  }
}

TEST_CASE("how many worlds there are is told before all are there, and is not far off") {
  Search search(alike(3, {{"pause", 1}}));
  std::vector<uint64_t> expected;
  while (search.advance(50)) {
    if (const auto worlds = search.worlds_expected()) expected.push_back(*worlds);
  }
  const uint64_t worlds = search.progress().worlds;
  CHECK(search.worlds_expected() == worlds);
  REQUIRE(expected.size() > 5);
  for (const uint64_t one : expected) {
    CHECK(one > worlds / 2);
    CHECK(one < worlds * 2);
  }
}
