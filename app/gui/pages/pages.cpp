#include "gui/pages/pages.h"

#include "i18n/messages.h"

namespace lockstep::gui {

std::span<const PageSpec> all_pages() {
  static constexpr PageSpec kPages[] = {
#define LOCKSTEP_PAGE(enumerator, number, factory, title, ...) {Page::enumerator, title, factory, __VA_ARGS__},
#include "gui/pages/page_list.inc"
#undef LOCKSTEP_PAGE
  };
  return kPages;
}

i18n::Key name_of(Page page) {
  for (const PageSpec& spec : all_pages()) {
    if (spec.page == page) return spec.name;
  }
  return "gui.course";
}

}  // namespace lockstep::gui
