// The timeline's scale, and the form that Details shows. tests/storyboard has those of lessons.
#include "scene/timeline/timeline.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <random>
#include <string>
#include <variant>
#include <vector>

#include "play/run.h"
#include "scenario/reading.h"
#include "scene/toys.h"
#include "support/catch.h"

namespace lockstep::timeline_test {
namespace {

using Catch::Contains;
using views::TimeScale;

/// A holds the lock, and is paused until B has written. Then it writes too.
constexpr const char* kPause = R"({"time_max_ms": 20000, "clients": [
    {"id": "A", "session_timeout_ms": 6000, "job": {"work_ms": 2000, "writes": [60]}},
    {"id": "B", "start_ms": 200, "job": {"work_ms": 3000, "writes": [40, 30]}}],
    "steps": [{"after_ms": 1000, "do": ["pause A"]}, {"after_ms": 10000, "do": ["resume A"]}]})";

/// A run, and the whole of it in Details.
class Zoomed {
 public:
  explicit Zoomed(const std::string& text)
      : run(play::play_to_end(scenario::scenario_from_json(nlohmann::json::parse(text), "", "").value())),
        zoom{.to_us = run.last().time_us, .at_us = run.last().time_us} {}

  views::Picture picture(scene::Size size = {1200, 260}) const {
    const int64_t position = run.index_at(zoom.at_us);
    return timeline::compose_zoomable({run, position, run.snapshot(position)}, zoom,
                                      {&measure_, size, 14, i18n::Language::kEn});
  }
  std::string text(const std::string& id) const { return scene::text_in(views::flatten(picture()), id); }

  TimeUs time_of(trace::EventKind kind) const {
    int64_t index = 0;
    while (run.kind_at(index) != kind) ++index;
    return run.time_at(index);
  }

  const trace::Trace run;
  timeline::Zoom zoom;

 private:
  const toys::PlainMeasure measure_;
};

size_t count_shapes(const views::Picture& picture) { return views::flatten(picture).shapes.size(); }

}  // namespace

TEST_CASE("timeline: ticks stand at round times, far enough apart") {
  const TimeScale scale = TimeScale::even(2 * kSecond, 12 * kSecond, 100, 1000);
  CHECK(scale.x_of(7 * kSecond) == 600);
  CHECK(scale.time_at(600) == 7 * kSecond);
  CHECK(scale.time_at(50) == 2 * kSecond);
  CHECK(scale.tick_step(90) == kSecond);
  CHECK(scale.ticks(410) == std::vector{5 * kSecond, 10 * kSecond});
  CHECK(TimeScale::even(0, 10 * kMillisecond, 0, 500).tick_step(60) == 2 * kMillisecond);
}

TEST_CASE("timeline: a spread scale keeps its moments in order, apart, and within its width") {
  constexpr float kWidth = 800;
  constexpr float kApart = 12;
  std::mt19937_64 bits(1);  // NOLINT(bugprone-random-generator-seed)
  for (int round = 0; round < 200; ++round) {
    views::Spread wanted = {.longest_gap_us = round % 2 * kSecond, .grows_in_steps = round % 3 == 0};
    for (uint64_t count = 1 + bits() % 30; count > 0; --count) {
      const TimeUs from_us = wanted.to_us;
      wanted.to_us += 1 + static_cast<TimeUs>(bits() % (uint64_t{1} << bits() % 25));
      wanted.clearances.push_back({from_us, wanted.to_us, kApart});
    }
    const TimeScale scale = TimeScale::spread(wanted, 0, kWidth);
    REQUIRE(scale.x_of(wanted.to_us) <= kWidth + 0.01F);
    for (const views::Clearance& one : wanted.clearances) {
      REQUIRE(scale.x_of(one.to_us) - scale.x_of(one.from_us) >= kApart - 0.01F);
      REQUIRE(scale.time_at(scale.x_of(one.to_us)) == one.to_us);
    }
  }
}

TEST_CASE("timeline: as a run goes on, a scale that grows in steps rarely moves what has happened") {
  int moves = 0;
  float before = 0;
  for (TimeUs end_us = 2 * kSecond; end_us <= 12 * kSecond; end_us += 100 * kMillisecond) {
    const float x = TimeScale::spread({.to_us = end_us, .grows_in_steps = true}, 0, 800).x_of(kSecond);
    moves += std::abs(x - before) > 0.5F ? 1 : 0;
    before = x;
  }
  CHECK(moves <= 6);
}

TEST_CASE("timeline: it has what each client thought, who held the lock, and the value") {
  const Zoomed pause(kPause);
  CHECK_THAT(pause.text("lane/A"), Contains("paused for 10.0 s"));
  CHECK_THAT(pause.text("lane/zk1"), Contains("A holds") && Contains("B holds"));
  CHECK_THAT(pause.text("lane/db"), Contains("40") && Contains("30"));
  CHECK_THAT(pause.text("band/overlap"), Contains("two holders"));
}

TEST_CASE("timeline: while a question is open, it shows nothing of what will come") {
  Zoomed pause(kPause);
  pause.zoom.at_us = 3 * kSecond;
  pause.zoom.flags = {{pause.run.size() - 1, pause.run.last().time_us, "end"}};
  REQUIRE_THAT(pause.text("lane/zk1"), Contains("B holds"));
  pause.zoom.hides_future = true;
  CHECK_THAT(pause.text("lane/zk1"), !Contains("B"));
  CHECK_THAT(pause.text("lane/A"), Contains("paused") && !Contains("10.0 s"));
  CHECK(pause.picture().find("band/overlap") == nullptr);
  CHECK(pause.picture().find("bookmark/" + std::to_string(pause.run.size() - 1)) == nullptr);
}

TEST_CASE("timeline: it zooms down to single messages") {
  Zoomed pause(kPause);
  const TimeUs acquired_us = pause.time_of(trace::EventKind::kAcquired);
  pause.zoom.to_us = acquired_us;
  CHECK_THAT(pause.text("band/messages"), Contains("create") && Contains("getChildren"));
  pause.zoom.left_out.layers = {timeline::Layer::kMessages};
  CHECK_THAT(pause.text("band/messages"), !Contains("create"));
}

TEST_CASE("timeline: a hidden lane keeps only its name") {
  Zoomed pause(kPause);
  pause.zoom.left_out.lanes = {"A"};
  CHECK(pause.text("lane/A") == "A thinks");
  pause.zoom.left_out = {.layers = {timeline::Layer::kInterventions}};
  CHECK_THAT(pause.text("lane/A"), !Contains("paused"));
}

TEST_CASE("timeline: shortening gaps narrows a pause") {
  Zoomed pause(kPause);
  const auto width_of_pause = [&] {
    const TimeScale scale = pause.picture().time_scale.value_or(TimeScale());
    return scale.x_of(6 * kSecond) - scale.x_of(kSecond);
  };
  const float even = width_of_pause();
  pause.zoom.shortens_gaps = true;
  CHECK(width_of_pause() < even / 2);
}

TEST_CASE("timeline: a bookmark's name ends before the next one, and many hits in one place are one tick") {
  Zoomed pause(kPause);
  const size_t without = count_shapes(pause.picture());
  const std::vector<int64_t> hits = {0, 1, 2, 3};
  pause.zoom.found = hits;
  CHECK(count_shapes(pause.picture()) == without + 1);
  pause.zoom.flags = {{3, kSecond, "a name that is far too long for its place"}, {4, 2 * kSecond, "next"}};
  const views::Picture picture = pause.picture();
  CHECK(picture.find("bookmark/3")->rect.right() <= picture.find("bookmark/4")->rect.x);
  CHECK(pause.text("bookmark/4") == "next");
}

TEST_CASE("timeline: with a thousand clients, it stays small and has a lane for the selected one") {
  Zoomed crowd(
      R"({"time_max_ms": 60000, "clients": [{"ids": {"prefix": "C", "count": 1000}, "job": {"work_ms": 5}}]})");
  crowd.zoom.selected = "C500";
  const views::Picture picture = crowd.picture();
  CHECK(picture.find("lane/C500") != nullptr);
  CHECK(count_shapes(picture) < 1000);
}

TEST_CASE("timeline: a client that holds the lock hundreds of times has holds all along its lane") {
  constexpr int kParts = 40;
  const Zoomed busy(R"({"time_max_ms": 3600000, "clients": [{"ids": {"prefix": "C", "count": 5},
      "options": {"rounds": 600}, "job": {"work_ms": 200, "changes": [1]}}]})");
  const views::Picture picture = busy.picture();
  const TimeScale scale = picture.time_scale.value_or(TimeScale());
  const scene::Scene drawn = views::flatten(picture);
  for (const char* id : {"lane/C1", "lane/C2", "lane/C3", "lane/C4", "lane/C5"}) {
    const float y = picture.find(id)->rect.center().y;
    for (int part = 0; part < kParts; ++part) {
      const float left = scale.x_of(busy.zoom.to_us * part / kParts);
      const float right = scale.x_of(busy.zoom.to_us * (part + 1) / kParts);
      const auto is_hold = [&](const scene::Shape& shape) {
        const auto* box = std::get_if<scene::Box>(&shape);
        return box != nullptr && box->fill.role == scene::Role::kIdentity && box->rect.x >= left &&
               box->rect.x < right && box->rect.y < y && y < box->rect.bottom();
      };
      INFO(id << ", part " << part);
      REQUIRE(std::any_of(drawn.shapes.begin(), drawn.shapes.end(), is_hold));
    }
  }
}

TEST_CASE("timeline: at any size, its text stays inside and the playhead crosses no label") {
  Zoomed pause(kPause);
  const toys::PlainMeasure measure;
  for (const scene::Size size : {scene::Size{500, 90}, {860, 150}, {3840, 600}}) {
    for (pause.zoom.at_us = 0; pause.zoom.at_us < pause.zoom.to_us; pause.zoom.at_us += 700 * kMillisecond) {
      const views::Picture picture = pause.picture(size);
      for (const scene::Shape& shape : views::flatten(picture).shapes) {
        const auto* text = std::get_if<scene::Text>(&shape);
        if (text == nullptr) continue;
        const scene::Rect ink = views::ink_rect(*text, measure);
        REQUIRE((ink.x >= 0 && ink.y >= 0 && ink.right() <= size.w && ink.bottom() <= size.h));
        for (const scene::Shape& other : picture.find("band/time")->shapes) {
          const auto* line = std::get_if<scene::Line>(&other);
          if (line == nullptr || line->from.x != line->to.x) continue;
          const scene::Rect stroke = {line->from.x, std::min(line->from.y, line->to.y), 0,
                                      std::abs(line->to.y - line->from.y)};
          if (views::intersects(ink.inset(1), stroke)) FAIL("a line crosses " << text->text);
        }
      }
    }
  }
}

}  // namespace lockstep::timeline_test
