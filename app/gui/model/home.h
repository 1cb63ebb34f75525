// The number of the home page, for the controllers and panels that treat it specially.
#pragma once

#include "gui/model/view.h"

namespace lockstep::gui {

constexpr Page kHomePage = Page::kHome;

}  // namespace lockstep::gui
