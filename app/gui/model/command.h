// A command is a struct in namespace `cmd` (see commands/). Keys and panels queue commands; controllers run them.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <type_traits>
#include <typeindex>
#include <typeinfo>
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
concept TypedCommand = requires(const C& command) { is_command(command); };

/// Holds one command of any type. Copies share it. It does not use std::any, which is slow to compile for each type.
class AnyCommand {
 public:
  AnyCommand() = default;
  template <TypedCommand C>
  AnyCommand(C command) : id(typeid(C)), value_(static_cast<const Value*>(new TypedValue<C>(std::move(command)))) {
    if constexpr (requires { C::kScope; }) scope_ = C::kScope;
  }

  template <TypedCommand C>
  bool is() const {
    return id == typeid(C);
  }
  /// Throws std::bad_any_cast unless it holds a C.
  template <TypedCommand C>
  const C& as() const {
    if (!is<C>() || value_ == nullptr) throw_bad_cast();
    return static_cast<const TypedValue<C>*>(value_.get())->command;
  }
  KeyScope scope() const { return scope_; }

  /// Commands that have fields but no operator== are never equal.
  bool operator==(const AnyCommand& other) const {
    if (value_ == nullptr || other.value_ == nullptr) return value_ == other.value_;
    return id == other.id && value_->equals(*other.value_);
  }

  std::type_index id = typeid(void);

 private:
  [[noreturn]] static void throw_bad_cast();

  /// A command whose type is hidden. It never changes, so copies of an AnyCommand can share it.
  struct Value {
    virtual ~Value() = default;
    /// `other` holds a command of the same type.
    virtual bool equals(const Value& other) const = 0;
  };

  /// The Value of a command of type C.
  template <class C>
  struct TypedValue final : Value {
    explicit TypedValue(C&& source) : command(std::move(source)) {}

    bool equals([[maybe_unused]] const Value& other) const override {
      if constexpr (requires { command == command; }) return command == static_cast<const TypedValue&>(other).command;
      return std::is_empty_v<C>;
    }

    C command;
  };

  std::shared_ptr<const Value> value_;
  KeyScope scope_ = KeyScope::kStage;
};

template <class... Kinds>
bool is_any_of(const AnyCommand& command) {
  return (command.is<Kinds>() || ...);
}

using Commands = std::vector<AnyCommand>;

}  // namespace lockstep::gui
