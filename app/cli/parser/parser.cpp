#include <fmt/format.h>
#include <fmt/ranges.h>
#include <CLI/CLI.hpp>

#include <algorithm>
#include <iostream>

#include "base/nearest.h"
#include "base/problem.h"
#include "cli/commands.h"
#include "cli/options/help.h"
#include "cli/options/language_hint.h"
#include "cli/parser/parser.h"
#include "gui/backend/error_box.h"
#include "i18n/hints.h"
#include "i18n/messages.h"
#include "platform/setup_problem.h"

namespace lockstep::cli {
namespace {

std::string unexpected_argument(const CLI::App& command, const std::string& argument) {
  if (argument.size() < 2 || argument[0] != '-') return i18n::diagnostic("cli.usage.unexpected", argument);
  const std::string name = argument.substr(0, argument.find('='));
  std::vector<std::string> known;
  for (const CLI::Option* option : command.get_options()) {
    if (option->nonpositional()) known.push_back(option->get_name());
  }
  const std::string meant = scenario::nearest(name, known);
  if (!meant.empty()) return i18n::diagnostic("cli.usage.misspelled_option", name, meant);
  return i18n::diagnostic("cli.usage.unknown_option", name, fmt::format("{}", fmt::join(known, " ")));
}

/// A plain word that was parsed as FILE and has more arguments after it is probably a misspelled command.
std::string unknown_command(const CLI::App& command) {
  const CLI::Option* file = command.get_option_no_throw("FILE");
  if (command.get_parent() != nullptr || file == nullptr || file->count() == 0) return "";
  const std::string& word = file->results().front();
  if (word.find_first_of("./0123456789") != std::string::npos) return "";
  std::vector<std::string> known;
  for (const CLI::App* one : command.get_subcommands({})) {
    if (!one->get_group().empty()) known.push_back(one->get_name());
  }
  const std::string meant = scenario::nearest(word, known);
  if (!meant.empty()) return i18n::diagnostic("cli.usage.misspelled_command", word, meant);
  return i18n::diagnostic("cli.usage.unknown_command", word, scenario::some_of(known));
}

std::string explain(const CLI::App& command, const CLI::ParseError& error) {
  // An extra argument comes first, because it is often the missing one misspelled.
  for (const std::string& extra : command.remaining()) {
    if (extra == "--") continue;
    const std::string mistaken = unknown_command(command);
    return mistaken.empty() ? unexpected_argument(command, extra) : mistaken;
  }
  std::string what = error.what();
  for (const CLI::Option* option : command.get_options()) {
    const std::string name = option->get_name();
    if (option->get_required() && option->count() == 0) {
      return i18n::diagnostic("cli.usage.missing", name, i18n::diagnostic(option->get_description()));
    }
    if (error.get_name() == "ArgumentMismatch" && what.starts_with(name + ":")) {
      return i18n::diagnostic(option->count() > 1 ? "cli.usage.repeated" : "cli.usage.needs_value", name);
    }
    if (error.get_name() == "ConversionError" && what.contains(name + " =")) {
      return i18n::diagnostic("cli.usage.takes_no_value", name);
    }
  }
  if (error.get_name() == "ExtrasError" && command.get_parent() != nullptr)
    return explain(*command.get_parent(), error);
  return what;
}

/// Moves the command's name to the front, so that options before it also apply to it.
Command& select_command(Commands& commands, std::vector<std::string>& words) {
  for (auto word = words.begin(); word != words.end(); ++word) {
    for (Command& command : commands) {
      if (command.name.empty() || command.name != *word) continue;
      std::rotate(words.begin(), word, word + 1);
      return command;
    }
  }
  return commands.front();
}

}  // namespace

CLI::Option* add_to_parser(CLI::App& app, const Option& option) {
  if (option.is_flag()) return app.add_flag_callback(option.name, [read = option.read] { read(""); }, option.help);
  CLI::callback_t read_all = [read = option.read](const CLI::results_t& values) {
    try {
      for (const std::string& value : values) read(value);
    } catch (const UsageError& error) {
      throw CLI::ValidationError(error.what());
    }
    return true;
  };
  CLI::Option* added = app.add_option(option.name, std::move(read_all), option.help);
  if (option.takes_many && option.is_positional()) added->expected(1, -1)->allow_extra_args();
  if (option.takes_many && !option.is_positional()) added->take_all();
  return added->option_text(option.placeholder)->required(option.is_required);
}

int report_usage_error(const CLI::App& app, const CLI::ParseError& error) {
  const std::vector<CLI::App*> selected = app.get_subcommands();
  const CLI::App& command = selected.empty() ? app : *selected.back();
  const std::string name = selected.empty() ? app.get_name() : app.get_name() + " " + command.get_name();
  const std::string reason = explain(command, error);
  const std::string message =
      i18n::diagnostic(reason.ends_with('?') ? "cli.usage.see_help_after_question" : "cli.usage.see_help", reason,
                       i18n::program_name() + name.substr(app.get_name().size()));
  std::cerr << scenario::describe({name, "", message}) << "\n";
  return 2;
}

int parse_and_run(Commands& commands, std::vector<std::string> words) {
  Command& command = select_command(commands, words);
  CLI::App app("", "lockstep");
  app.set_version_flag("--version", "lockstep " LOCKSTEP_VERSION);
  app.require_subcommand(0, 1);
  app.allow_windows_style_options(false);  // On Windows, a znode path would be read as an option.
  CLI::App* parser = &app;
  if (command.name.empty()) {
    for (const std::string& name : visible_names(commands)) app.add_subcommand(name);  // For suggestions.
  } else {
    parser = app.add_subcommand(command.name);
  }
  for (const Option& option : command.options) add_to_parser(*parser, option);
  if (const auto dashes = std::find(words.begin(), words.end(), "--"); command.trailing && dashes != words.end()) {
    command.trailing->assign(dashes + 1, words.end());
    words.erase(dashes, words.end());
  }
  std::reverse(words.begin(), words.end());  // CLI11 consumes them from the back.
  const auto incomplete = command.needs_course ? platform::missing_course_problem() : std::nullopt;
  try {
    app.parse(words);
  } catch (const CLI::CallForHelp&) {
    write_help(commands, command, std::cout);
    return 0;
  } catch (const CLI::ParseError& error) {
    if (error.get_exit_code() == 0) return app.exit(error);
    if (!incomplete) return report_usage_error(app, error);
  }
  if (incomplete) {
    const int code = complain({*incomplete});
    gui::show_error_box(incomplete->message);
    return code;
  }
  for (Option& option : command.options) {
    const CLI::results_t& values = parser->get_option(option.name)->results();
    option.given = !values.empty();
    if (option.given) option.last_value = values.back();
  }
  return run_with_language_hint(command);
}

}  // namespace lockstep::cli
