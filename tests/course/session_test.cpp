// A lesson being studied: the story's places follow from the run that is shown.
#include "course/lesson/session.h"

#include "course/lesson/reading.h"
#include "scenario/reading.h"
#include "tiny.h"
#include "trace/conditions.h"

using namespace lockstep;
using namespace lockstep::course;

namespace {

struct Study {
  explicit Study(std::optional<size_t> variant = {})
      : session(std::make_shared<const Lesson>(lesson_of(tiny())), variant), run(session.scenario()) {
    session.follow(run);
  }
  std::string at(const char* pointer) const {
    return trace::to_text(trace::value_at(run.snapshot(), run.trace().lock_path(), pointer));
  }

  Session session;
  play::Run run;
};

}  // namespace

TEST_CASE("next lets the run go on to the next beat and no further, back goes back") {
  Study study;
  CHECK(study.session.at_first());
  CHECK(study.run.position() == trace::kNoEvent);

  REQUIRE(study.session.next(study.run));
  CHECK(study.session.beat() == 1);
  CHECK(study.at("/clients/B/belief") == "\"waiting\"");
  CHECK_FALSE(study.run.ended());

  REQUIRE(study.session.next(study.run));
  CHECK(study.session.beat() == 2);
  CHECK(study.at("/resources/db/value") == "7");
  const int64_t written = study.run.position();

  REQUIRE(study.session.back(study.run));
  CHECK(study.session.beat() == 1);
  CHECK(study.at("/resources/db/value") == "0");
  REQUIRE(study.session.next(study.run));
  CHECK(study.run.position() == written);

  REQUIRE(study.session.next(study.run));  // The beat of another variant is not told.
  CHECK(study.session.beat() == 4);
  CHECK(study.session.at_last());
  CHECK(study.run.position() == study.run.trace().size() - 1);
  CHECK_FALSE(study.session.next(study.run));
}

TEST_CASE("in a variant, beats that do not come are left out, and its own are told") {
  Study study(0);
  std::vector<size_t> told;
  while (study.session.next(study.run)) told.push_back(study.session.beat());
  CHECK(told == std::vector<size_t>{1, 3, 4});
  REQUIRE(study.session.back(study.run));
  CHECK(study.session.beat() == 3);
}

TEST_CASE("a prediction is open until the run has shown its answer") {
  Study study;
  CHECK(study.session.asks());
  CHECK(study.session.choose(0, 1));
  CHECK(study.session.choose(0, 0));  // One may think again.
  CHECK_FALSE(study.session.choose(0, 2));
  CHECK_FALSE(study.session.choose(1, 0));  // It asks nothing.
  CHECK_FALSE(study.session.asks());
  study.run.simulate_to_end();  // That it is known is not enough: it must have been shown.
  study.session.follow(study.run);
  CHECK_FALSE(study.session.quiz(0).answer);

  while (study.session.next(study.run)) {
  }
  const Quiz quiz = study.session.quiz(0);
  REQUIRE(quiz.answer);
  CHECK(quiz.chosen == std::optional<size_t>(0));
  CHECK(quiz.right == std::optional<size_t>(0));
  REQUIRE(quiz.answer->event);
  CHECK(study.run.trace().kind_at(*quiz.answer->event) == trace::EventKind::kWriteAccepted);
  CHECK_FALSE(study.session.choose(0, 1));
  while (study.session.back(study.run)) {
  }
  CHECK(study.session.quiz(0).answer);  // What was revealed stays so.
}

TEST_CASE("claims are told as they stand at the position") {
  Study study;
  CHECK(study.session.claim(0).verdict == Verdict::kOpen);
  CHECK(study.session.claim(1).verdict == Verdict::kOpen);
  CHECK(study.session.claim(2).verdict == Verdict::kHolds);
  study.session.next(study.run);
  CHECK(study.session.claim(1).verdict == Verdict::kHolds);
  while (study.session.next(study.run)) {
  }
  CHECK(study.session.claim(0).verdict == Verdict::kHolds);
  study.run.seek(0);
  study.session.follow(study.run);
  CHECK(study.session.claim(0).verdict == Verdict::kOpen);
  CHECK(study.session.claim(1).verdict == Verdict::kOpen);
}

TEST_CASE("who interferes is told about the run that came of it") {
  Study study;
  study.session.next(study.run);
  study.session.next(study.run);
  study.session.back(study.run);
  REQUIRE_FALSE(study.run.intervene("crash A"));  // In the past: a fork.
  study.session.follow(study.run);
  while (study.session.next(study.run)) {
  }
  CHECK(study.at("/resources/db/value") == "0");
  CHECK(study.session.claim(0).verdict == Verdict::kBroken);
  CHECK(study.session.claim(2).verdict == Verdict::kBroken);
  CHECK(study.session.quiz(0).right == std::optional<size_t>(1));

  study.run.switch_to(0);
  study.run.simulate_to_end();
  study.run.seek(study.run.trace().size() - 1);
  study.session.follow(study.run);
  CHECK(study.session.claim(0).verdict == Verdict::kHolds);
}

TEST_CASE("reading a trace as it grows says the same as reading it whole") {
  const auto lesson = std::make_shared<const Lesson>(lesson_of(tiny()));
  for (std::optional<size_t> variant : {std::optional<size_t>{}, std::optional<size_t>{0}, std::optional<size_t>{2}}) {
    play::Run run(variant ? lesson->variants[*variant].scenario : lesson->scenario);
    Evidence growing(lesson, variant);
    while (run.simulate_step()) growing.read(run.trace(), run.ended());
    growing.read(run.trace(), true);
    Evidence whole(lesson, variant);
    whole.read(run.trace(), true);
    for (size_t i = 0; i < lesson->beats.size(); ++i) {
      CHECK(growing.beat_at(i) == whole.beat_at(i));
      CHECK(growing.answer(i) == whole.answer(i));
    }
    for (size_t i = 0; i < lesson->claims.size(); ++i) CHECK(growing.claim(i) == whole.claim(i));
  }
}

TEST_CASE("steps that fall on the same event are shown one after the other") {
  Lesson lesson = lesson_of(tiny());
  lesson.beats[2].moment = lesson.beats[1].moment;
  Session session(std::make_shared<const Lesson>(lesson), std::nullopt);
  play::Run run(session.scenario());
  REQUIRE(Session(session).next(run));  // Moves only the run, as playback does.
  session.follow(run);
  session.catch_up();
  CHECK(session.beat() == 1);
  REQUIRE(session.next(run));
  session.catch_up();
  CHECK(session.beat() == 2);
}

TEST_CASE("a claim is shown as violated on the step that shows the violation") {
  const auto lesson =
      std::make_shared<const Lesson>(load_lesson(scenario::data_folder() + "/lessons/L27-redis.json").value());
  Session session(lesson, index_of(lesson->variants, "failover"));
  play::Run run(session.scenario());
  int violations = 0;
  while (session.next(run)) {
    for (size_t i = 0; i < lesson->claims.size(); ++i) {
      const Claim& claim = lesson->claims[i];
      if (claim.when != When::kAlways || trace::holds(claim.condition, run.snapshot(), run.trace().lock_path()))
        continue;
      ++violations;
      CHECK(session.claim(i).verdict == Verdict::kBroken);
    }
  }
  CHECK(violations > 0);
}

TEST_CASE("stepping through a lesson skips no step and reveals every prediction") {
  const auto files = lesson_files(scenario::data_folder() + "/lessons");
  for (const std::string& file : files.value()) {
    Session session(std::make_shared<const Lesson>(load_lesson(file).value()), std::nullopt);
    play::Run run(session.scenario());
    INFO(file);
    while (session.next(run)) {
      const size_t step = session.beat();
      session.catch_up();
      CHECK(session.beat() == step);
    }
    CHECK_FALSE(session.has_open_question());
  }
}

TEST_CASE("each prediction's result is shown at exactly one later stop") {
  const auto files = lesson_files(scenario::data_folder() + "/lessons");
  for (const std::string& file : files.value()) {
    Session session(std::make_shared<const Lesson>(load_lesson(file).value()), std::nullopt);
    play::Run run(session.scenario());
    std::map<size_t, int> shown;  // by the step that asks
    do {
      if (const std::optional<size_t> judged = session.verdict()) ++shown.at(*judged);
      if (session.narrates() && session.shown().predict) shown[session.beat()] = 0;
    } while (session.next(run));
    for (const auto& [step, times] : shown) {
      CAPTURE(file, step);
      CHECK(times == 1);
    }
  }
}

TEST_CASE("playing to the end stops at the first of two closing steps") {
  nlohmann::json lesson = tiny();
  lesson["steps"].push_back(lesson["steps"].back());
  lesson["steps"].back()["id"] = "after-end";
  lesson["base_steps"].push_back("after-end");
  Session session(std::make_shared<const Lesson>(lesson_of(lesson)), std::nullopt);
  play::Run run(session.scenario());
  for (Session ahead = session; ahead.next(run);) continue;
  session.follow(run);
  session.catch_up();
  CHECK(session.shown().moment.at_end);
  CHECK_FALSE(session.at_last());
}
