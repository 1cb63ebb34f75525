// Syntax colors for code, in pictures and in the window's listings.
#pragma once

#include <cstddef>
#include <string_view>
#include <vector>

#include "base/highlight.h"
#include "scene/palette.h"

namespace lockstep::scene {

Role code_role(base::CodeKind kind);

/// Bytes of a line that have one color.
struct CodeSpan {
  size_t begin = 0;
  size_t size = 0;
  Role role = Role::kText;  ///< kText, kKeyword, kLiteral, kCall, or kTextDim for a comment

  bool operator==(const CodeSpan&) const = default;
};

/// Spans that cover the whole line, in order. None is empty or ends within a UTF-8 sequence. The line's language
/// is guessed: Java, SQL, Python, Lua or shell.
std::vector<CodeSpan> code_spans(std::string_view line);

}  // namespace lockstep::scene
