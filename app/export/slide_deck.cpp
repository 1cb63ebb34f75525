#include "export/slide_deck.h"

#include <fmt/format.h>

#include "base/printable.h"
#include "export/bundled_fonts.h"
#include "export/lecture_slides.h"
#include "export/slide_sheet.h"
#include "export/surface.h"
#include "i18n/messages.h"

namespace lockstep::picture {
namespace {

/// Black on white in every theme, as cameras expect.
void paint_link_code(cairo_t* cairo, const LinkCode& code) {
  constexpr int kMargin = 4;  // in modules, as the standard requires
  const int modules = code.size + 2 * kMargin;
  const double scale = static_cast<double>(kSlideCode.w) / modules;
  cairo_save(cairo);
  cairo_translate(cairo, kSlideCode.x, kSlideCode.y);
  cairo_scale(cairo, scale, scale);
  cairo_set_source_rgb(cairo, 1, 1, 1);
  cairo_rectangle(cairo, 0, 0, modules, modules);
  cairo_fill(cairo);
  cairo_set_source_rgb(cairo, 0, 0, 0);
  auto is_dark = code.dark.begin();
  for (int y = 0; y < code.size; ++y) {
    for (int x = 0; x < code.size; ++x) {
      if (*is_dark++) cairo_rectangle(cairo, kMargin + x, kMargin + y, 1, 1);
    }
  }
  cairo_fill(cairo);
  cairo_restore(cairo);
}

/// Adds the pages of a plan's parts to a PDF.
class DeckWriter {
 public:
  DeckWriter(cairo_t* cairo, const lecture::Plan& plan, const DeckOptions& options)
      : cairo_(cairo), plan_(plan), options_(options), context_(pango_cairo_create_context(cairo)) {
    set_up(context_.get());
  }

  std::optional<scenario::Problem> add(const lecture::Part& part, const lecture::HomeworkSlide& homework) {
    if (part.text) {
      const bool has_link = part.shows_homework && !homework.link.empty();
      const LinkCode code = has_link && options_.encode_link ? options_.encode_link(homework.link) : LinkCode();
      return add_page(part, setter_.text_sheet(part, homework, footer(plan_.title), code.size > 0), code);
    }
    if (part.lesson == nullptr) return std::nullopt;
    const course::Script script = course::compile_script(part.lesson);
    if (script.problem) return script.problem;
    for (const LectureSlide& slide : lecture_slides(part, script, options_.language)) {
      if (auto problem = add_page(part, setter_.stop_sheet(slide.stop, footer(part.title)))) return problem;
    }
    return std::nullopt;
  }

 private:
  /// Of the next page.
  std::string footer(const i18n::Text& title) const {
    return fmt::format("{}  ·  {}", pages_ + 1, base::printable(title.in(options_.language)));
  }

  std::optional<scenario::Problem> add_page(const lecture::Part& part, const std::optional<Sheet>& sheet,
                                            const LinkCode& code = {}) {
    if (!sheet) {
      return scenario::Problem{plan_.file, "/parts/" + std::to_string(part.entry),
                               i18n::diagnostic("error.export.slide_too_long", part.title.in(options_.language))};
    }
    paint_sheet(cairo_, *sheet, scene::palette_of(options_.theme));
    if (code.size > 0) paint_link_code(cairo_, code);
    cairo_show_page(cairo_);
    ++pages_;
    return std::nullopt;
  }

  cairo_t* cairo_;
  const lecture::Plan& plan_;
  const DeckOptions& options_;
  Context context_;
  SlideSetter setter_{context_.get(), options_.language};
  size_t pages_ = 0;
};

std::optional<scenario::Problem> write_deck(cairo_surface_t* surface, const lecture::Plan& plan,
                                            const DeckOptions& options) {
  const auto homework = lecture::homework_slide(plan, options.site);
  if (!homework) return homework.problems().front();
  const Cairo cairo(cairo_create(surface));
  DeckWriter writer(cairo.get(), plan, options);
  int64_t done = 0;
  for (const lecture::Part& part : plan.parts) {
    if (options.progress && !options.progress(done++, std::ssize(plan.parts))) break;
    if (auto problem = writer.add(part, homework.value())) return problem;
  }
  const cairo_status_t status = cairo_status(cairo.get());
  if (status == CAIRO_STATUS_SUCCESS) return std::nullopt;
  return scenario::Problem{plan.file, "", i18n::diagnostic("error.export.rendering", cairo_status_to_string(status))};
}

}  // namespace

scenario::Result<std::string> slide_deck_of(const lecture::Plan& plan, const DeckOptions& options) {
  use_bundled_fonts();
  std::string bytes;
  const Surface surface = pdf_into(bytes, kSlideSize.w, kSlideSize.h);
  const std::optional<scenario::Problem> problem = write_deck(surface.get(), plan, options);
  cairo_surface_finish(surface.get());
  if (problem) return *problem;
  return bytes;
}

}  // namespace lockstep::picture
