#include "scene/line_breaks.h"

#include <utility>

#include "base/utf8.h"

namespace lockstep::scene {
namespace {

bool is_wide_character(std::string_view character) { return character.size() > 1 && character_at(character, 0).wide(); }

bool is_among(std::string_view character, std::string_view set) {
  return !character.empty() && set.contains(character);
}

}  // namespace

bool may_break(std::string_view before, std::string_view after) {
  constexpr std::string_view kClosing = "，。、；：！？）》」』】”’…—,.;:!?)]}%";
  constexpr std::string_view kOpening = "（《「『【“‘([{";
  if (before == "\n" || after == "\n") return before == "\n";
  if (is_among(before, kOpening) || is_among(after, kClosing)) return false;
  if (before == " ") return after != " ";
  return after != " " && (is_wide_character(before) || is_wide_character(after));
}

std::vector<std::string> breakable_pieces(std::string_view text) {
  std::vector<std::string> pieces;
  std::string_view before;
  for (size_t at = 0; at < text.size();) {
    const std::string_view character = character_at(text, at).bytes;
    if (pieces.empty() || may_break(before, character)) pieces.emplace_back();
    pieces.back() += character;
    before = character;
    at += character.size();
  }
  return pieces;
}

std::vector<std::string> wrap_lines(const TextMeasure& measure, std::string_view text, FontSize size, float width) {
  const auto trimmed = [](const std::string& line) { return line.substr(0, line.find_last_not_of(' ') + 1); };
  const auto fits = [&](const std::string& line) { return measure.width(trimmed(line), size) <= width; };
  std::vector<std::string> lines(1);
  bool ends_line = false;
  for (std::string& piece : breakable_pieces(text)) {
    if (std::exchange(ends_line, piece.ends_with('\n'))) lines.emplace_back();
    if (ends_line) piece.pop_back();
    const bool whole = fits(piece);
    for (size_t at = 0; at < piece.size();) {
      const std::string part = whole ? piece : std::string(character_at(piece, at).bytes);
      if (!lines.back().empty() && !fits(lines.back() + part)) lines.emplace_back();
      lines.back() += part;
      at += part.size();
    }
  }
  for (std::string& line : lines) line = trimmed(line);
  return lines;
}

}  // namespace lockstep::scene
