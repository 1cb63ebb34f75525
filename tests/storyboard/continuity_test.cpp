// Whether the eye can follow the built-in lessons: see "Motion" in docs/directing-lessons.md.
#include <algorithm>
#include <cmath>
#include <functional>
#include <string>
#include <variant>
#include <vector>

#include "course/catalog/opening.h"
#include "scene/views/routing.h"
#include "storyboard/choices.h"
#include "storyboard/directed_lessons.h"
#include "trace/facts.h"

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

bool line_enters(const scene::Shape& shape, const scene::Rect& rect) {
  const auto enters = [&](scene::Point from, scene::Point to) { return views::passes_through(from, to, rect); };
  if (const auto* line = std::get_if<scene::Line>(&shape)) return enters(line->from, line->to);
  const auto* path = std::get_if<scene::Path>(&shape);
  return path != nullptr && std::adjacent_find(path->points.begin(), path->points.end(), enters) != path->points.end();
}

void check_lines_avoid(const views::Picture& picture, const views::Sprite& owner, const scene::Rect& label) {
  for (const views::Sprite& sprite : picture.sprites) {
    const auto enters = [&](const scene::Shape& shape) { return line_enters(shape, label); };
    if (&sprite != &owner && std::any_of(sprite.shapes.begin(), sprite.shapes.end(), enters))
      FAIL_CHECK(sprite.id << " passes behind " << owner.id);
  }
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

void check_lines(const views::Picture& picture, const scene::TextMeasure& measure) {
  for (const views::Sprite& owner : picture.sprites) {
    if (owner.is_solid()) check_lines_avoid(picture, owner, owner.rect.inset(1));
    for (const scene::Shape& shape : owner.shapes) {
      const auto* text = std::get_if<scene::Text>(&shape);
      if (text != nullptr && !owner.is_solid()) check_lines_avoid(picture, owner, views::ink_rect(*text, measure));
    }
  }
}

}  // namespace

TEST_CASE("no line passes behind a label", "[continuity]") {
  for_each_course_stop([](const Staged& staged, size_t stop) {
    check_lines(staged.board.picture(stop, staged.look, true), staged.measure);
    for (const auto& sample : staged.board.samples(stop, staged.look)) check_lines(sample.second, staged.measure);
    for (const auto& place : storyboard::with_each_option(storyboard::place_of(staged.lesson, staged.script, stop))) {
      INFO(storyboard::option_label(place, staged.look.language));
      const storyboard::StopPicture still = storyboard::describe(place, {staged.look.language}).figures.front().still();
      views::Look look = staged.look;
      look.px = views::fitting_px(still.shown, look);
      check_lines(still.draw(look), staged.measure);
    }
    for (size_t side = 0; stop == 0 && side < staged.script.comparison.size(); ++side) {
      INFO("comparison");
      check_lines(staged.board.side(side, staged.look), staged.measure);
    }
  });
}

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
    const views::Sprite* waiting = before.find("write");
    for_each_flight(staged, stop, [&](const motion::Shot& shot, const views::Picture& leaving, const auto&) {
      const motion::Flight& flight = shot.flights.front();
      if (waiting == nullptr || !flight.to.starts_with("resource/") ||
          !waiting->pointers.front().starts_with("/links/" + flight.client + ">"))
        return;
      waiting = nullptr;
      ++waiting_writes;
      const views::Sprite* message = leaving.find("message/" + flight.client);
      const views::Sprite* card = leaving.find("client/" + flight.client);
      if (message != nullptr && card != nullptr) CHECK_FALSE(views::intersects(message->rect, card->rect));
    });
  });
  CHECK(waiting_writes >= 2);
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

TEST_CASE("code appears below the stage, which stays as it is", "[continuity]") {
  int code_steps = 0;
  for_each_course_stop([&](const Staged& staged, size_t stop) {
    const views::VisibleItems shown = staged.board.shown(stop, true);
    if (shown.view != views::Kind::kCode) return;
    ++code_steps;
    views::Look look = staged.look;
    look.px = views::fitting_px(shown, look);
    CHECK(views::fits_code_below_stage(shown, look));
  });
  CHECK(code_steps > 50);
}

TEST_CASE("clients, the database and an unchanged queue keep their place between steps", "[continuity]") {
  for_each_course_stop([](const Staged& staged, size_t stop) {
    if (!follows_in_run(staged, stop)) return;
    std::vector<views::Picture> pictures;
    bool has_code = false;  // in the stage's place
    views::Look look = staged.look;
    for (const size_t one : {stop - 1, stop})
      look.px = std::min(look.px, views::fitting_px(staged.board.shown(one, true), staged.look));
    for (const size_t one : {stop - 1, stop}) {
      const views::VisibleItems shown = staged.board.shown(one, true);
      if (shown.view == views::Kind::kTree || shown.view == views::Kind::kTimeline) return;
      const script::Turn* turn = staged.board.turn(one);
      if (turn != nullptr && turn->kind == script::TurnKind::kVary) return;  // The stage makes room for sliders.
      has_code = has_code || (shown.view == views::Kind::kCode && !views::fits_code_below_stage(shown, look));
      if (has_code && shown.database_is_alone && shown.cast.size() > 2) return;  // The clients need its place.
      const trace::Trace& run = staged.board.run(one);
      const int64_t at = staged.script.stops[one].at;
      pictures.push_back(views::compose({run, at, run.snapshot(at)}, shown, look));
    }
    const auto nodes_in = [](const views::Picture& picture) {
      std::vector<std::string> nodes;
      for (const views::Sprite& sprite : picture.sprites) {
        if (sprite.id.starts_with("znode/")) nodes.push_back(sprite.id);
      }
      return nodes;
    };
    const auto queue_at = [&](size_t one) {
      const trace::Trace& run = staged.board.run(one);
      return trace::queue_of(run.snapshot(staged.script.stops[one].at), run.lock_path());
    };
    const bool has_same_queue = queue_at(stop - 1) == queue_at(stop) && nodes_in(pictures[0]) == nodes_in(pictures[1]);
    for (const views::Sprite& sprite : pictures[0].sprites) {
      const views::Sprite* next = pictures[1].find(sprite.id);
      if (next == nullptr) continue;
      INFO(sprite.id);
      if (sprite.id.starts_with("client/") && !has_code) CHECK(next->rect == sprite.rect);
      if (sprite.id.starts_with("znode/") && has_same_queue && !has_code) CHECK(next->rect.x == sprite.rect.x);
      if (sprite.id.starts_with("resource/"))
        CHECK(std::abs(next->rect.center().x - sprite.rect.center().x) < 1.5F * look.px);
    }
  });
}

}  // namespace lockstep::storyboard_tests
