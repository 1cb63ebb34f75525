#include "scene/views/view.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "scene/views/layout.h"

namespace lockstep::views {

bool VisibleItems::has(std::string_view pointer) const {
  return std::find(pointers.begin(), pointers.end(), pointer) != pointers.end();
}

bool VisibleItems::has_any(std::string_view prefix, std::string_view suffix) const {
  return std::any_of(pointers.begin(), pointers.end(),
                     [&](const std::string& one) { return one.starts_with(prefix) && one.ends_with(suffix); });
}

bool VisibleItems::withholds(std::string_view pointer) const {
  return std::any_of(withheld.begin(), withheld.end(), [&](const std::string& one) {
    return pointer.contains(one) || one.starts_with(std::string(pointer) + "/");
  });
}

bool VisibleItems::damages(std::string_view pointer) const {
  return (harms || !damage.empty()) && std::count(dimmed.begin(), dimmed.end(), pointer) == 0;
}

bool VisibleItems::is_folded(const std::string& client) const {
  return std::find(folded.begin(), folded.end(), client) != folded.end();
}

void VisibleItems::hide_results() {
  damage = benefit = std::string();
  should_be.reset();
  std::erase_if(notes, [](const Note& note) { return !note.lasts; });
}

std::string pointer_of_znode(const std::string& path) {
  std::string pointer = "/znodes/";
  for (const char c : path) pointer += c == '/' ? "~1" : c == '~' ? "~0" : std::string(1, c);
  return pointer;
}

scene::Size Look::margin() const {
  const float end = size.h < kLowEm * px ? kLowEndMarginEm : kEndMarginEm;
  return {std::round((is_narrow() ? kNarrowSideMarginEm : kSideMarginEm) * px),
          std::round((is_narrow() ? kNarrowEndMarginEm : end) * px)};
}

float natural_px(scene::Size size) {
  constexpr float kUsualWidthEm = 41;
  constexpr float kLeastNaturalPx = 16;
  return std::max(kLeastNaturalPx, std::round(std::min(size.w / kUsualWidthEm, size.h / kPictureHeightEm)));
}

Picture compose(const Moment& moment, const VisibleItems& shown, const Look& look, const std::string& caption) {
  Subject subject(moment, shown, look, content_of, caption);
  return laid_out(subject, look);
}

}  // namespace lockstep::views
