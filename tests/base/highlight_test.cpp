#include "base/highlight.h"

#include <string>

#include "support/catch.h"

using namespace lockstep;

namespace {

/// Writes each highlighted span as k<keyword>, s<string>, n<number>, c<comment> or f<call>.
std::string marked_up(std::string_view code, std::string_view language) {
  std::string text;
  for (const base::CodeLine& line : base::highlight(code, language)) {
    for (const base::CodeSpan& span : line) {
      const char mark = std::string_view(" ksncf")[static_cast<size_t>(span.kind)];
      text += mark == ' ' ? span.text : mark + ("<" + span.text + ">");
    }
    text += '|';
  }
  return text;
}

}  // namespace

TEST_CASE("highlighting follows each language's keywords, strings and comments") {
  CHECK(marked_up("int int2 = 0x1F; /* if\nnew */ x\n", "java") == "k<int> int2 = n<0x1F>; c</* if>|c<new */> x|");
  CHECK(marked_up(R"("a\"//" + '"' // 锁)", "java") == R"(s<"a\"//"> + s<'"'> c<// 锁>|)");
  CHECK(marked_up("def f(): '''a\n#''' # b", "py") == "k<def> f<f>(): s<'''a>|s<#'''> c<# b>|");
  CHECK(marked_up(R"(Select 'a''\' -- b)", "sql") == R"(k<Select> s<'a''\'> c<-- b>|)");
  CHECK(marked_up("--[[a\nb]] return KEYS[1]", "lua") == "c<--[[a>|c<b]]> k<return> KEYS[n<1>]|");
}

TEST_CASE("highlighting keeps unknown languages and unfinished code intact") {
  CHECK(marked_up("if 1\n\n# a", "text") == "if 1||# a|");
  CHECK(marked_up("\"a\nif \"\\", "java") == "s<\"a>|k<if> s<\"\\>|");
  CHECK(marked_up("/* a", "java") == "c</* a>|");
}

TEST_CASE("highlighting finds calls and a shell's commands") {
  CHECK(marked_up("if (lock.acquire(1.5, SECONDS))", "java") == "k<if> (lock.f<acquire>(n<1.5>, SECONDS))|");
  CHECK(marked_up("n=$(get sku-1) || exit 1 # a", "sh") == "n=$(f<get> sku-1) || k<exit> n<1> c<# a>|");
  CHECK(marked_up("aws --if-match \\\n  tag $#\nput $((n - 1))", "sh") ==
        "f<aws> --if-match \\|  tag $#|f<put> $((n - n<1>))|");
}

TEST_CASE("highlighting guesses the language of each line") {
  const auto guessed = [](std::string_view code) { return marked_up(code, base::kAnyLanguage); };
  CHECK(guessed("await(end - now, from); // $1 then") == "f<await>(end - now, from); c<// $1 then>|");
  CHECK(guessed("i--; --n;") == "i--; --n;|");
  CHECK(guessed(R"(eval("if a then -- # $");)") == R"(f<eval>(s<"if a then -- # $">);|)");
  CHECK(guessed("  WHERE NOT done -- a") == "  k<WHERE> k<NOT> done c<-- a>|");
  CHECK(guessed("if owner ~= ARGV[1] then") == "k<if> owner ~= ARGV[n<1>] k<then>|");
  CHECK(guessed("with lock as held:  # a") == "k<with> lock k<as> held:  c<# a>|");
  CHECK(guessed("  --if-match \"$etag\"") == "  --if-match s<\"$etag\">|");
  CHECK(guessed("end\n\nint end;\n") == "k<end>||k<int> end;|");
}
