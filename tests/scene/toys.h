// A text measure that needs no fonts, which the tests of scene share.
#pragma once

#include <string>

#include "base/utf8.h"
#include "scene/text_measure.h"
#include "trace/snapshot.h"

namespace toys {

using namespace lockstep;
using recipes::Belief;
using trace::Process;

/// A letter is 0.55 em wide, a Chinese character 1 em, a line 1.4 em high. An icon is a square of 1 em.
class PlainMeasure final : public scene::TextMeasure {
 public:
  float width(std::string_view text, scene::FontSize size) const override {
    float em = 0;
    for (size_t at = 0; at < text.size();) em += gui::next_code(text, at) < 0x80 ? 0.55f : 1.0f;
    return em * size.px;
  }
  float height(scene::FontSize size) const override { return (size.font == scene::Font::kIcon ? 1 : 1.4f) * size.px; }
};

}  // namespace toys
