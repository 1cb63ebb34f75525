// Used by the code that probes.py generates. That code is compiled and never linked.
#pragma once

#include <array>
#include <cstddef>
#include <type_traits>
#include <variant>

namespace lockstep::recipes {
template <class... Recipes>
struct ShelfOf;  // defines the variants of all recipes
}  // namespace lockstep::recipes

namespace probe {

template <class T>
using Type = T;

template <class T>
T make();

template <class T>
void accept(T);

/// An array member is initialized with its first element.
template <class T>
std::remove_all_extents_t<T> initializer();

template <class T, class... List>
inline constexpr bool kIsAmong = (std::is_same_v<T, List> || ...);

/// A variant may gain alternatives and a constant table may gain rows, as an enumeration may gain enumerators.
template <class Old, class New>
inline constexpr bool kSameOrExtended = std::is_same_v<Old, New>;
template <class... Old, class... New>
inline constexpr bool kSameOrExtended<std::variant<Old...>, std::variant<New...>> = (kIsAmong<Old, New...> && ...);
template <class... Old, class... New>
inline constexpr bool kSameOrExtended<lockstep::recipes::ShelfOf<Old...>, lockstep::recipes::ShelfOf<New...>> =
    (kIsAmong<Old, New...> && ...);
template <class T, size_t Old, size_t New>
inline constexpr bool kSameOrExtended<const std::array<T, Old>&, const std::array<T, New>&> = Old <= New;

/// Whether code that used a result or variable of type Old can use one of type New.
template <class Old, class New>
constexpr bool compatible() {
  using OldValue = std::remove_cvref_t<Old>;
  using NewValue = std::remove_cvref_t<New>;
  if constexpr (std::is_void_v<Old> || kSameOrExtended<Old, New>) {
    return true;
  } else if constexpr (std::is_reference_v<Old> && !std::is_reference_v<New>) {
    return false;  // A pointer or view into the result would dangle.
  } else {
    return std::is_convertible_v<New, Old> &&
           (std::is_same_v<OldValue, NewValue> || std::is_base_of_v<OldValue, NewValue>);
  }
}

}  // namespace probe
