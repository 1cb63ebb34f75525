#include "export/handout.h"

#include <algorithm>
#include <utility>

#include "export/bundled_fonts.h"
#include "export/handout_sheet.h"
#include "export/surface.h"
#include "i18n/messages.h"

namespace lockstep::picture {
namespace {

using scenario::Problem;

Problem too_long(const course::Lesson& lesson) {
  return {.file = lesson.file,
          .message = i18n::diagnostic("error.export.handout_too_long", static_cast<int>(kHandoutTextMin))};
}

Content answer_sheet_head(trace::Language language) {
  return {.title = i18n::tr(language, "handout.answers"),
          .note = i18n::tr(language, "handout.answers_note"),
          .has_picture = false};
}

/// The options of each lesson, with the numbers of its questions in a lecture.
std::vector<HandoutOptions> numbered_options(const std::vector<std::shared_ptr<const course::Lesson>>& lessons,
                                             const HandoutOptions& options) {
  std::vector<HandoutOptions> all(lessons.size(), options);
  size_t count = 0;
  for (size_t index = 0; index < lessons.size(); ++index) {
    all[index].questions_before = count;
    count += lecture_question_count(lessons[index], options);
  }
  for (HandoutOptions& one : all) one.lecture_questions = count;
  return all;
}

/// One sheet that `content` fills, or else what `usual` makes of it.
std::vector<Sheet> filled_sheets_of(const Content& content, trace::Language language, PangoContext* context,
                                    decltype(&sheets_of) usual) {
  Content filling = content;
  filling.fills_sheet = true;
  std::optional<Sheet> sheet = sheet_of(filling, language, context);
  if (!sheet) return usual(content, language, context);
  std::vector<Sheet> sheets;
  sheets.push_back(std::move(*sheet));
  return sheets;
}

/// The upper half already has the line for the name.
std::optional<Sheet> lower_half_of(Content page, trace::Language language, PangoContext* context) {
  page.name.clear();
  page.writes_name = false;
  return sheet_of(page, language, context);
}

/// Lays out lessons. Two scenes of a lecture can share a sheet, and its summaries come last.
///
/// A class has all pages from the start, and any later picture, option or recap can give away an earlier answer. So
/// without the answers, a lecture's handout has only answer boxes after its first question.
struct Booklet {
  std::vector<Sheet> sheets;
  std::vector<Part> summaries;  ///< recaps and text slides
  std::optional<Sheet> upper;   ///< the last sheet, set so that its lower half is free
  bool withholds = false;       ///< a lecture's first question has been printed without its answer
  std::vector<Part> answer_boxes;

  /// Puts the lecture's title and opening slides on its first page, or else on sheets before it. False if neither fits.
  bool open_lecture(Content& first, const HandoutOptions& options, trace::Language language, PangoContext* context) {
    first.lecture = options.lecture_title.in(language);
    first.opening = text_slides_of(options, 0);
    if (first.opening.empty() || sheet_of(first, language, context)) return true;
    const Content opening = {
        .title = std::exchange(first.lecture, ""), .parts = std::exchange(first.opening, {}), .has_picture = false};
    sheets = flowing_sheets_of(opening, language, context);
    return !sheets.empty();
  }

  /// Adds a lesson and the text slides that follow it. False if a page does not fit.
  bool add(const std::shared_ptr<const course::Lesson>& lesson, const std::vector<Part>& slides,
           const HandoutOptions& options, PangoContext* context) {
    const trace::Language language = lesson->only_language.value_or(options.language);
    const bool is_lectured = options.lectured.contains(lesson->file);
    const std::vector<Part> boxes =
        is_lectured && !options.answers ? answer_boxes_of(lesson, options) : std::vector<Part>();
    if (withholds && is_lectured) {
      answer_boxes.insert(answer_boxes.end(), boxes.begin(), boxes.end());
      return true;
    }
    std::vector<Content> pages = pages_of(lesson, options);
    if (boxes.empty()) {
      if (is_lectured && pages.size() > 1 && !lesson->summary.en.empty()) take_recap(pages);
      summaries.insert(summaries.end(), slides.begin(), slides.end());
    } else {
      withholds = true;
      pages.resize(1);
      answer_boxes.assign(boxes.begin() + 1, boxes.end());
    }
    if (sheets.empty() && !open_lecture(pages.front(), options, language, context)) return false;
    return add_pages(pages, is_lectured, language, context);
  }

  void take_recap(std::vector<Content>& pages) {
    Content& last = pages.back();
    last.parts.front().heading = last.id + "  " + last.title;
    summaries.insert(summaries.end(), last.parts.begin(), last.parts.end());
    pages.pop_back();
  }

  bool add_pages(std::vector<Content>& pages, bool is_lectured, trace::Language language, PangoContext* context) {
    for (Content& page : pages) {
      page.is_half = is_lectured;
      std::optional<Sheet> half = is_lectured ? sheet_of(page, language, context) : std::nullopt;
      std::optional<Sheet> lower = half && upper ? lower_half_of(page, language, context) : std::nullopt;
      if (upper && lower) {
        append(upper->shapes, lower->shapes, {0, kLowerHalf});
        for (SetText& text : lower->texts) upper->texts.emplace_back(std::move(text)).rect.y += kLowerHalf;
        sheets.back() = *std::exchange(upper, std::nullopt);
        continue;
      }
      upper = std::move(half);
      page.is_half = false;
      std::vector<Sheet> whole =
          is_lectured ? filled_sheets_of(page, language, context, sheets_of) : sheets_of(page, language, context);
      if (whole.empty()) return false;
      for (Sheet& sheet : whole) sheets.push_back(std::move(sheet));
    }
    return true;
  }

  /// What follows the pages of the lessons. Either may have no parts.
  std::vector<Content> closing_pages(trace::Language language) const {
    Content summary = {.title = i18n::tr(language, "handout.summary"), .parts = summaries, .has_picture = false};
    if (!summaries.empty() && summaries.front().heading == summary.title) summary.parts.front().heading.clear();
    return {{.title = i18n::tr(language, "handout.later_questions"),
             .note = i18n::tr(language, "handout.see_slides"),
             .parts = answer_boxes,
             .has_picture = false},
            summary};
  }
};

}  // namespace

scenario::Result<std::string> handout_of(const std::vector<std::shared_ptr<const course::Lesson>>& lessons,
                                         const HandoutOptions& options) {
  std::string bytes;
  std::vector<Problem> problems;
  Surface surface = pdf_into(bytes, kSheet.w, kSheet.h);
  Cairo cairo(cairo_create(surface.get()));
  use_bundled_fonts();
  Context context(pango_cairo_create_context(cairo.get()));
  set_up(context.get());
  const auto print = [&](const std::vector<Sheet>& sheets) {
    for (const Sheet& sheet : sheets) {
      paint_sheet(cairo.get(), sheet, scene::palette_of(scene::Theme::kPrint));
      cairo_show_page(cairo.get());
    }
    return !sheets.empty();
  };
  const std::vector<HandoutOptions> numbered = numbered_options(lessons, options);
  if (options.answer_sheet && !lessons.empty()) {
    const trace::Language language = lessons.front()->only_language.value_or(options.language);
    Content all = answer_sheet_head(language);
    all.lecture = options.lecture_title.in(language);
    for (size_t index = 0; index < lessons.size(); ++index) {
      const auto& lesson = lessons[index];
      Content own = answer_sheet_head(language);
      own.parts = answers_of(lesson, numbered[index]);
      if (flowing_sheets_of(own, language, context.get()).empty()) problems.push_back(too_long(*lesson));
      all.parts.insert(all.parts.end(), own.parts.begin(), own.parts.end());
    }
    print(flowing_sheets_of(all, language, context.get()));
  } else {
    Booklet booklet;
    for (size_t index = 0; index < lessons.size(); ++index) {
      if (!booklet.add(lessons[index], text_slides_of(options, index + 1), numbered[index], context.get()))
        problems.push_back(too_long(*lessons[index]));
    }
    print(booklet.sheets);
    for (const Content& page : booklet.closing_pages(options.language)) {
      if (!page.parts.empty() && !print(filled_sheets_of(page, options.language, context.get(), flowing_sheets_of)))
        problems.push_back(too_long(*lessons.back()));
    }
  }
  const cairo_status_t status = cairo_status(cairo.get());
  cairo.reset();
  cairo_surface_finish(surface.get());
  if (!problems.empty()) return problems;
  if (status != CAIRO_STATUS_SUCCESS)
    return Problem{.file = "handout",
                   .message = i18n::diagnostic("error.export.rendering", cairo_status_to_string(status))};
  return bytes;
}

}  // namespace lockstep::picture
