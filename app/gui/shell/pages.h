// The registry of pages.
#pragma once

#include <memory>
#include <optional>
#include <span>
#include <string>

#include "gui/model/panel.h"
#include "scene/icons.h"

namespace lockstep::gui {

/// The four places of the top bar.
enum class Area : uint8_t { kCourse, kSandbox, kInterview, kTeach };

struct PageSpec {
  Page page;
  i18n::Key name;
  std::unique_ptr<TabContent> (*make)();
  Area area = Area::kCourse;
  float width_em = 46;  ///< the maximum width of the content
  /// Of a page that its area's sidebar lists. Drive scripts find its row as "page/NUMBER".
  std::optional<scene::Glyph> glyph = {};
  i18n::Key about = {};  ///< the tooltip of that row
};

/// In sidebar order.
std::span<const PageSpec> all_pages();

/// Area::kCourse for Page::kNone.
Area area_of(Page page);

/// For links and saved files: the enumerator in lower case, such as "interview". Empty for Page::kNone.
std::string page_name(Page page);
/// Page::kNone if there is no such page.
Page page_named(const std::string& name);

}  // namespace lockstep::gui
