// Lessons: reading them, checking them, and the stops that they compile to.
#include "course/lesson/script.h"
#include "course/authoring/draft.h"
#include "course/lesson/reading.h"

#include <memory>
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "course/authoring/check.h"
#include "course/lesson/session.h"
#include "course/tiny.h"
#include "scenario/reading.h"

namespace lockstep::course {
namespace {

/// The first JSON block after this heading of the manual, as an object.
nlohmann::json manual_example(const std::string& heading) {
  const std::string page = scenario::read_file(scenario::data_folder() + "/docs/writing-lessons.md").value();
  const std::string fence = "```json\n";
  const size_t begin = page.find(fence, page.find(heading)) + fence.size();
  const std::string block = page.substr(begin, page.find("```", begin) - begin);
  return nlohmann::json::parse(block.starts_with('{') ? block : "{" + block + "}");
}

nlohmann::json manual_lesson_with_segments() {
  nlohmann::json lesson = manual_example("# Writing lessons");
  lesson.update(manual_example("## Variants, claims"));
  lesson.update(manual_example("## Segments"));
  lesson["steps"].push_back({{"id", "again"}, {"text", {{"en", "Again."}}}, {"until", lesson["steps"][1]["until"]}});
  return lesson;
}

std::string problems_in_script(const nlohmann::json& value) {
  const scenario::Result<Lesson> lesson = lesson_from_json(value, "own.json");
  const LessonReport report = lesson ? check_lesson(lesson.value()) : LessonReport{.problems = lesson.problems()};
  std::string text;
  for (const auto* list : {&report.problems, &report.warnings}) {
    for (const scenario::Problem& problem : *list) text += describe(problem) + "\n";
  }
  return text;
}

std::vector<std::string> ids_at(const Lesson& lesson, const std::vector<StepPlace>& places) {
  std::vector<std::string> ids;
  ids.reserve(places.size());
  for (const StepPlace& place : places) ids.push_back(step_at(lesson, place).id);
  return ids;
}

}  // namespace

TEST_CASE("the manual's lesson passes, alone and with each of its additions") {
  nlohmann::json lesson = manual_example("# Writing lessons");
  CHECK(problems_in_script(lesson).empty());
  lesson.update(manual_example("## Variants, claims"));
  CHECK(problems_in_script(lesson).empty());
  CHECK(problems_in_script(manual_lesson_with_segments()).empty());
}

TEST_CASE("a message names a step by its id") {
  nlohmann::json value = manual_example("# Writing lessons");
  value["steps"][1]["predict"]["answer"].erase("until");
  CHECK_THAT(problems_in_script(value), Catch::Contains(R"(step "takeover" already shows the answer)"));
}

TEST_CASE("a draft of a user's own lesson names no prerequisite that cannot be found") {
  const Lesson source = lesson_of(manual_example("# Writing lessons"));
  DraftHead head;
  head.builds_on = {"L03", source.id, "M99"};
  const auto draft = draft_of(play::play_to_end(source.scenario), head);
  REQUIRE(draft.ok());
  CHECK(draft.value().at("builds_on") == nlohmann::json::array({"L03"}));
  CHECK(draft.value().at("lockstep_lesson") == 3);
}

TEST_CASE("a script has each segment's steps, the verdicts and the comparison") {
  const Script script = compile_script(std::make_shared<const Lesson>(lesson_of(manual_lesson_with_segments())));
  REQUIRE(script.runs.size() == 2);
  CHECK(script.runs[0].title.en == "A 20-second session timeout");
  CHECK(script.runs[1].action.en == "Shorten the timeout");
  REQUIRE(script.stops.size() == 4);
  CHECK(script.stops[2].verdict == 1);
  CHECK(script.steps[1].right == 0);
  CHECK(script.steps[3].beat.id == "again");
  REQUIRE(script.comparison.size() == 2);
  CHECK(script.comparison[1].outcome.en == "1 session expired much sooner");
  CHECK_FALSE(script.problem);
}

TEST_CASE("a run that is selected by hand shows the script's steps, or those that it lists") {
  using Ids = std::vector<std::string>;
  nlohmann::json value = manual_lesson_with_segments();
  value["variants"].push_back(value["variants"][0]);
  value["variants"][1]["id"] = "other";
  Lesson lesson = lesson_of(value);
  CHECK(ids_at(lesson, run_steps(lesson, {})) == Ids{"again"});
  CHECK(ids_at(lesson, run_steps(lesson, 0)) == Ids{"start", "crash", "takeover"});
  CHECK(ids_at(lesson, run_steps(lesson, 1)) == Ids{"again"});

  Session session(std::make_shared<const Lesson>(lesson), {});
  play::Run run(session.scenario());
  session.go_to(0, run);
  CHECK(session.shown().id == "again");
  CHECK(session.at_first());
  CHECK(run.position() == session.beat_at(3));

  value["steps"].push_back({{"id", "extra"}, {"text", {{"en", "The end."}}}, {"at_end", true}});
  value["variants"][1]["steps"] = {"start", "extra"};
  value["base_steps"] = {"start", "takeover"};
  lesson = lesson_of(value);
  CHECK(ids_at(lesson, run_steps(lesson, {})) == Ids{"start", "takeover"});
  CHECK(ids_at(lesson, run_steps(lesson, 1)) == Ids{"start", "extra"});
  CHECK(ids_at(lesson, script_steps(lesson)) == Ids{"start", "crash", "takeover", "again"});
}

TEST_CASE("a repeated question has the same words, and its own id and answer") {
  nlohmann::json value = manual_lesson_with_segments();
  value["steps"][3]["repeat_question"] = "crash";
  value["steps"].push_back({{"id", "end"}, {"text", {{"en", "The end."}}}, {"until", value["steps"][2]["until"]}});
  value["segments"][1]["steps"].push_back("end");
  CHECK(problems_in_script(value).empty());
  const Script script = compile_script(std::make_shared<const Lesson>(lesson_of(value)));
  const Prediction first = script.steps.at(1).beat.predict.value_or(Prediction{});
  const Prediction repeated = script.steps.at(3).beat.predict.value_or(Prediction{});
  CHECK(repeated.ask == first.ask);
  CHECK(first.id == "crash");
  CHECK(repeated.id == "again");
  CHECK(script.steps.at(3).right == 0);
  CHECK(script.steps.at(3).answer != script.steps.at(1).answer);
}

TEST_CASE("a learner who steps through a lesson visits exactly the stops of its script") {
  const auto files = lesson_files(scenario::data_folder() + "/lessons");
  for (const std::string& file : files.value()) {
    const auto lesson = std::make_shared<const Lesson>(load_lesson(file).value());
    const Script script = compile_script(lesson);
    std::vector<std::string> compiled;
    std::vector<std::string> visited;
    const auto describe_stop = [](const std::string& id, int64_t at, bool narrates, bool judges) {
      return id + " at " + std::to_string(at) + (narrates ? " text" : "") + (judges ? " verdict" : "");
    };
    compiled.reserve(script.stops.size());
    for (const ScriptStop& stop : script.stops)
      compiled.push_back(
          describe_stop(script.steps[stop.step].beat.id, stop.at, stop.narrates, stop.verdict.has_value()));
    for (size_t segment = 0; segment < script.runs.size(); ++segment) {
      const std::optional<size_t> variant = script.runs[segment].variant;
      Session session(steps_shown(lesson, segment, variant), variant);
      play::Run run(session.scenario());
      session.go_to(0, run);
      for (bool more = true; more; more = session.next(run))
        visited.push_back(
            describe_stop(session.shown().id, run.position(), session.narrates(), session.verdict().has_value()));
    }
    INFO(file);
    CHECK(visited == compiled);
  }
}

TEST_CASE("each mistake in a script gets one message that names its place") {
  struct Mistake {
    const char* pointer;
    const char* value;
    const char* message;
  };
  const std::vector<Mistake> mistakes = {
      {"/lockstep_lesson", "4", "#/lockstep_lesson: the file was written by a newer Lockstep"},
      {"/steps/3/id", R"("Again!")", "#/steps/3/id: "},
      {"/segments/0/steps/1", R"("crush")", R"(#/segments/0/steps/1: there is no step "crush")"},
      {"/segments/0/steps", R"(["start", "takeover", "crash"])", R"(#/segments/0/steps/2: "crash" is listed after)"},
      {"/segments/0/steps", R"(["start", "crash"])", R"(#/steps/2: no segment or variant shows "takeover")"},
      {"/segments/1/steps", R"(["crash", "again"])", R"(#/segments/1/steps: an earlier segment already shows "crash")"},
      {"/segments/0/variant", R"("long")", R"(#/segments/0/variant: there is no variant "long")"},
      {"/compare/left/segment", R"("first")", R"(#/compare/left/segment: there is no segment "first")"},
      {"/steps/3/repeat_question", R"("start")", R"(#/steps/3/repeat_question: there is no question "start")"},
      {"/steps/1/repeat_question", R"("crash")", "#/steps/1/repeat_question: a step asks at most one question"},
      {"/steps/0/at_end", "true", "#/steps/0: the first step is always at the start"},
      {"/steps/1/focus", R"("/clients/Z")", "#/steps/1/focus: "},
      {"/steps/3/until", R"([{"at": "/facts/grants", "is": 9}])", "#/steps/3: this step is never reached"},
      {"/steps/2/until", R"([{"at": "/facts/grants", "is": 9}])", "#/steps/2: this step is never reached"},
  };
  for (const Mistake& mistake : mistakes) {
    nlohmann::json value = manual_lesson_with_segments();
    value[nlohmann::json::json_pointer(mistake.pointer)] = nlohmann::json::parse(mistake.value);
    const std::string text = problems_in_script(value);
    INFO(mistake.pointer << ": " << text);
    CHECK(text.contains(mistake.message));
    CHECK(std::count(text.begin(), text.end(), '\n') == 1);
  }
  nlohmann::json value = manual_example("# Writing lessons");
  value["steps"][2]["id"] = "crash";
  CHECK(problems_in_script(value).contains(R"(#/steps/2/id: the id "crash" is already in use)"));
}

}  // namespace lockstep::course
