// A first visit plays the home page's picture.
#include <map>
#include <set>

#include "gui/model/commands/turn_commands.h"
#include "headless.h"
#include "inspection.h"

namespace lockstep::layout_test {
namespace {

constexpr int kHomeFramesPerSecond = 60;

gui::GuiOptions first_visit(const Sizes& sizes, i18n::Language language) {
  gui::GuiOptions options = {.language = language, .size = sizes.window};
  options.welcomes = true;
  return options;
}

struct SeenText {
  int frames = 0;
  std::set<float> places;
};

bool asks_for_next_frame(Headless& window) {
  const double seconds = window.app().rest_seconds();
  return seconds >= 0 && seconds <= 1.0 / kHomeFramesPerSecond;
}

/// Waits for the result, and returns the texts that were on screen until then.
std::map<std::string, SeenText> watch_home_picture(Headless& window) {
  std::map<std::string, SeenText> seen;
  const scene::Rect picture = window.items().find("home/picture")->rect;
  for (int frames = 0; !window.items().on_screen("home/replay"); ++frames) {
    REQUIRE(frames < 10 * kHomeFramesPerSecond);
    REQUIRE(asks_for_next_frame(window));
    for (const gui::Line& line : window.items().lines()) {
      ++seen[line.text].frames;
      seen[line.text].places.insert(line.rect.x);
    }
    window.frame();
    REQUIRE(window.items().find("home/picture")->rect == picture);
  }
  window.settle();
  return seen;
}

void check_home_rests(Headless& window, const Sizes& sizes, const std::string& caption) {
  CHECK(window.app().view().clock_s < 0);
  CHECK_FALSE(asks_for_next_frame(window));
  CHECK_FALSE(window.app().moving());
  CHECK_THAT(faults_of_text(window.items(), sizes), Catch::Equals(Faults()));
  const auto is_whole = [&](const gui::Line& line) {
    return line.text == caption && line.rect.bottom() <= line.sight.bottom();
  };
  CHECK(std::any_of(window.items().lines().begin(), window.items().lines().end(), is_whole));
}

TEST_CASE("one click on the home picture shows two holders and a lost sale") {
  const Sizes sizes = GENERATE(kPhoneWithBar, kSmallLaptop);
  const i18n::Language language = GENERATE(i18n::Language::kEn, i18n::Language::kZh);
  CAPTURE(sizes.window.w, language);
  Headless window(first_visit(sizes, language));
  check_home_rests(window, sizes, i18n::tr(language, "home.play.invitation"));
  window.click("home/pause");
  CHECK(watch_home_picture(window)[i18n::tr(language, "home.play.two_holders")].frames >= 3 * kHomeFramesPerSecond / 2);
  check_home_rests(window, sizes, i18n::tr(language, "home.play.lost"));
  CHECK(window.items().on_screen("60"));
  CHECK(window.app().learner().progress().lessons.empty());
  window.click("home/start*" + i18n::tr(language, "home.play.offer"));
  CHECK(window.app().view().page == gui::Page::kNone);
  CHECK(window.app().document().id() == "L03");
}

TEST_CASE("the home picture plays by key and again with reduced motion") {
  Headless window(first_visit(kLaptop, i18n::Language::kEn));
  window.press("p");
  CHECK(watch_home_picture(window)["write 40"].places.size() > 10);
  window.perform(gui::cmd::ToggleReducedMotion{});
  window.click("home/replay");
  CHECK(watch_home_picture(window)["write 40"].places.size() == 1);
  window.click("home/zh");
  CHECK(window.items().on_screen(i18n::tr(i18n::Language::kZh, "home.play.lost")));
}

}  // namespace
}  // namespace lockstep::layout_test
