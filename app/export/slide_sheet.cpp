#include "export/slide_sheet.h"

#include <fmt/format.h>

#include <cmath>
#include <utility>
#include <vector>

#include "base/html.h"
#include "course/catalog/lesson_numbers.h"
#include "storyboard/screen.h"

namespace lockstep::picture {
namespace {

constexpr float kSlideFooter = 36;
constexpr float kSlidePanel = 420;
constexpr float kSlideMargin = 24;
constexpr scene::Rect kSlideBody = {0, 0, kSlideSize.w, kSlideSize.h - kSlideFooter};
constexpr int kSlideTextMin = 12;
constexpr float kSlideHeadingScale = 1.2F;

/// A paragraph of a slide.
struct SlideText {
  std::string markup;  ///< Pango's
  scene::Role role = scene::Role::kText;
  float scale = 1;                      ///< of the column's text size
  std::string marker = {};              ///< of a list's item or an option
  std::optional<scene::Role> box = {};  ///< the outline of an option
};

/// Paragraphs one below the other.
class SlideColumn {
 public:
  SlideColumn(PangoContext* context, i18n::Language language) : context_(context), language_(language) {}

  void add(SlideText text) { texts_.push_back(std::move(text)); }

  void add_heading(const std::string& text, scene::Role role = scene::Role::kText, float scale = kSlideHeadingScale) {
    if (!text.empty()) add({base::element("b", text).markup(), role, scale});
  }

  void add_prose(const std::string& markdown, scene::Role role = scene::Role::kText) {
    for (const course::Paragraph& paragraph : course::paragraphs_of(course::built_in_numbers().replace_ids(markdown)))
      add({.markup = markup_of(paragraph), .role = role, .marker = paragraph.marker});
  }

  void add_options(const std::vector<storyboard::Option>& options) {
    for (size_t index = 0; index < options.size(); ++index) {
      const storyboard::Option& option = options[index];
      SlideText text = {
          .markup = base::Html(option.text).markup(), .marker = std::to_string(index + 1), .box = scene::Role::kLine};
      if (option.state == storyboard::OptionState::kChosen) text.box = scene::Role::kAccent;
      if (option.state == storyboard::OptionState::kRight) {
        text.box = scene::Role::kOk;
        text.markup += " ✓";
      }
      add(std::move(text));
    }
  }

  /// In the largest size up to `size_max` that fits. `spare_above` is the share of the free height above the text.
  bool set(Sheet& sheet, scene::Rect room, int size_max, float spare_above = 0) const {
    for (int size = size_max; size >= kSlideTextMin; --size) {
      Sheet trial;
      const float spare = room.bottom() - set_at(trial, room, static_cast<float>(size));
      if (spare < 0) continue;
      room.y += spare_above * spare;
      set_at(sheet, room, static_cast<float>(size));
      return true;
    }
    return false;
  }

 private:
  /// Returns where the last paragraph ends.
  float set_at(Sheet& sheet, scene::Rect room, float size) const {
    constexpr float kGapEm = 0.45F;
    constexpr float kMarkerEm = 1.3F;
    constexpr float kPaddingEm = 0.35F;
    constexpr float kOutline = 2;
    float bottom = room.y;
    for (const SlideText& text : texts_) {
      const float top = &text == texts_.data() ? bottom : bottom + kGapEm * size;
      const float padding = text.box ? kPaddingEm * size : 0;
      const float indent = text.marker.empty() ? 0 : kMarkerEm * size;
      const scene::Rect line = {room.x + padding, top + padding, room.w - 2 * padding, 0};
      if (indent > 0) put(sheet, {text.marker, scene::Role::kTextDim}, line, size);
      bottom = put(sheet, text, {line.x + indent, line.y, line.w - indent, 0}, size) + padding;
      if (!text.box) continue;
      sheet.shapes.shapes.emplace_back(scene::Box{
          .rect = {room.x, top, room.w, bottom - top}, .radius = padding, .stroke = {{.role = *text.box}, kOutline}});
    }
    return bottom;
  }

  float put(Sheet& sheet, const SlideText& text, scene::Rect rect, float size) const {
    Layout layout = wrapped_layout(context_, text.markup, {scene::Font::kSans, text.scale * size}, rect.w, language_);
    rect.h = layout_height(layout);
    sheet.texts.push_back({std::move(layout), rect, text.scale * size, {.role = text.role}});
    return rect.bottom();
  }

  PangoContext* context_;
  i18n::Language language_;
  std::vector<SlideText> texts_;
};

void add_slide_panel(const storyboard::Stop& stop, SlideColumn& panel) {
  panel.add_prose(stop.run_title, scene::Role::kTextDim);
  panel.add_heading(stop.headline);
  panel.add_prose(stop.situation);
  panel.add_prose(stop.text);
  if (stop.question) panel.add_heading(stop.question->ask, scene::Role::kText, 1);
  panel.add_options(stop.question ? stop.question->options : stop.actions);
  if (stop.consequence) {
    panel.add_heading(stop.consequence->headline, stop.consequence->role(), 1);
    panel.add_prose(stop.consequence->text);
    panel.add_prose(stop.consequence->note, scene::Role::kTextDim);
  }
  panel.add_prose(stop.remark);
  panel.add_prose(stop.summary);
}

/// A marked line is bold, and one that the fix removes is struck out.
std::string slide_listing_markup(const storyboard::Listing& listing) {
  base::Html lines;
  for (const course::ListingLine& line : listing.lines) {
    base::Html text = fmt::format("{:>3}  {}", line.number == 0 ? "+" : std::to_string(line.number), line.text);
    if (line.change == course::ListingLine::Change::kRemoved) text = base::element("s", text);
    if (!lines.empty()) lines += "\n";
    lines += listing.marks.contains(line.number) ? base::element("b", text) : text;
  }
  return base::element("tt", lines).markup();
}

}  // namespace

std::optional<Sheet> SlideSetter::stop_sheet(const storyboard::Stop& stop, const std::string& footer) const {
  constexpr int kTextMax = 24;
  Sheet sheet = empty_sheet(footer);
  const scene::Rect left = {0, 0, kSlideBody.w - kSlidePanel, kSlideBody.h};
  const scene::Rect right = {left.right(), 0, kSlidePanel, kSlideBody.h};
  sheet.shapes.shapes.emplace_back(scene::Box{right, 0, {.role = scene::Role::kPanel}, {}});
  if (stop.listing) {
    SlideColumn code(context_, language_);
    code.add({slide_listing_markup(*stop.listing)});
    if (!code.set(sheet, left.inset(kSlideMargin), kTextMax)) return std::nullopt;
  } else if (stop.figures.size() == 1) {
    add_picture(sheet, stop.figures.front(), left, /*is_captioned=*/true);
  } else if (!add_comparison(sheet, stop, left)) {
    return std::nullopt;
  }
  SlideColumn panel(context_, language_);
  add_slide_panel(stop, panel);
  if (!panel.set(sheet, right.inset(kSlideMargin), kTextMax)) return std::nullopt;
  return sheet;
}

std::optional<Sheet> SlideSetter::text_sheet(const lecture::Part& part, const lecture::HomeworkSlide& homework,
                                             const std::string& footer, bool has_code) const {
  constexpr int kTextMax = 30;
  constexpr float kTitleScale = 1.5F;
  constexpr float kMargin = 64;
  constexpr float kSpareAbove = 0.4F;
  SlideColumn column(context_, language_);
  column.add_heading(part.title.in(language_), scene::Role::kAccent, kTitleScale);
  if (part.shows_homework) {
    for (const i18n::Text& item : homework.items)
      column.add({.markup = base::Html(item.in(language_)).markup(), .marker = "•"});
  }
  column.add_prose(part.text.value_or(i18n::Text()).in(language_));
  if (part.shows_homework) {
    column.add({base::Html(homework.instruction.in(language_)).markup(), scene::Role::kTextDim});
    column.add_heading(homework.target.in(language_), scene::Role::kText, 1);
  }
  Sheet sheet = empty_sheet(footer);
  scene::Rect room = kSlideBody.inset(kMargin);
  if (has_code) room.w = kSlideCode.x - kSlideMargin - room.x;
  if (!column.set(sheet, room, kTextMax, kSpareAbove)) return std::nullopt;
  return sheet;
}

Sheet SlideSetter::empty_sheet(const std::string& footer) const {
  constexpr float kFooterText = 16;
  Sheet sheet;
  sheet.shapes.size = kSlideSize;
  const scene::Rect bar = {0, kSlideBody.h, kSlideSize.w, kSlideFooter};
  sheet.shapes.shapes.emplace_back(scene::Box{kSlideBody, 0, {.role = scene::Role::kBackground}, {}});
  sheet.shapes.shapes.emplace_back(scene::Box{bar, 0, {.role = scene::Role::kPanel}, {}});
  sheet.shapes.shapes.emplace_back(scene::Text{.rect = {kSlideMargin, bar.y, bar.w - 2 * kSlideMargin, bar.h},
                                               .text = footer,
                                               .whole = {},
                                               .size = {scene::Font::kSans, kFooterText},
                                               .ink = {.role = scene::Role::kTextDim}});
  return sheet;
}

void SlideSetter::add_picture(Sheet& sheet, const storyboard::Figure& figure, scene::Rect room,
                              bool is_captioned) const {
  constexpr float kTextMin = 14;
  constexpr float kWidthEm = 39;
  const views::Look look = {&measure_, {room.w, room.h}, std::round(room.w / kWidthEm),
                            language_, is_captioned,     kTextMin};
  scene::append(sheet.shapes, views::flatten(figure.still().draw(look)), {room.x, room.y});
}

/// The runs are one above the other, each at the right of its title and conclusion.
bool SlideSetter::add_comparison(Sheet& sheet, const storyboard::Stop& stop, scene::Rect room) const {
  constexpr int kTextMax = 20;
  const float heading = storyboard::kComparedHeadingShare * room.w;
  room.h /= static_cast<float>(stop.figures.size());
  for (const storyboard::Figure& side : stop.figures) {
    SlideColumn column(context_, language_);
    column.add_heading(side.title, scene::Role::kText, 1);
    column.add_prose(side.conclusion);
    const scene::Rect text = {kSlideMargin, room.y + kSlideMargin, heading - kSlideMargin, room.h - kSlideMargin};
    if (!column.set(sheet, text, kTextMax)) return false;
    add_picture(sheet, side, {heading, room.y, room.w - heading, room.h}, /*is_captioned=*/false);
    room.y += room.h;
  }
  return true;
}

}  // namespace lockstep::picture
