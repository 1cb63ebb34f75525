#include "platform/encoding.h"

#include <iconv.h>

namespace lockstep::platform {

std::optional<std::string> convert_to_utf8(std::string_view bytes, const Encoding& encoding) {
  constexpr size_t kUtf8BytesPerByteMax = 3;
  iconv_t converter = iconv_open("UTF-8", encoding.iconv_name);
  if (reinterpret_cast<intptr_t>(converter) == -1) return std::nullopt;
  std::string converted(kUtf8BytesPerByteMax * bytes.size(), '\0');
  char* input = const_cast<char*>(bytes.data());  // iconv only reads it.
  char* output = converted.data();
  size_t input_left = bytes.size();
  size_t output_left = converted.size();
  iconv(converter, &input, &input_left, &output, &output_left);
  iconv_close(converter);
  if (input_left > 0) return std::nullopt;
  converted.resize(converted.size() - output_left);
  return converted;
}

}  // namespace lockstep::platform
