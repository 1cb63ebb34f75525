// Which key asks for what: one table, which also fills the list of keys (`?`).
#pragma once

#include <vector>

#include "gui/backend/input.h"
#include "gui/model/command.h"
#include "i18n/messages.h"
#include "trace/formats/text.h"

namespace lockstep::gui {

struct Binding {
  KeyPress press;
  AnyCommand command;
  i18n::Key what = "gui.play";  ///< for the list of keys
};

/// Bindings under one heading of the list of keys.
struct BindingGroup {
  i18n::Key title = "gui.keys_time";
  std::vector<Binding> bindings;
};

std::vector<BindingGroup> binding_groups();
/// The same without the lesson keys, and with Save. Up, Down and Enter are left to the form.
std::vector<BindingGroup> sandbox_groups();
/// While somebody presents there are no others: clickers, and what a hall needs.
std::vector<BindingGroup> presenter_groups();

struct View;
/// Whether a key may send this command on the current screen.
bool key_is_active(const AnyCommand& command, const View& view);

/// What the presses ask for, in their order.
Commands commands_of(const std::vector<BindingGroup>& groups, const std::vector<KeyPress>& presses);

}  // namespace lockstep::gui
