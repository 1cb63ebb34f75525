#include "platform/gbk.h"

#include <iconv.h>

#include <cstdint>

namespace lockstep::platform {
namespace {

std::optional<std::string> decode_as(const char* encoding, const std::string& text) {
  iconv_t converter = iconv_open("UTF-8", encoding);
  if (reinterpret_cast<intptr_t>(converter) == -1) return std::nullopt;
  std::string converted(3 * text.size(), '\0');
  char* input = const_cast<char*>(text.data());  // iconv only reads it
  char* output = converted.data();
  size_t input_left = text.size();
  size_t output_left = converted.size();
  iconv(converter, &input, &input_left, &output, &output_left);
  iconv_close(converter);
  if (input_left > 0) return std::nullopt;
  converted.resize(converted.size() - output_left);
  return converted;
}

}  // namespace

std::optional<std::string> gbk_to_utf8(const std::string& text) {
  if (auto decoded = decode_as("GB18030", text)) return decoded;
  return decode_as("GBK", text);  // It also has a one-byte euro sign.
}

}  // namespace lockstep::platform
