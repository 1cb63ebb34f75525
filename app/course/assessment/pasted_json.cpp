#include "course/assessment/pasted_json.h"

#include <algorithm>
#include <sstream>

#include <nlohmann/json.hpp>

#include "scenario/plain_json.h"

namespace lockstep::assessment {
namespace {

constexpr std::string_view kHandInVersionKey = "lockstep_hand_in";
constexpr std::string_view kDecimalDigits = "0123456789";

/// The object at the start of `text`, up to its closing brace. Empty if it has none.
std::string_view leading_json_object(std::string_view text) {
  size_t depth = 0;
  bool in_string = false;
  for (size_t at = 0; at < text.size(); ++at) {
    if (text[at] == '"') in_string = !in_string;
    if (in_string) {
      if (text[at] == '\\') ++at;
    } else if (text[at] == '{') {
      ++depth;
    } else if (text[at] == '}' && --depth == 0) {
      return text.substr(0, at + 1);
    }
  }
  return {};
}

/// Where the JSON begins in a line. In a saved hand-in, each line begins with a quote, a brace or a closing bracket.
size_t json_start_in_line(const std::string& line) {
  const size_t start = line.find_first_of("\"{}");
  if (start != std::string::npos) return start;
  const bool closes_list = std::count(line.begin(), line.end(), ']') > std::count(line.begin(), line.end(), '[');
  return closes_list ? line.rfind(']') : line.size();
}

/// Whether this is a number, alone or after a sender's name or a quoting mark.
bool is_bare_number(std::string_view text) {
  constexpr std::string_view kFullWidthColon = "\xEF\xBC\x9A";
  const std::string_view before = text.substr(0, text.find_last_not_of(kDecimalDigits) + 1);
  if (before.size() == text.size()) return false;
  return before.empty() || before.ends_with(": ") || before.ends_with(kFullWidthColon) || before.ends_with("> ");
}

/// Each line without what precedes its JSON. Stops at digits that may be the rest of a number on the line before.
std::string without_sender_names(const std::string& text) {
  std::string json;
  bool is_after_digit = false;
  std::istringstream lines(text);
  for (std::string line; std::getline(lines, line);) {
    if (line.ends_with('\r')) line.pop_back();
    const size_t start = json_start_in_line(line);
    if (is_after_digit && is_bare_number(std::string_view(line).substr(0, start))) break;
    if (start == line.size()) continue;
    json.append(line, start).append("\n");
    is_after_digit = kDecimalDigits.contains(line.back());
  }
  return json;
}

std::string with_straight_quotes(std::string_view text) {
  constexpr size_t kCurlyQuoteBytes = std::string_view("“").size();
  std::string straight;
  while (!text.empty()) {
    const bool is_curly = text.starts_with("“") || text.starts_with("”");
    straight += is_curly ? '"' : text.front();
    text.remove_prefix(is_curly ? kCurlyQuoteBytes : 1);
  }
  return straight;
}

/// Whether a mail program has written a byte of a name as quoted-printable, such as "Ren=C3=A9".
bool has_quoted_printable_byte(std::string_view text) {
  constexpr std::string_view kHighHexDigits = "89ABCDEF";
  constexpr std::string_view kHexDigits = "0123456789ABCDEF";
  for (size_t at = text.find('='); at != std::string_view::npos && at + 2 < text.size(); at = text.find('=', at + 1)) {
    if (kHighHexDigits.contains(text[at + 1]) && kHexDigits.contains(text[at + 2])) return true;
  }
  return false;
}

/// The rest of a quoted CSV cell, in which each quote is doubled.
std::string rest_of_csv_cell(std::string_view text) {
  std::string cell;
  for (size_t at = 0; at < text.size(); ++at) {
    if (text.substr(at).starts_with("\"\"")) {
      ++at;
    } else if (text[at] == '"') {
      break;
    }
    cell += text[at];
  }
  return cell;
}

/// The rest of a JSON string. Empty if it is not one.
std::string rest_of_json_string(std::string_view text) {
  size_t end = 0;
  while (end < text.size() && text[end] != '"') end += text[end] == '\\' ? 2U : 1U;
  const nlohmann::json value = scenario::try_parse_json("\"" + std::string(text.substr(0, end)) + "\"");
  return value.is_string() ? value.get<std::string>() : "";
}

}  // namespace

std::optional<std::string> repaired_json(std::string_view text) {
  for (const std::string& message : {std::string(text), rest_of_csv_cell(text), rest_of_json_string(text)}) {
    // The fewest repairs come first.
    for (const std::string& version :
         {message, without_sender_names(message), without_sender_names(with_straight_quotes(message))}) {
      std::string object(leading_json_object(version));
      if (!object.contains(kHandInVersionKey) || has_quoted_printable_byte(object)) continue;
      if (!scenario::try_parse_json(object).is_discarded()) return object;
    }
  }
  return std::nullopt;
}

}  // namespace lockstep::assessment
