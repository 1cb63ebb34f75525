#include "export/typesetting.h"

#include "base/html.h"
#include "export/paint.h"

namespace lockstep::picture {

std::string markup_of(const course::Paragraph& paragraph) {
  base::Html markup;
  for (const course::Span& span : paragraph.spans) {
    base::Html text = span.text;
    if (span.strong) text = base::element("b", text);
    if (span.emphasis) text = base::element("i", text);
    if (span.code) text = base::element("tt", text);
    markup += text;
  }
  return markup.markup();
}

Layout wrapped_layout(PangoContext* context, const std::string& markup, scene::FontSize size, float width,
                      i18n::Language language) {
  Layout layout(pango_layout_new(context));
  const FontDescription font = font_of(size);
  pango_layout_set_font_description(layout.get(), font.get());
  pango_layout_set_width(layout.get(), static_cast<int>(width * PANGO_SCALE));
  pango_layout_set_wrap(layout.get(), PANGO_WRAP_WORD_CHAR);
  // Otherwise quotation marks are as wide as a Chinese character, as the Chinese fonts have them.
  const std::string set =
      language == i18n::Language::kEn ? "<span font_features=\"pwid=1\">" + markup + "</span>" : markup;
  pango_layout_set_markup(layout.get(), set.c_str(), -1);
  return layout;
}

float layout_height(const Layout& layout) {
  int height = 0;
  pango_layout_get_size(layout.get(), nullptr, &height);
  return static_cast<float>(height) / PANGO_SCALE;
}

void paint_sheet(cairo_t* cairo, const Sheet& sheet, const scene::Palette& palette) {
  paint(cairo, sheet.shapes, palette);
  for (const SetText& text : sheet.texts) {
    const scene::Rgb color = palette.color(text.ink);
    cairo_set_source_rgb(cairo, color.r / 255.0, color.g / 255.0, color.b / 255.0);
    cairo_move_to(cairo, text.rect.x, text.rect.y);
    pango_cairo_show_layout(cairo, text.layout.get());
  }
}

}  // namespace lockstep::picture
