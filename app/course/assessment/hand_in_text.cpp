#include "course/assessment/hand_in_text.h"

#include <algorithm>
#include <cstdint>

#include "i18n/messages.h"
#include "sim/sha1.h"

namespace lockstep::assessment {
namespace {

/// RFC 4648. Chat programs turn the punctuation of JSON and base64 into curly quotes, emphasis and emoticons.
constexpr std::string_view kBase32Digits = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";
constexpr int kBase32Bits = 5;
constexpr int kByteBits = 8;
constexpr size_t kChecksumBytes = 4;
/// The first and last line without their spaces. Base32 has no digit 1, so the data cannot contain them.
constexpr std::string_view kBeginMark = "BEGINLOCKSTEP1";
constexpr std::string_view kEndMark = "ENDLOCKSTEP1";

/// Cuts the bits of `values` into groups of another width. An incomplete last group is dropped.
std::string regroup_bits(std::string_view values, int from_bits, int to_bits) {
  std::string groups;
  uint32_t buffer = 0;
  int buffered = 0;
  for (const char value : values) {
    buffer = buffer << from_bits | static_cast<uint8_t>(value);
    for (buffered += from_bits; buffered >= to_bits; buffered -= to_bits)
      groups += static_cast<char>(buffer >> (buffered - to_bits) & ((1U << to_bits) - 1));
  }
  return groups;
}

std::string checksum_of(std::string_view json) { return sim::sha1(json).substr(0, kChecksumBytes); }

/// The ASCII letters and digits of a text, in upper case. Wrapping, quoting and UTF-16 change none of them.
struct BareText {
  std::string characters;
  std::vector<size_t> line_starts = {0};  ///< offsets in `characters`

  explicit BareText(std::string_view text) {
    for (const char c : text) {
      if (c == '\n') line_starts.push_back(characters.size());
      if ((c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9')) characters += c;
      if (c >= 'a' && c <= 'z') characters += static_cast<char>(c - 'a' + 'A');
    }
  }

  std::string place_of(size_t offset, const std::string& file) const {
    const auto line = std::upper_bound(line_starts.begin(), line_starts.end(), offset) - line_starts.begin();
    return file + ":" + std::to_string(line);
  }
};

FoundHandIn damaged_text(const std::string& place) {
  return {place, scenario::Problem{place, "", i18n::diagnostic("gradebook.damaged_text")}};
}

FoundHandIn decode_hand_in(std::string digits, const std::string& place) {
  if (digits.find_first_not_of(kBase32Digits) != std::string::npos) return damaged_text(place);
  for (char& digit : digits) digit = static_cast<char>(kBase32Digits.find(digit));
  const std::string bytes = regroup_bits(digits, kBase32Bits, kByteBits);
  const std::string json = bytes.substr(std::min(kChecksumBytes, bytes.size()));
  if (!bytes.starts_with(checksum_of(json))) return damaged_text(place);
  return {place, parse_hand_in(json, place)};
}

}  // namespace

std::string hand_in_text(const HandIn& hand_in) {
  constexpr size_t kLineLength = 64;
  std::string json = hand_in_json(hand_in, -1);
  while ((kChecksumBytes + json.size()) % kBase32Bits != 0) json += ' ';  // Then base32 needs no padding.
  std::string digits = regroup_bits(checksum_of(json) + json, kByteBits, kBase32Bits);
  for (char& digit : digits) digit = kBase32Digits[static_cast<uint8_t>(digit)];
  std::string text = hand_in.student + "\nBEGIN LOCKSTEP 1\n";
  for (size_t at = 0; at < digits.size(); at += kLineLength) text += digits.substr(at, kLineLength) + "\n";
  return text + "END LOCKSTEP 1\n";
}

std::vector<FoundHandIn> find_pasted_hand_ins(std::string_view text, const std::string& file) {
  const BareText bare(text);
  std::vector<FoundHandIn> found;
  size_t begin = bare.characters.find(kBeginMark);
  size_t end = bare.characters.find(kEndMark);
  while (std::min(begin, end) != std::string::npos) {
    const std::string place = bare.place_of(std::min(begin, end), file);
    if (end < begin) {  // Its first line is missing.
      found.push_back(damaged_text(place));
      end = bare.characters.find(kEndMark, end + 1);
      continue;
    }
    const size_t data = begin + kBeginMark.size();
    begin = bare.characters.find(kBeginMark, data);
    if (begin <= end) {  // Its last line is missing.
      found.push_back(damaged_text(place));
      continue;
    }
    found.push_back(decode_hand_in(bare.characters.substr(data, end - data), place));
    end = bare.characters.find(kEndMark, end + 1);
  }
  return found;
}

}  // namespace lockstep::assessment
