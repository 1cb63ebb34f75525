#include <algorithm>
#include <string>

#include "export/pango_measure.h"
#include "export/pause_run.h"
#include "export/picture.h"
#include "support/catch.h"

using namespace lockstep;

TEST_CASE("an image is the picture with its caption and timeline, at any size") {
  const picture::PangoMeasure measure;
  for (const scene::Size size : {scene::Size{640, 480}, scene::Size{1280, 800}, scene::Size{3840, 2160}}) {
    for (const trace::Language language : {trace::Language::kZh, trace::Language::kEn}) {
      CAPTURE(size.w, language == trace::Language::kZh);
      const scene::Scene image =
          export_tests::harm_image(export_tests::pause_scenario(), measure, {.size = size, .language = language});
      CHECK(image.size == size);
      for (const char* id : {"client/A", "client/B", "resource/db", "caption", "band/history"}) {
        const scene::Region* region = find_region(image, id);
        INFO(id);
        REQUIRE(region);
        CHECK(region->rect.right() <= size.w);
        CHECK(region->rect.bottom() <= size.h);
      }
    }
  }
}

TEST_CASE("the chosen client's card gets an outline") {
  const picture::PangoMeasure measure;
  const scene::Scene plain = export_tests::harm_image(export_tests::pause_scenario(), measure, {});
  const scene::Scene chosen = export_tests::harm_image(export_tests::pause_scenario(), measure, {.chosen = "B"});
  REQUIRE(chosen.shapes.size() == plain.shapes.size() + 1);
  const scene::Rect outline = std::get<scene::Box>(chosen.shapes.back()).rect;
  CHECK(outline.contains(find_region(chosen, "client/B")->rect.center()));
  CHECK_FALSE(outline.contains(find_region(chosen, "client/A")->rect.center()));
}

TEST_CASE("compared pictures lie one above the other, each below its title") {
  const picture::PangoMeasure measure;
  const auto filling = [](const std::string& id) {
    return [id](const views::Look& look) {
      return views::Picture{look.size, {{id, {0, 0, look.size.w, look.size.h}, {}, {}}}};
    };
  };
  const scene::Scene both =
      picture::picture_of({{filling("a"), "Before"}, {filling("b"), "After"}}, measure, {{800, 1000}, 20});
  CHECK(find_region(both, "a")->rect == scene::Rect{0, 40, 800, 460});
  CHECK(find_region(both, "b")->rect == scene::Rect{0, 540, 800, 460});
  REQUIRE(both.shapes.size() == 2);
  CHECK(std::get<scene::Text>(both.shapes[1]).text == "After");
  CHECK(std::get<scene::Text>(both.shapes[1]).rect.bottom() == 540);
}
