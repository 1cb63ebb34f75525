// Looks up and formats the messages in assets/i18n/.
#pragma once

#include <initializer_list>
#include <string>
#include <string_view>

#include <fmt/format.h>

#include "i18n/language.h"

namespace lockstep::i18n {

/// Names a message. Keys are written as whole literals, so that the catalog test finds them.
using Key = std::string_view;

/// The unformatted message, valid until the program ends. An unknown key is returned as it is.
std::string_view message(Language language, std::string_view key);

/// The message with {0}, {1}, ... replaced. "[1:step|steps]" becomes "step" if {1} is 1, otherwise "steps".
std::string format_message(Language language, std::string_view key, fmt::format_args arguments);
std::string format_strings(Language language, std::string_view key, std::initializer_list<std::string_view> arguments);

/// An argument of type Text is inserted in the language of the message.
inline const std::string& localized(Language language, const Text& text) { return text.in(language); }
template <class Argument>
const Argument& localized(Language /*language*/, const Argument& argument) {
  return argument;  // NOLINT(bugprone-return-const-ref-from-parameter): used within the caller's expression
}

template <class... Arguments>
std::string tr(Language language, std::string_view key, const Arguments&... arguments) {
  return format_message(language, key, fmt::make_format_args(localized(language, arguments)...));
}

/// The formatted message in both languages.
template <class... Arguments>
Text both(std::string_view key, const Arguments&... arguments) {
  return {tr(Language::kZh, key, arguments...), tr(Language::kEn, key, arguments...)};
}

/// The language of errors and help, which are produced where no language is passed in. Default: English.
Language diagnostic_language();
void set_diagnostic_language(Language language);

/// Translates English text that has no key at its source, a JSON Schema description ("schema.*") or an operating system
/// error ("system.*"), into the diagnostic language. Unknown text is returned as it is. Searches the whole catalog.
std::string translate_external(std::string_view english);

template <class... Arguments>
std::string diagnostic(std::string_view key, const Arguments&... arguments) {
  return tr(diagnostic_language(), key, arguments...);
}

}  // namespace lockstep::i18n
