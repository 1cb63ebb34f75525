// Opens and closes the sidebar, tabs, pages and overlays.
#include <string>
#include <utility>

#include "gui/model/commands/navigation.h"
#include "gui/model/commands/playback.h"
#include "gui/model/commands/presenter.h"
#include "gui/model/controller.h"
#include "gui/model/home.h"
#include "gui/model/layout.h"
#include "gui/model/panel.h"
#include "platform/host.h"

namespace lockstep::gui {
namespace {

class NavigationController final : public Controller {
 public:
  explicit NavigationController(Workspace& workspace) : Controller(workspace) {
    view_.course_open = sidebar_fitted_ = course_fits(workspace.size, view_.font_px);
    on<cmd::ShowTab>([this](const auto& command) { view_.tab = command.tab; });
    on<cmd::ShowPage>([this](const auto& command) { show_page(command.page, command.item); });
    on<cmd::ToggleSidebar>([this] {
      if (view_.page == kHomePage) return;
      view_.course_open = !view_.course_open;
      sidebar_chosen_ = true;
    });
    on<cmd::FocusContents>([this] {
      if (view_.page == kHomePage) view_.page = Page::kNone;  // It has no sidebar.
      view_.contents.focused = !view_.contents.focused;
      view_.course_open = sidebar_chosen_ = true;
    });
    on<cmd::ToggleSearch>([this](const auto& command) {
      view_.commanding = command.commands_only;
      view_.searching = !view_.searching;
      view_.help = view_.taking = false;
    });
    on<cmd::ToggleHelp>([this] {
      view_.help = !view_.help;
      view_.searching = view_.taking = false;
    });
    on<cmd::ToggleMore>([this] { view_.more = !view_.more; });
    on<cmd::ShowLicenses>([] { platform::host().show_licenses(); });
    on<cmd::Close>([this] { close(); });
  }

  /// Folds the sidebar when it stops fitting. Presenter mode leaves it as it was.
  void update(double /*seconds*/) override {
    if (view_.presenter.on()) return;
    if (std::exchange(view_.welcome, false)) view_.page = kHomePage;
    if (view_.page == Page::kNone && view_.below == kHomePage) view_.below = Page::kNone;
    if (view_.narrow && view_.page == kHomePage) view_.course_open = false;  // It would cover the next page.
    const bool fits = course_fits(workspace_.size, view_.font_px);
    if (sidebar_fitted_ && !fits) view_.course_open = false;
    sidebar_fitted_ = fits;
  }

  /// Until the user opens or closes it, the sidebar accompanies pages and leaves the room to the stage otherwise.
  void before_draw() override {
    if (sidebar_chosen_) return;
    view_.course_open = sidebar_fitted_ && view_.page != Page::kNone && !stands_alone() &&
                        !workspace_.models.get<PageContents>().at(view_.page)->shows_stop(workspace_.models);
  }

  std::optional<double> wake_after() const override {
    return view_.clock_s < 0 ? std::nullopt : std::optional(view_.clock_s);
  }

 private:
  /// Teach is one page. So is the 30-minute path, from which the chapters would only distract.
  bool stands_alone() const {
    if (view_.page == Page::kTeach || view_.page == Page::kLecture) return true;
    const std::string& id = view_.sought.fresh ? view_.sought.id : view_.reading.chapter;
    const course::Chapter* chapter = course::find_chapter(workspace_.catalog.shelf.chapters, id);
    return view_.page == Page::kOverview && chapter != nullptr && chapter->is_quick_path();
  }

  /// Closing a page that was opened by a link returns to the page with the link.
  void show_page(Page page, const std::string& id) {
    const Page from = view_.page;
    view_.page = id.empty() && page == from ? Page::kNone : page;
    if (page != from) view_.below = id.empty() || view_.shows_chapter() ? Page::kNone : from;
    view_.sought = {.id = id, .fresh = !id.empty()};
    if (!id.empty()) view_.page_items[page] = id;
    const bool leads_back = from == kHomePage || (from == Page::kOverview && page == Page::kChapter) ||
                            (from == Page::kTeach && page == Page::kHomework);
    if (leads_back && page != from) view_.below = from;
    if (view_.page != kHomePage) return;
    view_.contents.focused = false;
    if (view_.playback.playing && !tape().runs_by_itself()) workspace_.run(cmd::PlayPause{});
  }

  void close() {
    if (std::exchange(view_.more, false) || std::exchange(view_.contents.focused, false)) return;
    if (view_.connect.open) return view_.connect.cancel(document());
    if (!view_.help && !view_.taking && view_.presenter.on()) return workspace_.run(cmd::TogglePresenter{});
    const bool closes_page = !view_.help && !view_.searching && !view_.taking && view_.page != kHomePage;
    if (closes_page) view_.page = std::exchange(view_.below, Page::kNone);
    view_.searching = view_.taking = view_.welcome = view_.help = false;
    if (!view_.menu.region.empty()) view_.menu.closing = true;
  }

  bool sidebar_fitted_ = true;
  bool sidebar_chosen_ = false;
};

}  // namespace

std::unique_ptr<Controller> navigation_controller(Workspace& workspace, const GuiOptions& /*options*/) {
  return std::make_unique<NavigationController>(workspace);
}

}  // namespace lockstep::gui
