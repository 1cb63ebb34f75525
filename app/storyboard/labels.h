// Measures the text in a picture.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "scene/text_measure.h"
#include "scene/views/view.h"

namespace lockstep::storyboard {

struct Labels {
  std::vector<std::string> texts;
  float smallest_px = 0;                 ///< 0 without text
  std::vector<std::string> clipped;      ///< cut short, or partly outside the picture
  std::vector<std::string> overlapping;  ///< lie on an earlier one
  size_t count = 0;                      ///< of the lines that each thing has, without the timeline
};

Labels labels_of(const views::Picture& picture, const scene::TextMeasure& measure);

/// Needs no fonts, so that `check` has the same result everywhere. Errs on the wide side of the bundled fonts.
class EstimatedMeasure final : public scene::TextMeasure {
 public:
  float width(std::string_view text, scene::FontSize size) const override;
  float height(scene::FontSize size) const override { return (size.font == scene::Font::kIcon ? 1 : 1.4F) * size.px; }
};

}  // namespace lockstep::storyboard
