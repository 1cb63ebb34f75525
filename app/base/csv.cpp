#include "base/csv.h"

#include <algorithm>
#include <array>
#include <sstream>

#include "base/printable.h"
#include "base/utf8.h"

namespace lockstep::base {
namespace {

constexpr std::string_view kAsciiDigits = "0123456789";

/// The text as a spreadsheet reads it: in lower case, without surrounding white space. East Asian versions accept
/// full-width characters in formulas and numbers.
std::string as_spreadsheet_input(std::string_view text) {
  constexpr uint32_t kNoBreakSpace = 0xA0;
  std::string input;
  for (size_t at = 0; at < text.size();) {
    const Utf8Character character = character_at(text, at);
    at += character.bytes.size();
    const char ascii = character.code == kNoBreakSpace ? ' ' : ascii_of_full_width(character.code);
    input += ascii == '\0' ? character.bytes : std::string_view(&ascii, 1);
  }
  for (char& c : input) {
    if (c >= 'A' && c <= 'Z') c = static_cast<char>(c - 'A' + 'a');
  }
  input.erase(0, input.find_first_not_of(" \t\r\n"));
  input.erase(input.find_last_not_of(" \t\r\n") + 1);
  return input;
}

bool looks_like_formula(std::string_view input) { return input.find_first_of("=+-@") == 0; }

/// Whether the word can be part of a number, an amount of money, a date or a time, in English or Chinese.
bool is_value_word(std::string_view word) {
  constexpr size_t kMonthLettersMin = 3;
  constexpr auto kMonths =
      std::to_array<std::string_view>({"january", "february", "march", "april", "may", "june", "july", "august",
                                       "september", "october", "november", "december"});
  constexpr auto kOthers = std::to_array<std::string_view>(
      {"e", "t", "a", "p", "am", "pm", "年", "月", "日", "时", "分", "秒", "上午", "下午", "¥", "￥", "€", "£"});
  const auto is_month = [&](std::string_view month) {
    return word.size() >= kMonthLettersMin && month.starts_with(word);
  };
  return std::any_of(kMonths.begin(), kMonths.end(), is_month) ||
         std::find(kOthers.begin(), kOthers.end(), word) != kOthers.end();
}

/// Whether it has a digit, and only words that can belong to a value.
bool looks_like_number_or_date(std::string input) {
  constexpr std::string_view kValuePunctuation = ".,:/+-%$()";
  if (input.find_first_of(kAsciiDigits) == std::string::npos) return false;
  for (char& c : input) {
    if (kAsciiDigits.contains(c) || kValuePunctuation.contains(c)) c = ' ';
  }
  std::istringstream words(input);
  for (std::string word; words >> word;) {
    if (!is_value_word(word)) return false;
  }
  return true;
}

/// A spreadsheet reads such text as a number too, but shows it unchanged.
bool is_short_integer(std::string_view text) {
  constexpr size_t kDigitsShown = 11;
  return text.find_first_not_of(kAsciiDigits) == std::string_view::npos && text.size() <= kDigitsShown &&
         (text == "0" || !text.starts_with('0'));
}

bool is_changed_by_spreadsheet(std::string_view text) {
  constexpr auto kConstants = std::to_array<std::string_view>(
      {"true", "false", "#n/a", "#div/0!", "#name?", "#null!", "#num!", "#ref!", "#value!"});
  if (is_short_integer(text)) return false;
  const std::string input = as_spreadsheet_input(text);
  return looks_like_formula(input) || looks_like_number_or_date(input) ||
         std::find(kConstants.begin(), kConstants.end(), input) != kConstants.end();
}

}  // namespace

std::string csv_cell(std::string_view text) {
  std::string cell = printable(text, "\t\r\n");
  if (is_changed_by_spreadsheet(cell)) cell.insert(0, 1, '\'');
  // Import dialogs often split at semicolons and tabs as well.
  if (cell.find_first_of(",;\"\t\r\n") == std::string::npos) return cell;
  std::string quoted = "\"";
  for (const char c : cell) quoted.append(c == '"' ? 2 : 1, c);
  return quoted + '"';
}

}  // namespace lockstep::base
