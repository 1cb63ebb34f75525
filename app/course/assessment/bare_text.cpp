#include "course/assessment/bare_text.h"

#include <algorithm>

namespace lockstep::assessment {
namespace {

/// The length of the JSON escape or HTML entity at the start of `text`; 0 if there is none.
size_t leading_escape_length(std::string_view text) {
  constexpr size_t kUnicodeEscapeLength = std::string_view("\\u00a0").size();
  constexpr size_t kEntityLengthMax = std::string_view("&#x200b;").size();
  if (text.starts_with("\\u")) return kUnicodeEscapeLength;
  if (text.starts_with("\\n") || text.starts_with("\\r") || text.starts_with("\\t")) return 2;
  if (!text.starts_with('&')) return 0;
  const size_t semicolon = text.substr(0, kEntityLengthMax).find(';');
  return semicolon == std::string_view::npos ? 0 : semicolon + 1;
}

}  // namespace

BareText::BareText(std::string_view text) : text_(text) {
  size_t at = 0;
  while (at < text.size()) {
    const char c = text[at];
    const bool is_lower_case = c >= 'a' && c <= 'z';
    if (is_lower_case || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9')) {
      characters_ += is_lower_case ? static_cast<char>(c - 'a' + 'A') : c;
      offsets_.push_back(static_cast<uint32_t>(at));
    }
    at += std::max<size_t>(1, leading_escape_length(text.substr(at)));
  }
  offsets_.push_back(static_cast<uint32_t>(text.size()));
}

std::string_view BareText::gap_before(size_t index) const {
  const size_t begin = offset_of(index - 1) + 1;
  return text_.substr(begin, offset_of(index) - begin);
}

std::vector<std::string_view> BareText::words_between(size_t begin, size_t end) const {
  std::vector<std::string_view> words;
  for (size_t next = begin + 1; next <= end; ++next) {
    if (next < end && gap_before(next).empty()) continue;
    words.push_back(characters().substr(begin, next - begin));
    begin = next;
  }
  return words;
}

}  // namespace lockstep::assessment
