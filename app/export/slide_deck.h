// A lecture as a PDF with one page for each slide, for `lockstep draw --slides` and the Teach page.
#pragma once

#include <cstdint>
#include <functional>
#include <string>

#include "course/lecture/lecture.h"
#include "scene/palette.h"

namespace lockstep::picture {

struct DeckOptions {
  i18n::Language language = i18n::Language::kZh;
  scene::Theme theme = scene::Theme::kDark;
  /// Receives how many parts of how many are done. If it returns false, the PDF ends there. May be empty.
  std::function<bool(int64_t done, int64_t all)> progress = {};
};

/// The bytes of the PDF.
scenario::Result<std::string> slide_deck_of(const lecture::Plan& plan, const DeckOptions& options);

}  // namespace lockstep::picture
