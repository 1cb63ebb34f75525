#include "trace/conditions.h"

#include <algorithm>
#include <span>
#include <type_traits>
#include <vector>

#include "i18n/messages.h"
#include "trace/delta.h"
#include "trace/locks.h"
#include "trace/names.h"

namespace lockstep::trace {
namespace {

using scenario::Test;
using scenario::Value;

// ---- Pointers ----------------------------------------------------------------------------------

/// The tokens of a JSON Pointer (RFC 6901), unescaped; false if it is none.
bool tokens_of(std::string_view pointer, std::vector<std::string>& tokens) {
  if (pointer.empty()) return true;
  if (pointer.front() != '/') return false;
  tokens.reserve(static_cast<size_t>(std::count(pointer.begin(), pointer.end(), '/')));
  for (size_t i = 0; i < pointer.size(); ++i) {
    if (pointer[i] == '/') {
      tokens.emplace_back();
    } else if (pointer[i] != '~') {
      tokens.back() += pointer[i];
    } else if (++i < pointer.size() && (pointer[i] == '0' || pointer[i] == '1')) {
      tokens.back() += pointer[i] == '0' ? '~' : '/';
    } else {
      return false;
    }
  }
  return true;
}

/// The tokens that are left to follow.
using Rest = std::span<const std::string>;

// ---- Values ------------------------------------------------------------------------------------

template <class F>
Value value_of(const F& field, Rest rest);

/// The value in a described struct.
template <class T>
Value value_in(const T& described, Rest rest) {
  if (rest.empty()) return true;
  Value value;
  T::each_field(described, [&](std::string_view name, const auto& field) {
    if (rest.front() == name) value = value_of(field, rest.subspan(1));
  });
  return value;
}

template <class F>
Value value_of(const F& field, Rest rest) {
  if constexpr (Described<const F>) {
    return value_in(field, rest);
  } else {
    if (!rest.empty()) return {};
    if constexpr (std::is_same_v<F, bool>)
      return field;
    else if constexpr (std::is_same_v<F, std::string>)
      return field;
    else if constexpr (std::is_enum_v<F>)
      return std::string(name_of(field));
    else
      return static_cast<int64_t>(field);
  }
}

Value client_value(const Snapshot& snapshot, std::string_view lock_path, Rest rest) {
  const std::string& id = rest.front();
  const ClientRow* client = find(snapshot.clients, id);
  if (!client) return {};
  const Rest field = rest.subspan(1);
  if (field.size() == 1) {
    if (field.front() == "danger") return std::string(name_of(danger_of(snapshot, lock_path, id)));
    if (field.front() == "place") return place_of(truth_for(truth_of(snapshot, lock_path), *client), id);
  }
  return value_in(*client, field);
}

Value fact_value(const Snapshot& snapshot, std::string_view lock_path, Rest rest) {
  // Lessons ask at every event, and the counters need none of the work of the other facts.
  Value counted;
  Counters::each_count(snapshot.counters, [&](std::string_view name, int64_t count) {
    if (rest.size() == 1 && rest.front() == name) counted = count;
  });
  return counted.index() != 0 ? counted : value_in(facts_of(snapshot, lock_path), rest);
}

Value table_value(const Snapshot& snapshot, Rest rest) {
  Value value;
  Snapshot::each_table(snapshot, [&](std::string_view name, const auto& table) {
    if (rest.front() != name) return;
    if (rest.size() == 1) {
      value = true;
    } else if (const auto* row = find(table, rest[1])) {
      value = value_in(*row, rest.subspan(2));
    }
  });
  return value;
}

// ---- What could be there -----------------------------------------------------------------------

std::string pointer_to(Rest all, const std::string* end) {
  std::string pointer;
  for (const std::string* token = all.data(); token != end; ++token) pointer += "/" + *token;
  return pointer;
}

/// The names of a described struct's fields.
template <class T>
std::vector<std::string> fields_of() {
  std::vector<std::string> names;
  const T value;
  T::each_field(value, [&](const char* name, const auto&) { names.emplace_back(name); });
  if constexpr (std::is_same_v<T, ClientRow>) names.insert(names.end(), {"danger", "place"});
  return names;
}

/// Says that `rest.front()` is none of `names`; false, to be returned.
bool refuse(Rest all, Rest rest, const std::vector<std::string>& names, std::string& why) {
  const std::string place = pointer_to(all, rest.data());
  std::string known;
  for (size_t i = 0; i < names.size(); ++i) known += (i ? ", " : "") + names[i];
  why = place.empty() ? i18n::diagnostic("error.condition.unknown_root_field", rest.front(), known)
                      : i18n::diagnostic("error.condition.unknown_field", rest.front(), place, known);
  return false;
}

template <class T>
bool known_in(Rest all, Rest rest, std::string& why) {
  if (rest.empty()) return true;
  bool found = false;
  bool known = false;
  const T value;
  T::each_field(value, [&]<class F>(const char* name, const F&) {
    if (rest.front() != name) return;
    found = true;
    if constexpr (Described<const F>) {
      known = known_in<F>(all, rest.subspan(1), why);
    } else {
      known = rest.size() == 1;
    }
  });
  const bool derived = std::is_same_v<T, ClientRow> && (rest.front() == "danger" || rest.front() == "place");
  if (!found && !derived) return refuse(all, rest, fields_of<T>(), why);
  if (derived) known = rest.size() == 1;
  if (!known && why.empty()) {
    why = i18n::diagnostic("error.condition.scalar", pointer_to(all, rest.data() + 1));
  }
  return known;
}

bool known_in_snapshot(Rest all, std::string& why) {
  if (all.empty()) return true;
  if (all.front() == "facts") return known_in<Facts>(all, all.subspan(1), why);
  if (all.front() == "time_us") {
    if (all.size() == 1) return true;
    why = i18n::diagnostic("error.condition.time_is_scalar");
    return false;
  }
  std::vector<std::string> names = {"time_us", "facts"};
  bool found = false;
  bool known = true;
  const Snapshot none;
  Snapshot::each_table(none, [&]<class Row>(const char* name, const Table<Row>&) {
    names.emplace_back(name);
    if (all.front() != name) return;
    found = true;
    // The second token is an id: any may come to be.
    if (all.size() > 1) known = known_in<Row>(all, all.subspan(2), why);
  });
  return found ? known : refuse(all, all, names, why);
}

template <class E>
std::vector<std::string> words_of() {
  std::vector<std::string> words;
  each_enumerator<E>([&](E value) { words.emplace_back(name_of(value)); });
  return words;
}

template <class T>
std::vector<std::string> words_in(Rest rest) {
  std::vector<std::string> words;
  if (rest.empty()) return words;
  const T value;
  T::each_field(value, [&]<class F>(const char* name, const F&) {
    if (rest.front() != name) return;
    if constexpr (Described<const F>) {
      words = words_in<F>(rest.subspan(1));
    } else if constexpr (std::is_enum_v<F>) {
      words = words_of<F>();
    }
  });
  return words;
}

}  // namespace

Value value_at(const Snapshot& snapshot, std::string_view lock_path, std::string_view pointer) {
  std::vector<std::string> tokens;
  if (!tokens_of(pointer, tokens)) return {};
  if (tokens.empty()) return true;
  const Rest rest(tokens);
  if (rest.front() == "time_us") return rest.size() == 1 ? Value(snapshot.time_us) : Value();
  if (rest.front() == "facts") return fact_value(snapshot, lock_path, rest.subspan(1));
  if (rest.front() == "clients" && rest.size() > 1) {
    return client_value(snapshot, lock_path, rest.subspan(1));
  }
  return table_value(snapshot, rest);
}

bool known_pointer(std::string_view pointer, std::string& why) {
  why.clear();
  std::vector<std::string> tokens;
  if (!tokens_of(pointer, tokens)) {
    why = i18n::diagnostic("error.condition.pointer_syntax");
    return false;
  }
  return known_in_snapshot(tokens, why);
}

std::vector<std::string> words_at(std::string_view pointer) {
  std::vector<std::string> tokens;
  if (!tokens_of(pointer, tokens) || tokens.size() < 3) return {};
  if (tokens[0] == "clients" && tokens[2] == "danger") return words_of<Danger>();
  std::vector<std::string> words;
  const Snapshot none;
  Snapshot::each_table(none, [&]<class Row>(const char* name, const Table<Row>&) {
    if (tokens[0] == name) words = words_in<Row>(Rest(tokens).subspan(2));
  });
  return words;
}

bool holds(const scenario::Condition& condition, const Snapshot& snapshot, std::string_view lock_path) {
  const auto* other = condition.test == Test::kSameAs ? std::get_if<std::string>(&condition.operand) : nullptr;
  return holds_for(condition, value_at(snapshot, lock_path, condition.at),
                   other == nullptr ? Value() : value_at(snapshot, lock_path, *other));
}

bool holds_for(const scenario::Condition& condition, const Value& value, const Value& other) {
  const auto* number = std::get_if<int64_t>(&value);
  const auto* bound = std::get_if<int64_t>(&condition.operand);
  switch (condition.test) {
    case Test::kIs: return value == condition.operand;
    case Test::kNot: return value != condition.operand;
    case Test::kMin: return number && bound && *number >= *bound;
    case Test::kMax: return number && bound && *number <= *bound;
    case Test::kSameAs: break;
  }
  // Two things that are both absent are not the same thing.
  return value.index() != 0 && value == other;
}

std::string to_text(const Value& value) {
  return std::visit(overloaded{
                        [](std::monostate) { return std::string("nothing"); },
                        [](bool flag) { return std::string(flag ? "true" : "false"); },
                        [](int64_t number) { return std::to_string(number); },
                        [](const std::string& text) { return "\"" + text + "\""; },
                    },
                    value);
}

}  // namespace lockstep::trace
