// Example regions, their mapping to listings, and syntax highlighting.
#include "course/catalog/example.h"

#include <string>
#include <vector>

#include "course/catalog/highlight.h"
#include "recipes/shelf.h"
#include "support/catch.h"

using namespace lockstep;

namespace {

/// Writes each highlighted span as k<keyword>, s<string>, n<number> or c<comment>.
std::string marked_up(std::string_view code, std::string_view language) {
  std::string text;
  for (const course::CodeLine& line : course::highlight(code, language)) {
    for (const course::CodeSpan& span : line) {
      const char mark = std::string_view(" ksnc")[static_cast<size_t>(span.kind)];
      text += mark == ' ' ? span.text : mark + ("<" + span.text + ">");
    }
    text += '|';
  }
  return text;
}

}  // namespace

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

TEST_CASE("highlighting follows each language's keywords, strings and comments") {
  CHECK(marked_up("int int2 = 0x1F; /* if\nnew */ x\n", "java") == "k<int> int2 = n<0x1F>; c</* if>|c<new */> x|");
  CHECK(marked_up(R"("a\"//" + '"' // 锁)", "java") == R"(s<"a\"//"> + s<'"'> c<// 锁>|)");
  CHECK(marked_up("def f(): '''a\n#''' # b", "py") == "k<def> f(): s<'''a>|s<#'''> c<# b>|");
  CHECK(marked_up(R"(Select 'a''\' -- b)", "sql") == R"(k<Select> s<'a''\'> c<-- b>|)");
  CHECK(marked_up("--[[a\nb]] return KEYS[1]", "lua") == "c<--[[a>|c<b]]> k<return> KEYS[n<1>]|");
}

TEST_CASE("highlighting keeps unknown languages and unfinished code intact") {
  CHECK(marked_up("if 1\n\n# a", "text") == "if 1||# a|");
  CHECK(marked_up("\"a\nif \"\\", "java") == "s<\"a>|k<if> s<\"\\>|");
  CHECK(marked_up("/* a", "java") == "c</* a>|");
}
