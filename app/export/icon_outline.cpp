#include "export/icon_outline.h"

#include <map>
#include <memory>

#include "export/bundled_fonts.h"
#include "export/fonts.h"
#include "export/surface.h"
#include "scene/icons.h"

namespace lockstep::picture {
namespace {

std::vector<OutlineSegment> trace_icon(std::string_view icon) {
  const Surface surface(cairo_image_surface_create(CAIRO_FORMAT_A8, 1, 1));
  const Cairo cairo(cairo_create(surface.get()));
  const Layout layout(pango_cairo_create_layout(cairo.get()));
  set_up(pango_layout_get_context(layout.get()));
  pango_layout_context_changed(layout.get());
  const FontDescription font(pango_font_description_from_string("FontAwesome"));
  pango_font_description_set_absolute_size(font.get(), static_cast<double>(kIconOutlinePx) * PANGO_SCALE);
  pango_layout_set_font_description(layout.get(), font.get());
  pango_layout_set_text(layout.get(), icon.data(), static_cast<int>(icon.size()));
  if (pango_layout_get_unknown_glyphs_count(layout.get()) > 0) return {};

  pango_cairo_layout_path(cairo.get(), layout.get());
  double left = 0;
  double top = 0;
  double right = 0;
  double bottom = 0;
  cairo_path_extents(cairo.get(), &left, &top, &right, &bottom);
  cairo_translate(cairo.get(), (left + right) / 2, (top + bottom) / 2);
  const std::unique_ptr<cairo_path_t, decltype(&cairo_path_destroy)> path(cairo_copy_path(cairo.get()),
                                                                          cairo_path_destroy);
  std::vector<OutlineSegment> outline;
  for (int at = 0; at < path->num_data; at += path->data[at].header.length) {
    const cairo_path_data_t* data = path->data + at;
    OutlineSegment& segment = outline.emplace_back(OutlineSegment{data->header.type});
    for (size_t i = 1; i < static_cast<size_t>(data->header.length); ++i) {
      segment.points.at(i - 1) = {static_cast<float>(data[i].point.x), static_cast<float>(data[i].point.y)};
    }
  }
  return outline;
}

}  // namespace

const std::vector<OutlineSegment>& icon_outline(std::string_view icon) {
  static const auto kOutlines = [] {
    use_bundled_fonts();
    std::map<std::string_view, std::vector<OutlineSegment>> outlines;
    for (const std::string_view text : scene::kGlyphTexts) outlines[text] = trace_icon(text);
    return outlines;
  }();
  static const std::vector<OutlineSegment> kNoOutline;
  const auto found = kOutlines.find(icon);
  return found == kOutlines.end() ? kNoOutline : found->second;
}

}  // namespace lockstep::picture
