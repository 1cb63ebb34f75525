// Everything that can be asked of the window by a name of its own: for the command palette.
#pragma once

#include <string>
#include <vector>

#include "gui/model/keys.h"
#include "i18n/messages.h"
#include "i18n/messages.h"
#include "trace/formats/text.h"

namespace lockstep::gui {

struct NamedAction {
  AnyCommand command;
  i18n::Key what = "gui.play";
  std::string key = {};  ///< as people read it; empty: it has none
};

/// What has a key, in the order of the list of keys, and then what has only a button.
std::vector<NamedAction> named_actions(const std::vector<BindingGroup>& keys);

/// Whether all words (in small letters) occur in its name, in either language.
bool is_meant(const NamedAction& action, const std::vector<std::string>& words);

}  // namespace lockstep::gui
