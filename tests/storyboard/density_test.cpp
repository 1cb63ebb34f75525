// What a picture gives up when its room gets smaller. See "Layout" in docs/dev/architecture.md.
#include "scene/views/sheet.h"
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

views::Look phone_look(const Staged& staged, float height) {
  return {&staged.measure, {390, height}, 17.6F, i18n::Language::kEn, true, 14};
}

}  // namespace

TEST_CASE("a write has a column of its own in a wide picture, and is in its sender's card in a narrow one") {
  const Staged staged(lesson_json("L18-gc-pause"));
  const storyboard::StopPicture still = figure_to_fit(staged, "write-rejected").still();
  const views::Picture wide = still.draw(staged.look);
  CHECK(wide.find("write/A")->rect.x > wide.find("client/A")->rect.right());
  const views::Picture narrow = still.draw(phone_look(staged, 400));
  CHECK(narrow.find("client/A")->rect.contains(narrow.find("write/A")->rect.center()));
}

TEST_CASE("on a phone, two clients stand side by side between the service and the database") {
  const Staged staged(lesson_json("L18-gc-pause"));
  const views::Picture picture = figure_to_fit(staged, "write-rejected").still().draw(phone_look(staged, 400));
  CHECK(picture.find("client/A")->rect.right() < picture.find("client/B")->rect.x);
  CHECK(picture.find("band/zookeeper")->rect.bottom() < picture.find("client/A")->rect.y);
  CHECK(picture.find("client/A")->rect.bottom() < picture.find("resource/db")->rect.y);
}

TEST_CASE("a lower room costs empty space, then the caption, and only then legibility") {
  const Staged staged(lesson_json("L18-gc-pause"));
  const storyboard::StopPicture still = figure_to_fit(staged, "a-paused").still();
  bool has_dropped_caption = false;
  for (int height = 340; height >= 60; height -= 10) {
    CAPTURE(height);
    const views::Look look = phone_look(staged, static_cast<float>(height));
    const views::Picture picture = still.draw(look);
    const storyboard::Labels labels = storyboard::labels_of(picture, staged.measure);
    const bool has_caption = picture.find("caption") != nullptr;
    CHECK(picture.size == look.size);
    CHECK(labels.clipped.empty());
    CHECK(labels.overlapping.empty());
    CHECK(picture.is_legible == (labels.smallest_px >= look.least_px));
    if (height >= 270) CHECK((picture.is_legible && has_caption));
    has_dropped_caption = has_dropped_caption || (picture.is_legible && !has_caption);
  }
  CHECK(has_dropped_caption);
  CHECK_FALSE(still.draw(phone_look(staged, 0)).is_legible);
}

TEST_CASE("check reports the text size of a step that has too much to fit") {
  nlohmann::json crowded = lesson_json("L18-gc-pause");
  step_in(crowded, "start")["notes"][0]["text"]["en"] = std::string(1000, 'x');
  const Staged staged(crowded);
  const views::Look look =
      stop_look(storyboard::screen_of({0, 0, 1366, 768}, false), staged.measure, i18n::Language::kEn);
  const storyboard::Labels labels =
      storyboard::labels_of(staged.board.picture(staged.stop("start"), look, true), staged.measure);
  CHECK(labels.overlapping.empty());
  const int shown_px = static_cast<int>(labels.smallest_px);

  const scenario::Place step = course::step_in_file(staged.lesson, course::index_of(staged.lesson.beats, "start"));
  std::string reported;
  for (const scenario::Problem& problem : storyboard::check_pictures(staged.lesson, staged.measure)) {
    if (problem.pointer == step.pointer) reported += problem.message + "\n";
  }
  CHECK_THAT(reported, Catch::Contains("would be " + std::to_string(shown_px) + " px high"));
}

TEST_CASE("sliders stay in place while the picture below them changes") {
  const Staged staged(lesson_json("L18-gc-pause"));
  const storyboard::Figure figure = figure_to_fit(staged, "pause-length");
  script::Experiment experiment(*figure.vary);
  storyboard::StopPicture still = figure.still();
  still.draw = [&](const views::Look& look) {
    return storyboard::experiment_picture(experiment, 1, still.shown, look);
  };
  const auto top_at = [&](size_t position) {
    experiment.move(0, static_cast<int64_t>(position));
    return still.draw(phone_look(staged, 270)).find("slider/2")->rect.y;
  };
  const float first = top_at(0);
  CHECK(std::abs(top_at(figure.vary->sliders.front().positions() - 1) - first) < 0.1F);
}

TEST_CASE("names wrap at their joints, and words stay whole") {
  using Lines = std::vector<std::string>;
  const storyboard::EstimatedMeasure measure;
  const trace::Trace run;
  const views::Moment moment = {run, trace::kNoEvent, run.last()};
  const views::VisibleItems shown;
  const views::Look look = {.measure = &measure, .size = {390, 340}, .px = 13, .least_px = 14};
  const views::Sheet sheet(moment, shown, look);
  CHECK(sheet.wrapped("Disconnected", sheet.small, 60) == Lines{"Disconnected"});
  CHECK(sheet.wrapped("IllegalMonitorStateException", sheet.small, 110) == Lines{"IllegalMonitor", "StateException"});
  CHECK(sheet.wrapped("it takes 12 s", sheet.small, sheet.width("it takes 12", sheet.small)) ==
        Lines{"it takes", "12 s"});
}

}  // namespace lockstep::storyboard_tests
