#include "export/handout_sheet.h"

#include <algorithm>
#include <cmath>
#include <iterator>
#include <string>
#include <utility>

#include "base/html.h"
#include "export/pango_measure.h"
#include "i18n/messages.h"
#include "storyboard/stills.h"

namespace lockstep::picture {
namespace {

using scene::Point;
using scene::Rect;
using scene::Role;

constexpr auto kMin = static_cast<float>(kHandoutTextMin);
constexpr float kWide = kSheet.w - 2 * kSheetMargin;
constexpr float kGutter = 20;
constexpr float kColumn = (kWide - kGutter) / 2;
constexpr float kCode = kMin;  // whose letters are wider
constexpr float kSmall = 8.6f;
constexpr float kTextMost = 10.2f;
constexpr float kFillingText = 12.2f;  // see Content::fills_sheet
constexpr float kReadable = 9;  // rather than smaller letters, lines that are nearer to each other
/// Between the lines that one writes on.
constexpr float kWritingLine = 21;
constexpr int kWritingLinesMost = 4;

std::string bold(const std::string& markup) { return "<b>" + markup + "</b>"; }
std::string plain(const std::string& text) { return base::Html(text).markup(); }

class Setter {
 public:
  Setter(const Content& content, trace::Language language, PangoContext* context)
      : content_(content),
        language_(language),
        context_(context),
        stage_(content.has_picture ? stage() : scene::Scene()) {}

  /// False: at this size the texts do not fit. `leading`: of the lines, as a part of the fonts' own.
  bool set(float size, float leading) {
    float y = set_row(content_.story, begin_sheet(size, leading));
    if (content_.has_picture) y = set_stage(y) + 0.9f * size;
    return set_columns(content_.parts, y);
  }

  /// Fills both columns with the parts from `next` on. Returns the first one that is left.
  size_t set_flowing(size_t next) {
    const float top = begin_sheet(kReadable, 0.97f);
    for (const float x : {kSheetMargin, kSheetMargin + kColumn + kGutter}) {
      for (float y = top; next < content_.parts.size(); ++next) {
        const Part& part = content_.parts[next];
        if (y > top) y += gap_before(part);
        if (y + height_of(part) > kSheet.h - kSheetMargin) break;
        y = set_part(part, {x, y});
      }
    }
    return next;
  }

  Sheet take() { return std::move(sheet_); }

 private:
  struct Style {
    float size = 10;
    Role role = Role::kText;
    bool code = false;
    scene::Align align = scene::Align::kLeft;
  };

  /// Returns where the head ends.
  float begin_sheet(float size, float leading) {
    sheet_ = {};
    sheet_.shapes.size = kSheet;
    size_ = size;
    leading_ = leading;
    return set_head(kSheetMargin);
  }

  // ---- Texts and marks ---------------------------------------------------------------------------

  Layout layout_of(const std::string& markup, float wide, const Style& style) const {
    const scene::FontSize size = {style.code ? scene::Font::kMono : scene::Font::kSans, style.size};
    Layout layout = wrapped_layout(context_, markup, size, wide, language_);
    pango_layout_set_line_spacing(layout.get(), leading_);
    if (style.align == scene::Align::kRight) pango_layout_set_alignment(layout.get(), PANGO_ALIGN_RIGHT);
    if (style.code) pango_layout_set_indent(layout.get(), static_cast<int>(-1.8f * style.size * PANGO_SCALE));
    return layout;
  }

  /// Returns where it ends.
  float put(const std::string& markup, Point at, float wide, const Style& style) {
    SetText text{.layout = layout_of(markup, wide, style), .size = style.size, .ink = {.role = style.role}};
    text.rect = {at.x, at.y, wide, layout_height(text.layout)};
    const float bottom = text.rect.bottom();
    sheet_.texts.push_back(std::move(text));
    return bottom;
  }

  void line(Point from, Point to, Role role, float width) {
    sheet_.shapes.shapes.emplace_back(scene::Line{from, to, {{.role = role}, width}});
  }

  /// A box as high as a capital letter, ticked or not, beside a line of text that begins at `at`.
  void box(Point at, bool ticked) {
    const float side = 0.74f * size_;
    const Rect rect = {at.x + 0.5f, at.y + 0.34f * size_, side, side};
    const Role role = ticked ? Role::kOk : Role::kTextDim;
    sheet_.shapes.shapes.emplace_back(scene::Box{.rect = rect, .radius = 1, .stroke = {{.role = role}, 0.7f}});
    if (!ticked) return;
    const std::vector<Point> tick = {{rect.x + 0.18f * side, rect.y + 0.52f * side},
                                     {rect.x + 0.42f * side, rect.y + 0.78f * side},
                                     {rect.x + 0.95f * side, rect.y - 0.05f * side}};
    sheet_.shapes.shapes.emplace_back(scene::Path{.points = tick, .stroke = {{.role = role}, 1.5f}});
  }

  float indent_of(const Paragraph& paragraph) const {
    if (paragraph.mark == Mark::kNone) return 0;
    if (paragraph.mark == Mark::kBox || paragraph.mark == Mark::kTicked) return 3 * size_;
    return (paragraph.mark == Mark::kNumber || paragraph.mark == Mark::kListNumber ? 1.7f : 1.35f) * size_;
  }

  void draw_mark(const Paragraph& paragraph, Point at) {
    switch (paragraph.mark) {
      case Mark::kNone: return;
      case Mark::kBox:
      case Mark::kTicked:
        put(bold("(" + std::to_string(paragraph.number) + ")"), {at.x + 1.1f * size_, at.y}, 1.8f * size_, {size_});
        return box(at, paragraph.mark == Mark::kTicked);
      case Mark::kBullet:
      case Mark::kHolds: {
        const scene::Circle dot = {
            {at.x + 0.45f * size_, at.y + 0.72f * size_}, 0.16f * size_, {.role = Role::kTextDim}};
        sheet_.shapes.shapes.emplace_back(dot);
        return;
      }
      case Mark::kListNumber:
        put(std::to_string(paragraph.number) + ".", at, indent_of(paragraph), {size_});
        return;
      case Mark::kNumber:
        put(std::to_string(paragraph.number), at, 1.35f * size_, {kCode, Role::kTextDim, true, scene::Align::kRight});
        return;
    }
  }

  float set_paragraph(const Paragraph& paragraph, Point at, float wide) {
    at.y += paragraph.above * size_;
    draw_mark(paragraph, at);
    const float indent = indent_of(paragraph);
    const Style style = {paragraph.code ? kCode : size_, Role::kText, paragraph.code};
    const float bottom = put(paragraph.markup, {at.x + indent, at.y}, wide - indent, style);
    return paragraph.answered ? set_writing_lines(at, bottom, wide) : bottom;
  }

  // ---- The head and the picture ------------------------------------------------------------------

  float set_head(float y) {
    constexpr float kTitle = 17;
    constexpr float kLectureTitle = 22;
    if (!content_.lecture.empty()) y = put(bold(plain(content_.lecture)), {kSheetMargin, y}, kWide, {kLectureTitle}) + 6;
    y = set_row(content_.opening, y);
    const float right = 0.32f * kWide;
    const std::string id = "<span color=\"#003F8A\">" + bold(plain(content_.id)) + "</span>  ";
    const std::string title = (content_.id.empty() ? "" : id) + bold(plain(content_.title));
    const float below = put(title, {kSheetMargin, y}, kWide - right, {kTitle});
    const Point name = {kSheetMargin + kWide - right, y + 0.5f * kTitle};
    put(plain(content_.name), name, right,
        {.size = 9,
         .role = Role::kTextDim,
         .align = content_.writes_name ? scene::Align::kLeft : scene::Align::kRight});
    if (content_.writes_name) line({name.x + 32, name.y + 12}, {kSheetMargin + kWide, name.y + 12}, Role::kLine, 0.6f);
    y = put(plain(content_.note), {kSheetMargin, below + 1}, kWide, {9, Role::kTextDim}) + 4;
    line({kSheetMargin, y}, {kSheetMargin + kWide, y}, Role::kText, 0.8f);
    y += 3;
    for (const Paragraph& aim : content_.aims) y = set_paragraph(aim, {kSheetMargin, y}, kWide);
    return y + 0.8f * size_;
  }

  /// As low as it can be with letters that one can read.
  scene::Scene stage() const {
    constexpr float kSmallest = 0.86f;  // of the stage's texts, beside its usual ones
    const PangoMeasure measure;
    constexpr float kFillingPx = 11.5f;  // With more, the cards of four clients lose their words.
    const float px = content_.fills_sheet ? kFillingPx : std::ceil(2 * kMin / kSmallest) / 2;
    const views::Look look = {&measure, {kWide, views::height_em(false) * px}, px, language_, false, kMin};
    return views::flatten(storyboard::still_of(content_.run, content_.moment, content_.shown).draw(look));
  }

  float set_stage(float y) {
    y = put(plain(content_.caption), {kSheetMargin, y}, kWide, {kSmall, Role::kTextDim}) + 2;
    append(sheet_.shapes, stage_, {kSheetMargin, y});
    const Rect frame = {kSheetMargin, y, stage_.size.w, stage_.size.h};
    sheet_.shapes.shapes.emplace_back(scene::Box{.rect = frame, .stroke = {{.role = Role::kLine}, 0.6f}});
    return frame.bottom();
  }

  // ---- The columns -------------------------------------------------------------------------------

  float set_part(const Part& part, Point at) {
    if (!part.heading.empty())
      at.y = put(bold(plain(part.heading)), at, kColumn, {size_, Role::kAccent}) + 0.1f * size_;
    for (const Paragraph& paragraph : part.paragraphs) at.y = set_paragraph(paragraph, at, kColumn);
    return at.y;
  }

  float height_of(const Part& part) {
    const size_t texts = sheet_.texts.size();
    const size_t shapes = sheet_.shapes.shapes.size();
    writing_lines_ = 1;
    const float height = set_part(part, {0, 0});
    sheet_.texts.resize(texts);
    sheet_.shapes.shapes.resize(shapes);
    return height;
  }

  /// Between a part and the one before it in its column; a part without a heading goes on with it.
  float gap_before(const Part& part) const { return (part.heading.empty() ? 0.2f : 0.9f) * size_; }

  /// Parts in their order, down the left column and then the right.
  struct Columns {
    size_t split = 0;
    float left = 0;
    float right = 0;

    float height() const { return std::max(left, right); }
  };

  /// As low as they can be.
  Columns balanced(const std::vector<Part>& parts) {
    const size_t end = parts.size();
    std::vector<float> heights;
    for (const Part& part : parts) heights.push_back(height_of(part));
    const auto column = [&](size_t from, size_t to) {
      float height = 0;
      for (size_t i = from; i < to; ++i) height += heights[i] + (i > from ? gap_before(parts[i]) : 0);
      return height;
    };
    Columns best{end, column(0, end), 0};
    for (size_t split = 1; split <= end; ++split) {
      const Columns columns = {split, column(0, split), column(split, end)};
      if (columns.height() < best.height()) best = columns;
    }
    return best;
  }

  /// In both columns, as low as they can be. Returns where the next row begins.
  float set_row(const std::vector<Part>& parts, float top) {
    if (parts.empty()) return top;
    const Columns columns = balanced(parts);
    set_both(parts, columns, top, columns.height());
    return top + columns.height() + 0.8f * size_;
  }

  /// What is left of the page is room to write.
  bool set_columns(const std::vector<Part>& parts, float top) {
    const Columns columns = balanced(parts);
    const float room = kSheet.h - kSheetMargin - top - (content_.is_half ? kLowerHalf : 0);
    if (columns.height() > room) return false;
    const float bottom = set_both(parts, columns, top, room);
    if (content_.fills_sheet) set_note_lines(bottom + kWritingLine);
    return true;
  }

  /// From `y` to the end of the sheet, if that is worth it.
  void set_note_lines(float y) {
    constexpr float kBottom = kSheet.h - kSheetMargin;
    if (y + 3 * kWritingLine > kBottom) return;
    y = put(bold(i18n::tr(language_, "handout.notes")), {kSheetMargin, y}, kWide, {size_, Role::kAccent});
    for (y += kWritingLine; y <= kBottom; y += kWritingLine)
      line({kSheetMargin, y}, {kSheetMargin + kWide, y}, Role::kLine, 0.5f);
  }

  /// Returns where the longer column ends, with its lines to write on.
  float set_both(const std::vector<Part>& parts, const Columns& columns, float top, float room) {
    const float left = set_column(parts, 0, columns.split, {kSheetMargin, top}, room - columns.left);
    const Point right_top = {kSheetMargin + kColumn + kGutter, top};
    return std::max(left, set_column(parts, columns.split, parts.size(), right_top, room - columns.right));
  }

  float set_column(const std::vector<Part>& parts, size_t from, size_t to, Point at, float spare) {
    int questions = 0;
    for (size_t i = from; i < to; ++i) {
      for (const Paragraph& paragraph : parts[i].paragraphs) questions += paragraph.answered ? 1 : 0;
    }
    const int more = questions == 0 ? 0 : static_cast<int>(spare / kWritingLine) / questions;
    writing_lines_ = std::clamp(1 + more, 1, kWritingLinesMost);
    for (size_t i = from; i < to; ++i) {
      if (i > from) at.y += gap_before(parts[i]);
      at.y = set_part(parts[i], at);
    }
    return at.y;
  }

  /// The first begins behind the text, whose line it shares.
  float set_writing_lines(Point at, float bottom, float wide) {
    const float indent = 4.6f * size_;
    for (int i = 0; i < writing_lines_; ++i) {
      const float y = bottom + kWritingLine * static_cast<float>(i);
      line({at.x + (i == 0 ? indent : 0), y}, {at.x + wide, y}, Role::kLine, 0.5f);
    }
    return bottom + kWritingLine * static_cast<float>(writing_lines_ - 1) + 0.3f * size_;
  }

  const Content& content_;
  trace::Language language_;
  PangoContext* context_;
  scene::Scene stage_;
  Sheet sheet_;
  float size_ = 10;
  float leading_ = 1;
  int writing_lines_ = 1;
};

/// The sheet with the picture has the first `kept` parts, and the others follow it. Empty if something does not fit.
std::vector<Sheet> split_sheets(Content middle, std::ptrdiff_t kept, bool moves_story, trace::Language language,
                                PangoContext* context) {
  Content before = {.id = middle.id,
                    .title = middle.title,
                    .note = middle.note,
                    .name = middle.name,
                    .writes_name = middle.writes_name,
                    .has_picture = false};
  Content after = before;
  after.parts.assign(middle.parts.begin() + kept, middle.parts.end());
  middle.parts.erase(middle.parts.begin() + kept, middle.parts.end());
  if (moves_story) {
    std::swap(before.lecture, middle.lecture);
    std::swap(before.aims, middle.aims);
    std::swap(before.parts, middle.story);
  }
  std::optional<Sheet> sheet = sheet_of(middle, language, context);
  if (!sheet) return {};
  std::vector<Sheet> sheets;
  const auto add = [&](const Content& texts) {
    std::vector<Sheet> more = flowing_sheets_of(texts, language, context);
    std::move(more.begin(), more.end(), std::back_inserter(sheets));
    return !more.empty();
  };
  if (moves_story && !add(before)) return {};
  sheets.push_back(std::move(*sheet));
  if (!after.parts.empty() && !add(after)) return {};
  return sheets;
}

}  // namespace

std::optional<Sheet> sheet_of(const Content& content, trace::Language language, PangoContext* context) {
  Setter setter(content, language, context);
  for (const auto& [leading, least] : {std::pair(0.97f, kReadable), std::pair(0.88f, kMin)}) {
    if (!setter.set(least, leading)) continue;
    for (float size = content.fills_sheet ? kFillingText : kTextMost; size >= least - 0.01f; size -= 0.2f) {
      if (setter.set(std::max(size, kMin), leading)) return setter.take();
    }
  }
  return {};
}

std::vector<Sheet> sheets_of(const Content& content, trace::Language language, PangoContext* context) {
  const std::ptrdiff_t all = std::ssize(content.parts);
  const auto is_listing = [](const Part& part) { return !part.paragraphs.empty() && part.paragraphs.front().code; };
  const auto listing = std::find_if(content.parts.begin(), content.parts.end(), is_listing);
  const std::ptrdiff_t question = listing - content.parts.begin();
  for (const auto& [kept, moves_story] :
       {std::pair(all, false), {all, true}, {question, true}}) {
    std::vector<Sheet> sheets = split_sheets(content, kept, moves_story, language, context);
    if (!sheets.empty()) return sheets;
  }
  return {};
}

std::vector<Sheet> flowing_sheets_of(const Content& content, trace::Language language, PangoContext* context) {
  Setter setter(content, language, context);
  std::vector<Sheet> sheets;
  for (size_t next = 0; sheets.empty() || next < content.parts.size();) {
    const size_t first = std::exchange(next, setter.set_flowing(next));
    if (next == first && next < content.parts.size()) return {};
    sheets.push_back(setter.take());
  }
  return sheets;
}

}  // namespace lockstep::picture
