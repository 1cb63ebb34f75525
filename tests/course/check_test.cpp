// Checking: what a lesson must hold, each rule seen to fail.
#include "course/authoring/check.h"

#include <functional>
#include <sstream>

#include "course/authoring/report_table.h"
#include "scenario/reading.h"
#include "tiny.h"

using namespace lockstep;
using namespace lockstep::course;
using nlohmann::json;

namespace {

/// "PLACE: MESSAGE" of each problem of the tiny lesson after `change`.
std::vector<std::string> problems_after(const std::function<void(json&)>& change) {
  json lesson = tiny();
  change(lesson);
  std::vector<std::string> lines;
  for (const scenario::Problem& problem : check_lesson(lesson_of(lesson)).problems) {
    lines.push_back(problem.pointer + ": " + problem.message);
  }
  return lines;
}

void patch(json& lesson, const char* pointer, const char* value) {
  lesson[json::json_pointer(pointer)] = json::parse(value);
}

using Lines = std::vector<std::string>;

}  // namespace

TEST_CASE("the tiny lesson passes, and its report says how") {
  const LessonReport report = check_lesson(lesson_of(tiny()));
  CHECK(report.problems.empty());
  REQUIRE(report.claims.size() == 3);
  CHECK(report.claims[0].base.verdict == Verdict::kHolds);
  CHECK(report.claims[0].base.value == scenario::Value{int64_t{7}});
  CHECK(report.claims[0].variants[0].verdict == Verdict::kBroken);
  CHECK(report.claims[1].variants[1].verdict == Verdict::kBroken);
  CHECK(report.claims[2].variants[2].verdict == Verdict::kBroken);
  REQUIRE(report.answers.size() == 1);
  CHECK(report.answers[0].base->value == scenario::Value{int64_t{7}});
  CHECK(report.answers[0].base->event.has_value());
  CHECK(report.answers[0].variants[0]->value == scenario::Value{int64_t{0}});
}

TEST_CASE("a claim that does not hold is reported with what was found") {
  CHECK(problems_after([](json& l) { patch(l, "/claims/0/is", "8"); }).front() ==
        "/claims/0: \"value\" does not hold in the base run: found 7 after event " +
            std::to_string(*check_lesson(lesson_of(tiny())).claims[0].base.at + 1));
}

TEST_CASE("a variant that does not break what it names is reported") {
  CHECK(problems_after([](json& l) { patch(l, "/variants/0/breaks", R"(["value", "quiet"])"); }) ==
        Lines{"/variants/0/breaks: variant \"no-write\" does not break \"quiet\", but lists it in \"breaks\""});
}

TEST_CASE("a variant that breaks what it does not name is reported") {
  const Lines lines = problems_after([](json& l) { patch(l, "/variants/2/breaks", R"(["quiet"])"); });
  REQUIRE(lines.size() == 1);
  CHECK(lines[0].find("/variants/2/breaks: variant \"crash\" breaks \"value\", but does not list it") == 0);
}

TEST_CASE("a claim that no variant breaks is reported") {
  CHECK(problems_after([](json& l) { l["variants"].erase(1); }) ==
        Lines{"/claims/1: no variant breaks \"waits\"; add a variant in which this claim fails"});
}

TEST_CASE("what a lesson builds on is there, and comes before it") {
  CHECK(problems_after([](json& l) { l["builds_on"] = {"L03", "L18"}; }).empty());
  CHECK(problems_after([](json& l) {
          l["builds_on"] = {"L03", "L77", "M01"};
        }) == Lines{"/builds_on/1: there is no lesson L77 in this folder or in the course",
                    "/builds_on/2: M01 does not come before this lesson, L99; expected an earlier lesson"});
}

TEST_CASE("an answer that is no option is reported, for the lesson and for variants") {
  CHECK(problems_after([](json& l) { patch(l, "/steps/0/predict/options/0/value", "9"); }) ==
        Lines{"/steps/0/predict/options: in variant \"alone\" the answer is 7, which is not one of the options",
              "/steps/0/predict/options: the answer is 7, which is not one of the options"});
  CHECK(problems_after([](json& l) { patch(l, "/steps/0/predict/options/1/value", "9"); }).size() == 2);
}

TEST_CASE("a question that is put too late, or whose moment never comes, is reported") {
  const auto until = [](const char* conditions) {
    return problems_after([&](json& l) { patch(l, "/steps/0/predict/answer/until", conditions); });
  };
  CHECK(until(R"([{"at": "/facts/holders", "is": 0}])").front() ==
        "/steps/0/predict/answer: the answer is already known when the question is asked; ask earlier, or use a later "
        "condition");
  CHECK(
      until(R"([{"at": "/facts/holders", "is": 5}])").front() ==
      "/steps/0/predict/answer: the answer is never determined: its condition is not met after the question is asked");
}

TEST_CASE("a beat that is never reached is reported, for variants too") {
  const std::string why = "its condition is not met after the previous step";
  CHECK(problems_after([](json& l) { patch(l, "/steps/1/until/0/is", R"("failed")"); }) ==
        Lines{"/steps/1: this step is never reached: " + why});
  CHECK(problems_after([](json& l) { patch(l, "/variants/2/steps", R"(["not-written"])"); }) ==
        Lines{"/steps/3: this step is never reached in variant \"crash\": " + why});
}

TEST_CASE("a deciding event that did not happen is reported") {
  CHECK(problems_after([](json& l) { patch(l, "/steps/0/predict/events", R"(["write_refused"])"); }) ==
        Lines{"/steps/0/predict/events: no event of these kinds occurs before the answer is determined"});
}

TEST_CASE("a sweep holds a number over a table of inputs") {
  const auto sweep = [](const char* second) {
    return problems_after([&](json& l) {
      l["sweeps"] = json::parse(
          R"([{"id": "values", "text": {"zh": "写几得几", "en": "What is written is read"},
        "at": "/resources/db/value", "cases": [
          {"title": {"zh": "1", "en": "1"}, "is": 1,
           "patch": [{"op": "replace", "path": "/clients/0/job/writes", "value": [1]}]},
          {"title": {"zh": "2", "en": "2"}, "is": 2,
           "patch": [{"op": "replace", "path": "/clients/0/job/writes", "value": [2]}]}]}])");
      patch(l, "/sweeps/0/cases/1/is", second);
    });
  };
  CHECK(sweep("2").empty());
  CHECK(sweep("3") == Lines{"/sweeps/0/cases/1/is: expected 3; found 2"});
}

TEST_CASE("the table has a column for each variant, aligned in both languages") {
  CourseReport report;
  report.lessons.push_back(check_lesson(lesson_of(tiny())));
  CHECK(report.passed());
  std::ostringstream en;
  write_report(report, trace::Language::kEn, en);
  CHECK(en.str() ==
        "L99 Tiny     base   no-write  alone  crash  result\n"
        "claim value  holds  fails     holds  fails  ok\n"
        "claim waits  holds  holds     fails  holds  ok\n"
        "claim quiet  holds  holds     holds  fails  ok\n"
        "answer 1     7      0         7      0      ok\n\n"
        "1 lesson, 0 failed\n");
  std::ostringstream zh;
  write_report(report, trace::Language::kZh, zh);
  CHECK(zh.str().find("断言 value  成立      不成立    成立    不成立  通过\n") != std::string::npos);
  CHECK(columns_of("断言 a−b") == 8);

  json broken = tiny();
  broken["claims"][0]["is"] = 8;
  report.lessons.push_back(check_lesson(lesson_of(broken)));
  CHECK_FALSE(report.passed());
}

TEST_CASE("a file that is no lesson does not hide the others") {
  const CourseReport report = check_all({"no/such.json", scenario::data_folder() + "/lessons/L03-five-steps.json"});
  CHECK_FALSE(report.passed());
  CHECK(report.unreadable.size() == 1);
  CHECK(report.lessons.size() == 1);
}
