#include "export/draw.h"

#include <cairo-pdf.h>

#include <ostream>

#include "course/lesson/letters.h"
#include "export/paint.h"
#include "export/pango_measure.h"
#include "export/surface.h"
#include "export/svg.h"
#include "i18n/messages.h"
#include "platform/output.h"

namespace lockstep::picture {
namespace {

using scenario::Problem;
using scenario::Result;

std::optional<Problem> size_problem(scene::Size size) {
  if (size.w >= 1 && size.h >= 1 && size.w <= kSideMax && size.h <= kSideMax) return std::nullopt;
  return Problem{.file = "picture", .message = i18n::diagnostic("error.export.size", static_cast<int>(kSideMax))};
}

Problem drawing_problem(cairo_status_t status) {
  return {.file = "picture", .message = i18n::diagnostic("error.export.rendering", cairo_status_to_string(status))};
}

/// Paints onto the surface and finishes it, so that all bytes are written.
cairo_status_t paint_on(cairo_surface_t* surface, const scene::Scene& scene, const scene::Palette& palette) {
  if (cairo_surface_status(surface) != CAIRO_STATUS_SUCCESS) return cairo_surface_status(surface);
  Cairo cairo(cairo_create(surface));
  // What the scene leaves unpainted has the background's colour, in every format.
  const scene::Rgb ground = palette.color({.role = scene::Role::kBackground});
  cairo_set_source_rgb(cairo.get(), ground.r / 255.0, ground.g / 255.0, ground.b / 255.0);
  cairo_paint(cairo.get());
  paint(cairo.get(), scene, palette);
  const cairo_status_t status = cairo_status(cairo.get());
  cairo.reset();
  cairo_surface_flush(surface);
  return status;
}

Surface image_of(const scene::Scene& scene) {
  return Surface(
      cairo_image_surface_create(CAIRO_FORMAT_RGB24, static_cast<int>(scene.size.w), static_cast<int>(scene.size.h)));
}

std::string lowercase_ending(const std::string& path) {
  const size_t dot = path.find_last_of("./\\");
  return dot == std::string::npos || path[dot] != '.' ? "" : course::lowered(path.substr(dot));
}

}  // namespace

Surface pdf_into(std::string& bytes, double width, double height) {
  Surface surface(cairo_pdf_surface_create_for_stream(append_bytes, &bytes, width, height));
  cairo_pdf_surface_set_metadata(surface.get(), CAIRO_PDF_METADATA_CREATE_DATE, "2000-01-01T00:00:00Z");
  return surface;
}

Result<Format> format_of(const std::string& path) {
  const std::string ending = lowercase_ending(path);
  if (ending == ".png") return Format::kPng;
  if (ending == ".svg") return Format::kSvg;
  if (ending == ".pdf") return Format::kPdf;
  return Problem{.file = path, .message = i18n::diagnostic("error.export.image_extension")};
}

Result<std::string> bytes_of(const scene::Scene& scene, const scene::Palette& palette, Format format) {
  if (auto problem = size_problem(scene.size)) return *problem;
  std::string bytes;
  const auto w = static_cast<double>(scene.size.w);
  const auto h = static_cast<double>(scene.size.h);
  Surface surface;
  switch (format) {
    case Format::kPng: surface = image_of(scene); break;
    case Format::kSvg: return svg_of(scene, palette, PangoMeasure());
    case Format::kPdf: surface = pdf_into(bytes, w, h); break;
  }
  cairo_status_t status = paint_on(surface.get(), scene, palette);
  if (status == CAIRO_STATUS_SUCCESS && format == Format::kPng) {
    status = cairo_surface_write_to_png_stream(surface.get(), append_bytes, &bytes);
  }
  cairo_surface_finish(surface.get());
  if (status == CAIRO_STATUS_SUCCESS) status = cairo_surface_status(surface.get());
  if (status != CAIRO_STATUS_SUCCESS) return drawing_problem(status);
  return bytes;
}

Result<std::string> pixels_of(const scene::Scene& scene, const scene::Palette& palette) {
  if (auto problem = size_problem(scene.size)) return *problem;
  Surface surface = image_of(scene);
  const cairo_status_t status = paint_on(surface.get(), scene, palette);
  if (status != CAIRO_STATUS_SUCCESS) return drawing_problem(status);
  const int width = cairo_image_surface_get_width(surface.get());
  const int height = cairo_image_surface_get_height(surface.get());
  std::string pixels(4 * static_cast<size_t>(width) * static_cast<size_t>(height), '\0');
  // The fourth byte of the painted pixels is undefined. A copy into a format with opacity sets it.
  const Surface opaque(cairo_image_surface_create_for_data(reinterpret_cast<unsigned char*>(pixels.data()),
                                                           CAIRO_FORMAT_ARGB32, width, height, 4 * width));
  const Cairo copier(cairo_create(opaque.get()));
  cairo_set_source_surface(copier.get(), surface.get(), 0, 0);
  cairo_set_operator(copier.get(), CAIRO_OPERATOR_SOURCE);
  cairo_paint(copier.get());
  cairo_surface_finish(opaque.get());
  return pixels;
}

std::optional<Problem> draw(const scene::Scene& scene, const scene::Palette& palette, const std::string& path) {
  const Result<Format> format = format_of(path);
  if (!format) return format.problems().front();
  const Result<std::string> bytes = bytes_of(scene, palette, format.value());
  if (!bytes) {
    Problem problem = bytes.problems().front();
    problem.file = path;
    return problem;
  }
  return scenario::write_file(path, [&](std::ostream& out) { out << bytes.value(); });
}

}  // namespace lockstep::picture
