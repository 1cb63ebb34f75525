#include "course/assessment/hand_in_text.h"

#include <algorithm>
#include <cstdint>
#include <optional>

#include "sim/sha1.h"

namespace lockstep::assessment {
namespace {

/// RFC 4648. Chat programs turn the punctuation of JSON and base64 into curly quotes, emphasis and emoticons.
constexpr std::string_view kBase32Digits = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";
constexpr int kBase32Bits = 5;
constexpr int kByteBits = 8;
constexpr size_t kChecksumBytes = 4;

/// Cuts the bits of `values` into groups of another width. An incomplete last group is dropped.
std::string regroup_bits(std::string_view values, int from_bits, int to_bits) {
  const uint32_t mask = (1U << to_bits) - 1;
  std::string groups;
  uint32_t buffer = 0;
  int buffered = 0;
  for (const char value : values) {
    buffer = (buffer << from_bits) | static_cast<uint8_t>(value);
    buffered += from_bits;
    while (buffered >= to_bits) {
      buffered -= to_bits;
      groups += static_cast<char>((buffer >> buffered) & mask);
    }
  }
  return groups;
}

std::string checksum_of(std::string_view json) { return sim::sha1(json).substr(0, kChecksumBytes); }

bool is_base32(std::string_view digits) { return digits.find_first_not_of(kBase32Digits) == std::string_view::npos; }

std::string decode_base32(std::string digits) {
  for (char& digit : digits) digit = static_cast<char>(kBase32Digits.find(digit));
  return regroup_bits(digits, kBase32Bits, kByteBits);
}

/// nullopt unless the digits have the right checksum.
std::optional<std::string> checked_json(const std::string& digits) {
  if (!is_base32(digits)) return std::nullopt;
  const std::string bytes = decode_base32(digits);
  std::string json = bytes.substr(std::min(kChecksumBytes, bytes.size()));
  if (!bytes.starts_with(checksum_of(json))) return std::nullopt;
  return json;
}

/// False if the digits from `offset` on decode to bytes that JSON in UTF-8 cannot have.
bool may_continue_json(const std::string& digits, size_t offset) {
  constexpr size_t kDigitsPerGroup = 8;  // They decode to whole bytes.
  constexpr uint8_t kFirstContinuationByte = 0x80;
  constexpr uint8_t kFirstLeadByte = 0xC0;
  const size_t group_start = offset - offset % kDigitsPerGroup;
  const std::string bytes = decode_base32(digits.substr(group_start));
  for (size_t at = group_start == 0 ? kChecksumBytes + 1 : 1; at < bytes.size(); ++at) {
    const auto before = static_cast<uint8_t>(bytes[at - 1]);
    const auto byte = static_cast<uint8_t>(bytes[at]);
    if (byte < ' ' && byte != '\n' && byte != '\r' && byte != '\t') return false;
    const bool continues_character = byte >= kFirstContinuationByte && byte < kFirstLeadByte;
    if (continues_character && before < kFirstContinuationByte) return false;
    if (!continues_character && before >= kFirstLeadByte) return false;
  }
  return true;
}

/// The JSON in words among which are sender names, times or other messages. A long word is data. A short one may be a
/// name or the end of a line of data, so it is left out first, and added if that leads nowhere. The checksum decides.
std::optional<std::string> json_among_names(std::vector<std::string_view> words) {
  constexpr size_t kDataWordLength = 32;
  constexpr size_t kWorkPerDigit = 200;  // Bounds the search in a text that is damaged.
  /// A short word that was left out, and where the search goes back to if that was wrong.
  struct SkippedWord {
    size_t index = 0;
    size_t digits_before = 0;
  };
  std::erase_if(words, [](std::string_view word) { return !is_base32(word); });
  size_t work_max = 0;
  for (const std::string_view word : words) work_max += kWorkPerDigit * word.size();

  std::vector<SkippedWord> skipped;
  std::string digits;
  size_t next = 0;
  size_t work = 0;
  const auto add_next_word = [&] {
    const size_t offset = digits.size();
    digits += words[next];
    ++next;
    work += digits.size() - offset;
    return may_continue_json(digits, offset);
  };
  bool is_dead_end = false;
  while (++work < work_max) {
    if (is_dead_end) {
      if (skipped.empty()) break;
      next = skipped.back().index;
      digits.resize(skipped.back().digits_before);
      skipped.pop_back();
      is_dead_end = !add_next_word();
    } else if (next == words.size()) {
      if (auto json = checked_json(digits)) return json;
      work += digits.size();
      is_dead_end = true;
    } else if (words[next].size() < kDataWordLength) {
      skipped.push_back({next, digits.size()});
      ++next;
    } else {
      is_dead_end = !add_next_word();
    }
  }
  return std::nullopt;
}

}  // namespace

std::string hand_in_text(const HandIn& hand_in) {
  constexpr size_t kLineLength = 64;
  constexpr int kOneLine = -1;
  std::string json = hand_in_json(hand_in, kOneLine);
  while ((kChecksumBytes + json.size()) % kBase32Bits != 0) json += ' ';  // Then base32 needs no padding.
  std::string digits = regroup_bits(checksum_of(json) + json, kByteBits, kBase32Bits);
  for (char& digit : digits) digit = kBase32Digits[static_cast<uint8_t>(digit)];
  std::string text = hand_in.student + "\nBEGIN LOCKSTEP 1\n";
  for (size_t at = 0; at < digits.size(); at += kLineLength) text += digits.substr(at, kLineLength) + "\n";
  return text + "END LOCKSTEP 1\n";
}

std::optional<std::string> json_of_hand_in_text(const std::vector<std::string_view>& words) {
  std::string digits;
  for (const std::string_view word : words) digits += word;
  if (auto json = checked_json(digits)) return json;
  return json_among_names(words);
}

}  // namespace lockstep::assessment
