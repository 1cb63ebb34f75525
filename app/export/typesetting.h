// Paragraphs that Pango sets among a scene's shapes, for the pages of handouts and slides.
#pragma once

#include <string>
#include <vector>

#include "course/lesson/prose.h"
#include "export/fonts.h"
#include "scene/scene.h"

namespace lockstep::picture {

/// A paragraph in its place.
struct SetText {
  Layout layout;
  scene::Rect rect;  ///< what it takes, lines and all
  float size = 0;    ///< of its letters, in points
  scene::Ink ink;
};

struct Sheet {
  std::vector<SetText> texts;
  scene::Scene shapes;  ///< the stage, rules, boxes to tick
};

/// Pango's markup for a paragraph's text, without its list marker.
std::string markup_of(const course::Paragraph& paragraph);
/// Breaks Pango's markup into lines of this width.
Layout wrapped_layout(PangoContext* context, const std::string& markup, scene::FontSize size, float width,
                      i18n::Language language);
float layout_height(const Layout& layout);

void paint_sheet(cairo_t* cairo, const Sheet& sheet, const scene::Palette& palette);

}  // namespace lockstep::picture
