// Lessons in formats 1 and 2 are converted when they are read.
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "course/assessment/scored_question.h"
#include "course/authoring/check.h"
#include "course/lesson/places.h"
#include "course/tiny.h"
#include "migration/lesson.h"
#include "recipes/fields.h"
#include "scenario/reading.h"

namespace lockstep::course {
namespace {

/// The scenario, claims and steps of tiny_with_segments().
nlohmann::json tiny_in_format_1() {
  nlohmann::json lesson = tiny_with_segments();
  for (size_t index = 0; index < tiny().at("steps").size(); ++index) {
    lesson["beats"].push_back(lesson["steps"][index]);
    lesson["beats"].back().erase("id");
  }
  lesson["beats"][3]["only_in"] = {"no-write"};
  for (const char* key : {"lockstep_lesson", "steps", "base_steps", "segments", "compare"}) lesson.erase(key);
  for (const char* key : {"steps", "inherits_steps"}) lesson["variants"][0].erase(key);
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

/// A lesson of version 0.5.0, which has format 2.
nlohmann::json released_lesson(const std::string& name) {
  const std::string file = scenario::data_folder() + "/assets/migration/course-0.5.0/" + name + ".json";
  return nlohmann::json::parse(scenario::read_file(file).value());
}

bool shows_czxids(const script::Direction& picture) { return picture.show.back() == script::kCzxidsPointer; }

/// A lesson in format 2 whose first step has this text and this turn.
nlohmann::json directed_in_format_2(const std::string& text, const std::string& turn = "") {
  nlohmann::json lesson = R"({
    "lockstep_lesson": 2, "id": "M01", "title": {"en": "Title"}, "summary": {"en": "Summary"},
    "scenario": {"clients": [{"id": "A"}]},
    "steps": [{"id": "start", "show": ["/clients"]}, {"id": "end", "text": {"en": "End"}, "show": ["/clients"]}],
    "segments": [{"steps": ["start", "end"]}]})"_json;
  lesson["steps"][0]["text"]["en"] = text;
  if (!turn.empty()) lesson["steps"][0]["turn"] = nlohmann::json::parse(turn);
  return lesson;
}

script::Direction first_picture(const nlohmann::json& value) {
  return lesson_of(value).route.segments.front().steps.front().direction.value_or(script::Direction());
}

std::string joined_ids(const Lesson& lesson, const std::vector<StepPlace>& places) {
  std::string ids;
  for (const StepPlace& place : places) ids += (ids.empty() ? "" : " ") + step_at(lesson, place).id;
  return ids;
}

}  // namespace

TEST_CASE("conversion: each run keeps its steps, and the route its questions") {
  const Lesson lesson = lesson_of(tiny_in_format_1());
  CHECK(check_lesson(lesson).passed());
  CHECK(joined_ids(lesson, run_steps(lesson, std::nullopt)) == "beat.1 beat.2 beat.3 beat.5");
  CHECK(joined_ids(lesson, run_steps(lesson, 0)) == "beat.1 beat.2 beat.3 beat.4 beat.5");
  CHECK(joined_ids(lesson, run_steps(lesson, 1)) == "beat.1 beat.2 beat.3 beat.5");
  CHECK(joined_ids(lesson, script_steps(lesson)) == "route.1 route.2 route.3 route.4 route.5");
  const auto questions = assessment::lesson_questions(lesson);
  REQUIRE(questions.size() == 2);
  CHECK(questions[0].id == "route.1");
  CHECK(questions[1].id == "route.4");
  CHECK(assessment::digest_of(questions) ==
        assessment::digest_of(assessment::lesson_questions(lesson_of(tiny_with_segments()))));
}

TEST_CASE("conversion: the first beat can be limited to a variant") {
  nlohmann::json value = tiny_in_format_1();
  value.erase("route");
  const auto variant_beat = R"({"text": {"zh": "新", "en": "New"}, "only_in": ["no-write"]})"_json;
  value["beats"].insert(value["beats"].begin(), variant_beat);
  const Lesson lesson = lesson_of(value);
  CHECK(check_lesson(lesson).passed());
  CHECK(joined_ids(lesson, run_steps(lesson, std::nullopt)) == "beat.2 beat.3 beat.4 beat.6");
  CHECK(joined_ids(lesson, run_steps(lesson, 0)) == "beat.1 beat.2 beat.3 beat.4 beat.5 beat.6");

  for (nlohmann::json& beat : value["beats"]) beat["only_in"] = {"no-write"};
  const Lesson without_base_steps = lesson_of(value);
  CHECK(joined_ids(without_base_steps, run_steps(without_base_steps, std::nullopt)) == "beat.1");
}

TEST_CASE("conversion: braces in a step's text are not a number of the run") {
  const std::string text = "{/locks/a=1}, {/resources/db/value=7} and {/locks/b}";
  nlohmann::json value = tiny_in_format_1();
  value["beats"][0]["text"] = value["beats"][0]["predict"]["ask"] = {{"zh", text}, {"en", text}};
  const Lesson lesson = lesson_of(value);
  CHECK(lesson.beats[0].text.en == text);
  CHECK(lesson.beats[0].predict.value_or(Prediction()).ask.en == text);
}

TEST_CASE("conversion: a saved place follows its step's text when a beat is inserted") {
  nlohmann::json value = tiny_in_format_1();
  value.erase("route");
  const StepMark mark = mark_of(lesson_of(value), {.step = 1});
  CHECK(mark.id == std::to_string(hash_of(std::string("B waitsB 在等"))));
  value["beats"].insert(value["beats"].begin(), R"({"text": {"zh": "新", "en": "New"}})"_json);
  CHECK(place_of(lesson_of(value), mark).step == 2);
}

TEST_CASE("conversion: a beat's actions happen once, although the route repeats the beat") {
  nlohmann::json value = tiny_in_format_1();
  value["beats"][1]["do"] = {"pause B"};
  const Lesson lesson = lesson_of(value);
  REQUIRE(lesson.scenario.steps.size() == 2);
  CHECK(name_of(lesson.scenario.steps[1].actions.at(0)) == "pause B");
}

TEST_CASE("conversion: a mistake gets one error, at its place in the user's file") {
  struct Mistake {
    const char* pointer;
    const char* value;
    const char* place;
    const char* words;
  };
  const Mistake mistake = GENERATE(values<Mistake>({
      {"/beats/1/untill", "[]", "/beats/1/untill", "until"},
      {"/beats/1/focus", R"("/client/B")", "/beats/1/focus", "client"},
      {"/beats/0/predict/options/1/value", "7", "/beats/0/predict/options/1/value", "value"},
      {"/beats/2/until/0/is", "8", "/beats/2", "never reached"},
      {"/beats/3/only_in/0", R"("no-wrote")", "/beats/3/only_in/0", "no-write"},
      {"/beats/3/do", R"(["pause A"])", "/beats/3/do", "variants"},
      {"/route/segments/0/variant", R"("no-writ")", "/route/segments/0/variant", "no-write"},
      {"/route/segments/0/steps/1", "6", "/route/segments/0/steps/1", "from 1 to 5"},
      {"/route/segments/0/steps/1", R"({"focus": "/clients/A"})", "/route/segments/0/steps/1", "needs \"text\""},
      {"/route/segments/0/steps/2", "3", "/route/segments/0/steps/2", "never reached"},
      {"/route/segments/1/steps", "[]", "/route/segments/1", "no steps"},
      {"/route/segments/1/steps/0/focus", R"("/client/B")", "/route/segments/1/steps/0/focus", "client"},
      {"/route/segments/1/steps/0/predict", "2", "/route/segments/1/steps/0/predict", "has no question"},
      {"/route/compare/left/segment", "3", "/route/compare/left/segment", "from 1 to 2"},
      {"/route/compare/left/text/en", R"("{/clients/Z/belief}")", "/route/compare/left/text", "Z"},
      {"/route/compare/left/text/en", R"("{/ledger/9/value}")", "/route/compare/left/text", "has no value"},
      {"/lockstep_lesson", "4", "/lockstep_lesson", "4"},
  }));
  CAPTURE(mistake.pointer, mistake.value);
  nlohmann::json value = tiny_in_format_1();
  value[nlohmann::json::json_pointer(mistake.pointer)] = nlohmann::json::parse(mistake.value);
  const scenario::Problem problem = only_problem_of(value);
  CHECK(problem.pointer == mistake.place);
  CHECK_THAT(problem.message, Catch::Contains(mistake.words));
}

TEST_CASE("conversion: a code review's route is numbered after its generated steps") {
  const Lesson review = load_lesson(scenario::data_folder() + "/tests/compat/saved-aa98f138/review.json").value();
  CHECK(joined_ids(review, script_steps(review)) ==
        "review_line review_fix review_result route.4 route.5 route.6 route.7 route.8");
}

TEST_CASE("conversion: a segment of format 2 that speaks of czxids shows them in all its pictures") {
  const Lesson lesson = lesson_of(released_lesson("L21-token-sources"));
  size_t outcomes = 0;
  for (const Segment& segment : lesson.route.segments) {
    const bool speaks_of_them = segment.variant == index_of(lesson.variants, "czxid");
    for (const Beat& step : segment.steps) {
      CAPTURE(step.id);
      const script::Direction picture = step.direction.value_or(script::Direction());
      CHECK(shows_czxids(picture) == speaks_of_them);
      for (const script::Choice& choice : picture.turn.value_or(script::Turn()).choices) {
        for (const script::ChoiceOutcome& outcome : choice.outcomes) {
          CHECK(shows_czxids(*outcome.picture) == speaks_of_them);
          if (speaks_of_them) ++outcomes;
        }
      }
    }
  }
  CHECK(outcomes > 0);
}

TEST_CASE("conversion: the pointer of a stated number does not speak of czxids") {
  nlohmann::json value = directed_in_format_2("The number is {/znodes/~1locks/stat/czxid=2}.");
  CHECK_FALSE(shows_czxids(first_picture(value)));
  value["literal_braces"] = true;
  CHECK(shows_czxids(first_picture(value)));
}

TEST_CASE("conversion: a full list of pointers has room for the czxids") {
  nlohmann::json value = directed_in_format_2("The czxid");
  value["steps"][0]["show"] = std::vector<std::string>(40, "/clients");
  CHECK(shows_czxids(first_picture(value)));
}

TEST_CASE("conversion: an act of format 2 seeks a fix if its own option is one, or else any option") {
  const auto option = [](const std::string& keys, const std::string& result) {
    return R"({"label": {"en": "Option"}, )" + keys + R"("outcomes": [{"label": {"en": "L"}, "text": {"en": "T"}, )" +
           result + "}]}";
  };
  const auto seeks_fix = [](const std::string& one, const std::string& other, const std::string& keys = "") {
    const std::string turn = R"({"prompt": {"en": "choose."}, )" + keys + R"("act": [)" + one + "," + other + "]}";
    return first_picture(directed_in_format_2("Start", turn)).turn.value_or(script::Turn()).seeks_fix;
  };
  const std::string own;
  const std::string patched = R"("patch": [], )";
  const std::string safe = R"("benefit": {"en": "safe"})";
  const std::string harmful = R"("harms": true)";
  CHECK(seeks_fix(option(own, safe), option(patched, harmful)));
  CHECK(seeks_fix(option(patched, safe), option(patched, harmful)));
  CHECK_FALSE(seeks_fix(option(patched, safe), option(own, harmful)));
  CHECK_FALSE(seeks_fix(option(patched, safe + ", " + harmful), option(patched, harmful)));
  CHECK_FALSE(seeks_fix(option(own, safe), option(patched, harmful), R"("seeks_harm": true, )"));
}

TEST_CASE("conversion: only formats 1 and 2 can hide parts that no picture has") {
  nlohmann::json value = GENERATE(tiny_in_format_1(), tiny());
  value["stage_hide"] = {"session_ids", "tokens", "code_lines"};
  value[value.contains("beats") ? "beats" : "steps"][1]["stage_hide"] = {"sync"};
  const Lesson lesson = lesson_of(value);
  CHECK(lesson.beats[0].stage_hide == std::vector<std::string>{"tokens"});
  CHECK(lesson.beats[1].stage_hide.empty());

  REQUIRE(migration::convert_lesson(value, "tiny.json").ok());
  value["stage_hide"] = {"sync"};
  CHECK_FALSE(lesson_from_json(value, "tiny.json").ok());
}

TEST_CASE("conversion: a malformed lesson of format 2 is reported, and not converted") {
  nlohmann::json value = directed_in_format_2("The czxid");
  value["steps"][1]["show"] = 7;
  CHECK(only_problem_of(value).pointer == "/steps/1/show");
}

TEST_CASE("conversion: a converted lesson is not converted again") {
  nlohmann::json value = tiny_in_format_1();
  REQUIRE(migration::convert_lesson(value, "tiny.json").ok());
  const nlohmann::json once = value;
  CHECK(migration::convert_lesson(value, "tiny.json").value().empty());
  CHECK(value == once);
}

}  // namespace lockstep::course
