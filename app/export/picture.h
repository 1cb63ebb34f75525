// Lays out the pictures of an exported image. It needs no Cairo, so the browser version uses it too.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "scene/scene.h"
#include "scene/views/view.h"

namespace lockstep::picture {

struct PictureOptions {
  scene::Size size = {1280, 800};
  float font_px = 0;  ///< 0: chosen by the size
  i18n::Language language = i18n::Language::kZh;
  std::string chosen = {};  ///< id of the client to highlight; empty: none
};

/// A picture that can be drawn at any size, below its title if it has one.
struct Exhibit {
  std::function<views::Picture(const views::Look&)> draw;
  std::string title = {};
};

/// The largest text size for a picture of this size.
float font_for(scene::Size size);

/// For a picture that fills the image, apart from its title.
views::Look look_for(const PictureOptions& options, const scene::TextMeasure& measure, bool has_title);
/// The image of a picture that was drawn for that look.
scene::Scene framed(const views::Picture& picture, const std::string& title, const scene::TextMeasure& measure,
                    const PictureOptions& options);

/// The exhibits one above the other, each with the same height. Requires at least one.
scene::Scene picture_of(const std::vector<Exhibit>& exhibits, const scene::TextMeasure& measure,
                        PictureOptions options);

}  // namespace lockstep::picture
