// A page: what is read rather than watched, over stage, timeline and tabs.
#include <map>
#include <utility>

#include "gui/model/commands/navigation.h"
#include "gui/model/home.h"
#include "gui/pages/chapter_navigation.h"
#include "gui/pages/pages.h"
#include "gui/panels/panel.h"
#include "gui/path/titles.h"
#include "gui/resume/resume_file.h"
#include "gui/resume/saved_json.h"
#include "gui/widgets/controls.h"
#include "gui/widgets/pane.h"
#include "i18n/messages.h"

namespace lockstep::gui {
namespace {

using scene::Rect;

class PagePanel final : public Panel {
 public:
  PagePanel() {
    for (const PageSpec& spec : all_pages()) pages_[spec.page] = {spec.make(), spec.width_em};
  }

  const char* id() const override { return "page"; }
  Place place() const override { return Place::kPage; }

  void draw(const Frame& frame, Rect rect) override {
    const Page page = frame.view.page;
    if (page == Page::kNone) return;
    const Ui& ui = frame.ui;
    Entry& entry = pages_.at(page);
    const std::string part = resume::kPagePartPrefix + page_name(page);
    float scroll_em = 0;
    if (!std::exchange(entry.restored, true)) {
      resume::read_part(frame.view.saved, part, [&](const nlohmann::json& saved) {
        entry.content->restore(frame, saved);
        scroll_em = saved.value("scroll_em", 0.0F);
      });
    }
    const Pane pane(ui, {.id = "page", .rect = rect, .role = scene::Role::kPanel, .over = true});
    const float high = ui.em(3);
    const course::Chapter* chapter = page == Page::kChapter ? select_chapter(frame) : nullptr;
    draw_head(frame, {rect.x, rect.y, rect.w, high});
    // Each chapter keeps its own scroll position.
    const std::string id = chapter != nullptr ? chapter->id : "page content " + std::to_string(static_cast<int>(page));
    const float width_em = entry.content->width_em().value_or(entry.width_em);
    const Scroll scroll(id.c_str(), {rect.x + 1, rect.y + high, rect.w - 2, rect.h - high - 1},
                        scene::Size{margin_of(ui, rect.w, width_em), 0});
    if (scroll_em > 0 && !frame.view.sought.fresh) ImGui::SetScrollY(std::round(ui.em(scroll_em)));
    Frame own = frame;
    if (frame.view.searching || frame.view.help) own.presses.clear();  // They are for what lies over the page.
    if (frame.view.contents.focused || frame.view.taking) own.presses.clear();
    entry.content->draw(own);
    nlohmann::json& saved = frame.view.saved[part] = entry.content->save();
    if (chapter == nullptr) saved["scroll_em"] = ImGui::GetScrollY() / ui.px;  // A chapter's place is progress.
    frame.view.sought.fresh = frame.view.sought.overview = false;
    gap(ui, 2);
  }

 private:
  /// Long lines are hard to read: what is wider than some forty characters is margin.
  static float margin_of(const Ui& ui, float wide, float ems) {
    return std::max(ui.em(ui.on_phone() ? 0.7f : 1.4f), std::round((wide - ui.em(ems)) / 2));
  }

  void draw_head(const Frame& frame, const Rect& head) const {
    const Ui& ui = frame.ui;
    const Entry& entry = pages_.at(frame.view.page);
    const float usual_em = frame.view.page == kHomePage ? entry.width_em : 46;
    const float margin = margin_of(ui, head.w, entry.content->width_em().value_or(usual_em));
    const std::string title = page_title(frame.view, frame.shelf.chapters);
    const bool returns = frame.view.below == Page::kChapter;
    const ButtonSpec close = {.id = "page/close",
                              .text = returns ? frame.words("gui.back_to_chapter") : "×",
                              .tooltip = "Esc",
                              .frame = returns};
    const scene::Size size = button_size(ui, close);
    const Rect at = {head.right() - size.w - ui.em(0.6f), head.y + (head.h - size.h) / 2, size.w, size.h};
    ui.text(title, {head.x + margin, head.y, at.x - head.x - margin, head.h}, kTitleText);
    if (button(ui, close, at)) frame.ask(cmd::Close{});
    draw_edge(ui, head, Edge::kBottom);
  }

  struct Entry {
    std::unique_ptr<TabContent> content;
    float width_em;
    bool restored = false;
  };
  std::map<Page, Entry> pages_;
};

}  // namespace

std::unique_ptr<Panel> page_panel() { return std::make_unique<PagePanel>(); }

}  // namespace lockstep::gui
