// A page: what is read rather than watched, over stage, timeline and tabs.
#include <map>
#include <utility>

#include "gui/model/commands/navigation.h"
#include "gui/model/home.h"
#include "gui/model/panel.h"
#include "gui/model/saved_json.h"
#include "gui/model/titles.h"
#include "gui/shell/pages.h"
#include "gui/shell/resume/resume_file.h"
#include "gui/study/chapters/chapter_navigation.h"
#include "gui/widgets/controls.h"
#include "gui/widgets/pane.h"
#include "i18n/messages.h"

namespace lockstep::gui {
namespace {

using scene::Rect;

class PagePanel {
 public:
  PagePanel() {
    for (const PageSpec& spec : all_pages()) pages_[spec.page] = {spec.width_em};
  }

  void draw(const Frame& frame, Rect rect) {
    const Page page = frame.view.page;
    if (page == Page::kNone) return;
    Entry& entry = pages_.at(page);
    TabContent& content = *frame.model<PageContents>().at(page);
    const std::string part = resume::kPagePartPrefix + page_name(page);
    float scroll_em = 0;
    if (!std::exchange(entry.restored, true)) {
      resume::read_part(frame.view.saved, part, [&](const nlohmann::json& saved) {
        content.restore(frame, saved);
        scroll_em = saved.value("scroll_em", 0.0F);
      });
    }
    // A restored page may need another screen than this frame has.
    if (content.shows_stop(*frame.models) != frame.view.screen.shows_stop()) return frame.redraw_in(0);
    Frame own = frame;
    // The keys are for what lies over the page.
    if (frame.is_page_covered()) own.presses.clear();
    const bool has_opened = std::exchange(entry.drawn_in, ImGui::GetFrameCount()) + 1 != ImGui::GetFrameCount();
    if (frame.view.screen.shows_stop()) {
      if (has_opened) own.presses.clear();  // The key that opened it is not an answer.
      content.draw(own);
    } else {
      scroll_em = draw_column(own, content, rect, scroll_em);
    }
    nlohmann::json saved = content.save();
    if (page != Page::kChapter) saved["scroll_em"] = scroll_em;  // A chapter's place is progress.
    frame.change([part, saved](View& next) {
      next.saved[part] = saved;
      next.sought.fresh = next.sought.overview = false;
    });
  }

 private:
  /// Takes the scroll position to restore, and returns the current one.
  float draw_column(const Frame& frame, TabContent& content, Rect rect, float scroll_em) const {
    const Ui& ui = frame.ui;
    const Page page = frame.view.page;
    const Pane pane(ui, {.id = "page", .rect = rect, .role = scene::Role::kPanel, .over = true});
    const bool has_head = page != kHomePage && page != Page::kOverview && page != Page::kLecture;  // These draw theirs.
    const float high = has_head ? std::max(ui.em(has_large_title(frame) ? 4.2F : 3), ui.touch_px + 2) : 0;
    const course::Chapter* chapter = frame.view.shows_chapter() ? select_chapter(frame) : nullptr;
    if (has_head) draw_head(frame, content, {rect.x, rect.y, rect.w, high});
    // Each chapter keeps its own scroll position.
    const std::string id = "page content " + page_name(page) + (chapter != nullptr ? chapter->id : "");
    const float width_em = content.width_em().value_or(pages_.at(page).width_em);
    const Scroll scroll(id.c_str(), {rect.x + 1, rect.y + high, rect.w - 2, rect.h - high - 1},
                        scene::Size{margin_of(ui, rect.w, width_em), 0});
    if (scroll_em > 0 && !frame.view.sought.fresh) ImGui::SetScrollY(std::round(ui.em(scroll_em)));
    content.draw(frame);
    gap(ui, has_head ? 2 : 1);
    return ImGui::GetScrollY() / ui.px;
  }

  /// Long lines are hard to read: what is wider than some forty characters is margin.
  static float margin_of(const Ui& ui, float wide, float ems) {
    return std::max(ui.em(ui.on_phone() ? 0.7f : 1.4f), std::round((wide - ui.em(ems)) / 2));
  }

  /// A chapter's title is too long for that, and its text needs the room.
  static bool has_large_title(const Frame& frame) { return frame.view.page != Page::kChapter && !frame.ui.on_phone(); }

  static void draw_head(const Frame& frame, const TabContent& content, const Rect& head) {
    const Ui& ui = frame.ui;
    constexpr float kUsualEm = 46;
    const float margin = margin_of(ui, head.w, content.width_em().value_or(kUsualEm));
    const i18n::Key own = content.heading_key();
    const std::string title = own.empty() ? page_title(frame.view, frame.shelf.chapters) : frame.words(own);
    const bool returns = !ui.on_phone() && (frame.view.below == Page::kChapter || frame.view.below == Page::kOverview);
    const ButtonSpec close = {.id = "page/close",
                              .text = returns ? chapter_return_label(frame) : "×",
                              .tooltip = "Esc",
                              .frame = returns};
    const scene::Size size = button_size(ui, close);
    const Rect at = {head.right() - size.w - ui.em(0.6f), head.y + (head.h - size.h) / 2, size.w, size.h};
    const Rect title_box = {head.x + margin, head.y, at.x - head.x - margin, head.h};
    ui.text(title, title_box, has_large_title(frame) ? kPageTitleText : kTitleText);
    ui.items.add({.id = "page/title", .rect = title_box, .text = title});
    if (button(ui, close, at)) frame.ask(cmd::Close{});
    draw_edge(ui, head, Edge::kBottom);
  }

  struct Entry {
    float width_em;
    bool restored = false;
    int drawn_in = -1;  // the number of that frame
  };
  std::map<Page, Entry> pages_;
};

}  // namespace

std::unique_ptr<Panel> page_panel() { return make_panel<PagePanel>("page", Place::kPage); }

}  // namespace lockstep::gui
