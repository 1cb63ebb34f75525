// Which panels a lesson shows, how large they are, and how the sandbox names a place.
#include <string>

#include "gui/model/layout.h"
#include "gui/sandbox/scenario_form.h"
#include "scenario/reading.h"
#include "support/catch.h"

namespace lockstep::gui {

TEST_CASE("the presenter's timeline takes no height from the stage") {
  LayoutInput input = {.size = {1366, 768}, .px = 23, .presents = true};
  const float height = layout_of(input).stage.h;
  input.presents_timeline = true;
  const Layout layout = layout_of(input);
  CHECK(layout.stage.h == height);
  CHECK(layout.timeline.x == layout.stage.right());
  CHECK(layout.timeline.w > 0);
}

TEST_CASE("the sandbox names places that have no field") {
  CHECK(label_at({}, "/steps/10/do/0", trace::Language::kEn) == "Script step 11");
  CHECK(label_at({}, "/clients/1/id", trace::Language::kEn) == "Clients");
  CHECK(label_at({}, "", trace::Language::kEn) == "Scenario");
}

TEST_CASE("the sandbox splits a list of paths at any common separator") {
  const auto schema = nlohmann::json::parse(R"({"type": "array", "items": {"type": "string"}})");
  FormField field;
  field.schema = &schema;
  CHECK(parse_field(field, "/a/x, /b /c; /d\uFF0C/e\uFF1B /f,/g").dump() ==
        R"(["/a/x","/b","/c","/d","/e","/f","/g"])");
  CHECK(parse_field(field, "/a/x, a/y").dump() == R"(["/a/x","a/y"])");  // The reader then rejects the second.
  CHECK(parse_field(field, "ls /; set /a 1,2").dump() == R"(["ls /","set /a 1,2"])");
}

}  // namespace lockstep::gui
