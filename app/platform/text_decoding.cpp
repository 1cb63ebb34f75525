#include "platform/text_decoding.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "platform/encoding.h"

namespace lockstep::platform {
namespace {

/// Chinese has such bytes. A single one before a letter, as in "Müller", is valid GBK only by chance.
bool has_adjacent_high_bytes(std::string_view bytes) {
  const auto are_high = [](char one, char next) { return (one & next & 0x80) != 0; };
  return std::adjacent_find(bytes.begin(), bytes.end(), are_high) != bytes.end();
}

}  // namespace

// Statistical detectors need more text than a list of names has. uchardet 0.0.7 misreads one in four lists of 30 Chinese
// names in GBK.
std::string decode_text(std::string_view bytes, LegacyText legacy) {
  std::vector<Encoding> encodings = {kUtf16Le, kUtf16Be, kMarkedUtf8};
  if (legacy != LegacyText::kNone) {
    if (has_adjacent_high_bytes(bytes)) encodings.insert(encodings.end(), {kUtf8, kGb18030, kGbk});
    encodings.push_back(legacy == LegacyText::kDos ? kCodePage437 : kLatin1);
  }
  for (const Encoding& encoding : encodings) {
    if (!bytes.starts_with(encoding.mark)) continue;
    if (auto text = convert_to_utf8(bytes.substr(encoding.mark.size()), encoding)) return std::move(*text);
  }
  return std::string(bytes);
}

}  // namespace lockstep::platform
