// Measures the text in a picture.
#pragma once

#include <cstddef>
#include <functional>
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
  size_t count = 0;                      ///< of `texts`, without the nodes' badges and the history strip
};

Labels labels_of(const views::Picture& picture, const scene::TextMeasure& measure);

/// Needs no fonts, so that `check` has the same result everywhere. Errs on the wide side of the bundled fonts.
class EstimatedMeasure final : public scene::TextMeasure {
 public:
  float width(std::string_view text, scene::FontSize size) const override;
  float height(scene::FontSize size) const override { return (size.font == scene::Font::kIcon ? 1 : 1.4F) * size.px; }
};

/// The least width, in multiples of the text size, at which no label of this picture is clipped or covered.
/// 0 if any usual width will do, or none.
float needed_width_em(const std::function<views::Picture(const views::Look&)>& draw, i18n::Language language);
/// Sets `shown.least_em` for this moment.
void reserve_width(views::VisibleItems& shown, const trace::Trace& run, int64_t position, i18n::Language language);

}  // namespace lockstep::storyboard
