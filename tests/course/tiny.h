// The smallest lesson that passes, as JSON, for tests to break in one place.
#pragma once

#include <nlohmann/json.hpp>

#include "course/authoring/check.h"
#include "course/lesson/reading.h"
#include "support/catch.h"

namespace lockstep::course {

inline nlohmann::json tiny() {
  return nlohmann::json::parse(R"({
    "lockstep_lesson": 2, "id": "L99", "title": {"zh": "小课", "en": "Tiny"}, "group": "basics", "minutes": 1,
    "objectives": [{"zh": "懂", "en": "Know"}],
    "scenario": {
      "clients": [
        {"id": "A", "job": {"work_ms": 400, "writes": [7]}},
        {"id": "B", "start_ms": 50, "job": {"work_ms": 100}}
      ]
    },
    "base_steps": ["start", "waits", "written", "end"],
    "steps": [
      {"id": "start", "text": {"zh": "开始", "en": "Start"},
       "predict": {
         "ask": {"zh": "最后的值？", "en": "The value in the end?"},
         "options": [{"zh": "七", "en": "Seven", "value": 7}, {"zh": "零", "en": "Zero", "value": 0}],
         "answer": {"at": "/resources/db/value"}, "events": ["write_accepted"],
         "why": {"zh": "写了才有", "en": "It is what was written"}}},
      {"id": "waits", "text": {"zh": "B 在等", "en": "B waits"}, "focus": "/clients/B",
       "until": [{"at": "/clients/B/belief", "is": "waiting"}]},
      {"id": "written", "text": {"zh": "写了", "en": "Written"}, "until": [{"at": "/resources/db/value", "is": 7}]},
      {"id": "not-written", "text": {"zh": "没写", "en": "Not written"},
       "until": [{"at": "/clients/A/belief", "is": "released"}]},
      {"id": "end", "text": {"zh": "结束", "en": "End"}, "at_end": true}
    ],
    "claims": [
      {"id": "value", "text": {"zh": "值是七", "en": "The value is seven"},
       "when": "end", "at": "/resources/db/value", "is": 7},
      {"id": "waits", "text": {"zh": "有人等", "en": "Somebody waits"},
       "when": "sometimes", "at": "/facts/waiters", "min": 1},
      {"id": "quiet", "text": {"zh": "没有过期", "en": "No session expires"},
       "when": "always", "at": "/facts/sessions_expired", "max": 0}
    ],
    "variants": [
      {"id": "no-write", "title": {"zh": "不写", "en": "No write"}, "steps": ["not-written"], "inherits_steps": true,
       "patch": [{"op": "replace", "path": "/clients/0/job/writes", "value": []}], "breaks": ["value"]},
      {"id": "alone", "title": {"zh": "独自", "en": "Alone"},
       "patch": [{"op": "remove", "path": "/clients/1"}], "breaks": ["waits"]},
      {"id": "crash", "title": {"zh": "崩溃", "en": "Crash"},
       "patch": [{"op": "add", "path": "/steps", "value": [
         {"when": [{"at": "/clients/B/belief", "is": "waiting"}], "do": ["crash A"]}]}],
       "breaks": ["value", "quiet"]}
    ],
    "summary": {"zh": "就这样", "en": "That is all"}
  })");
}

/// A writes nothing in the first run and 7 in the second. The value is asked for when A has released the lock.
inline nlohmann::json tiny_with_segments() {
  nlohmann::json lesson = tiny();
  const auto released = R"({"at": "/clients/A/belief", "is": "released"})"_json;
  nlohmann::json& steps = lesson["steps"];
  steps[0]["predict"]["answer"]["until"].push_back(released);
  steps[2]["until"].push_back(released);
  nlohmann::json again = steps[1];
  again["id"] = "again";
  again["repeat_question"] = "start";
  steps.push_back(again);
  steps.push_back(R"({"id": "done", "text": {"zh": "完", "en": "Done"}, "at_end": true})"_json);
  lesson.update(R"({
    "segments": [{"variant": "no-write", "steps": ["start", "waits", "not-written"]}, {"steps": ["again", "done"]}],
    "compare": {
      "left": {"text": {"zh": "值为 {/resources/db/value}", "en": "Value {/resources/db/value}"}},
      "right": {"text": {"zh": "值为 {/resources/db/value}", "en": "Value {/resources/db/value}"}}
    }})"_json);
  return lesson;
}

/// From reading or else from checking. Fails the test unless there is exactly one.
inline scenario::Problem only_problem_of(const nlohmann::json& json) {
  const scenario::Result<Lesson> lesson = lesson_from_json(json, "tiny.json");
  const std::vector<scenario::Problem> problems = lesson ? check_lesson(lesson.value()).problems : lesson.problems();
  for (const scenario::Problem& problem : problems) UNSCOPED_INFO(describe(problem));
  REQUIRE(problems.size() == 1);
  return problems.front();
}

inline Lesson lesson_of(const nlohmann::json& json) {
  scenario::Result<Lesson> lesson = lesson_from_json(json, "tiny.json");
  if (!lesson) {
    for (const scenario::Problem& problem : lesson.problems()) UNSCOPED_INFO(describe(problem));
  }
  REQUIRE(lesson.ok());
  return std::move(lesson.value());
}

}  // namespace lockstep::course
