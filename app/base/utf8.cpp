#include "base/utf8.h"

#include <utf8.h>

#include <algorithm>
#include <iterator>

namespace lockstep {
namespace {

constexpr size_t kSequenceBytesMax = 4;

}  // namespace

Utf8Character character_at(std::string_view text, size_t at) {
  if (at >= text.size()) return {};
  // Every measured or drawn text passes through here, and most of it is ASCII.
  const auto first = static_cast<unsigned char>(text[at]);
  if (first < 0x80) return {.code = first, .bytes = text.substr(at, 1), .valid = true};
  const std::string_view bytes = text.substr(at, kSequenceBytesMax);
  if (find_invalid_utf8(bytes) == 0) return {.code = 0xFFFD, .bytes = bytes.substr(0, 1)};
  auto end = bytes.begin();
  const uint32_t code = utf8::unchecked::next(end);
  return {.code = code, .bytes = bytes.substr(0, static_cast<size_t>(end - bytes.begin())), .valid = true};
}

Utf8Character last_character(std::string_view text) {
  return text.empty() ? Utf8Character{} : character_at(text, floor_character_boundary(text, text.size() - 1));
}

size_t floor_character_boundary(std::string_view text, size_t at) {
  for (size_t back = 1; back < kSequenceBytesMax && back <= at; ++back) {
    if (character_at(text, at - back).bytes.size() > back) return at - back;
  }
  return std::min(at, text.size());
}

size_t ceil_character_boundary(std::string_view text, size_t at) {
  const size_t start = floor_character_boundary(text, at);
  return start == at ? at : start + character_at(text, start).bytes.size();
}

size_t count_characters(std::string_view text) {
  size_t count = 0;
  for (size_t at = 0; at < text.size(); ++count) gui::next_code(text, at);
  return count;
}

size_t find_invalid_utf8(std::string_view text) {
  return static_cast<size_t>(utf8::find_invalid(text.begin(), text.end()) - text.begin());
}

bool is_truncated_utf8(std::string_view text) {
  // The public functions report the kind of error only by throwing.
  auto invalid = utf8::find_invalid(text.begin(), text.end());
  return invalid != text.end() && utf8::internal::validate_next(invalid, text.end()) == utf8::internal::NOT_ENOUGH_ROOM;
}

uint32_t gui::next_code(std::string_view text, size_t& at) {
  const Utf8Character character = character_at(text, at);
  at += character.bytes.size();
  return character.code;
}

std::string gui::utf8(uint32_t code) {
  std::string bytes;
  ::utf8::unchecked::append(code, std::back_inserter(bytes));
  return bytes;
}

}  // namespace lockstep
