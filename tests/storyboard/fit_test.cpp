// How a picture is fitted into a room.
#include "storyboard/fit.h"

#include "scene/views/sheet.h"
#include "scene/views/squeeze.h"
#include "storyboard/describe.h"
#include "storyboard/directed_lessons.h"
#include "storyboard/rules.h"
#include "storyboard/screen.h"
#include "storyboard/shown.h"
#include "storyboard/stills.h"

namespace lockstep::storyboard_tests {
namespace {

storyboard::Figure figure_to_fit(const Staged& staged, const std::string& id) {
  return storyboard::describe(storyboard::place_of(staged.lesson, staged.script, staged.stop(id)), {}).figures.front();
}

storyboard::Room phone_room(const Staged& staged, float height) { return {&staged.measure, {390, height}, 17.6F, 14}; }

}  // namespace

TEST_CASE("a picture that is legible in its room is composed once and left alone") {
  const Staged staged(lesson_json("L08-herd"));
  const storyboard::StopPicture still = figure_to_fit(staged, "herd-effect").still();
  int composed = 0;
  const auto counting = [&](const views::Look& look) {
    ++composed;
    return still.draw(look);
  };
  const storyboard::Room room = {&staged.measure, {915, 718}};
  const storyboard::FittedPicture fitted = storyboard::fit_picture({still.shown, counting}, room);
  CHECK(composed == 1);
  CHECK(fitted.is_legible);
  CHECK(fitted.look == views::Look{room.measure, room.size, storyboard::usual_px(still.shown, room), room.language});
  CHECK(views::flatten(fitted.picture) == views::flatten(still.draw(fitted.look)));
}

TEST_CASE("a lower room costs empty space, then the caption, and only then text size") {
  const Staged staged(lesson_json("L18-gc-pause"));
  const storyboard::StopPicture still = figure_to_fit(staged, "database-checks").still();
  const auto has_caption = [](const storyboard::FittedPicture& one) { return one.picture.find("caption") != nullptr; };
  bool has_dropped_caption = false;
  for (int height = 340; height >= 130; height -= 10) {
    CAPTURE(height);
    const storyboard::Room room = phone_room(staged, static_cast<float>(height));
    const storyboard::FittedPicture fitted = storyboard::fit_picture(still, room);
    const storyboard::Labels labels = storyboard::labels_of(fitted.picture, staged.measure);
    CHECK(fitted.picture.size == room.size);
    CHECK(labels.clipped.empty());
    CHECK(labels.overlapping.empty());
    CHECK(fitted.is_legible == (labels.smallest_px >= room.least_px));
    if (height >= 270) CHECK((fitted.is_legible && has_caption(fitted)));
    has_dropped_caption = has_dropped_caption || (fitted.is_legible && !has_caption(fitted));
  }
  CHECK(has_dropped_caption);
  CHECK_FALSE(storyboard::fit_picture(still, phone_room(staged, 0)).is_legible);
}

TEST_CASE("check reports the text size that the window shows") {
  nlohmann::json crowded = lesson_json("L08-herd");
  crowded["scenario"]["clients"].push_back({{"ids", {{"prefix", "E"}, {"count", 8}}}, {"start_ms", 60'000}});
  const Staged staged(crowded);
  const storyboard::StopPicture still = figure_to_fit(staged, "herd-effect").still();
  const storyboard::Room room =
      stop_room(storyboard::screen_of({0, 0, 1366, 768}, false), staged.measure, i18n::Language::kEn);
  const auto smallest_px = [&](const views::Picture& picture) {
    return static_cast<int>(storyboard::labels_of(picture, staged.measure).smallest_px);
  };
  const int shown_px = smallest_px(fit_picture(still, room).picture);
  REQUIRE(shown_px != smallest_px(still.draw(plain_look(still.shown, room))));

  const scenario::Place step =
      course::step_in_file(staged.lesson, course::index_of(staged.lesson.beats, "herd-effect"));
  std::string reported;
  for (const scenario::Problem& problem : storyboard::check_pictures(staged.lesson, staged.measure)) {
    if (problem.pointer == step.pointer) reported += problem.message + "\n";
  }
  CHECK_THAT(reported, Catch::Contains("would be " + std::to_string(shown_px) + " px high"));
}

TEST_CASE("a room without a least text size keeps the plain layout, even if a label is clipped") {
  const Staged staged(lesson_json("L18-gc-pause"));
  storyboard::StopPicture still = figure_to_fit(staged, "start").still();
  still.shown.notes = {{"", std::string(200, 'x')}};
  still = storyboard::still_of(staged.board.run(0), staged.script.stops.front().at, still.shown);
  const storyboard::Room room = storyboard::room_of(staged.look);
  const storyboard::FittedPicture fitted = fit_picture(still, room);
  CHECK_FALSE(fitted.is_legible);
  CHECK(fitted.look == plain_look(still.shown, room));
}

TEST_CASE("squeezing keeps the sprites, their columns and the size of buttons") {
  const Staged staged(lesson_json("L18-gc-pause"));
  views::Picture whole = figure_to_fit(staged, "database-checks").still().draw(staged.look);
  std::erase_if(whole.sprites, [](const views::Sprite& one) { return one.id == "band/history"; });
  const views::Picture low = views::squeezed(whole, 0, staged.look.px, staged.measure);
  CHECK(low.size.h < 0.6F * whole.size.h);
  REQUIRE(low.sprites.size() == whole.sprites.size());
  for (size_t i = 0; i < low.sprites.size(); ++i) {
    CHECK(low.sprites[i].id == whole.sprites[i].id);
    CHECK(low.sprites[i].rect.x == whole.sprites[i].rect.x);
  }
  CHECK(low.find("turn/1")->rect.h > whole.find("turn/1")->rect.h - 0.1F);
  CHECK(views::squeezed({}, 100, staged.look.px, staged.measure).size.h == 100);
}

TEST_CASE("a motion's picture is what its look composes") {
  const Staged staged(lesson_json("L08-herd"));
  const storyboard::StopPicture still = figure_to_fit(staged, "herd-effect").still();
  for (const float height : {340.0F, 250.0F, 150.0F}) {
    storyboard::Room room = phone_room(staged, height);
    room.may_crop = false;
    const storyboard::FittedPicture fitted = storyboard::fit_picture(still, room);
    CHECK(views::flatten(fitted.picture) == views::flatten(still.draw(fitted.look)));
  }
}

TEST_CASE("sliders stay in place while the squeezed picture below them changes") {
  const Staged staged(lesson_json("L18-gc-pause"));
  const storyboard::Figure figure = figure_to_fit(staged, "pause-length");
  script::Experiment experiment(*figure.vary);
  storyboard::StopPicture still = figure.still();
  still.draw = [&](const views::Look& look) {
    return storyboard::experiment_picture(experiment, 1, still.shown, look);
  };
  const auto top_at = [&](size_t position) {
    experiment.move(0, static_cast<int64_t>(position));
    return storyboard::fit_picture(still, phone_room(staged, 270)).picture.find("slider/2")->rect.y;
  };
  const float first = top_at(0);
  CHECK(std::abs(top_at(figure.vary->sliders.front().positions() - 1) - first) < 0.1F);
}

TEST_CASE("code that has a slide to itself is as large as the picture's other text") {
  const Staged staged(lesson_json("L09-vanished-predecessor"));
  const views::Look slide = {&staged.measure, {845, 680}, 25, i18n::Language::kEn};
  const views::Picture picture = staged.board.picture(6, slide, false);
  const views::Sprite* line = picture.find(scene::region_id(scene::ThingKind::kCodeLine, "1"));
  REQUIRE(line != nullptr);
  CHECK(std::get<scene::Text>(line->shapes.front()).size.px >= slide.px);
}

TEST_CASE("a tight layout wraps names at their joints and keeps words whole") {
  using Lines = std::vector<std::string>;
  const storyboard::EstimatedMeasure measure;
  const trace::Trace run;
  const views::Moment moment = {run, trace::kNoEvent, run.last()};
  const views::VisibleItems shown;
  const views::Look look = {.measure = &measure, .size = {390, 340}, .px = 13, .least_px = 14};
  const views::Sheet sheet(moment, shown, look);
  CHECK(sheet.wrapped("Disconnected", 60) == Lines{"Disconnected"});
  CHECK(sheet.wrapped("IllegalMonitorStateException", 110) == Lines{"IllegalMonitor", "StateException"});
  CHECK(sheet.wrapped("it takes 12 s", sheet.width("it takes 12", sheet.small)) == Lines{"it takes", "12 s"});
}

}  // namespace lockstep::storyboard_tests
