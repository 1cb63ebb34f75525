// Syntax highlighting for the code in the course. It classifies text; the caller picks the colours.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace lockstep::base {

enum class CodeKind : uint8_t { kPlain, kKeyword, kString, kNumber, kComment, kCall };

struct CodeSpan {
  std::string text;
  CodeKind kind = CodeKind::kPlain;

  bool operator==(const CodeSpan&) const = default;
};

using CodeLine = std::vector<CodeSpan>;

/// For an excerpt that does not name its language, or mixes several: each line's language is guessed from that line.
inline constexpr std::string_view kAnyLanguage = "any";

/// Splits code into lines of spans. `language` is "java", "python" (or "py"), "sql", "lua", "sh" or kAnyLanguage; any
/// other stays plain.
std::vector<CodeLine> highlight(std::string_view code, std::string_view language);

}  // namespace lockstep::base
