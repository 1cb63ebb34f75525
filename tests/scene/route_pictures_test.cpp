// Checks that the database band, the wires and the Redis band show what the lessons talk about.
#include <string>
#include <variant>

#include "course/lesson/evidence.h"
#include "course/lesson/route.h"
#include "course/lesson/script.h"
#include "play/run.h"
#include "scene/faults.h"
#include "scene/lesson_run.h"
#include "scene/stage/stage.h"
#include "scene/toys.h"
#include "support/catch.h"

namespace lockstep::scene {
namespace {

using Catch::Contains;

/// The stage at a step of a built-in lesson.
Scene route_stage(const std::string& id, const std::string& step, HiddenParts hidden = {}) {
  const LessonPtr& lesson = lessons_by_id().at(id);
  REQUIRE(course::index_of(lesson->beats, step) < lesson->beats.size());
  const course::StepPlace place = course::usual_place(*lesson, course::index_of(lesson->beats, step));
  const trace::Trace run = play::play_to_end(course::scenario_of(*lesson, place.variant));
  course::Evidence evidence(course::steps_shown(lesson, place.segment, place.variant), place.variant);
  evidence.read(run, true);
  const int64_t index = evidence.beat_at(place.step).value_or(-1);
  REQUIRE(index >= 0);
  const trace::Event event = run.event(index);
  return compose_stage({.snapshot = run.snapshot(index),
                        .scenario = run.header().scenario,
                        .measure = toys::PlainMeasure(),
                        .size = {980, 440},
                        .language = trace::Language::kEn,
                        .event = &event,
                        .hidden = hidden,
                        .focus = course::step_at(*lesson, place).focus,
                        .history = &run});
}

std::string ledger_text(const std::string& id, const std::string& step) {
  return text_in(route_stage(id, step), "band/ledger");
}

}  // namespace

TEST_CASE("the outline of a table row stays within the row's height") {
  const Scene scene = route_stage("L22", "lost-update");
  const Rect row = find_region(scene, "ledger/2")->rect;
  const Box& outline = std::get<Box>(scene.shapes.back());
  CHECK(faults::lies_in(outline.rect, {0, row.y, scene.size.w, row.h}));
  CHECK(outline.stroke.width <= 2);
}

TEST_CASE("a delayed write shows its whole token, and the outline of its link stays on the stage") {
  const Scene scene = route_stage("L21", "a-crashes");
  CHECK_THAT(text_in(scene, "band/gutter"), Contains("60"));
  for (const Shape& shape : scene.shapes) {
    const Text* text = std::get_if<Text>(&shape);
    if (text != nullptr) CHECK_THAT(text->whole, !Contains("token"));
  }
  const Box& outline = std::get<Box>(scene.shapes.back());
  CHECK(outline.rect.right() + outline.stroke.width / 2 < scene.size.w - 3);
}

TEST_CASE("labels of waiting messages touch neither the link's mark nor the stage's edge") {
  const Scene scene = route_stage("L27", "release-delayed");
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
  CHECK_THAT(ledger_text("L22", "lost-update"), Contains("lost update") && Contains("B overwrote A's 70"));
  CHECK_THAT(ledger_text("L22", "stock-correct"), !Contains("lost update") && !Contains("overwrote"));
  CHECK_THAT(ledger_text("L37", "sale-completed"), !Contains("lost update"));
}

TEST_CASE("claims, token checks and cache reads are listed without a number") {
  CHECK_THAT(ledger_text("L22", "b-claims"), Contains("B 8 claim token registered"));
  CHECK_THAT(ledger_text("L18", "client-checks"), Contains("A check token highest token is"));
  CHECK_THAT(ledger_text("L40", "three-misses"), Contains("C read miss: cache = 0"));
  CHECK_THAT(ledger_text("L40", "one-rebuild"), Contains("C read hit: cache = 7") && !Contains("earlier"));
}

TEST_CASE("a card shows the bug at its client's call site") {
  const auto card = [](const std::string& id, const std::string& step, const std::string& client) {
    const HiddenParts details = hidden_parts({"session_ids", "zxids", "tokens", "code_lines", "sync"});
    return text_in(route_stage(id, step, details), "client/" + client);
  };
  CHECK_THAT(card("L45", "early-release", "A"), Contains("not committed: stock = 70"));
  CHECK_THAT(card("L46", "result-ignored", "B"), Contains("acquire() returned false") && !Contains("hold count"));
  CHECK_THAT(card("L46", "release-throws", "B"), Contains("IllegalMonitorStateException"));
  CHECK_THAT(card("L47", "release-skipped", "A"), Contains("release()"));
  CHECK_THAT(card("L48", "second-node", "A"), Contains("waits for itself"));
  CHECK_THAT(ledger_text("L49", "already-paid"), Contains("B read already done"));
}

TEST_CASE("repeated writes name their original, and duplicates their request ID") {
  CHECK_THAT(ledger_text("L20", "duplicate-accepted"), Contains("stock = 75 accepted, repeats #4"));
  CHECK_THAT(ledger_text("L24", "deducted-twice"), Contains("applied twice repeats #1") && !Contains("request ID"));
  CHECK_THAT(ledger_text("L24", "stock-correct"),
             Contains("duplicate ignored request ID A-2") && Contains("remembers request IDs"));
}

TEST_CASE("only a former holder's rejected token is called out of date") {
  CHECK_THAT(ledger_text("L21", "holder-rejected"), Contains("B holds the lock") && !Contains("out of date"));
  CHECK_THAT(ledger_text("L22", "stale-write-rejected"), Contains("out of date"));
}

TEST_CASE("writes to ZooKeeper show their arguments and the damage that they do") {
  CHECK_THAT(ledger_text("L25", "stale-write-accepted"), Contains("stale write") && Contains("A overwrote B's 3"));
  CHECK_THAT(ledger_text("L25", "retry-rejected"), !Contains("stale write") && !Contains("overwrote"));
  CHECK_THAT(ledger_text("L34", "lost-update"), Contains("setData(105") && Contains("lost update"));
  CHECK_THAT(ledger_text("L34", "both-applied"),
             (Contains("setData(105, version 0)") || Contains("setData(105, v0)")) && Contains("setData(115, v") &&
                 !Contains("lost update"));
}

TEST_CASE("a claimed task shows its lease, and a leader's task has none") {
  CHECK_THAT(text_in(route_stage("L38", "parallel-work"), "task/T1"), Contains("lease: 2.8 s left"));
  CHECK_THAT(text_in(route_stage("L38", "leader-works"), "task/T1"), Contains("running") && !Contains("lease"));
}

TEST_CASE("a Redis server's card shows its cut links and its clock jump") {
  const Scene before = route_stage("L36", "bare-majority");
  for (const char* link : {"link/A>r4", "link/A>r5"}) CHECK_THAT(text_in(before, link), Contains("A"));
  CHECK_THAT(text_in(before, "server/r3"), !Contains("+5.0 s"));
  CHECK_THAT(text_in(route_stage("L36", "two-holders"), "server/r3"), Contains("+5.0 s"));
}

TEST_CASE("a Redis command's age counts from when it ran, or from its sending while it is delayed") {
  CHECK_THAT(text_in(route_stage("L27", "release-delayed"), "client/A/command"), Contains("sent"));
  const Scene ran = route_stage("L27", "script-deletes-nothing");
  CHECK_THAT(text_in(ran, "client/A/command"), Contains("not deleted") && !Contains("sent"));
}

}  // namespace lockstep::scene
