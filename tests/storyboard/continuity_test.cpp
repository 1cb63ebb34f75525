// Whether the eye can follow the built-in lessons: see "Motion" in docs/directing-lessons.md.
#include <algorithm>
#include <functional>
#include <string>
#include <utility>
#include <vector>

#include "course/catalog/opening.h"
#include "scene/motion/flight_ways.h"
#include "storyboard/choices.h"
#include "storyboard/directed_lessons.h"

namespace lockstep::storyboard_tests {
namespace {

void for_each_course_stop(const std::function<void(const Staged&, size_t)>& check) {
  const std::vector<std::string> files = course::lesson_files(scenario::data_folder() + "/lessons").value();
  for (const std::string& file : files) {
    const Staged staged(nlohmann::json::parse(scenario::read_file(file).value()));
    for (size_t stop = 0; stop < staged.script.stops.size(); ++stop) {
      INFO(staged.lesson.id << " " << stop + 1 << " " << staged.board.id(stop));
      check(staged, stop);
    }
  }
}

/// Calls `check` with each shot that has messages, and its pictures as they leave and at its end.
void for_each_flight(
    const Staged& staged, size_t stop,
    const std::function<void(const motion::Shot&, const views::Picture&, const views::Picture&)>& check) {
  const motion::Motion motion = staged.board.motion(stop);
  const motion::Player player(staged.board.run(stop), motion, staged.board.shown(stop, false), staged.look,
                              std::nullopt);
  double ms = 0;
  for (const motion::Shot& shot : motion.shots) {
    if (!shot.flights.empty()) check(shot, player.at(ms + 1), player.at(ms + shot.ms - 1));
    ms += shot.ms;
  }
}

bool follows_in_run(const Staged& staged, size_t stop) {
  return stop > 0 && staged.board.step(stop - 1).run == staged.board.step(stop).run;
}

void check_buttons(const views::Picture& picture) {
  const views::Sprite* frame = picture.find("band/zookeeper");
  if (frame == nullptr || frame->shapes.empty()) return;
  for (const views::Sprite& button : picture.sprites) {
    if (!button.id.starts_with("turn/") || !views::intersects(button.rect, frame->rect)) continue;
    INFO(button.id);
    CHECK(frame->rect.contains({button.rect.x, button.rect.y}));
    CHECK(frame->rect.contains({button.rect.right(), button.rect.bottom()}));
  }
}

/// Each waiter's watch is drawn or marked, if its node and the watched one are in the picture.
void check_watches(const views::Picture& picture, const trace::Snapshot& now) {
  for (const auto& [id, watch] : now.watches) {
    const std::string client = now.sessions.at(watch.session).client;
    const trace::ClientRow& row = now.clients.at(client);
    if (row.belief != trace::Belief::kWaiting || picture.find("znode/" + watch.path) == nullptr) continue;
    if (picture.find("znode/" + row.node) == nullptr) continue;
    INFO(client);
    CHECK((picture.find("band/watch/" + client) != nullptr || picture.find("band/hidden watch/" + client) != nullptr));
  }
}

}  // namespace

TEST_CASE("no button lies across a border, and no watch is missing between two shown nodes", "[continuity]") {
  for_each_course_stop([](const Staged& staged, size_t stop) {
    const views::Picture picture = staged.board.picture(stop, staged.look, true);
    check_buttons(picture);
    if (picture.find("slider/1") == nullptr)
      check_watches(picture, staged.board.run(stop).snapshot(staged.script.stops[stop].at));
  });
}

TEST_CASE("a caption describes the message that is moving, and gives its result once it has arrived", "[continuity]") {
  for_each_course_stop([](const Staged& staged, size_t stop) {
    for_each_flight(staged, stop, [&](const motion::Shot& shot, const auto& leaving, const auto& arrived) {
      const std::string caption = scene::text_in(views::flatten(leaving), "caption");
      CHECK(caption == shot.flying_caption);
      for (const char* result : {"accepts", "rejects", "holds the lock", "creates", "deletes", "fails"})
        CHECK_THAT(caption, !Catch::Contains(result));
      CHECK(scene::text_in(views::flatten(arrived), "caption") == shot.caption);
    });
  });
}

TEST_CASE("nothing jumps back in order to be played", "[continuity]") {
  int waiting_writes = 0;
  for_each_course_stop([&](const Staged& staged, size_t stop) {
    const std::vector<motion::Shot> shots = staged.board.motion(stop).shots;
    CHECK(std::is_sorted(shots.begin(), shots.end(),
                         [](const auto& one, const auto& other) { return one.position < other.position; }));
    if (!follows_in_run(staged, stop)) return;
    CHECK(shots.front().position == staged.script.stops[stop - 1].at);
    const views::Picture before = staged.board.picture(stop - 1, staged.look, false);
    bool is_first = true;
    for_each_flight(staged, stop, [&](const motion::Shot& shot, const views::Picture& leaving, const auto&) {
      const motion::Flight& flight = shot.flights.front();
      const views::Sprite* waiting = before.find("write/" + flight.client);
      if (waiting == nullptr || !flight.to.starts_with("resource/") ||
          !waiting->pointers.front().starts_with("/links/") || !std::exchange(is_first, false))
        return;
      ++waiting_writes;
      const views::Sprite* message = leaving.find("message/" + flight.client);
      const views::Sprite* card = leaving.find("client/" + flight.client);
      if (card == nullptr || views::intersects(waiting->rect, card->rect)) return;  // It has waited in the card.
      if (message != nullptr) CHECK_FALSE(views::intersects(message->rect, card->rect));
    });
  });
  CHECK(waiting_writes >= 2);
}

TEST_CASE("a rejected write reaches the gate, never crosses it, and comes back", "[continuity]") {
  int bounces = 0;
  for_each_course_stop([&](const Staged& staged, size_t stop) {
    const motion::Motion motion = staged.board.motion(stop);
    const motion::Player player(staged.board.run(stop), motion, staged.board.shown(stop, false), staged.look,
                                std::nullopt);
    double start_ms = 0;
    for (const motion::Shot& shot : motion.shots) {
      const double from_ms = std::exchange(start_ms, start_ms + shot.ms);
      if (shot.flights.empty() || !shot.flights.front().bounces) continue;
      constexpr int kSamples = 20;
      std::vector<float> gaps;
      for (int sample = 0; sample < kSamples; ++sample) {
        const views::Picture frame =
            player.at(from_ms + 1 + shot.ms * static_cast<double>(shot.arrival_share()) * sample / kSamples);
        const views::Sprite* gate = frame.find(scene::region_id(scene::ThingKind::kFence, "", "gate"));
        const views::Sprite* write = frame.find("message/" + shot.flights.front().client);
        if (write == nullptr) write = motion::waiting_write(frame, shot.flights.front());
        if (gate != nullptr && write != nullptr) gaps.push_back(gate->rect.x - write->rect.right());
      }
      if (gaps.empty()) continue;
      ++bounces;
      const float least = *std::min_element(gaps.begin(), gaps.end());
      CHECK(least == Approx(0).margin(staged.look.px / 4));
      CHECK(gaps.back() > least + 1);
    }
  });
  CHECK(bounces >= 5);
}

TEST_CASE("a node is seen to go before its watch fires", "[continuity]") {
  const Staged staged(lesson_json("L18-gc-pause"));
  const size_t stop = staged.stop("first-write");
  const auto place = storyboard::with_option(storyboard::place_of(staged.lesson, staged.script, stop), 1).value();
  const views::VisibleItems shown = storyboard::outcome_shown(place, staged.look.language);
  const motion::Motion motion = storyboard::outcome_motion(place, shown, staged.look.language);
  const motion::Player player(place.tried->branch.run, motion, shown, staged.look,
                              staged.board.picture(stop, staged.look, true));
  const std::string node = "znode/" + place.run->snapshot(place.at).clients.at("A").node;
  int frames = 0;
  for (int ms = 0; ms < motion.ms(); ms += 50) {
    const scene::Scene frame = views::flatten(player.at(ms));
    if (scene::text_in(frame, "message/B") != "notification") continue;
    ++frames;
    CHECK_THAT(scene::text_in(frame, node), !Catch::Contains("holder"));
  }
  CHECK(frames > 0);
}

TEST_CASE("a node stays in the picture until the run deletes it", "[continuity]") {
  const Staged staged(lesson_json("L18-gc-pause"));
  const size_t stop = staged.stop("first-write");
  const auto place = storyboard::with_option(storyboard::place_of(staged.lesson, staged.script, stop), 1).value();
  const views::VisibleItems shown = storyboard::outcome_shown(place, staged.look.language);
  const motion::Motion motion = storyboard::outcome_motion(place, shown, staged.look.language);
  const motion::Player player(place.tried->branch.run, motion, shown, staged.look,
                              staged.board.picture(stop, staged.look, true));
  CHECK(player.at(motion::kFadeMs + 1).draws("/clients/A/node"));
  CHECK_FALSE(player.at(motion.ms()).draws("/clients/A/node"));
}

}  // namespace lockstep::storyboard_tests
