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

/// Adds the pages of a plan's parts to a PDF.
class DeckWriter {
 public:
  DeckWriter(cairo_t* cairo, const lecture::Plan& plan, const DeckOptions& options)
      : cairo_(cairo), plan_(plan), options_(options), context_(pango_cairo_create_context(cairo)) {
    set_up(context_.get());
  }

  std::optional<scenario::Problem> add(const lecture::Part& part, const lecture::HomeworkSlide& homework) {
    if (part.text) return add_page(part, setter_.text_sheet(part, homework, footer(plan_.title)));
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

  std::optional<scenario::Problem> add_page(const lecture::Part& part, const std::optional<Sheet>& sheet) {
    if (!sheet) {
      return scenario::Problem{plan_.file, "/parts/" + std::to_string(part.entry),
                               i18n::diagnostic("error.export.slide_too_long", part.title.in(options_.language))};
    }
    paint_sheet(cairo_, *sheet, scene::palette_of(options_.theme));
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
  const auto homework = lecture::homework_slide(plan, "");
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
