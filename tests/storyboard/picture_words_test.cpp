// Whether labels and captions say what really happened.
#include <string>

#include "course/catalog/ids.h"
#include "play/run.h"
#include "scene/views/slider_view.h"
#include "storyboard/choices.h"
#include "storyboard/directed_lessons.h"
#include "storyboard/slider_positions.h"

namespace lockstep::storyboard_tests {
namespace {

Staged staged_by_id(const char* id) {
  return Staged(nlohmann::json::parse(scenario::read_file(course::built_in_file(id)).value()));
}

/// Joined by spaces, since a label may have been wrapped.
std::string joined_labels(const Staged& staged, const views::Picture& picture) {
  std::string all = " ";
  for (const std::string& label : storyboard::labels_of(picture, staged.measure).texts) all += label + " ";
  return all;
}

/// Of every stop and outcome, with the captions on the way to them.
std::string lesson_labels(const char* id) {
  const Staged staged = staged_by_id(id);
  views::Look tall = staged.look;  // so that no label has its brief form
  tall.size.h *= 2;
  std::string all;
  for (size_t stop = 0; stop < staged.script.stops.size(); ++stop) {
    all += joined_labels(staged, staged.board.picture(stop, tall, false));
    for (const motion::Shot& shot : staged.board.motion(stop).shots) all += "|" + shot.caption;
    for (const auto& place : storyboard::with_each_option(storyboard::place_of(staged.lesson, staged.script, stop))) {
      const storyboard::Stop outcome = storyboard::describe(place, {staged.look.language});
      const storyboard::StopPicture still = outcome.figures.front().still();
      all += joined_labels(staged, still.draw(tall));
      for (const motion::Shot& shot : storyboard::outcome_motion(place, still.shown, staged.look.language).shots)
        all += "|" + shot.caption;
    }
  }
  return all;
}

}  // namespace

TEST_CASE("a forced verdict is the user's, and not the rule's") {
  const std::string labels = lesson_labels("L18");
  for (const char* words :
       {"token 6 you accepted it", "token 8 you rejected it", "You accept A's write", "You reject B's write"})
    CHECK_THAT(labels, Catch::Contains(words));
  CHECK_THAT(labels, !Catch::Contains("force"));
}

TEST_CASE("only the write of a client that has lost the lock is called stale") {
  const auto stale = Catch::Contains("stale, but accepted");
  CHECK_THAT(lesson_labels("L18"), stale);
  CHECK_THAT(lesson_labels("L45"), Catch::Contains("from a stale read") && !stale);
  CHECK_THAT(lesson_labels("L46"), Catch::Contains("without the lock") && !stale);
}

TEST_CASE("on a phone, a node of the queue keeps one name") {
  const Staged staged = staged_by_id("L03");
  const views::Look phone = {&staged.measure, {390, 340}, 18, staged.look.language, true, 14};
  for (const char* step : {"list-and-check", "b-waits", "set-watch", "watch-chain"}) {
    const storyboard::Stop stop = storyboard::describe(
        storyboard::place_of(staged.lesson, staged.script, staged.stop(step)), {staged.look.language});
    const views::Picture picture = stop.figures.front().still().draw(phone);
    CHECK_THAT(joined_labels(staged, picture), Catch::Contains("lock-…0") && !Catch::Contains("#0"));
  }
}

TEST_CASE("the nodes of a grid of locks all have words, or all have numbers") {
  const Staged staged = staged_by_id("L35");
  size_t grids = 0;
  for (size_t stop = 0; stop < staged.script.stops.size(); ++stop) {
    const storyboard::Stop described =
        storyboard::describe(storyboard::place_of(staged.lesson, staged.script, stop), {i18n::Language::kZh});
    views::Look look = staged.look;
    look.language = i18n::Language::kZh;
    if (!described.figures.front().still().shown.has_lock_grid) continue;
    ++grids;
    CHECK_THAT(joined_labels(staged, described.figures.front().still().draw(look)),
               !(Catch::Contains("#1") && Catch::Contains("排第")));
  }
  CHECK(grids > 0);
}

TEST_CASE("a buyer's card calls its Redis key a reservation") {
  const Staged staged = staged_by_id("L53");
  const storyboard::Stop stop = storyboard::describe(
      storyboard::place_of(staged.lesson, staged.script, staged.stop("redis-fails")), {staged.look.language});
  CHECK_THAT(joined_labels(staged, stop.figures.front().still().draw(staged.look)),
             Catch::Contains("reservation reserved the last item") && !Catch::Contains("I hold the lock"));
}

TEST_CASE("a buyer's captions call its Redis key a reservation") {
  CHECK_THAT(lesson_labels("L53"), Catch::Contains("|B gets the reservation"));
}

TEST_CASE("the book's sliders have no knobs") {
  const Staged staged = staged_by_id("L18");
  const storyboard::Stop stop = storyboard::describe(
      storyboard::place_of(staged.lesson, staged.script, staged.stop("pause-length")), {staged.look.language});
  const auto knobs = [&](const storyboard::SliderPosition& position) {
    size_t count = 0;
    for (const views::Sprite& sprite : position.still.draw(staged.look).sprites) {
      if (!scene::stands_for(sprite.id, scene::ThingKind::kSlider)) continue;
      for (const scene::Shape& shape : sprite.shapes) count += std::holds_alternative<scene::Circle>(shape) ? 1 : 0;
    }
    return count;
  };
  CHECK(knobs(storyboard::slider_samples(stop.figures.front(), staged.look.language).front()) == 2);
  CHECK(knobs(storyboard::slider_choices(stop.figures.front(), staged.look.language).front()) == 0);
}

TEST_CASE("a multi breaks between its operations, and an increase names its value") {
  CHECK_THAT(lesson_labels("L25"), Catch::Contains("set /site 2 multi → NoNode"));
  CHECK_THAT(lesson_labels("L49"), Catch::Contains("B's write raises \"paid today\" by 100"));
}

TEST_CASE("every view draws damage and benefit without a database") {
  using views::Kind;
  const Staged staged = staged_by_id("L04");
  const trace::Trace& run = staged.board.run(0);
  for (const Kind view : {Kind::kStage, Kind::kTree, Kind::kCode, Kind::kTimeline, Kind::kServers}) {
    const views::VisibleItems shown = {
        .view = view, .pointers = {"/clients/A"}, .cast = {"A"}, .damage = "bad", .benefit = "good"};
    const views::Picture picture = views::compose({run, run.size() - 1, run.last()}, shown, staged.look);
    CHECK_THAT(joined_labels(staged, picture), Catch::Contains(" bad good "));
    CHECK(storyboard::labels_of(picture, staged.measure).overlapping.empty());
  }
}

TEST_CASE("an inner release has freed the lock only once its node is gone") {
  const Staged staged = staged_by_id("L04");
  const auto source = nlohmann::json::parse(R"({"clients": [{"id": "A", "options": {"inner_release_frees": true}}]})");
  const trace::Trace run = play::play_to_end(scenario::scenario_from_json(source, "", "").value());
  const views::VisibleItems shown = {.pointers = {"/clients/A", "/clients/A/call_site"}, .cast = {"A"}};
  std::set<bool> seen;
  for (int64_t index = 0; index < run.size(); ++index) {
    const trace::Snapshot now = run.snapshot(index);
    if (now.clients.at("A").call_site != trace::CallSite::kFreedEarly) continue;
    const bool is_free = trace::queue_of(now, run.lock_path()).empty();
    CHECK_THAT(joined_labels(staged, views::compose({run, index, now}, shown, staged.look)),
               Catch::Contains(is_free ? "freed it" : "is releasing"));
    seen.insert(is_free);
  }
  CHECK(seen.size() == 2);
}

TEST_CASE("a slider names its cases") {
  const Staged staged = staged_by_id("L04");
  const trace::Trace none;
  views::SliderView view;
  view.sliders.push_back({"When", "early", 0, {std::nullopt, std::nullopt}, {"early", "late"}});
  CHECK(joined_labels(staged, views::compose_sliders({none, trace::kNoEvent, none.last()}, {}, staged.look, view)) ==
        " When: early early late ");
}

}  // namespace lockstep::storyboard_tests
