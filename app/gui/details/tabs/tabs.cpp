#include "gui/details/tabs/tabs.h"

#include <algorithm>

namespace lockstep::gui {

std::span<const TabSpec> all_tabs() {
  static constexpr TabSpec kTabs[] = {
#define LOCKSTEP_TAB(enumerator, number, factory, title, id, group) {Tab::enumerator, title, id, factory, Tab::group},
#include "gui/model/tab_list.inc"
#undef LOCKSTEP_TAB
  };
  return kTabs;
}

const TabSpec& spec_of(Tab tab) {
  return *std::find_if(all_tabs().begin(), all_tabs().end(), [&](const TabSpec& spec) { return spec.tab == tab; });
}

}  // namespace lockstep::gui
