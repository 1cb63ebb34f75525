// Converts a learner's progress, resume file and settings.
#include <nlohmann/json.hpp>
#include <optional>
#include <string>

#include "migration/cards.h"
#include "migration/progress.h"
#include "migration/resume.h"
#include "support/catch.h"

namespace lockstep::migration {
namespace {

using nlohmann::json;

json progress_in_format_1(const char* members) {
  json progress = {{"lockstep_progress", 1}, {"lessons", json::object()}, {"cards", json::object()}};
  progress.update(json::parse(members));
  return progress;
}

json converted_progress(const char* members, const std::optional<LessonLayout>& own = {}) {
  return current_progress(progress_in_format_1(members), "p.json", [&](const std::string&) { return own; }).value();
}

}  // namespace

TEST_CASE("positions of 0.2.0 become ids, and the place gets the order of 0.5.0") {
  const json progress = converted_progress(R"({"lessons": {"L01": {"parts": 0, "turn": 1, "route_steps": 4,
      "predictions": {"1001": false, "1": true, "1008": false},
      "place": {"version": 3, "on_route": true, "variant": "", "step": 3}}}})");
  json expected = json::parse(R"({"turn": 1, "studied": ["lost-update", "start", "two-orders", "with-lock"],
      "answers": {"two-orders": true, "session-timer": false},
      "place": {"version": 3, "on_route": true, "variant": "", "id": "with-lock", "step": 4}})");
  expected["place"]["order"] = layout_in_0_5("L01")->script;
  CHECK(progress.at("lessons").at("L01") == expected);
  CHECK(progress.at("lockstep_progress") == kProgressFormat);
}

TEST_CASE("a place that has an id keeps it, whatever its position says") {
  const json progress = converted_progress(R"({"lessons": {"L01": {"parts": 0, "turn": 1,
      "place": {"version": 3, "on_route": true, "variant": "", "step": 2, "id": "order-timing"}}}})");
  CHECK(progress.at("/lessons/L01/place/id"_json_pointer) == "order-timing");
  CHECK(progress.at("/lessons/L01/place/step"_json_pointer) == 3);
}

TEST_CASE("a user's lesson that was passed in its base run stays passed") {
  const char* saved = R"({"lessons": {"M01": {"parts": 2, "turn": 1, "finished": "2026-01-05",
      "predictions": {"1": true}}}})";
  LessonLayout own = {.script = {"route.1", "route.2"}, .runs = {{"", {"beat.1", "beat.2"}}}};
  own.steps["beat.2"].question = "beat.2";
  own.steps["route.2"].question = "route.2";
  CHECK(converted_progress(saved, own).at("lessons").at("M01") == json::parse(R"({"turn": 1, "finished": "2026-01-05",
      "studied": ["beat.1", "beat.2"], "answers": {"beat.2": true}, "passed": true})"));
  own.steps["beat.1"].question = "beat.1";
  CHECK_FALSE(converted_progress(saved, own).at("lessons").at("M01").contains("passed"));
}

TEST_CASE("a merged card's answers count for the card that remains") {
  const json progress = converted_progress(R"({
      "cards": {"Q11": {"2026-01-02": "all", "2026-01-03": "little"},
                "Q12": {"2026-01-01": "all", "2026-01-02": "some", "2026-01-03": "all"}},
      "mock_interviews": [{"questions": [{"card": "Q33"}], "design": {"card": "Q47"}}]})");
  CHECK(progress.at("cards") ==
        json::parse(R"({"Q11": {"2026-01-01": "all", "2026-01-02": "some", "2026-01-03": "little"}})"));
  CHECK(progress.at("mock_interviews") ==
        json::parse(R"([{"questions": [{"card": "Q31"}], "design": {"card": "Q52"}}])"));

  json parts = json::parse(R"({"page/interview": {"practice": {"cards": ["Q01", "Q38"]}}, "screen": {"view": 7}})");
  convert_resume_parts(parts);
  CHECK(parts.at("page/interview").at("practice").at("cards") == json::array({"Q01", "Q78"}));
  CHECK(current_cards(json::parse(R"({"cards": [{"id": "Q11", "merged": []}]})")) ==
        json::parse(R"({"cards": [{"id": "Q11"}]})"));
}

TEST_CASE("damaged progress in format 1 is refused with the place of the damage") {
  const json progress = progress_in_format_1(R"({"lessons": {"L01": {"parts": "many", "turn": 1}}})");
  const auto converted = current_progress(progress, "p.json", {});
  REQUIRE_FALSE(converted.ok());
  CHECK(converted.problems().front().pointer == "/lessons/L01/parts");
}

TEST_CASE("a saved screen names its answers, outcome and slider values instead of their positions") {
  const LessonLayout& lesson = *layout_in_0_5("L01");
  const auto mark = [](const char* id) {
    return json{{"id", id}, {"number", 0}, {"in_script", true}, {"variant", ""}};
  };
  json place = {{"step", mark("order-timing")}, {"sliders", json::parse("[[0], [2]]")}};
  place["questions"].push_back({{"step", mark("two-orders")}, {"option", 1}});
  convert_lesson_place(place, lesson);
  CHECK(place.at("sliders") == json::parse(R"([{"b-start": 300}, {"b-start": 700}])"));
  CHECK(place.at("questions").at(0).at("answer") == json{{"question", "two-orders"}, {"value", 90}});
  CHECK(place.at("step").at("number") == 3);
  const json once = place;
  convert_lesson_place(place, lesson);
  CHECK(place == once);

  place = {{"step", mark("second-orders")}, {"outcome", 1}};
  convert_lesson_place(place, lesson);
  CHECK(place.at("outcome") == "hang-a");

  json open = {{"session-expired", 2}};
  convert_open_answers(open, lesson);
  CHECK(open.at("session-expired") == json{{"question", "session-timer"}, {"value", 20}});
}

TEST_CASE("the step in old settings becomes a saved screen") {
  const json settings = {{"file", "/course/L01-six-properties.json"}, {"variant", ""}, {"part", 4}};
  const auto step_id = "/place/step/id"_json_pointer;
  CHECK(screen_in_settings(settings, [](const std::string&) { return true; }).at(step_id) == "b-acquires");
  CHECK(screen_in_settings(settings, [](const std::string&) { return false; }).at(step_id) == "beat.5");
  CHECK(screen_in_settings({{"file", "lesson.json"}}, {}).is_null());
}

}  // namespace lockstep::migration
