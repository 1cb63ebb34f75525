#include "course/authoring/live_check.h"

#include <algorithm>
#include <string>

#include "course/lesson/reading.h"
#include "play/run.h"
#include "scenario/reading.h"
#include "support/catch.h"

namespace lockstep::course {
namespace {

Lesson shipped_lesson(const std::string& name) {
  auto lesson = load_lesson(scenario::data_folder() + "/lessons/" + name + ".json");
  REQUIRE(lesson);
  return lesson.value();
}

bool live_report_says(const LiveReport& report, const std::string& text) {
  return std::any_of(report.problems.begin(), report.problems.end(),
                     [&](const scenario::Problem& problem) { return problem.message.contains(text); });
}

}  // namespace

TEST_CASE("the live check rejects a trace that differs from the lesson") {
  Lesson lesson = shipped_lesson("L18-gc-pause");
  const size_t no_check = index_of(lesson.variants, "no-check");
  const trace::Trace fenced = play::play_to_end(lesson.scenario);
  const trace::Trace unfenced = play::play_to_end(lesson.variants[no_check].scenario);
  CHECK(check_live_run(lesson, {}, fenced).problems.empty());
  CHECK(check_live_run(lesson, no_check, unfenced).problems.empty());

  const LiveReport wrong = check_live_run(lesson, {}, unfenced);
  CHECK(live_report_says(wrong, "\"no-stale-write\" does not hold"));
  CHECK(live_report_says(wrong, "never reached"));
  CHECK(wrong.notes.size() == 1);
  CHECK(live_report_says(check_live_run(lesson, no_check, fenced), "should break it"));

  for (Beat& beat : lesson.beats) {
    if (beat.predict) beat.predict->options.clear();
  }
  CHECK(live_report_says(check_live_run(lesson, {}, fenced), "not one of the options"));
}

TEST_CASE("a claim that cannot run live is not counted as verified") {
  Lesson lesson = shipped_lesson("L18-gc-pause");
  const trace::Trace run = play::play_to_end(lesson.scenario);
  CHECK(check_live_run(lesson, {}, run).claims == 4);
  CHECK(check_live_run(lesson, {}, run, LiveServers::kExternal).claims == 2);
  lesson.claims[0].simulated_only = Text{"原因", "reason"};
  CHECK(check_live_run(lesson, {}, run).claims == 3);
}

TEST_CASE("live limits follow from the scenario and the kind of server") {
  const Lesson redis = shipped_lesson("L27-redis");
  CHECK_FALSE(why_not_live(redis, {}));
  CHECK(why_not_live(redis, index_of(redis.variants, "clock-jump")));

  const Lesson unknown = shipped_lesson("L15-unknown-result");
  const size_t crashes_server = index_of(unknown.variants, "request-lost");
  CHECK_FALSE(why_not_live(unknown, crashes_server));
  CHECK(why_not_live(unknown, crashes_server, LiveServers::kExternal));
  CHECK_FALSE(why_not_live(shipped_lesson("L18-gc-pause"), {}, LiveServers::kExternal));
}

}  // namespace lockstep::course
