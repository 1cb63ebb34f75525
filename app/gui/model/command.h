// A command is a struct in namespace `cmd` (see commands/). Keys and panels queue commands; controllers run them.
#pragma once

#include <any>
#include <concepts>
#include <cstdint>
#include <string>
#include <type_traits>
#include <typeindex>
#include <utility>
#include <vector>

namespace lockstep::gui {

/// Where a command's key works. A command selects one with `static constexpr KeyScope kScope`.
enum class KeyScope : uint8_t {
  kStage,      ///< only while nothing covers the stage (the default)
  kPages,      ///< also on pages, in the search and in the table of contents
  kAllScreens  ///< also on the Connect and Join screens
};

namespace cmd {
/// Never defined. Argument-dependent lookup finds it only for the types of this namespace.
template <class C>
void is_command(const C&);
}  // namespace cmd

template <class C>
concept TypedCommand = requires(const C& command) {
  is_command(command);
};

// The untyped commands of version 0.1.0. They and the overloads that take them are defined in compat/gui/.
// NOLINTNEXTLINE(bugprone-forward-declaration-namespace)
struct Command;
struct CommandId;

/// Holds one command of any type.
class AnyCommand {
 public:
  AnyCommand() = default;
  template <TypedCommand C>
  AnyCommand(C command) : id(typeid(C)), value_(std::move(command)), equal_(&equal<C>) {
    if constexpr (requires { C::kScope; }) scope_ = C::kScope;
  }

  template <TypedCommand C>
  bool is() const {
    return id == typeid(C);
  }
  /// Requires is<C>().
  template <TypedCommand C>
  const C& as() const {
    return std::any_cast<const C&>(value_);
  }
  KeyScope scope() const { return scope_; }

  /// Commands that have fields but no operator== are never equal.
  bool operator==(const AnyCommand& other) const {
    return id == other.id && (equal_ == nullptr || equal_(*this, other));
  }

  std::type_index id = typeid(void);
  /// The arguments of a key's command as version 0.1.0 offered them. Controllers read the typed command instead.
  std::string text;
  int64_t number = 0;
  operator Command() const;

 private:
  template <class C>
  static bool equal([[maybe_unused]] const AnyCommand& one, [[maybe_unused]] const AnyCommand& other) {
    if constexpr (std::equality_comparable<C>) return one.as<C>() == other.as<C>();
    return std::is_empty_v<C>;
  }

  std::any value_;
  bool (*equal_)(const AnyCommand&, const AnyCommand&) = nullptr;
  KeyScope scope_ = KeyScope::kStage;
};

using Commands = std::vector<AnyCommand>;

}  // namespace lockstep::gui
