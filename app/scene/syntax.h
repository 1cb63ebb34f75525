// Syntax colors for listed code: Java, SQL, Python, Lua and shell. A listing is an excerpt that may mix languages, so
// each line is read by itself, with one set of rules for all of them.
#pragma once

#include <cstddef>
#include <string_view>
#include <vector>

#include "scene/palette.h"

namespace lockstep::scene {

/// Bytes of a line that have one color.
struct CodeSpan {
  size_t begin = 0;
  size_t size = 0;
  Role role = Role::kText;  ///< kText, kKeyword, kLiteral, kCall, or kTextDim for a comment

  bool operator==(const CodeSpan&) const = default;
};

/// Spans that cover the whole line, in order. None is empty or ends within a UTF-8 sequence.
std::vector<CodeSpan> code_spans(std::string_view line);

}  // namespace lockstep::scene
