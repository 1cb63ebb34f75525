// Handouts: every lesson of the course on its page, with nothing cut off, on top of each other, or too small to read.
#include "export/handout.h"

#include <zlib.h>

#include <algorithm>

#include "course/lesson/reading.h"
#include "export/handout_sheet.h"
#include "scenario/reading.h"
#include "support/catch.h"

using namespace lockstep;
using picture::SetText;
using scene::Rect;

namespace {

using Lesson = std::shared_ptr<const course::Lesson>;

/// Cairo 1.18 puts the page tree in a compressed object stream.
std::string with_streams_inflated(const std::string& pdf) {
  const std::string start = "\nstream\n";
  std::string text = pdf;
  std::vector<Bytef> buffer(1 << 20);
  for (size_t at = pdf.find(start); at != std::string::npos; at = pdf.find(start, at)) {
    at += start.size();
    uLongf size = buffer.size();
    if (uncompress(buffer.data(), &size, reinterpret_cast<const Bytef*>(&pdf[at]), pdf.size() - at) == Z_OK)
      text.append(reinterpret_cast<const char*>(buffer.data()), size);
  }
  return text;
}

std::vector<Lesson> the_course() {
  std::vector<Lesson> lessons;
  const auto files = course::lesson_files(scenario::data_folder() + "/lessons");
  for (const std::string& file : files.value())
    lessons.push_back(std::make_shared<const course::Lesson>(course::load_lesson(file).value()));
  return lessons;
}

picture::Context context() {
  picture::Context context(pango_font_map_create_context(pango_cairo_font_map_get_default()));
  picture::set_up(context.get());
  return context;
}

/// What the letters really take.
Rect ink_of(const SetText& text) {
  PangoRectangle ink;
  pango_layout_get_pixel_extents(text.layout.get(), &ink, nullptr);
  return {text.rect.x + static_cast<float>(ink.x), text.rect.y + static_cast<float>(ink.y),
          static_cast<float>(ink.width), static_cast<float>(ink.height)};
}

bool overlap(const Rect& a, const Rect& b) {
  constexpr float kTouch = 1.5f;  // Letters may hang into the line below.
  return a.x + kTouch < b.right() && b.x + kTouch < a.right() && a.y + kTouch < b.bottom() && b.y + kTouch < a.bottom();
}

void check_sheet(const picture::Sheet& sheet) {
  const Rect page = {picture::kSheetMargin - 1, picture::kSheetMargin - 1,
                     picture::kSheet.w - 2 * picture::kSheetMargin + 2,
                     picture::kSheet.h - 2 * picture::kSheetMargin + 2};
  std::vector<Rect> inks;
  for (const SetText& text : sheet.texts) {
    INFO(pango_layout_get_text(text.layout.get()));
    const Rect ink = ink_of(text);
    CHECK(text.size >= 8.0f - 0.001f);
    CHECK(pango_layout_get_unknown_glyphs_count(text.layout.get()) == 0);
    CHECK(ink.x >= page.x);
    CHECK(ink.y >= page.y);
    CHECK(ink.right() <= page.right());
    CHECK(ink.bottom() <= page.bottom());
    CHECK(ink.right() <= text.rect.right() + 1.5f);
    CHECK(std::none_of(inks.begin(), inks.end(), [&](const Rect& other) { return overlap(ink, other); }));
    inks.push_back(ink);
  }
  for (const scene::Shape& shape : sheet.shapes.shapes) {
    const Rect bounds = scene::bounds_of(shape);
    CHECK(bounds.x >= page.x - 1);
    CHECK(bounds.right() <= page.right() + 1);
    CHECK(bounds.bottom() <= page.bottom() + 1);
    const auto* text = std::get_if<scene::Text>(&shape);
    if (text == nullptr) continue;
    INFO(text->text);
    CHECK(text->size.px >= 8.0f - 0.001f);
    CHECK(std::none_of(inks.begin(), inks.end(), [&](const Rect& other) { return overlap(text->rect, other); }));
  }
}

}  // namespace

TEST_CASE("every lesson fits on its page, in both languages, with answers and without") {
  const picture::Context pango = context();
  for (const Lesson& lesson : the_course()) {
    for (const trace::Language language : {trace::Language::kZh, trace::Language::kEn}) {
      for (const bool answers : {false, true}) {
        CAPTURE(lesson->id, answers, language == trace::Language::kZh);
        const picture::Content content = picture::content_of(lesson, {.language = language, .answers = answers});
        const auto sheet = picture::sheet_of(content, language, pango.get());
        REQUIRE(sheet.has_value());
        check_sheet(*sheet);
      }
    }
  }
}

TEST_CASE("a learner's handout gives no answer away, and a teacher's has each with its reason") {
  for (const Lesson& lesson : the_course()) {
    CAPTURE(lesson->id);
    const auto asked =
        static_cast<int64_t>(std::count_if(lesson->beats.begin(), lesson->beats.end(), [](const course::Beat& beat) {
          return beat.predict && beat.only_in.empty();
        }));
    for (const bool answers : {false, true}) {
      const picture::Content content = picture::content_of(lesson, {.answers = answers});
      int64_t ticked = 0;
      int64_t to_answer = 0;
      for (const picture::Part& part : content.parts) {
        for (const picture::Paragraph& paragraph : part.paragraphs) {
          ticked += paragraph.mark == picture::Mark::kTicked ? 1 : 0;
          to_answer += paragraph.answered ? 1 : 0;
        }
      }
      CHECK(ticked == (answers ? asked : 0));
      CHECK(to_answer == (answers ? 0 : asked));
    }
  }
}

TEST_CASE("a handout is a PDF with as many pages as lessons, and a lesson that is too long is named") {
  const Lesson lesson = the_course().front();
  const auto pdf = picture::handout_of({lesson, lesson, lesson}, {});
  REQUIRE(pdf.ok());
  CHECK(pdf.value().rfind("%PDF-", 0) == 0);
  CHECK(with_streams_inflated(pdf.value()).find("/Count 3") != std::string::npos);
  CHECK(pdf.value() == picture::handout_of({lesson, lesson, lesson}, {}).value());
  course::Lesson endless = *lesson;
  endless.file = "endless.json";
  for (int i = 0; i < 7; ++i) endless.summary.zh += endless.summary.zh;
  const auto refused = picture::handout_of({std::make_shared<const course::Lesson>(endless)}, {});
  REQUIRE_FALSE(refused.ok());
  CHECK(describe(refused.problems().front()).find("endless.json: the handout does not fit on one page") == 0);
}
