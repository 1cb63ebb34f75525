// Code written against the headers of releases 80f963f and 6832928. The expected values are theirs.
#include <filesystem>

#include <nlohmann/json.hpp>

#include "course/lesson/reading.h"
#include "course/lesson/session.h"
#include "course/study/path.h"
#include "course/study/progress.h"
#include "gui/keys.h"
#include "gui/side_by_side/first_difference.h"
#include "live/live.h"
#include "live/seats.h"
#include "scenario/reading.h"
#include "scene/stage/stage.h"
#include "scene/toys.h"
#include "support/catch.h"

namespace lockstep::gui {
namespace {

Command command_for(const char* key) {
  KeyPress press;
  REQUIRE(key_named(key, press));
  const Commands commands = commands_of(binding_groups(), {press});
  REQUIRE(commands.size() == 1);
  return commands.front();
}

TEST_CASE("a key's command has its released id, text and number") {
  CHECK(command_for("k").id == CommandId::kToggle);
  CHECK(command_for("k").text == "K");
  CHECK(command_for("f9").number == 6);
  CHECK(command_for("g").number == 4);
  CHECK(command_for("shift+z").number == -1);
  CHECK(command_for("ctrl+p").number == 1);
  CHECK(command_for("3").number == 2);
}

TEST_CASE("a binding can be made from an untyped command and a Word") {
  const Binding binding{.command = Command{CommandId::kOpen, "lesson.json", 3}, .what = Word::kPlay};
  CHECK(binding.command.text == "lesson.json");
  CHECK(binding.command.number == 3);
  CHECK(binding.what == "gui.play");
}

TEST_CASE("the options of a live run expose their seats") {
  const live::LiveOptions options{.seats = std::make_shared<live::Seats>("A", "/lock")};
  const std::shared_ptr<live::Seats> seats = options.seats;
  seats->take("B");
  CHECK(options.seats->clients() == std::vector<std::string>{"A", "B"});
}

// The tests below use what 6832928 offered.

std::shared_ptr<const course::Lesson> saved_lesson() {
  const auto folder = std::filesystem::path(scenario::data_folder()) / "tests/compat";
  const auto loaded = course::load_lesson(folder / "saved-6832928/lesson.json");
  REQUIRE(loaded);
  return std::make_shared<const course::Lesson>(loaded.value());
}

TEST_CASE("a session steps through a lesson and judges a prediction") {
  course::Session session(saved_lesson(), std::nullopt);
  play::Run run(session.scenario());
  session.follow(run);
  CHECK(session.at_first());
  session.go_to(4, run);
  CHECK(session.asks());
  CHECK(session.choose(4, 0));
  while (session.next(run)) session.follow(run);
  CHECK(session.at_last());
  CHECK(session.beat() == 15);
  const auto [chosen, answer, right] = session.quiz(4);
  CHECK(chosen == 0);
  REQUIRE(answer);
  REQUIRE(right);
  CHECK(session.lesson().beats[4].predict->options[*right].value == answer->value);
  CHECK(session.back(run));
  CHECK(session.beat() == 14);
}

TEST_CASE("evidence finds a variant's steps and broken claims") {
  const auto lesson = saved_lesson();
  const size_t variant = course::index_of(lesson->variants, "no-check");
  course::Evidence evidence(lesson, variant);
  evidence.read(play::play_to_end(lesson->variants[variant].scenario), true);
  CHECK(evidence.whole());
  CHECK(course::is_told(*lesson, lesson->beats[10], variant));
  CHECK(evidence.beat_at(10));
  CHECK_FALSE(evidence.beat_at(9));
  CHECK(evidence.answer(7));
  CHECK(evidence.claim(course::index_of(lesson->claims, "no-stale-write")).verdict == course::Verdict::kBroken);
}

TEST_CASE("progress is merged and saved, and decides the next lesson") {
  const course::Course lessons = {{{"L01", {}}, {"L02", {"L01"}}, {"L03", {}}}, {"C01"}};
  const course::Progress first = {{{"L01", {5, 1, course::Day{100}, {{2, true}}}}}, {{"C01", 3}}, {}, {}};
  const course::Progress both = course::merged(first, {.lessons = {{"L03", {.parts = 2, .turn = 2}}}});
  CHECK(course::is_finished(both, "L01"));
  CHECK(course::progress_from_json(course::progress_to_json(both), "progress.json").value() == both);
  CHECK(course::lessons_ahead(100, lessons, first, {}) == std::vector<std::string>{"L02", "L03"});
  const course::Next next = course::next_for(100, lessons, both, {});
  CHECK(next.kind == course::Next::Kind::kLesson);
  CHECK(next.id == "L03");
  CHECK(next.parts == 2);
  CHECK(course::plan_from(100, lessons, both, {}).days.empty());
}

TEST_CASE("a stage is composed from a snapshot and has its released regions") {
  play::Run run(saved_lesson()->scenario);
  const toys::PlainMeasure measure;
  const scene::StageInput input = {run.snapshot(), run.scenario(), measure, {1280, 560}, 14, trace::Language::kEn};
  const scene::Scene stage = scene::compose_stage(input);
  const scene::Region* client = scene::find_region(stage, "client/A");
  REQUIRE(client != nullptr);
  CHECK(scene::focused_region(stage, "/clients/A") == client);
  CHECK(scene::find_region(stage, "server/zk1") != nullptr);
  CHECK(scene::text_in(stage, "resource/db").find("100") != std::string::npos);
  CHECK(scene::fitting_font(input) > 0);
}

TEST_CASE("the first difference between two variants is the stale write") {
  const auto lesson = saved_lesson();
  const trace::Trace checked = play::play_to_end(lesson->scenario);
  const trace::Trace unchecked = play::play_to_end(lesson->variants.front().scenario);
  CHECK_FALSE(first_difference(checked, checked));
  const std::optional<FirstDifference> difference = first_difference(checked, unchecked);
  REQUIRE(difference);
  const auto& [left, right] = difference->events;
  REQUIRE((left && right));
  CHECK(left->kind == trace::EventKind::kWriteRefused);
  CHECK(right->kind == trace::EventKind::kWriteAccepted);
  CHECK(is_key_event(left->kind));
  CHECK(difference->time_us == left->time_us);
}

}  // namespace
}  // namespace lockstep::gui
