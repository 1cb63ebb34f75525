#include "scene/text_measure.h"

#include <algorithm>
#include <tuple>

#include "base/utf8.h"

namespace lockstep::scene {
namespace {

constexpr std::string_view kEllipsis = "…";

/// The text with the longest run of zeros in each of its tokens as "…": "0x1…18" for 0x100000018. What is left tells
/// it from its neighbours, as its beginning does not.
std::string with_zeros_folded(std::string_view text) {
  constexpr std::string_view kHexDigits = "0123456789abcdef";
  std::string folded;
  for (size_t token = text.find("0x"); token != std::string_view::npos; token = text.find("0x")) {
    const size_t end = std::min(text.find_first_not_of(kHexDigits, token + 2), text.size());
    size_t longest = token + 2;
    size_t length = 0;
    for (size_t at = token + 3; at < end; ++at) {  // The first digit stays.
      const size_t run = std::min(text.find_first_not_of('0', at), end) - at;
      if (run > length) std::tie(longest, length) = std::pair(at, run);
      at += run;
    }
    if (length < 3) length = 0;
    folded.append(text.substr(0, longest)).append(length > 0 ? kEllipsis : "");
    folded.append(text.substr(longest + length, end - longest - length));
    text.remove_prefix(end);
  }
  return folded.append(text);
}

/// Shortens long decimal tokens: 4294967320 becomes "4…7320". Consecutive tokens differ in their last digits, so
/// truncating the end would make them look equal. Digits within a name, such as lock-0000000042, are kept.
std::string with_long_numbers_shortened(std::string text) {
  constexpr size_t kDigitsMin = 9;
  constexpr size_t kLastDigits = 4;
  constexpr std::string_view kDigits = "0123456789";
  for (size_t at = text.find_first_of(kDigits); at != std::string::npos; at = text.find_first_of(kDigits, at)) {
    const size_t length = std::min(text.find_first_not_of(kDigits, at), text.size()) - at;
    const bool starts_word = at == 0 || text[at - 1] == ' ' || floor_character_boundary(text, at - 1) < at - 1;
    if (starts_word && length >= kDigitsMin) {
      text.replace(at + 1, length - 1 - kLastDigits, kEllipsis);
      ++at;
    } else {
      at += length;
    }
  }
  return text;
}

/// The longest beginning that fits with "…" behind it.
std::string beginning_of(const TextMeasure& measure, std::string_view text, FontSize size, float width_max) {
  if (measure.width(kEllipsis, size) > width_max) return {};
  size_t fits = 0;  // bytes known to fit with the ellipsis
  size_t too_many = text.size();
  std::string best(kEllipsis);
  while (fits + 1 < too_many) {
    const size_t middle = fits + (too_many - fits) / 2;
    size_t cut = floor_character_boundary(text, middle);
    if (cut <= fits) {  // the character at `fits` reaches over the middle: only its end is left to try
      cut = ceil_character_boundary(text, middle + 1);
      if (cut >= too_many) break;
    }
    std::string candidate = std::string(text.substr(0, cut)).append(kEllipsis);
    if (measure.width(candidate, size) <= width_max) {
      fits = cut;
      best = std::move(candidate);
    } else {
      too_many = cut;
    }
  }
  return best;
}

}  // namespace

std::string fitted(const TextMeasure& measure, std::string_view text, FontSize size, float width_max) {
  if (text.empty() || measure.width(text, size) <= width_max) return std::string(text);
  const std::string folded = with_long_numbers_shortened(with_zeros_folded(text));
  if (measure.width(folded, size) <= width_max) return folded;
  return beginning_of(measure, folded, size, width_max);
}

}  // namespace lockstep::scene
