// Checks that the database band, the wires and the Redis band show what the released lessons talk about.
#include <string>
#include <variant>

#include "course/lesson/evidence.h"
#include "course/lesson/reading.h"
#include "course/lesson/route.h"
#include "play/run.h"
#include "scenario/reading.h"
#include "scene/faults.h"
#include "scene/stage/stage.h"
#include "scene/toys.h"
#include "support/catch.h"

namespace lockstep::scene {
namespace {

using Catch::Contains;

/// The stage at a step of a route. Segments and steps are counted from 1.
Scene route_stage(const std::string& name, size_t segment, size_t step) {
  const course::Lesson lesson =
      course::load_lesson(scenario::data_folder() + "/assets/migration/course-0.2.0/" + name + ".json").value();
  const auto variant = lesson.route.segments.at(segment - 1).variant;
  const auto told = course::segment_lesson(lesson, segment - 1);
  const trace::Trace run = play::play_to_end(course::scenario_of(lesson, variant));
  course::Evidence evidence(told, variant);
  evidence.read(run, true);
  const int64_t index = evidence.beat_at(step - 1).value_or(-1);
  REQUIRE(index >= 0);
  const trace::Event event = run.event(index);
  return compose_stage({.snapshot = run.snapshot(index),
                        .scenario = run.header().scenario,
                        .measure = toys::PlainMeasure(),
                        .size = {980, 440},
                        .language = trace::Language::kEn,
                        .event = &event,
                        .hidden = hidden_parts(told->beats[step - 1].stage_hide),
                        .focus = told->beats[step - 1].focus,
                        .history = &run});
}

std::string ledger_text(const std::string& name, size_t segment, size_t step) {
  return text_in(route_stage(name, segment, step), "band/ledger");
}

}  // namespace

TEST_CASE("the outline of a table row stays within the row's height") {
  const Scene scene = route_stage("L22-claim-first", 1, 5);
  const Rect row = find_region(scene, "ledger/2")->rect;
  const Box& outline = std::get<Box>(scene.shapes.back());
  CHECK(faults::lies_in(outline.rect, {0, row.y, scene.size.w, row.h}));
  CHECK(outline.stroke.width <= 2);
}

TEST_CASE("a delayed write shows its whole token, and the outline of its link stays on the stage") {
  const Scene scene = route_stage("L21-token-sources", 1, 3);
  CHECK_THAT(text_in(scene, "band/gutter"), Contains("60"));
  for (const Shape& shape : scene.shapes) {
    const Text* text = std::get_if<Text>(&shape);
    if (text != nullptr) CHECK_THAT(text->whole, !Contains("token"));
  }
  const Box& outline = std::get<Box>(scene.shapes.back());
  CHECK(outline.rect.right() + outline.stroke.width / 2 < scene.size.w - 3);
}

TEST_CASE("labels of waiting messages touch neither the link's mark nor the stage's edge") {
  const Scene scene = route_stage("L27-redis", 1, 5);
  int labels = 0;
  for (const Region& message : scene.regions) {
    if (!message.id.starts_with("message/") || text_in(scene, message.id).empty()) continue;
    ++labels;
    CHECK(message.rect.x > 5);
    for (const Region& link : scene.regions) {
      if (link.floats && link.id.starts_with("link/")) CHECK_FALSE(faults::overlap(message.rect, link.rect));
    }
  }
  CHECK(labels > 0);
}

TEST_CASE("a write based on an outdated read is a lost update, and one after a claim is not") {
  CHECK_THAT(ledger_text("L22-claim-first", 1, 5), Contains("lost update") && Contains("B overwrote A's 70"));
  CHECK_THAT(ledger_text("L22-claim-first", 2, 4), !Contains("lost update") && !Contains("overwrote"));
  CHECK_THAT(ledger_text("L37-eight-mistakes", 9, 2), !Contains("lost update"));
}

TEST_CASE("claims, token checks and cache reads are listed without a number") {
  CHECK_THAT(ledger_text("L22-claim-first", 2, 2), Contains("B 8 claim token registered"));
  CHECK_THAT(ledger_text("L18-gc-pause", 2, 2), Contains("A check token highest token is"));
  CHECK_THAT(ledger_text("L40-cache-rebuild", 1, 2), Contains("C read miss: cache = 0"));
  CHECK_THAT(ledger_text("L40-cache-rebuild", 3, 2), Contains("C read hit: cache = 7") && !Contains("earlier"));
}

TEST_CASE("a card shows the bug at its client's call site") {
  const auto card = [](const std::string& name, size_t step, const std::string& client) {
    return text_in(route_stage(name, 1, step), "client/" + client);
  };
  CHECK_THAT(card("L45-commit-first", 3, "A"), Contains("not committed: stock = 70"));
  CHECK_THAT(card("L46-failed-try-lock", 3, "B"), Contains("acquire() returned false") && !Contains("hold count"));
  CHECK_THAT(card("L46-failed-try-lock", 5, "B"), Contains("IllegalMonitorStateException"));
  CHECK_THAT(card("L47-missing-release", 3, "A"), Contains("release()"));
  CHECK_THAT(card("L48-nested-acquire", 3, "A"), Contains("waits for itself"));
  CHECK_THAT(ledger_text("L49-job-runs-twice", 2, 3), Contains("B read already done"));
}

TEST_CASE("repeated writes name their original, and duplicates their request ID") {
  CHECK_THAT(ledger_text("L20-equal-tokens", 2, 4), Contains("stock = 75 accepted, repeats #4"));
  CHECK_THAT(ledger_text("L24-idempotency", 1, 4), Contains("applied twice repeats #1") && !Contains("request ID"));
  CHECK_THAT(ledger_text("L24-idempotency", 2, 3),
             Contains("duplicate ignored request ID A-2") && Contains("remembers request IDs"));
}

TEST_CASE("only a former holder's rejected token is called out of date") {
  CHECK_THAT(ledger_text("L21-token-sources", 1, 6), Contains("B holds the lock") && !Contains("out of date"));
  CHECK_THAT(ledger_text("L22-claim-first", 2, 3), Contains("out of date"));
}

TEST_CASE("writes to ZooKeeper show their arguments and the damage that they do") {
  CHECK_THAT(ledger_text("L25-compare-and-set", 1, 4), Contains("stale write") && Contains("A overwrote B's 3"));
  CHECK_THAT(ledger_text("L25-compare-and-set", 3, 3), !Contains("stale write") && !Contains("overwrote"));
  CHECK_THAT(ledger_text("L34-configuration", 1, 3), Contains("setData(105") && Contains("lost update"));
  CHECK_THAT(ledger_text("L34-configuration", 2, 4),
             (Contains("setData(105, version 0)") || Contains("setData(105, v0)")) && Contains("setData(115, v") &&
                 !Contains("lost update"));
}

TEST_CASE("a claimed task shows its lease, and a leader's task has none") {
  CHECK_THAT(text_in(route_stage("L38-claims-not-locks", 2, 2), "task/T1"), Contains("lease: 2.8 s left"));
  CHECK_THAT(text_in(route_stage("L38-claims-not-locks", 1, 2), "task/T1"), Contains("running") && !Contains("lease"));
}

TEST_CASE("a Redis server's card shows its cut links and its clock jump") {
  const Scene before = route_stage("L36-redlock", 2, 2);
  for (const char* link : {"link/A>r4", "link/A>r5"}) CHECK_THAT(text_in(before, link), Contains("A"));
  CHECK_THAT(text_in(before, "server/r3"), !Contains("+5.0 s"));
  CHECK_THAT(text_in(route_stage("L36-redlock", 2, 3), "server/r3"), Contains("+5.0 s"));
}

TEST_CASE("a Redis command's age counts from when it ran, or from its sending while it is delayed") {
  CHECK_THAT(text_in(route_stage("L27-redis", 1, 5), "client/A/command"), Contains("sent"));
  const Scene ran = route_stage("L27-redis", 2, 2);
  CHECK_THAT(text_in(ran, "client/A/command"), Contains("not deleted") && !Contains("sent"));
}

}  // namespace lockstep::scene
