// Progress of every format keeps its marks and places when a lesson is edited.
#include <algorithm>
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "course/catalog/ids.h"
#include "course/lesson/places.h"
#include "course/lesson/reading.h"
#include "course/lesson/saved_answer.h"
#include "course/study/lesson_marks.h"
#include "course/study/progress_file.h"
#include "course/study/progress_import.h"
#include "scenario/reading.h"
#include "support/catch.h"

namespace lockstep::course {
namespace {

/// A step for each letter of `ids`. A capital letter asks a question.
Lesson lesson_with_steps(const std::string& ids) {
  Lesson lesson = load_lesson(built_in_file("L18")).value();
  lesson.route = {};
  lesson.beats.clear();
  for (const char letter : ids) {
    Beat& step = lesson.beats.emplace_back();
    step.id = std::string(1, letter);
    if (letter < 'a') step.predict.emplace().id = step.id;
  }
  return lesson;
}

LessonProgress saved_and_read(const LessonProgress& lesson) {
  Progress progress;
  progress.lessons["L18"] = lesson;
  return progress_from_json(progress_to_json(progress), "progress.json").value().lessons.at("L18");
}

Completion completion_in(const std::string& steps, const LessonProgress& progress) {
  return mark_in(progress, keys_of_lesson(lesson_with_steps(steps))).completion;
}

}  // namespace

TEST_CASE("progress: a place on a removed step leads to the nearest step that remains") {
  const LessonProgress saved = saved_and_read({.place = {1, mark_of(lesson_with_steps("abcdefgh"), {.step = 4})}});
  const auto reopened = [&](const std::string& steps) {
    const Lesson edited = lesson_with_steps(steps);
    const StepPlace place = place_of(edited, saved.place.step);
    Progress progress;
    progress.lessons["L18"] = saved;
    CHECK(step_to_continue(progress, "L18", keys_of_lesson(edited)) == static_cast<int32_t>(place.step) + 1);
    return step_at(edited, place).id;
  };
  CHECK(reopened("xyzabcdefgh") == "e");
  CHECK(reopened("aefgh") == "e");
  CHECK(reopened("adfgh") == "d");
  CHECK(reopened("abfgh") == "f");
  CHECK(reopened("xyzuvwch") == "c");
}

TEST_CASE("progress: a lesson stays passed or viewed, and keeps the answers to removed questions") {
  LessonProgress passed = {.finished = 1, .answers = {{"B", true}, {"C", true}}};
  LessonProgress viewed = {.finished = 1, .answers = {{"B", true}, {"C", false}}};
  for (LessonProgress* progress : {&passed, &viewed}) {
    note_if_passed(*progress, keys_of_lesson(lesson_with_steps("aBCd")));
    *progress = saved_and_read(*progress);
  }
  for (const char* edited : {"aBCd", "aCBd", "aBXCd", "aBd", "ad"}) {
    INFO(edited);
    CHECK(completion_in(edited, passed) == Completion::kPassed);
    CHECK(completion_in(edited, viewed) == Completion::kViewed);
  }
  note_if_passed(viewed, keys_of_lesson(lesson_with_steps("aBd")));  // The learner returns to it.
  CHECK(completion_in("aBd", viewed) == Completion::kPassed);
  CHECK(saved_and_read(viewed).answers.contains("C"));
}

TEST_CASE("progress: a lesson that two computers pass together stays passed") {
  std::vector<std::string> questions = keys_of_lesson(load_lesson(built_in_file("L18")).value()).questions;
  std::erase(questions, "");
  REQUIRE(questions.size() > 1);
  Progress own;
  Progress imported;
  own.lessons["L18"].finished = 1;
  for (const std::string& question : questions) {
    own.lessons["L18"].answers[question] = question == questions.front();
    imported.lessons["L18"].answers[question] = question != questions.front();
  }
  CHECK(completion_in("aXb", with_imported(own, imported).lessons.at("L18")) == Completion::kPassed);
}

TEST_CASE("progress: the files of every release keep their marks when a lesson gets other questions") {
  size_t passed = 0;
  size_t viewed = 0;
  for (const char* name : {"saved/progress.json", "saved-6832928/progress.json", "saved-aa98f138/progress-learner.json",
                           "saved-19706c9a/learner/progress.json", "saved-28441a8c/learner/progress.json"}) {
    const Progress progress = load_progress(scenario::data_folder() + "/tests/compat/" + name).value();
    CHECK(progress_from_json(progress_to_json(progress), name).value() == progress);
    for (const auto& [id, saved] : progress.lessons) {
      if (!saved.finished || built_in_file(id).empty()) continue;
      INFO(name << " " << id);
      const Completion today = mark_in(saved, keys_of_lesson(load_lesson(built_in_file(id)).value())).completion;
      CHECK(completion_in("aXb", saved) == today);
      ++(today == Completion::kPassed ? passed : viewed);
    }
  }
  CHECK((passed > 0 && viewed > 0));
}

TEST_CASE("progress: 0.5.0's answer that C watches itself is not taken for watching the list") {
  const Lesson lesson = load_lesson(built_in_file("L03")).value();
  const Prediction question = lesson.beats.at(index_of(lesson.beats, "set-watch")).predict.value_or(Prediction());
  CHECK(saved_option(question, {{"question", "set-watch"}, {"value", 1}}) == 0);
  CHECK_FALSE(saved_option(question, {{"question", "set-watch"}, {"value", 0}}));
}

TEST_CASE("progress: a saved answer follows its option, and is dropped when its question or option is gone") {
  Prediction question = {{.id = "stock", .options = {{{}, int64_t{60}}, {{}, std::string("waiting")}, {{}, true}}}};
  const nlohmann::json answer = answer_to_json(question, 1);
  std::rotate(question.options.begin(), question.options.begin() + 1, question.options.end());
  CHECK(saved_option(question, answer) == 0);
  Prediction renamed = question;
  renamed.id = "price";
  CHECK_FALSE(saved_option(renamed, answer));
  question.options.erase(question.options.begin());
  CHECK_FALSE(saved_option(question, answer));
}

}  // namespace lockstep::course
