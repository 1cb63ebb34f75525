// The sidebar: what comes next, the table of contents, and the reference pages.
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
#include "gui/widgets/keycap.h"
#include "gui/widgets/page_keys.h"
#include "gui/widgets/pane.h"

namespace lockstep::gui {
namespace {

class CoursePanel {
 public:
  void draw(const Frame& frame, scene::Rect rect) {
    const View& view = frame.view;
    if (rect.w <= 0 || view.searching || view.help || view.taking || ImGui::IsMouseClicked(0))
      frame.change([](View& next) { next.contents.focused = false; });
    if (rect.w <= 0) return;
    const Ui& ui = frame.ui;
    std::vector<ContentsRow> rows = contents_rows(frame);
    follow_current(frame, rows, rect);
    std::erase_if(rows, [&](const ContentsRow& one) { return one.kind == Kind::kEntry && !is_expanded(one); });
    read_keys(frame, rows);

    const Pane pane(ui, {.id = "course", .rect = rect});
    draw_edge(ui, rect, Edge::kRight);
    rect.w -= 1;
    width_ = rect.w;
    std::span<const ContentsRow> list = rows;
    if (rect.h >= ui.em(32)) {  // There is room to keep the first row and the pages in view.
      draw_row(frame, list.front(), {rect.x, rect.y});
      const float top = rect.y + layout(ui, list.front()).height;
      float bottom = rect.bottom() - ui.em(0.3F);
      list = list.subspan(1);
      // The chapters come first: if they need the room, the pages scroll with them.
      const bool pins_pages = height_without_lessons(ui, list) <= bottom - top;
      for (; pins_pages && !list.empty() && list.back().kind == Kind::kPage; list = list.first(list.size() - 1)) {
        bottom -= layout(ui, list.back()).height;
        draw_row(frame, list.back(), {rect.x, bottom});
      }
      rect = {rect.x, top, rect.w, bottom - ui.em(0.3F) - top};
      draw_edge(ui, rect, Edge::kTop);
      draw_edge(ui, rect, Edge::kBottom);
    }
    draw_list(frame, list, {rect.x, rect.y + 1, rect.w, rect.h - 2});
  }

 private:
  using Kind = ContentsRow::Kind;
  using Role = scene::Role;

  struct RowLayout {
    Style style;
    scene::Rect line;  ///< the first line of the title, relative to the row
    std::vector<std::string> lines;
    float height = 0;
    float caption = 0;  ///< the part of the height that the caption takes
  };

  static bool is_chapter(const ContentsRow& item) {
    return item.kind == Kind::kQuickPath || (item.kind == Kind::kSection && !item.commands.empty());
  }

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
    if (current->kind == Kind::kPage) return;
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
      while (rows[at].kind == Kind::kEntry) --at;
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
    frame.commands.insert(frame.commands.end(), item.commands.begin(), item.commands.end());
    if (frame.ui.on_phone() && !item.commands.empty()) frame.change([](View& next) { next.course_open = false; });  // It covers a phone's screen.
  }

  void toggle(const ContentsRow& item) { expanded_.insert_or_assign(item.section, !is_expanded(item)); }

  float height_without_lessons(const Ui& ui, std::span<const ContentsRow> rows) {
    float height = 0;
    for (const ContentsRow& item : rows) {
      if (item.kind != Kind::kEntry) height += layout(ui, item).height;
    }
    return height;
  }

  void draw_list(const Frame& frame, std::span<const ContentsRow> rows, scene::Rect rect) {
    const Scroll scroll("course list", rect, 0);
    const std::string reveal = reveal_.empty() ? frame.view.contents.reveal : std::exchange(reveal_, {});
    frame.change([](View& next) { next.contents.reveal.clear(); });
    const ImVec2 start = ImGui::GetCursorScreenPos();
    float y = start.y + frame.ui.em(0.3F);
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
    const bool plain = item.kind == Kind::kEntry || item.kind == Kind::kPage;
    result.style = {.font = plain ? scene::Font::kSans : scene::Font::kBold, .level = Level::kSmall};
    if (item.optional) result.style.ink.role = Role::kTextDim;
    const float padding = ui.em(item.kind == Kind::kNext ? 0.6F : plain ? 0.25F : 0.42F);
    float left = ui.em(1.6F);
    if (!item.label.empty()) left += std::max(ui.em(plain ? 2 : 1.2F), ui.width(item.label, kSmallDim) + ui.em(0.2F));
    const float right = ui.em(item.kind == Kind::kPage || is_chapter(item) ? 1.7F : 0.7F);
    const float line = ui.em(1.25F);
    result.line = {left, padding + (item.kind == Kind::kNext ? line : 0), width_ - left - right, line};
    result.lines = wrap_lines(ui, item.title, result.style, result.line.w);
    result.caption = item.caption.empty() ? 0 : ui.em(1.5F);
    result.height = result.caption + result.line.y + line * static_cast<float>(result.lines.size()) + padding;
    return result;
  }

  void draw_row(const Frame& frame, const ContentsRow& item, scene::Point at) {
    const Ui& ui = frame.ui;
    const RowLayout& shape = layout(ui, item);
    if (shape.caption > 0)
      ui.text(item.caption, {at.x + ui.em(1.6F), at.y + ui.em(0.25F), width_ - ui.em(2), ui.em(1.25F)}, kHeadingText);
    const scene::Rect rect = {at.x, at.y + shape.caption, width_, shape.height - shape.caption};
    if (visible_part(rect).h <= 0 && !ui.items.listening()) return;
    const float fold = item.kind == Kind::kSection ? ui.em(1.6F) : 0;
    const Touched folded = touch(ui, {.id = "fold/" + item.section, .rect = {rect.x, rect.y, fold, rect.h}});
    const Touched touched = touch(ui, {.id = item.id,
                                       .rect = {rect.x + fold, rect.y, rect.w - fold, rect.h},
                                       .text = item.label.empty() ? item.title : item.label + "  " + item.title,
                                       .enabled = item.kind == Kind::kSection || !item.commands.empty()});
    ui.highlight(rect, item.current, touched.hovered);
    if (folded.hovered) ui.highlight({rect.x, rect.y, fold, rect.h}, item.current, true);
    if (item.current) ui.fill({rect.x, rect.y, ui.em(0.2F), rect.h}, {Role::kAccent});
    const scene::Rect ring = visible_part(rect).inset(1);
    if (item.id == cursor_ && ring.h > 0) ui.outline(ring, Role::kAccent, ui.em(0.3F), 2.0F);
    draw_texts(frame, item, shape, rect);
    draw_symbol(ui, item, {rect.x + ui.em(0.4F), rect.y + shape.line.y, ui.em(1), shape.line.h});
    const scene::Rect end = {rect.right() - ui.em(1.65F), rect.y + shape.line.y, ui.em(1), shape.line.h};
    if (is_chapter(item)) draw_progress_mark(ui, end, {item.completion, item.is_next});
    if (touched.hovered) tooltip(ui, item.tooltip);
    if (folded.clicked) toggle(item);
    if (touched.clicked) activate(frame, item);
  }

  static void draw_texts(const Frame& frame, const ContentsRow& item, const RowLayout& shape, scene::Rect rect) {
    const Ui& ui = frame.ui;
    const scene::Rect line = {rect.x + shape.line.x, rect.y + shape.line.y, shape.line.w, shape.line.h};
    scene::Rect label = {rect.x + ui.em(1.6F), line.y, rect.w - ui.em(2.2F), line.h};
    if (item.kind == Kind::kNext) label.y -= line.h;
    ui.text(item.kind == Kind::kNext ? frame.word("gui.go_on") : item.label, label, kSmallDim);
    draw_keycap(ui, item.key, label, scene::Align::kRight);
    draw_text_lines(ui, shape.lines, line, shape.style);
  }

  void draw_symbol(const Ui& ui, const ContentsRow& item, scene::Rect box) const {
    ImDrawList& list = *ImGui::GetWindowDrawList();
    const scene::Point c = box.center();
    const float r = 0.26F * ui.px;
    if (item.kind == Kind::kEntry) {
      draw_mark(ui, item, box);
    } else if (item.kind == Kind::kSection) {
      const bool down = is_expanded(item);
      for (const ImVec2 p : {ImVec2(-r / 2, -r), ImVec2(r / 2, 0), ImVec2(-r / 2, r)})
        list.PathLineTo(down ? ImVec2(c.x + p.y, c.y + p.x) : ImVec2(c.x + p.x, c.y + p.y));
      list.PathStroke(ui.color(Role::kTextDim), 0, 0.11F * ui.px);
    } else if (item.kind != Kind::kPage) {
      draw_icon(list, item.kind == Kind::kNext ? Icon::kPlay : Icon::kNextMark, box.inset(ui.em(0.1F)),
                ui.color(Role::kAccent));
    }
  }

  static void draw_mark(const Ui& ui, const ContentsRow& item, scene::Rect box) {
    const ProgressMark mark = {item.completion, item.is_next};
    draw_progress_mark(ui, box, mark);
    const auto publish = [&](const char* prefix) {
      const std::string id = item.id.substr(item.id.find('/') + 1);
      ui.items.add({.id = prefix + id.substr(0, id.find('@')), .rect = visible_part(box)});
    };
    if (item.completion == course::Completion::kStarted) publish("begun/");
    if (!mark.is_finished()) return;
    publish(item.completion == course::Completion::kPassed ? "passed/" : "viewed/");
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
