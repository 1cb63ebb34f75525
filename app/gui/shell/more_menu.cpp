#include "gui/shell/more_menu.h"

#include <algorithm>
#include <vector>

#include "gui/model/commands/display.h"
#include "gui/model/commands/export.h"
#include "gui/model/commands/navigation.h"
#include "gui/model/commands/path_commands.h"
#include "gui/model/commands/study.h"
#include "gui/widgets/controls.h"
#include "gui/widgets/page_keys.h"
#include "gui/widgets/pane.h"
#include "gui/widgets/walk.h"
#include "platform/host.h"

namespace lockstep::gui {
namespace {

/// Closes with a choice, a click beside it, or any key that is not its own.
class MoreMenu {
 public:
  void draw(const Frame& frame, scene::Rect window) {
    if (!frame.view.more) return walk_.leave();
    const Ui& ui = frame.ui;
    const std::vector<Entry> entries = entries_of(frame);
    constexpr float kWidthEm = 17;
    constexpr float kTopBarEm = 2.8F;
    const float margin = ui.em(0.4F);
    const float top = std::max(ui.em(kTopBarEm), ui.touch_px);
    const float width = std::min(ui.em(kWidthEm), window.w - 2 * margin);
    const float height = static_cast<float>(entries.size()) * ui.row_height() + 2 * margin;
    const scene::Rect box = {window.right() - margin - width, top, width, std::min(height, window.h - top - margin)};
    const Pane pane(ui, {.id = "more", .rect = box, .role = scene::Role::kCard, .scrolls = true, .over = true});
    gap(ui, 0.4F);
    walk_.begin(frame.presses);
    bool closes = was_clicked_beside(frame, box) || has_other_key(frame);
    for (const Entry& entry : entries) {
      const RowSpec spec = {.id = entry.id, .text = frame.words(entry.text), .key = frame.key_of(entry.command)};
      if (!walk_.step(ui, row(ui, spec))) continue;
      frame.ask(entry.command);
      closes = closes || !entry.repeats;
    }
    if (closes) frame.change([](View& next) { next.more = false; });
  }

 private:
  struct Entry {
    const char* id;
    i18n::Key text;
    AnyCommand command;
    bool repeats = false;  ///< the menu stays open
  };

  static bool has_other_key(const Frame& frame) {
    return std::any_of(frame.presses.begin(), frame.presses.end(), [](const KeyPress& press) {
      return !was_pressed({press}, "up") && !was_pressed({press}, "down") && !was_pressed({press}, "enter");
    });
  }

  static std::vector<Entry> entries_of(const Frame& frame) {
    std::vector<Entry> entries = {{"top/larger", "gui.larger", cmd::FontLarger{}, true},
                                  {"top/smaller", "gui.smaller", cmd::FontSmaller{}, true}};
    const bool bar_has_theme = !frame.view.narrow && !frame.view.screen.shows_stop();
    if (!bar_has_theme) entries.push_back({"top/theme", "gui.toggle_theme", cmd::ToggleTheme{}});
    const bool bar_lacks_export = frame.view.narrow && frame.view.page == Page::kNone && !frame.taking.is_under_way();
    if (bar_lacks_export) entries.push_back({"top/take", "gui.take", cmd::ToggleExportPanel{}});
    const auto add_page = [&](const char* id, Page page) {
      if (frame.view.page != page) entries.push_back({id, name_of(page), cmd::ShowPage{page}});
    };
#if LOCKSTEP_WITH_LIVE
    add_page("more/grade", Page::kGrade);
#endif
    add_page("more/drills", Page::kDrills);
    add_page("more/homework", Page::kHomework);
    entries.push_back({"more/revision", "recap.sheet", cmd::ExportRevisionSheet{}});
    if (!frame.model<ExportedSheet>().path.empty())
      entries.push_back({"more/open-revision", "recap.open_sheet", cmd::OpenRevisionSheet{}});
    entries.push_back({"more/export", "home.export_progress", cmd::ExportProgress{}});
    entries.push_back({"more/import", "home.import_progress", cmd::ChooseProgressFile{}});
    if (platform::host().show_licenses != nullptr)
      entries.push_back({"more/licenses", "web.licenses", cmd::ShowLicenses{}});
    return entries;
  }

  Walk walk_;
};

}  // namespace

std::unique_ptr<Panel> more_menu() { return make_panel<MoreMenu>("more", Place::kOver); }

}  // namespace lockstep::gui
