// Checks that the stage and the timeline show what the lessons say.
#include <algorithm>
#include <cmath>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "course/lesson/evidence.h"
#include "course/lesson/reading.h"
#include "play/run.h"
#include "scenario/reading.h"
#include "scene/faults.h"
#include "scene/lesson_run.h"
#include "scene/stage/stage.h"
#include "scene/toys.h"
#include "support/catch.h"

namespace lockstep::scene {
namespace {

constexpr Size kLaptopStage = {802, 443};  // in a 1366x768 window
constexpr Size kHalfWidthStage = {650, 420};

class PlayedLesson {
 public:
  PlayedLesson(const std::shared_ptr<const course::Lesson>& lesson, std::optional<size_t> variant)
      : lesson_(lesson),
        variant_(variant),
        run_(play::play_to_end(variant ? lesson->variants.at(*variant).scenario : lesson->scenario)),
        evidence_(lesson, variant) {
    evidence_.read(run_, true);
  }

  const trace::Trace& run() const { return run_; }
  bool shows(size_t step) const { return evidence_.beat_at(step) && is_told(*lesson_, lesson_->beats[step], variant_); }

  Scene stage(size_t step, Size size = kLaptopStage) const {
    REQUIRE(shows(step));
    return compose_stage({.snapshot = run_.snapshot(evidence_.beat_at(step).value_or(0)),
                          .scenario = run_.header().scenario,
                          .measure = toys::PlainMeasure(),
                          .size = size,
                          .language = trace::Language::kEn,
                          .hidden = hidden_parts(lesson_->beats[step].stage_hide),
                          .focus = lesson_->beats[step].focus,
                          .history = &run_});
  }

  Scene stage(const std::string& step, Size size = kLaptopStage) const { return stage(index_of(step), size); }

  /// The stage at the moment when a watch last fired, up to that step.
  Scene stage_at_notification(const std::string& step) const {
    int64_t index = evidence_.beat_at(index_of(step)).value_or(0);
    while (index > 0 && run_.kind_at(index) != trace::EventKind::kWatchFired) --index;
    return compose_stage({.snapshot = run_.snapshot(run_.index_at(run_.time_at(index))),
                          .scenario = run_.header().scenario,
                          .measure = toys::PlainMeasure(),
                          .size = kLaptopStage,
                          .language = trace::Language::kEn,
                          .history = &run_});
  }

 private:
  size_t index_of(const std::string& step) const {
    const size_t index = course::index_of(lesson_->beats, step);
    REQUIRE(index < lesson_->beats.size());
    return index;
  }

  std::shared_ptr<const course::Lesson> lesson_;
  std::optional<size_t> variant_;
  trace::Trace run_;
  course::Evidence evidence_;
};

PlayedLesson play_lesson(const std::string& id, const std::string& variant = {}) {
  const LessonPtr& lesson = lessons_by_id().at(id);
  return {lesson, variant.empty() ? std::nullopt : std::optional(course::index_of(lesson->variants, variant))};
}

bool region_says(const Scene& scene, const std::string& id, const std::string& text) {
  return text_in(scene, id).contains(text);
}

void check_steps(const course::Lesson& lesson, const PlayedLesson& played, Size size) {
  std::map<std::string, Rect> places;
  for (size_t step = 0; step < lesson.beats.size(); ++step) {
    if (!played.shows(step)) continue;
    const std::string& focus = lesson.beats[step].focus;
    INFO("step " << step + 1 << ", focus " << focus << ", width " << size.w);
    const Scene scene = played.stage(step, size);
    CHECK_THAT(faults::fault_of(scene, toys::PlainMeasure()), Catch::Equals(""));
    if (!focus.empty()) CHECK(focused_region(scene, focus) != nullptr);
    std::string moved;
    for (const Region& region : scene.regions) {
      const bool is_card = region.id.starts_with("client/") && region.id.find('/') == region.id.rfind('/');
      if (!is_card && !region.id.starts_with("band/")) continue;
      if (places.try_emplace(region.id, region.rect).first->second != region.rect) moved = region.id;
    }
    CHECK_THAT(moved, Catch::Equals(""));
  }
}

}  // namespace

TEST_CASE("in every lesson and variant the focus is visible, the layout stays still, and no labels overlap") {
  const auto files = course::lesson_files(scenario::data_folder() + "/lessons");
  REQUIRE(files.ok());
  for (const std::string& file : files.value()) {
    const auto lesson = std::make_shared<const course::Lesson>(course::load_lesson(file).value());
    for (size_t i = 0; i <= lesson->variants.size(); ++i) {
      INFO(lesson->id << " " << (i == 0 ? "" : lesson->variants[i - 1].id));
      const PlayedLesson played(lesson, i == 0 ? std::nullopt : std::optional(i - 1));
      for (const Size size : {kLaptopStage, kHalfWidthStage}) check_steps(*lesson, played, size);
    }
  }
}

TEST_CASE("a herd shows seven watch arrows and then seven notifications") {
  const auto notified = [](const Scene& scene) {
    return std::count_if(scene.regions.begin(), scene.regions.end(),
                         [](const Region& region) { return region.id.ends_with("/notification"); });
  };
  const PlayedLesson herd = play_lesson("L08", "watch-smallest");
  const Scene waiting = herd.stage("watch-first-node");
  const auto first_node = std::find_if(waiting.regions.begin(), waiting.regions.end(),
                                       [](const Region& region) { return region.id.starts_with("znode/"); });
  REQUIRE(first_node != waiting.regions.end());
  const Rect holder = first_node->rect.inset(-3);
  CHECK(std::count_if(waiting.shapes.begin(), waiting.shapes.end(), [&](const Shape& shape) {
          const Path* path = std::get_if<Path>(&shape);
          return path != nullptr && path->arrow > 0 && holder.contains(path->points.back());
        }) == 7);
  CHECK(find_region(waiting, "band/ledger")->rect.h < 30);
  CHECK(notified(herd.stage_at_notification("herd-effect")) == 7);
  CHECK(notified(play_lesson("L08").stage_at_notification("first-handoff")) == 1);
}

TEST_CASE("a partition has two sides with no wire between them, and each says whether it has a quorum") {
  const Scene even = play_lesson("L29").stage("outage");
  for (const char* side : {"ensemble/0", "ensemble/1"}) REQUIRE(region_says(even, side, "no quorum: 2 of 4"));
  const Rect left = find_region(even, "ensemble/0")->rect;
  const Rect gap = {left.right(), left.y, find_region(even, "ensemble/1")->rect.x - left.right(), left.h};
  CHECK(gap.w > 20);
  for (const Shape& shape : even.shapes) {
    if (std::holds_alternative<Line>(shape)) CHECK_FALSE(faults::overlap(bounds_of(shape), gap.inset(5)));
  }
  const Scene uneven = play_lesson("L29", "three-one").stage("majority-serves");
  CHECK(region_says(uneven, "ensemble/0", "no quorum"));
  CHECK(text_in(uneven, "ensemble/1").starts_with("quorum: 3 of 4"));
}

TEST_CASE("a watch that fires on a follower is shown too") {
  CHECK(find_region(play_lesson("L29").stage_at_notification("b-acquires"), "client/B/notification"));
}

TEST_CASE("Redlock shows the requested TTL and does not count a crashed master") {
  const Scene scene = play_lesson("L36").stage("master-crashes");
  CHECK(region_says(scene, "quorum", "4 of 5"));
  CHECK(region_says(scene, "session/A/lease", "of 4.0 s"));
}

TEST_CASE("a Redlock holder is not shown as connecting while one master is down") {
  const Scene scene = play_lesson("L36").stage("write-delayed", {1500, 950});
  CHECK_FALSE(region_says(scene, "client/A", "Connecting"));
  CHECK(region_says(scene, "client/A", "No connection to r1"));
}

TEST_CASE("the database's reply is labeled in the language of the window") {
  const PlayedLesson played = play_lesson("L19");
  const trace::Trace& run = played.run();
  const auto is_rejection = [](const trace::Event& event) {
    return event.kind == trace::EventKind::kSent && event.data.what == "refused";
  };
  int64_t sent = 0;
  while (sent < run.size() && !is_rejection(run.event(sent))) ++sent;
  REQUIRE(sent < run.size());
  const auto [language, label] = GENERATE(
      table<trace::Language, std::string>({{trace::Language::kEn, "rejected"}, {trace::Language::kZh, "拒绝"}}));
  const Scene scene = compose_stage({.snapshot = run.snapshot(sent),
                                     .scenario = run.header().scenario,
                                     .measure = toys::PlainMeasure(),
                                     .size = kLaptopStage,
                                     .language = language});
  CHECK(region_says(scene, "message/" + std::to_string(run.event(sent).data.message), label));
}

TEST_CASE("proposals, ACKs and commits name their receivers") {
  const PlayedLesson zab = play_lesson("L43");
  CHECK(region_says(zab.stage("proposal"), "ensemble/0", "zk1 ← PROPOSAL"));
  CHECK(region_says(zab.stage("ack"), "ensemble/0", "ACK → zk3"));
  CHECK(region_says(zab.stage("commit"), "ensemble/0", "zk1 ← COMMIT"));
}

TEST_CASE("a console shows the result of its last command") {
  CHECK(region_says(play_lesson("L25").stage("no-node"), "client/A/reply", "NoNode"));
  CHECK(region_says(play_lesson("L43").stage("stale-read"), "client/C/reply", "[]"));
}

TEST_CASE("a reentrant mutex shows its hold count") {
  const PlayedLesson played = play_lesson("L26");
  CHECK(region_says(played.stage("hold-count"), "client/A", "hold count 2"));
  CHECK(region_says(played.stage("a-stalls"), "client/A", "hold count 1"));
}

TEST_CASE("the ledger keeps its headers, a stale write and its rival in view after later writes") {
  toys::Moment moment = toys::gc_pause();
  for (int row = 1; row <= 20; ++row) {
    moment.snapshot.ledger[std::to_string(row)] = {
        .resource = "db", .client = row == 3 ? "A" : "B", .accepted = true, .stale = row == 3};
  }
  const Scene scene = compose_stage({.snapshot = moment.snapshot,
                                     .scenario = moment.scenario,
                                     .measure = toys::PlainMeasure(),
                                     .size = kHalfWidthStage,
                                     .language = trace::Language::kEn});
  for (const char* row : {"ledger/2", "ledger/3", "ledger/20"}) CHECK(find_region(scene, row));
  CHECK(region_says(scene, "band/ledger", "# from token write result"));
}

}  // namespace lockstep::scene
