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

/// False if the page has no room for them below its other parts.
bool add_row(Content& page, const std::vector<Part>& parts, trace::Language language, PangoContext* context) {
  page.later_rows.push_back(parts);
  if (sheet_of(page, language, context)) return true;
  page.later_rows.pop_back();
  return false;
}

/// Moves each answer slot to the page before, as long as that has room.
std::vector<Content> joined_pages(std::vector<Content> pages, trace::Language language, PangoContext* context) {
  std::vector<Content> joined;
  for (Content& page : pages) {
    if (page.is_answer_slot && !joined.empty() && add_row(joined.back(), page.parts, language, context)) continue;
    joined.push_back(std::move(page));
  }
  return joined;
}

/// The upper half already has the line for the name.
std::optional<Sheet> lower_half_of(Content page, trace::Language language, PangoContext* context) {
  page.name.clear();
  page.writes_name = false;
  return sheet_of(page, language, context);
}

/// Lays out lessons. Two questions of a lecture can share a sheet, and its summaries come last.
struct Booklet {
  std::vector<Sheet> sheets;
  std::vector<Part> summaries;  ///< recaps and text slides
  bool has_recap = false;
  std::optional<Sheet> upper;  ///< the last sheet, set so that its lower half is free
  std::string upper_id;        ///< of its lesson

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
  bool add(const std::shared_ptr<const course::Lesson>& lesson, const std::vector<Part>& slides, bool is_last,
           const HandoutOptions& options, PangoContext* context) {
    const trace::Language language = lesson->only_language.value_or(options.language);
    const bool is_lectured = options.lecture_votes.contains(lesson->file);
    std::vector<Content> pages = pages_of(lesson, options);
    if (is_lectured && pages.size() > 1 && !lesson->summary.en.empty()) {
      Content& last = pages.back();
      last.parts.front().heading = last.id + "  " + last.title;
      summaries.insert(summaries.end(), last.parts.begin(), last.parts.end());
      has_recap = true;
      pages.pop_back();
    }
    summaries.insert(summaries.end(), slides.begin(), slides.end());
    if (sheets.empty() && !open_lecture(pages.front(), options, language, context)) return false;
    pages = joined_pages(std::move(pages), language, context);
    // A recap answers its lesson's questions, so only text slides may share a page with one.
    if (is_last && !has_recap && !summaries.empty() && add_row(pages.back(), summaries, language, context))
      summaries.clear();
    for (Content& page : pages) {
      page.is_half = is_lectured;
      std::optional<Sheet> half = is_lectured ? sheet_of(page, language, context) : std::nullopt;
      // A picture or a premise can show an earlier answer of its own lesson, or of one that it builds on.
      const std::vector<std::string>& earlier = lesson->builds_on;
      const bool is_related = upper_id == lesson->id || std::count(earlier.begin(), earlier.end(), upper_id) > 0;
      std::optional<Sheet> lower = half && upper && !is_related ? lower_half_of(page, language, context) : std::nullopt;
      if (upper && lower) {
        append(upper->shapes, lower->shapes, {0, kLowerHalf});
        for (SetText& text : lower->texts) upper->texts.emplace_back(std::move(text)).rect.y += kLowerHalf;
        sheets.back() = *std::exchange(upper, std::nullopt);
        continue;
      }
      upper = std::move(half);
      upper_id = lesson->id;
      page.is_half = false;
      std::vector<Sheet> whole =
          is_lectured ? filled_sheets_of(page, language, context, sheets_of) : sheets_of(page, language, context);
      if (whole.empty()) return false;
      for (Sheet& sheet : whole) sheets.push_back(std::move(sheet));
    }
    return true;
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
      const bool is_last = index + 1 == lessons.size();
      if (!booklet.add(lessons[index], text_slides_of(options, index + 1), is_last, numbered[index], context.get()))
        problems.push_back(too_long(*lessons[index]));
    }
    print(booklet.sheets);
    const Content last = {
        .title = i18n::tr(options.language, "handout.summary"), .parts = booklet.summaries, .has_picture = false};
    if (!last.parts.empty() && !print(filled_sheets_of(last, options.language, context.get(), flowing_sheets_of)))
      problems.push_back(too_long(*lessons.back()));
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
