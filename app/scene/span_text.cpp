#include "scene/span_text.h"

#include "i18n/messages.h"

namespace lockstep::scene {
namespace {

std::string with_one_decimal(int64_t value, int64_t unit) {
  const int64_t tenth = unit / 10;
  const int64_t tenths = value / tenth + (value % tenth >= tenth / 2 ? 1 : 0);
  return std::to_string(tenths / 10) + "." + std::to_string(tenths % 10);
}

}  // namespace

std::string span_text(TimeUs span_us, trace::Language language) {
  if (span_us <= 0) return i18n::tr(language, "scene.milliseconds", "0");
  if (span_us < 10 * kMillisecond) {
    return i18n::tr(language, "scene.milliseconds", with_one_decimal(span_us, kMillisecond));
  }
  if (span_us < kSecond) {
    return i18n::tr(language, "scene.milliseconds", std::to_string(span_us / kMillisecond));
  }
  return i18n::tr(language, "picture.seconds", with_one_decimal(span_us, kSecond));
}

}  // namespace lockstep::scene
