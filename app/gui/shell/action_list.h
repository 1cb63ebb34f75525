// Everything that can be asked of the window by a name of its own: for the command palette.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "gui/model/keys.h"
#include "i18n/messages.h"
#include "trace/formats/text.h"

namespace lockstep::gui {

struct NamedAction {
  AnyCommand command;
  i18n::Key what = "gui.play";
  std::string key = {};  ///< as people read it; empty: it has none
  i18n::Key phrases = {};  ///< what users call it, separated by commas; empty: it has only its name
};

/// What has a key, in the order of the list of keys, and then what has only a button.
std::vector<NamedAction> named_actions(const std::vector<BindingGroup>& keys);

enum class ActionMatch : uint8_t {
  kNone,
  kPartial,  ///< all typed words occur in its name, or in one of its phrases
  kPhrase    ///< one of its phrases is at least half of what was typed
};

/// Looks at both languages. `words` are in small letters.
ActionMatch match_of(const NamedAction& action, const std::vector<std::string>& words);

}  // namespace lockstep::gui
