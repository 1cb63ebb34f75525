#include "platform/text_decoding.h"

#include <utility>
#include <vector>

#include "platform/encoding.h"

namespace lockstep::platform {

// Statistical detectors need more text than a list of names has. uchardet 0.0.7 misreads one in four lists of 30 Chinese
// names in GBK.
std::string decode_text(std::string_view bytes, LegacyText legacy) {
  std::vector<Encoding> encodings = {kUtf16Le, kUtf16Be, kMarkedUtf8};
  if (legacy != LegacyText::kNone)
    encodings.insert(encodings.end(), {kUtf8, kGb18030, kGbk, legacy == LegacyText::kDos ? kCodePage437 : kLatin1});
  for (const Encoding& encoding : encodings) {
    if (!bytes.starts_with(encoding.mark)) continue;
    if (auto text = convert_to_utf8(bytes.substr(encoding.mark.size()), encoding)) return std::move(*text);
  }
  return std::string(bytes);
}

}  // namespace lockstep::platform
