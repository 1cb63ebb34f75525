// Names of enumerators as files and conditions spell them: lower case, with underscores.
#pragma once

#include <string>
#include <string_view>

#include "recipes/machine.h"
#include "trace/event.h"
#include "trace/facts.h"
#include "trace/snapshot.h"

namespace lockstep::trace {

/// Calls `visit(value)` for each enumerator, from zero up to the first number that has no name.
template <class E, class Visit>
void each_enumerator(Visit&& visit) {
  for (int number = 0; number < 256; ++number) {
    const E value = static_cast<E>(number);
    if (name_of(value) == "unknown") return;
    visit(value);
  }
}

/// "running, paused, crashed": every name of an enum, for messages.
template <class E>
std::string names_of() {
  std::string names;
  each_enumerator<E>([&](E value) {
    if (!names.empty()) names += ", ";
    names += name_of(value);
  });
  return names;
}

/// The server's own name for its role, such as "LEADING" or "replica". It is not translated.
std::string_view role_label(ServerRole role);
/// The `what` of the event in which a client takes this input.
std::string input_name(const recipes::Input& input);
EventKind event_kind_of(recipes::NoticeKind kind);

}  // namespace lockstep::trace
