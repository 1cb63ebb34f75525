// The registry of the tabs at the right.
#pragma once

#include <memory>
#include <span>

#include "gui/model/panel.h"

namespace lockstep::gui {

struct TabSpec {
  Tab tab;
  i18n::Key name;
  const char* id;  ///< for drive scripts
  std::unique_ptr<TabContent> (*make)();
  Tab group;  ///< the tab that stands for it in the strip
};

/// In display order.
std::span<const TabSpec> all_tabs();

const TabSpec& spec_of(Tab tab);

}  // namespace lockstep::gui
