// Compares what a frame has drawn with the sizes that "Layout" in docs/dev/architecture.md promises.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "gui/widgets/item.h"

namespace lockstep::layout_test {

/// The least sizes, in pixels.
struct Sizes {
  scene::Size window;
  float least = 0;
  float reading = 0;
  float narration = 0;
  float option = 0;
  float touch = 0;
};

inline constexpr Sizes kPhone = {{390, 664}, 14, 14, 14, 14, 44};
inline constexpr Sizes kPhoneWithBar = {{390, 620}, 14, 14, 14, 14, 44};
inline constexpr Sizes kSmallLaptop = {{1280, 720}, 14, 18, 20, 20};
inline constexpr Sizes kLaptop = {{1366, 768}, 14, 18, 20, 20};
inline constexpr Sizes kFullHd = {{1920, 1080}, 19.5F, 25, 28, 28};
inline constexpr Sizes kUltraHd = {{3840, 2160}, 39, 50, 56, 56};
inline constexpr Sizes kSlide = {{1280, 720}, 20, 20, 20, 28};

using Faults = std::vector<std::string>;

/// Text that is too small, clipped or overlapping, and controls that are too small for a finger.
Faults faults_of_text(const gui::Items& items, const Sizes& sizes);
/// The same, and text or options that are off screen.
Faults faults_of_stop(const gui::Items& items, const Sizes& sizes);
/// The largest size at which a line of the Markdown is on screen; 0 if it is not.
float size_of(const gui::Items& items, const std::string& markdown);

}  // namespace lockstep::layout_test
