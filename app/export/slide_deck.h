// A lecture as a PDF with one page for each slide, for `lockstep draw --slides` and the Teach page.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "course/lecture/lecture.h"
#include "scene/palette.h"

namespace lockstep::picture {

/// A QR code, without its margin.
struct LinkCode {
  int size = 0;                 ///< modules in a row; 0 if the link is too long
  std::vector<bool> dark = {};  ///< row by row
};

struct DeckOptions {
  i18n::Language language = i18n::Language::kZh;
  scene::Theme theme = scene::Theme::kDark;
  /// Receives how many parts of how many are done. If it returns false, the PDF ends there. May be empty.
  std::function<bool(int64_t done, int64_t all)> progress = {};
  std::string site = {};  ///< as in lecture::homework_slide()
  /// Without it, the homework slide has only the link.
  std::function<LinkCode(const std::string& link)> encode_link = {};
};

/// The bytes of the PDF.
scenario::Result<std::string> slide_deck_of(const lecture::Plan& plan, const DeckOptions& options);

}  // namespace lockstep::picture
