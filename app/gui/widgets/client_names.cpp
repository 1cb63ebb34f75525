#include "gui/widgets/client_names.h"

#include <algorithm>
#include <array>
#include <cctype>

namespace lockstep::gui {
namespace {

bool is_word_byte(char byte) { return std::isalnum(static_cast<unsigned char>(byte)) != 0 || byte == '_'; }

std::string_view word_at(std::string_view text, size_t at) {
  size_t end = at;
  while (end < text.size() && is_word_byte(text[end])) ++end;
  return text.substr(at, end - at);
}

bool starts_sentence(std::string_view before) {
  if (before.ends_with("“")) return true;
  const size_t last = before.find_last_not_of(" \"(");
  return last == std::string_view::npos || std::string_view(".!?:").contains(before[last]);
}

/// Whether the article cannot come before this word.
bool follows_subject(std::string_view word) {
  constexpr auto kWords = std::to_array<std::string_view>(
      {"already", "also",   "and",    "began", "came", "can",  "cannot", "could", "did",   "found", "got", "had",
       "in",      "itself", "just",   "kept",  "knew", "may",  "might",  "must",  "never", "no",    "now", "only",
       "or",      "saw",    "should", "still", "then", "took", "will",   "woke",  "would", "wrote"});
  const bool is_present_tense = word.ends_with('s') && !word.ends_with("ss") && !word.ends_with("us") &&
                                std::islower(static_cast<unsigned char>(word.front())) != 0;
  return is_present_tense || std::find(kWords.begin(), kWords.end(), word) != kWords.end();
}

bool is_other_word(std::string_view text, size_t at, std::string_view word) {
  const std::string_view after = text.substr(at + word.size());
  if (word == "C") return after.starts_with("++") || after.starts_with(" client");
  if (word != "A" || !after.starts_with(' ') || !starts_sentence(text.substr(0, at))) return false;
  const std::string_view next = word_at(after, 1);
  if (next.empty()) return after.size() == 1 || static_cast<unsigned char>(after[1]) < 0x80;
  return !follows_subject(next) || after.substr(1 + next.size()).starts_with('-');
}

}  // namespace

std::vector<ClientName> client_names_in(std::string_view text, const ClientColors& clients) {
  std::vector<ClientName> names;
  for (size_t at = 0; at < text.size();) {
    const std::string_view word = word_at(text, at);
    const auto client = clients.find(word);
    if (client != clients.end() && !is_other_word(text, at, word)) names.push_back({at, word.size(), client->second});
    at += std::max<size_t>(1, word.size());
  }
  return names;
}

}  // namespace lockstep::gui
