// Declares a command and its options. Parsing, help, the man page and completion all use this declaration.
// Every `help` parameter is a message key.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <stdexcept>
#include <string>
#include <utility>
#include <vector>

#include "i18n/language.h"

namespace lockstep::cli {

/// Thrown by Option::read for an invalid value.
struct UsageError : std::runtime_error {
  using std::runtime_error::runtime_error;
};
[[noreturn]] void reject_value(const std::string& option, const std::string& value, const std::string& expected);

struct Bounds {
  int64_t least = 0;
  int64_t most = INT64_MAX;
};
int64_t parse_integer(const std::string& option, const std::string& value, const Bounds& bounds);

template <class T>
using Choices = std::vector<std::pair<std::string, T>>;

struct Option {
  std::string name;         ///< "--seed", or "FILE" for a positional argument
  std::string placeholder;  ///< "N"; empty for flags and positional arguments
  std::string help;
  std::function<void(const std::string&)> read;  ///< called once per value
  std::vector<std::string> choices = {};
  bool is_required = false;
  bool takes_many = false;
  bool accepts_ids = false;     ///< completion offers lesson ids
  bool given = false;           ///< set by the parser
  std::string last_value = {};  ///< likewise

  bool is_positional() const { return name.front() != '-'; }
  bool is_flag() const { return !is_positional() && placeholder.empty(); }
  void required() { is_required = true; }
};

/// When to say how to choose the language, if nothing has chosen it.
enum class LanguageHint : uint8_t {
  kNever,
  kAfterResults,
  kAtStart,  ///< for commands that run until they are stopped
};

class Command {
 public:
  std::string name;
  std::string summary;                  ///< message key; a command without one is hidden
  std::function<std::string()> footer;  ///< text below the options; may be empty
  std::function<int()> run;             ///< returns the exit code
  std::deque<Option> options;
  std::vector<std::string>* trailing = nullptr;  ///< if set, receives the words after `--` unparsed
  LanguageHint language_hint = LanguageHint::kNever;
  bool needs_course = true;  ///< it cannot run without the lessons and assets that come with the program

  void describe(const std::string& summary_key, const std::string& footer_key = {});

  /// A value for options to fill in. It lives as long as the command.
  template <class T>
  T& make() {
    const auto value = std::make_shared<T>();
    values_.push_back(value);
    return *value;
  }

  Option& add(Option option) { return options.emplace_back(std::move(option)); }
  Option& argument(const std::string& option, std::string& value, const std::string& help);
  /// All remaining positional arguments, including those after `--`.
  Option& argument(const std::string& option, std::vector<std::string>& values, const std::string& help);
  Option& flag(const std::string& option, bool& value, const std::string& help);
  Option& text(const std::string& option, const std::string& placeholder, std::string& value, const std::string& help);
  /// Adds --lang, and sets `value` to the default for the locale.
  Option& language(i18n::Language& value, LanguageHint hint = LanguageHint::kAfterResults);

  /// T is an integer or an optional integer.
  template <class T>
  Option& number(const std::string& option, const std::string& placeholder, T& value, Bounds bounds,
                 const std::string& help) {
    using Integer = decltype(std::optional(value))::value_type;
    return add({option, placeholder, help, [&value, option, bounds](const std::string& word) {
                  value = static_cast<Integer>(parse_integer(option, word, bounds));
                }});
  }

  template <class T>
  Option& choice(const std::string& option, T& value, const Choices<T>& choices, const std::string& help) {
    std::vector<std::string> words;
    words.reserve(choices.size());
    for (const auto& entry : choices) words.push_back(entry.first);
    return add_choice(option, words, help, [&value, choices](size_t index) { value = choices[index].second; });
  }

  bool given(const std::string& option) const;

 private:
  Option& add_choice(const std::string& option, const std::vector<std::string>& words, const std::string& help,
                     const std::function<void(size_t)>& select);

  std::vector<std::shared_ptr<void>> values_;
};

/// The first command has no name and runs when none is given.
using Commands = std::deque<Command>;

std::vector<std::string> visible_names(const Commands& commands);

}  // namespace lockstep::cli
