#include "scene/syntax.h"

#include <vector>

#include "support/catch.h"

namespace lockstep::scene {

TEST_CASE("code spans have the role of each kind of token") {
  const std::vector<CodeSpan> expected = {{0, 6, Role::kKeyword},  {6, 1, Role::kText},     {7, 3, Role::kCall},
                                          {10, 1, Role::kText},    {11, 3, Role::kLiteral}, {14, 2, Role::kText},
                                          {16, 1, Role::kLiteral}, {17, 3, Role::kText},    {20, 4, Role::kTextDim}};
  CHECK(code_spans(R"(return put("a", 1); // b)") == expected);
}

TEST_CASE("code spans cover every part of a line, also if it is cut") {
  for (const std::string_view whole :
       {R"(f("锁\锁", '\''); /* 锁 */ 锁)", "SET a = '锁' -- 锁", "a=$(b `c` 1.) # 锁\n\n", "local a = [[锁]]\t"}) {
    for (size_t size = 0; size <= whole.size(); ++size) {
      const std::string_view line = whole.substr(0, size);
      CAPTURE(line);
      size_t end = 0;
      for (const CodeSpan& span : code_spans(line)) {
        REQUIRE(span.begin == end);
        REQUIRE(span.size > 0);
        const bool continues_character = (static_cast<unsigned char>(line[span.begin]) & 0xC0U) == 0x80U;
        REQUIRE_FALSE(continues_character);
        end += span.size;
      }
      REQUIRE(end == line.size());
    }
  }
}

}  // namespace lockstep::scene
