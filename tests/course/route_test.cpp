// Routes: how they are read and checked, and where a session stops on them.
#include "course/lesson/route.h"

#include <memory>
#include <string>
#include <vector>

#include "course/authoring/check.h"
#include "course/authoring/route_check.h"
#include "course/lesson/session.h"
#include "course/study/completion.h"
#include "course/tiny.h"
#include "scenario/reading.h"
#include "trace/conditions.h"

namespace lockstep::course {
namespace {

/// A writes nothing in the first run and 7 in the second. The value is asked for when A has released the lock.
nlohmann::json routed() {
  nlohmann::json lesson = tiny();
  lesson["beats"][0]["predict"]["answer"]["until"] = R"([{"at": "/clients/A/belief", "is": "released"}])"_json;
  lesson["beats"][2]["until"].push_back(R"({"at": "/clients/A/belief", "is": "released"})"_json);
  lesson["route"] = R"({
    "segments": [
      {"variant": "no-write", "title": {"zh": "不写", "en": "No write"}, "steps": [1, 2, 4]},
      {"title": {"zh": "写", "en": "Write"}, "action": {"zh": "写入", "en": "Add the write"},
       "steps": [{"step": 2, "predict": 1}, {"text": {"zh": "完", "en": "Done"}, "at_end": true}]}
    ],
    "compare": {
      "left": {"segment": 1, "text": {"zh": "值为 {/resources/db/value}", "en": "Value {/resources/db/value}"}},
      "right": {"segment": 2, "text": {"zh": "值为 {/resources/db/value}", "en": "Value {/resources/db/value}"}}
    }})"_json;
  return lesson;
}

/// The only problem, from reading or else from checking.
std::string route_problem(const nlohmann::json& json) {
  const scenario::Result<Lesson> lesson = lesson_from_json(json, "tiny.json");
  const std::vector<scenario::Problem> problems = lesson ? check_lesson(lesson.value()).problems : lesson.problems();
  std::string all;
  for (const scenario::Problem& problem : problems) all += describe(problem) + "\n";
  INFO(all);
  REQUIRE(problems.size() == 1);
  return all;
}

}  // namespace

TEST_CASE("a route reuses, changes and adds steps, and leaves the lesson's own steps alone") {
  const Lesson lesson = lesson_of(routed());
  CHECK(check_lesson(lesson).passed());
  CHECK(lesson.beats.size() == 5);
  const Segment& fix = lesson.route.segments.at(1);
  CHECK(fix.steps.at(0).text.en == "B waits");
  CHECK(fix.steps.at(0).predict == lesson.beats[0].predict);
  CHECK(step_count(lesson.route) == 5);
  for (size_t number = 0; number < 5; ++number)
    CHECK(step_number(lesson.route, position_of(lesson.route, number)) == number);
  CHECK(position_of(lesson.route, 99).step == 1);
  CHECK(route_questions(lesson) == std::vector<int32_t>{1000, 1003});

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
    const char* value;  // JSON; null removes the member
    const char* place;
    const char* words;
  };
  const Mistake mistake = GENERATE(values<Mistake>({
      {"/segments/0/variant", R"("no-writ")", "/segments/0/variant", "no-write"},
      {"/segments/0/steps/1", "6", "/segments/0/steps/1", "from 1 to 5"},
      {"/segments/0/steps/1", R"({"focus": "/clients/A"})", "/segments/0/steps/1", "needs \"text\""},
      {"/segments/0/steps/1", R"({"step": 2, "focuss": "/clients/A"})", "/segments/0/steps/1/focuss", "focus"},
      {"/segments/0/steps/0", "2", "/segments/0/steps/0", "first step"},
      {"/segments/0/steps/2", "3", "/segments/0/steps/2", "never reached"},
      {"/segments/0/steps", "[1, 2]", "/segments/0/steps/0", "the answer is read at event"},
      {"/segments/1/steps", "[]", "/segments/1", "no steps"},
      {"/segments/1/steps", "[5]", "/segments/1/steps/0", "already differs"},
      {"/segments/1/steps/0/predict", "2", "/segments/1/steps/0/predict", "has no question"},
      {"/segments/1/action", "null", "/segments/1", "action"},
      {"", R"({"segments": [{"title": {"zh": "短", "en": "Short"}, "steps": [1]}]})", "", "at least two steps"},
      {"/compare", "null", "", "compare"},
      {"/compare/left/segment", "3", "/compare/left/segment", "from 1 to 2"},
      {"/compare/left/text/en", R"("{/clients/Z/belief}")", "/compare/left/text", "Z"},
      {"/compare/left/text/en", R"("{/ledger/9/value}")", "/compare/left/text", "has no value"},
      {"/compare/left/until", R"([{"at": "/resources/db/value", "is": 7}])", "/compare/left", "never reaches"},
  }));
  CAPTURE(mistake.pointer, mistake.value);
  nlohmann::json lesson = routed();
  const nlohmann::json::json_pointer at(std::string("/route") + mistake.pointer);
  lesson[at] = nlohmann::json::parse(mistake.value);
  if (lesson[at].is_null()) lesson[at.parent_pointer()].erase(at.back());
  const std::string problem = route_problem(lesson);
  INFO(problem);
  CHECK(problem.find(std::string("#/route") + mistake.place + ":") != std::string::npos);
  CHECK(problem.find(mistake.words) != std::string::npos);
}

TEST_CASE("a step that shows the answer before its verdict is an error, and a warning without a route") {
  nlohmann::json lesson = routed();
  lesson["beats"][2] = tiny()["beats"][2];  // shows the write before A releases the lock
  CHECK(route_problem(lesson).find("#/beats/0/predict: step 3 already shows the answer") != std::string::npos);
  lesson.erase("route");
  const LessonReport report = check_lesson(lesson_of(lesson));
  CHECK(report.passed());
  CHECK(report.warnings.size() == 1);

  const trace::Trace run = play::play_to_end(lesson_of(lesson).scenario);
  Evidence fitted(std::make_shared<const Lesson>(fitted_to_run(lesson_of(lesson), std::nullopt, run)), std::nullopt);
  fitted.read(run, true);
  CHECK(fitted.answer(0).value().at == fitted.beat_at(2));
}

TEST_CASE("a lesson is passed by the questions of its route or by those of its own run") {
  const Lesson lesson = lesson_of(routed());
  const auto completion = [&](const std::map<int32_t, bool>& answers) {
    Progress progress;
    progress.lessons["L99"] = {.finished = 1, .predictions = answers};
    return completion_of(progress, "L99", prediction_steps(lesson), route_questions(lesson));
  };
  CHECK(completion({{0, true}}) == Completion::kPassed);
  CHECK(completion({{1000, true}, {1003, true}}) == Completion::kPassed);
  CHECK(completion({{1000, true}, {1003, false}}) == Completion::kViewed);
}

TEST_CASE("on every route each verdict is shown once, where the stage has the answer, and Back retraces the stops") {
  const std::vector<std::string> files = lesson_files(scenario::data_folder() + "/lessons").value();
  size_t comparisons = 0;
  for (const std::string& file : files) {
    const Lesson lesson = load_lesson(file).value();
    INFO(lesson.id);
    REQUIRE_FALSE(lesson.route.segments.empty());
    comparisons += lesson.route.compare.empty() ? 0 : 1;
    std::vector<int32_t> judged;
    for (size_t segment = 0; segment < lesson.route.segments.size(); ++segment) {
      Session session(segment_lesson(lesson, segment), lesson.route.segments[segment].variant, true);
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
        judged.push_back(route_question_key(step_number(lesson.route, {segment, question})));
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
    CHECK(judged == route_questions(lesson));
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
      Session session(fitted, variant, true);
      do {
        if (session.narrates()) shown.push_back(session.beat());
      } while (session.next(run));
      CHECK(shown == told);
      CHECK(session.at_last());
    }
  }
}

}  // namespace lockstep::course
