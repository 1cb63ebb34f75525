// A message key that also accepts the released Word enumeration (compat/gui/strings.h).
#pragma once

#include <cstdint>
#include <type_traits>

#include "i18n/messages.h"

namespace lockstep::gui {

enum class Word : uint16_t;

struct LabelKey : i18n::Key {
  template <class Name>
  constexpr LabelKey(const Name& name) requires std::is_convertible_v<const Name&, i18n::Key> : i18n::Key(name) {}
  template <class Enum>
  LabelKey(Enum word) requires std::is_enum_v<Enum> : i18n::Key(key_of(word)) {}
  operator Word() const;  ///< defined in compat/gui/strings.h
};

}  // namespace lockstep::gui
