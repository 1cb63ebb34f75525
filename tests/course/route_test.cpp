// Routes: how they are read and checked, and where a session stops on them.
#include "course/lesson/route.h"

#include <memory>
#include <string>
#include <vector>

#include "course/authoring/check.h"
#include "course/authoring/route_check.h"
#include "course/lesson/session.h"
#include "course/study/lesson_marks.h"
#include "course/tiny.h"
#include "scenario/reading.h"
#include "trace/conditions.h"

namespace lockstep::course {

TEST_CASE("a route numbers the steps of its segments, and compares two runs") {
  const Lesson lesson = lesson_of(tiny_with_segments());
  CHECK(check_lesson(lesson).passed());
  const Segment& fix = lesson.route.segments.at(1);
  CHECK(fix.steps.at(0).text.en == "B waits");
  CHECK(fix.steps.at(0).predict == lesson.beats[0].predict);
  CHECK(step_count(lesson.route) == 5);
  CHECK(step_number(lesson.route, {1, 1}) == 4);

  std::vector<std::string> outcomes;
  for (const ComparedRun& side : lesson.route.compare) {
    const trace::Trace run = play::play_to_end(scenario_of(lesson, lesson.route.segments[side.segment].variant));
    outcomes.push_back(with_values(side.text, run, compared_event(lesson, side, run, true).value()).en);
  }
  CHECK(outcomes == std::vector<std::string>{"Value 0", "Value 7"});
}

TEST_CASE("each mistake in a route gets one error that names its place") {
  struct Mistake {
    const char* pointer;
    const char* value;  // JSON
    const char* place;
    const char* words;
  };
  const Mistake mistake = GENERATE(values<Mistake>({
      {"/segments/0/variant", R"("no-writ")", "/segments/0/variant", "no-write"},
      {"/segments/0/steps/1", R"("written")", "/steps/2", "never reached"},
      {"/segments/0/steps", R"(["start", "waits"])", "/steps/0", "the answer is read at event"},
      {"/steps/5", R"({"id": "again", "text": {"zh": "迟", "en": "Late"}, "at_end": true})", "/steps/5",
       "already differs"},
      {"/compare/left/text/en", R"("{/clients/Z/belief}")", "/compare/left/text", "Z"},
      {"/compare/left/text/en", R"("{/ledger/9/value}")", "/compare/left/text", "has no value"},
      {"/compare/left/until", R"([{"at": "/resources/db/value", "is": 7}])", "/compare/left", "never reaches"},
  }));
  CAPTURE(mistake.pointer, mistake.value);
  nlohmann::json lesson = tiny_with_segments();
  lesson[nlohmann::json::json_pointer(mistake.pointer)] = nlohmann::json::parse(mistake.value);
  const scenario::Problem problem = only_problem_of(lesson);
  CHECK(problem.pointer == mistake.place);
  CHECK_THAT(problem.message, Catch::Contains(mistake.words));
}

TEST_CASE("outside a segment, a step that shows the answer early is a warning, and the verdict moves up to it") {
  nlohmann::json lesson = tiny();
  lesson["steps"][0] = tiny_with_segments()["steps"][0];  // The write is shown before A releases the lock.
  const LessonReport report = check_lesson(lesson_of(lesson));
  CHECK(report.passed());
  REQUIRE(report.warnings.size() == 1);
  CHECK(report.warnings.front().pointer == "/steps/0/predict");

  const trace::Trace run = play::play_to_end(lesson_of(lesson).scenario);
  Evidence fitted(std::make_shared<const Lesson>(fitted_to_run(lesson_of(lesson), std::nullopt, run)), std::nullopt);
  fitted.read(run, true);
  CHECK(fitted.answer(0).value().at == fitted.beat_at(2));
}

TEST_CASE("on every route each verdict is shown once, where the stage has the answer, and Back retraces the stops") {
  const std::vector<std::string> files = lesson_files(scenario::data_folder() + "/lessons").value();
  size_t comparisons = 0;
  for (const std::string& file : files) {
    const Lesson lesson = load_lesson(file).value();
    INFO(lesson.id);
    REQUIRE_FALSE(lesson.route.segments.empty());
    comparisons += lesson.route.compare.empty() ? 0 : 1;
    std::vector<std::string> judged;
    for (size_t segment = 0; segment < lesson.route.segments.size(); ++segment) {
      Session session(segment_lesson(lesson, segment), lesson.route.segments[segment].variant);
      play::Run run(session.scenario());
      session.go_to(0, run);
      std::vector<LessonStop> stops;
      const auto here = [&] {
        return LessonStop{run.position(), session.beat(), session.verdict(), session.narrates()};
      };
      do {
        stops.push_back(here());
        session.catch_up();
        CHECK(here() == stops.back());
        if (session.asks()) CHECK(session.pauses_playback());
        if (!session.verdict()) continue;
        const size_t question = *session.verdict();
        judged.push_back(session.lesson().beats[question].predict->id);
        const Answer answer = session.quiz(question).answer.value();
        const std::string& pointer = session.lesson().beats[question].predict->at;
        CHECK(run.trace().time_at(run.position()) == run.trace().time_at(answer.at));
        CHECK(trace::value_at(run.snapshot(), run.trace().lock_path(), pointer) == answer.value);
      } while (session.next(run));
      CHECK(session.at_last());
      for (stops.pop_back(); !stops.empty(); stops.pop_back()) {
        REQUIRE(session.back(run));
        CHECK(here() == stops.back());
      }
    }
    std::vector<std::string> asked = keys_of_lesson(lesson).questions;
    std::erase(asked, "");
    CHECK(judged == asked);
  }
  CHECK(comparisons >= 25);
}

TEST_CASE("in every variant, a lesson fitted to its run stops at each of its steps in turn") {
  const std::vector<std::string> files = lesson_files(scenario::data_folder() + "/lessons").value();
  for (const std::string& file : files) {
    const Lesson lesson = load_lesson(file).value();
    for (size_t variant = 0; variant < lesson.variants.size(); ++variant) {
      INFO(lesson.id << " " << lesson.variants[variant].id);
      play::Run run(lesson.variants[variant].scenario);
      const auto fitted = std::make_shared<const Lesson>(
          fitted_to_run(lesson, variant, play::play_to_end(lesson.variants[variant].scenario)));
      std::vector<size_t> told;
      for (size_t step = 0; step < fitted->beats.size(); ++step) {
        if (is_told(*fitted, fitted->beats[step], variant)) told.push_back(step);
      }
      std::vector<size_t> shown;
      Session session(fitted, variant);
      do {
        if (session.narrates()) shown.push_back(session.beat());
      } while (session.next(run));
      CHECK(shown == told);
      CHECK(session.at_last());
    }
  }
}

}  // namespace lockstep::course
