// The sidebar: the chapters or the pages of an area, and what comes next.
#include <algorithm>
#include <cmath>
#include <map>
#include <span>
#include <utility>

#include "gui/model/commands/navigation.h"
#include "gui/shell/contents.h"
#include "gui/study/path/progress_mark.h"
#include "gui/widgets/controls.h"
#include "gui/widgets/flow.h"
#include "gui/widgets/glyph.h"
#include "gui/widgets/keycap.h"
#include "gui/widgets/page_keys.h"
#include "gui/widgets/pane.h"

namespace lockstep::gui {
namespace {

class CoursePanel {
 public:
  void draw(const Frame& frame, scene::Rect rect) {
    const View& view = frame.view;
    if (rect.w <= 0 || view.searching || view.help || view.more || view.taking || ImGui::IsMouseClicked(0))
      frame.change([](View& next) { next.contents.focused = false; });
    if (rect.w <= 0) return;
    const Ui& ui = frame.ui;
    std::vector<ContentsRow> rows = contents_rows(frame);
    follow_current(frame, rows, rect);
    std::erase_if(rows, [&](const ContentsRow& one) { return one.kind == Kind::kEntry && !is_expanded(one); });
    read_keys(frame, rows);

    const Pane pane(ui, {.id = "course", .rect = rect});
    ui.fill(rect, {Role::kBackground});
    draw_edge(ui, rect, Edge::kRight);
    rect.w -= 1;
    width_ = rect.w;
    std::span<const ContentsRow> list = rows;
    if (list.back().kind == Kind::kNext && rect.h >= ui.em(32)) {  // There is room to keep it in view.
      rect.h -= layout(ui, list.back()).height;
      draw_row(frame, list.back(), {rect.x, rect.bottom()});
      draw_edge(ui, rect, Edge::kBottom);
      list = list.first(list.size() - 1);
    }
    draw_list(frame, list, {rect.x, rect.y + 1, rect.w, rect.h - 2});
  }

 private:
  using Kind = ContentsRow::Kind;
  using Role = scene::Role;
  static constexpr float kMarginEm = 0.55F;
  static constexpr float kChapterMarkEm = 1.6F;
  static constexpr float kTitleIndentEm = 3.1F;
  static constexpr float kFoldEm = 1.3F;

  struct RowLayout {
    Style style;
    scene::Rect line;  ///< the first line of the title, relative to the row
    std::vector<std::string> lines;
    float height = 0;
    float caption = 0;  ///< the part of the height that the caption takes
  };

  bool is_expanded(const ContentsRow& item) const {
    const auto chosen = expanded_.find(item.section);
    if (chosen != expanded_.end()) return chosen->second;
    return item.section == current_section_ || item.section == course::kOwnGroup;
  }

  /// Expands and scrolls to whatever was just opened.
  void follow_current(const Frame& frame, const std::vector<ContentsRow>& rows, scene::Rect rect) {
    const float sample = frame.ui.width(frame.word("gui.go_on"), kSmallDim);
    const bool resized = std::exchange(sample_width_, sample) != sample || !(rect_ == rect);
    rect_ = rect;
    if (resized) layouts_.clear();
    const auto current = std::find_if(rows.begin(), rows.end(), [](const ContentsRow& one) { return one.current; });
    if (current == rows.end() || (current->id == current_ && !resized)) return;
    reveal_ = current->id;
    if (std::exchange(current_, current->id) == current->id) return;
    frame.change([](View& next) { next.contents.focused = false; });
    // A chapter's overview lists its lessons, so only an open lesson expands its chapter.
    if (current->kind != Kind::kEntry) return current_section_.clear();
    current_section_ = current->section;
    if (!is_expanded(*current)) expanded_.erase(current_section_);
  }

  void read_keys(const Frame& frame, const std::vector<ContentsRow>& rows) {
    if (!frame.view.contents.focused) return cursor_.clear();
    size_t at = course::index_of(rows, cursor_.empty() ? current_ : cursor_) % rows.size();
    const auto pressed = [&](const char* key) { return was_pressed(frame.presses, key); };
    if (pressed("down") && at + 1 < rows.size()) ++at;
    if (pressed("up") && at > 0) --at;
    if (pressed("home")) at = 0;
    if (pressed("end")) at = rows.size() - 1;
    if (pressed("right")) expanded_[rows[at].section] = true;
    if (pressed("left")) {
      while (rows[at].kind == Kind::kEntry || rows[at].kind == Kind::kHeading) --at;
      expanded_[rows[at].section] = false;
    }
    if (pressed("enter")) {
      if (!rows[at].commands.empty()) frame.ask(cmd::FocusContents{});
      activate(frame, rows[at]);
    }
    if (std::exchange(cursor_, rows[at].id) != rows[at].id) reveal_ = cursor_;
  }

  void activate(const Frame& frame, const ContentsRow& item) {
    if (item.commands.empty()) toggle(item);
    const bool is_open_page = item.kind == Kind::kPage && item.current;  // Its command would close it.
    if (!is_open_page) frame.commands.insert(frame.commands.end(), item.commands.begin(), item.commands.end());
    const bool covers_screen = frame.ui.on_phone() && !item.commands.empty();
    if (covers_screen) frame.change([](View& next) { next.course_open = false; });
  }

  void toggle(const ContentsRow& item) { expanded_.insert_or_assign(item.section, !is_expanded(item)); }

  void draw_list(const Frame& frame, std::span<const ContentsRow> rows, scene::Rect rect) {
    const Scroll scroll("course list", rect, 0);
    const std::string reveal = reveal_.empty() ? frame.view.contents.reveal : std::exchange(reveal_, {});
    frame.change([](View& next) { next.contents.reveal.clear(); });
    const ImVec2 start = ImGui::GetCursorScreenPos();
    float y = start.y + frame.ui.em(kMarginEm);
    for (const ContentsRow& item : rows) {
      const float height = layout(frame.ui, item).height;
      draw_row(frame, item, {start.x, y});
      if (item.id == reveal && (y < rect.y || y + height > rect.bottom())) {
        ImGui::SetScrollY(std::floor(y - start.y - (rect.h - height) / 2));  // ImGui versions round differently.
        frame.redraw_in(0);  // The scroll position applies in the next frame.
      }
      y += height;
    }
    ImGui::SetCursorScreenPos({start.x, y});
    gap(frame.ui, 0.3F);
  }

  const RowLayout& layout(const Ui& ui, const ContentsRow& item) {
    const auto [found, is_new] = layouts_.try_emplace(item.id + item.label + item.title);
    RowLayout& result = found->second;
    if (!is_new) return result;
    const bool is_entry = item.kind == Kind::kEntry || item.kind == Kind::kHeading;
    result.style = {.level = Level::kSmall};
    if (item.optional || item.kind == Kind::kHeading) result.style.ink.role = Role::kTextDim;
    const float line = ui.em(1.25F);
    float padding = ui.em(is_entry ? 0.25F : 0.5F);
    if (item.kind == Kind::kNext) padding = ui.em(0.8F);
    padding = std::max(padding, std::ceil((ui.touch_px - line) / 2));
    float left = ui.em(kTitleIndentEm);
    if (is_entry && !item.label.empty()) left += std::max(ui.em(2), ui.width(item.label, kSmallDim) + ui.em(0.2F));
    const float right = ui.em(item.kind == Kind::kSection ? kFoldEm : kMarginEm);
    result.line = {left, padding + (item.kind == Kind::kNext ? line : 0), width_ - left - right, line};
    // The current row is bold, and must not break differently.
    result.lines = wrap_lines(ui, item.title, {scene::Font::kBold, Level::kSmall}, result.line.w);
    result.caption = item.caption.empty() ? 0 : ui.em(is_entry ? 1.5F : 2);
    result.height = result.caption + result.line.y + line * static_cast<float>(result.lines.size()) + padding;
    return result;
  }

  void draw_row(const Frame& frame, const ContentsRow& item, scene::Point at) {
    const Ui& ui = frame.ui;
    const RowLayout& shape = layout(ui, item);
    const float indent = ui.em(item.kind == Kind::kPage ? 1.1F : kTitleIndentEm);
    if (shape.caption > 0)
      ui.text(item.caption, {at.x + indent, at.y + shape.caption - ui.em(1.25F), width_ - indent, ui.em(1.25F)}, kHeadingText);
    const scene::Rect rect = {at.x, at.y + shape.caption, width_, shape.height - shape.caption};
    if (visible_part(rect).h <= 0 && !ui.items.listening()) return;
    const float fold = item.kind == Kind::kSection ? std::max(ui.em(kFoldEm + kMarginEm), ui.touch_px) : 0;
    const scene::Rect fold_box = {rect.right() - fold, rect.y, fold, rect.h};
    const Touched folded = touch(ui, {.id = "fold/" + item.section, .rect = fold_box});
    const Touched touched = touch(ui, {.id = item.id,
                                       .rect = {rect.x, rect.y, rect.w - fold, rect.h},
                                       .text = item.label.empty() ? item.title : item.label + "  " + item.title,
                                       .enabled = item.kind == Kind::kSection || !item.commands.empty()});
    const bool is_hovered = touched.hovered || folded.hovered;
    const float margin = ui.em(kMarginEm);
    const scene::Rect pill = {rect.x + margin, rect.y + 1, rect.w - 2 * margin, rect.h - 2};
    ui.highlight(pill, item.current, is_hovered, ui.em(0.45F));
    if (item.id == cursor_) ui.outline(pill, Role::kAccent, ui.em(0.45F), 2.0F);
    draw_texts(frame, item, shape, rect);
    const scene::Rect symbol = {rect.x + ui.em(1), rect.y + shape.line.y, ui.em(kChapterMarkEm), shape.line.h};
    draw_symbol(ui, item, symbol);
    // Beside a page the arrows would be noise, since a click on a chapter lists its lessons there.
    const bool shows_fold = is_hovered || is_expanded(item) || frame.view.page == Page::kNone || ui.on_phone();
    if (fold > 0 && shows_fold) draw_fold(ui, is_expanded(item), {pill.right() - ui.em(0.6F), symbol.center().y});
    if (touched.hovered) tooltip(ui, item.tooltip);
    if (folded.clicked) toggle(item);
    if (touched.clicked) activate(frame, item);
  }

  static void draw_texts(const Frame& frame, const ContentsRow& item, const RowLayout& shape, scene::Rect rect) {
    const Ui& ui = frame.ui;
    const scene::Rect line = {rect.x + shape.line.x, rect.y + shape.line.y, shape.line.w, shape.line.h};
    scene::Rect label = {rect.x + ui.em(kTitleIndentEm), line.y, rect.w - ui.em(kTitleIndentEm + 1), line.h};
    Style style = shape.style;
    if (item.current || item.kind == Kind::kNext) style.font = scene::Font::kBold;
    if (item.kind == Kind::kEntry) ui.text(item.label, label, kSmallDim);
    if (item.kind == Kind::kNext) {
      label.y -= line.h;
      ui.text(frame.word("gui.go_on"), label, kSmallDim);
      draw_keycap(ui, item.key, label, scene::Align::kRight);
    }
    draw_text_lines(ui, shape.lines, line, style);
  }

  static void draw_fold(const Ui& ui, bool is_open, scene::Point center) {
    ImDrawList& list = *ImGui::GetWindowDrawList();
    const float r = 0.22F * ui.px;
    for (const ImVec2 p : {ImVec2(-r / 2, -r), ImVec2(r / 2, 0), ImVec2(-r / 2, r)})
      list.PathLineTo(is_open ? ImVec2(center.x + p.y, center.y + p.x) : ImVec2(center.x + p.x, center.y + p.y));
    list.PathStroke(ui.color(Role::kTextDim), 0, 0.09F * ui.px);
  }

  static void draw_symbol(const Ui& ui, const ContentsRow& item, scene::Rect box) {
    const scene::Rect small = {box.center().x - ui.em(0.5F), box.y, ui.em(1), box.h};
    if (item.glyph) {
      draw_glyph(ui, *item.glyph, box, item.current ? Role::kAccent : Role::kTextDim);
    } else if (item.kind == Kind::kSection) {
      draw_progress_mark(ui, box, item.mark, item.label);
    } else if (item.kind == Kind::kEntry) {
      draw_mark(ui, item, small);
    } else if (item.kind == Kind::kNext) {
      draw_icon(*ImGui::GetWindowDrawList(), Icon::kPlay, small, ui.color(Role::kAccent));
    }
  }

  static void draw_mark(const Ui& ui, const ContentsRow& item, scene::Rect box) {
    const ProgressMark mark = item.mark;
    draw_progress_mark(ui, box, mark);
    const auto publish = [&](const char* prefix) {
      const std::string id = item.id.substr(item.id.find('/') + 1);
      ui.items.add({.id = prefix + id.substr(0, id.find('@')), .rect = visible_part(box)});
    };
    if (mark.completion == course::Completion::kStarted) publish("begun/");
    if (!mark.is_finished()) return;
    publish(mark.completion == course::Completion::kPassed ? "passed/" : "viewed/");
    publish("done/");
  }

  std::map<std::string, bool> expanded_;  // sections that the user expanded or collapsed
  std::string current_;                   // item id of what is open
  std::string current_section_;
  std::string reveal_;  // the row to scroll to
  std::string cursor_;  // item id of the row with the keyboard focus
  std::map<std::string, RowLayout> layouts_;
  scene::Rect rect_;
  float width_ = 0;
  float sample_width_ = 0;  // changes with the language and the fonts
};

}  // namespace

std::unique_ptr<Panel> course_panel() { return make_panel<CoursePanel>("course", Place::kCourse); }

}  // namespace lockstep::gui
