// Every number and every text inside a described value, wherever it lies: in structs, containers, variants and what is
// shared. A visitor may change them; containers that are kept in order are put in order again.
//
//   struct Visitor {
//     void number(Stands member, Integer& number);  // for every integer type
//     void text(Stands member, std::string& text);    // left out: texts stay as they are
//   };
//
// Of a const value all is const. `member` is the class of the struct's member that holds it (state_fields.h).
#pragma once

#include <string>
#include <type_traits>
#include <utility>
#include <variant>
#include <vector>

#include "explore/state_fields.h"
#include "recipes/fields.h"
#include "recipes/names.h"
#include "sim/network.h"
#include "sim/shared.h"

namespace lockstep::explore {

template <class T, class Visitor>
void walk(Stands member, T& value, Visitor& visitor);

/// Visits a value that is not a member of a struct.
template <class T, class Visitor>
void walk(T& value, Visitor& visitor) {
  walk(Stands::kForItself, value, visitor);
}

/// Types without integers or texts, and those that only an ensemble has: the explorer runs one server.
template <class T>
constexpr bool kIsSkipped = std::is_enum_v<T> || std::is_same_v<T, bool> || std::is_floating_point_v<T> ||
                            std::is_same_v<T, sim::Shared<sim::QuorumPacket>> || std::is_same_v<T, sim::Member>;

/// Goes by the name alone, so that a text() with the wrong parameters is a compile error and is not silently skipped.
template <class Visitor>
concept ReadsTexts = requires { &Visitor::text; };

/// Whether it changes no such key, so that what is in order stays so.
template <class Visitor, class Key>
constexpr bool kLeaves = std::is_enum_v<Key>;
template <class Visitor>
constexpr bool kLeaves<Visitor, std::string> = !ReadsTexts<Visitor>;
template <class Visitor, class First, class Second>
constexpr bool kLeaves<Visitor, std::pair<First, Second>> = kLeaves<Visitor, First> ? kLeaves<Visitor, Second> : false;

template <class T, class Visitor>
void walk_shared(Stands member, sim::Shared<T>& value, Visitor& visitor) {
  T changed = *value;
  walk(member, changed, visitor);
  if (!(changed == *value)) value = sim::Shared<T>(std::move(changed));
}

template <class Visitor>
void walk_names(Stands member, Names& names, Visitor& visitor) {
  std::vector<std::string> changed(names.begin(), names.end());
  for (std::string& name : changed) visitor.text(member, name);
  names = Names(changed);
}

/// Of maps and sets: what orders them may change.
template <class T, class Visitor>
void walk_ordered(Stands member, T& value, Visitor& visitor) {
  if constexpr (kLeaves<Visitor, typename T::key_type>) {
    if constexpr (requires { typename T::mapped_type; }) {
      for (auto& [key, mapped] : value) walk(member, mapped, visitor);
    }
    return;
  }
  T changed;
  while (!value.empty()) {
    auto node = value.extract(value.begin());
    if constexpr (requires { node.mapped(); }) {
      walk(member, node.key(), visitor);
      walk(member, node.mapped(), visitor);
    } else {
      walk(member, node.value(), visitor);
    }
    changed.insert(std::move(node));
  }
  value = std::move(changed);
}

template <class T, class Visitor>
void walk(Stands member, T& value, Visitor& visitor) {
  using Plain = std::remove_const_t<T>;
  constexpr bool kFixed = std::is_const_v<T>;
  if constexpr (kIsSkipped<Plain>) {
    return;
  } else if constexpr (std::is_integral_v<Plain>) {
    visitor.number(member, value);
  } else if constexpr (std::is_same_v<Plain, std::string>) {
    if constexpr (ReadsTexts<Visitor>) visitor.text(member, value);
  } else if constexpr (std::is_same_v<Plain, Names> && !kFixed) {
    if constexpr (ReadsTexts<Visitor>) walk_names(member, value, visitor);
  } else if constexpr (requires(Plain & shared) { walk_shared(member, shared, visitor); } && !kFixed) {
    walk_shared(member, value, visitor);
  } else if constexpr (Described<T>) {
    [[maybe_unused]] const Stands* next = classes_of<Plain>(value);
    T::each_field(value, [&](const char* /*name*/, auto& field) { walk(*next++, field, visitor); });
  } else if constexpr (requires { value.has_value(); }) {
    if (value) walk(member, *value, visitor);
  } else if constexpr (requires { value.index(); }) {
    std::visit([&](auto& alternative) { walk(member, alternative, visitor); }, value);
  } else if constexpr (requires { value.first; }) {
    walk(member, value.first, visitor);
    walk(member, value.second, visitor);
  } else if constexpr (requires { typename Plain::key_type; } && !kFixed) {
    walk_ordered(member, value, visitor);
  } else {
    for (auto& element : value) walk(member, element, visitor);
  }
}

}  // namespace lockstep::explore
