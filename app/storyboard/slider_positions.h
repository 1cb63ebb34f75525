// A few positions of a figure's sliders, for media in which they cannot be dragged.
#pragma once

#include <string>
#include <vector>

#include "storyboard/stop.h"

namespace lockstep::storyboard {

/// One setting of the sliders, with its picture.
struct SliderPosition {
  std::string label;  ///< of the first slider
  std::string value;  ///< of that, and of any other that has been moved
  StopPicture still;
  bool is_start = false;
  std::vector<size_t> positions = {};  ///< of each slider
};

/// Where each outcome of the first slider begins, or else its beginning and middle, and then its end.
/// Empty if the figure has no slider.
std::vector<SliderPosition> slider_samples(const Figure& figure, i18n::Language language);
/// For a reader to choose from: the samples with the start, which the stop's text refers to, and then all sliders at
/// their ends if there are several.
std::vector<SliderPosition> slider_choices(const Figure& figure, i18n::Language language);
/// Exactly these settings. Each has a position for every slider.
std::vector<SliderPosition> slider_settings(const Figure& figure, const std::vector<std::vector<size_t>>& settings,
                                            i18n::Language language);

}  // namespace lockstep::storyboard
