// Example regions and their mapping to listings.
#include "course/catalog/example.h"

#include <string>
#include <vector>

#include "recipes/shelf.h"
#include "support/catch.h"

using namespace lockstep;

TEST_CASE("regions nest, and lose their markers and indentation") {
  const auto example = course::parse_example(
      "a\n  // region outer\n  b\n\n    # region inner\r\n    c\n    # endregion\n  -- endregion", "f");
  REQUIRE(example.ok());
  CHECK(example.value().code == "a\n  b\n\n    c\n");
  CHECK(example.value().regions.at("outer") == "b\n\n  c\n");
  CHECK(example.value().regions.at("inner") == "c\n");
}

TEST_CASE("unbalanced or duplicate regions and missing examples are errors") {
  for (const char* text : {"a\n// endregion", "// region a\nb", "// region a\n// region a\n// endregion"}) {
    const auto example = course::parse_example(text, "f");
    REQUIRE_FALSE(example.ok());
    CHECK(example.problems().front().message.starts_with("line 2: "));
  }
  CHECK_FALSE(course::read_example("Missing.java").ok());
}

TEST_CASE("every listing line of a recipe with a Java example has a region, or its own Java for a write") {
  for (const char* name : {"fair_lock", "zk_lock", "single_node_lock", "reentrant_mutex", "leader_election"}) {
    const auto example = course::read_example(course::java_example_for(name));
    REQUIRE(example.ok());
    for (const auto& line : recipes::listing(recipes::make_recipe(recipes::recipe_named(name).value(), {}))) {
      CAPTURE(name, line.id);
      CHECK(course::region_for_line(example.value(), line.id).empty() == (line.id == "write"));
      if (line.id == "write") CHECK(line.java.contains("write("));
    }
  }
}
