// Each fix is tried against the faults that its lesson does not script. See "Fixes" in docs/dev/testing.md.
#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <nlohmann/json.hpp>

#include "course/catalog/ids.h"
#include "course/lesson/reading.h"
#include "fixes/relapse.h"
#include "support/catch.h"
#include "support/sampling.h"
#include "support/scenario_file.h"

namespace lockstep::fixes {
namespace {

using nlohmann::json;
using Problems = std::set<std::string>;

json json_at(const std::string& file) { return json::parse(scenario::read_file(file).value()); }

const json& table() {
  static const json kTable = json_at(kept_file("fixes", "fixes"));
  return kTable;
}

json entry_of(const std::string& id) { return table().value(id, json::object()); }

json limits_of(const Fix& fix) { return entry_of(fix.id).value("limits", json::array()); }

std::vector<std::string> course_files() {
  const char* only = std::getenv("LOCKSTEP_ONLY");
  std::vector<std::string> files;
  for (const char* folder : {"/lessons", "/lessons/reviews", "/lessons/drills"}) {
    const auto listed = course::lesson_files(scenario::data_folder() + folder);
    for (const std::string& file : listed.value()) {
      if (only == nullptr || std::filesystem::path(file).filename().string().starts_with(only)) files.push_back(file);
    }
  }
  return files;
}

std::vector<Fix> fixes_in(const std::string& file) {
  const json source = json_at(file);
  if (source.contains("remedies")) return cures_of(course::drill_from_json(source, file).value());
  const auto lesson = course::load_lesson(file);
  if (!lesson) FAIL(scenario::describe(lesson.problems().front()));
  return {fix_of(lesson.value(), entry_of(lesson.value().id))};
}

/// The texts of the fix, or of the other lesson that states this limit for it.
Texts texts_for(const Fix& fix, const json& limit) {
  const auto owner = [](const std::string& id) { return id.substr(0, id.find('/')); };
  const std::string lesson = owner(limit.at("stated_in"));
  return lesson == owner(fix.id) ? fix.texts : fixes_in(course::built_in_file(lesson)).front().texts;
}

/// The limits whose place is not on screen, or lacks a lesson id or a piece of code that the limit mentions.
Problems unstated_limits(const Fix& fix, const json& limits) {
  Problems problems;
  for (const json& limit : limits) {
    const std::string place = limit.at("stated_in");
    const i18n::Text text = texts_for(fix, limit)[place];
    if (text.en.empty() || text.zh.empty()) problems.insert(place + " is not on screen");
    for (const std::string& name : limit.value("mentions", std::vector<std::string>{})) {
      if (!text.en.contains(name) || !text.zh.contains(name))
        problems.insert(std::string(place).append(" does not mention ").append(name));
    }
  }
  return problems;
}

bool lists(const json& names, const std::string& name) {
  return std::find(names.begin(), names.end(), name) != names.end();
}

/// The relapses that no limit accepts, and the faults and harms that a limit names without need.
Problems mismatches(const Fix& fix, const json& limits, const std::vector<Relapse>& relapses) {
  const auto accepts = [](const json& limit, const Relapse& relapse) {
    return lists(limit.at("faults"), relapse.fault) && lists(limit.at("harms"), relapse.harm);
  };
  Problems problems;
  for (const Relapse& relapse : relapses) {
    if (std::none_of(limits.begin(), limits.end(), [&](const json& limit) { return accepts(limit, relapse); }))
      problems.insert(fix.id + ": " + relapse.fault + " brings back " + relapse.harm);
  }
  for (const json& limit : limits) {
    auto unused = limit.at("faults").get<std::set<std::string>>();
    unused.merge(limit.at("harms").get<std::set<std::string>>());
    for (const Relapse& relapse : relapses) {
      if (!accepts(limit, relapse)) continue;
      unused.erase(relapse.fault);
      unused.erase(relapse.harm);
    }
    for (const std::string& name : unused) problems.insert(fix.id + ": no longer limited by " + name);
  }
  return problems;
}

void check_none(const Problems& problems) {
  CAPTURE(problems);
  CHECK(problems.empty());
}

void try_fixes_in(const std::vector<std::string>& files) {
  REQUIRE_FALSE(files.empty());
  for (const std::string& file : files) {
    for (const Fix& fix : fixes_in(file)) check_none(mismatches(fix, limits_of(fix), relapses_of(fix)));
  }
}

/// A lesson as version 0.4.0 shipped it.
class ReleasedFix {
 public:
  explicit ReleasedFix(const std::string& name)
      : relapses_(relapses_of(fixes_in(kept_file("fixes/cf05ed09", name)).front())) {}

  template <class Test>
  bool fails(const std::string& fault, const std::string& harm, Test test) const {
    return std::any_of(relapses_.begin(), relapses_.end(), [&](const Relapse& relapse) {
      return relapse.fault == fault && relapse.harm == harm && test(relapse);
    });
  }

 private:
  std::vector<Relapse> relapses_;
};

auto because(trace::Cause cause) {
  return [cause](const Relapse& relapse) { return relapse.cause == cause; };
}

auto ending_with(int64_t value) {
  return [value](const Relapse& relapse) { return relapse.value == value; };
}

TEST_CASE("every accepted limit is on screen in both languages") {
  json unknown = table();
  for (const std::string& file : course_files()) {
    for (const Fix& fix : fixes_in(file)) {
      check_none(unstated_limits(fix, limits_of(fix)));
      unknown.erase(fix.id);
    }
  }
  if (std::getenv("LOCKSTEP_ONLY") == nullptr) CHECK(unknown == json::object());
}

TEST_CASE("a limit can be reworded, but needs its place and what it mentions") {
  const json limits = json::parse(R"([{"stated_in": "M01/pause", "mentions": ["L18"]}])");
  const auto problems_with = [&](const std::string& place, const std::string& english, const std::string& chinese) {
    return unstated_limits({.id = "M01", .texts = {{place, {.zh = chinese, .en = english}}}}, limits);
  };
  CHECK(problems_with("M01/pause", "A pause can cost the lock (L18).", "(L18)").empty());
  CHECK(problems_with("M01/pause", "L18 shows a paused holder.", "(L18)").empty());
  CHECK(problems_with("M01/pause", "The lock works.", "(L18)") == Problems{"M01/pause does not mention L18"});
  CHECK(problems_with("M01/pause", "(L18)", "The lock works.") == Problems{"M01/pause does not mention L18"});
  CHECK(problems_with("M01/start", "(L18)", "(L18)").contains("M01/pause is not on screen"));
}

TEST_CASE("a sample of the fixes fails only within their limits") {
  constexpr size_t kSampledFiles = 4;
  try_fixes_in(sampling::sample(course_files(), kSampledFiles));
}

TEST_CASE("every fix fails only within its limits", "[slow]") { try_fixes_in(course_files()); }

TEST_CASE("a limit must name exactly the faults that break its fix") {
  const Fix fix = {.id = "M01"};
  const json limits = json::parse(R"([{"faults": ["pause", "cut"], "harms": ["two_holders"]}])");
  CHECK(mismatches(fix, limits, {{"pause", "two_holders"}, {"cut", "two_holders"}}).empty());
  CHECK(mismatches(fix, limits, {{"pause", "two_holders"}, {"cut", "lost_update"}}) ==
        Problems{"M01: cut brings back lost_update", "M01: no longer limited by cut"});
}

TEST_CASE("the Redis counter of 0.4.0 loses a sale to a late write and to a restart") {
  const ReleasedFix counter("L36-redlock");
  CHECK(counter.fails("hold", "lost_update", because(trace::Cause::kTokenTooLate)));
  CHECK(counter.fails("restart", "lost_update", because(trace::Cause::kTokenRepeated)));
}

TEST_CASE("the scheduled job of 0.4.0 pays twice after a pause, and not at all after a crash") {
  const ReleasedFix job("L49-job-runs-twice");
  CHECK(job.fails("pause", "paid-once", ending_with(200)));
  CHECK(job.fails("crash", "paid-once", ending_with(0)));
}

TEST_CASE("the scheduler of 0.4.0 has two leaders behind a cut-off follower") {
  const ReleasedFix scheduler("R10-scheduler");
  CHECK(scheduler.fails("isolated_follower", "two_holders", because(trace::Cause::kSessionLost)));
}

}  // namespace
}  // namespace lockstep::fixes
