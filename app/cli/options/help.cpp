#include <fmt/format.h>
#include <fmt/ranges.h>

#include <ostream>

#include "cli/options/help.h"
#include "i18n/hints.h"
#include "i18n/messages.h"

namespace lockstep::cli {
namespace {

/// Terms and their descriptions.
using Rows = std::vector<std::pair<std::string, std::string>>;

std::string synopsis(const Command& command) {
  std::string text = i18n::program_name() + " " + (command.name.empty() ? "[COMMAND]" : command.name) + " [OPTIONS]";
  for (const Option& option : command.options) {
    if (option.is_positional()) {
      const std::string name = option.name + (option.takes_many ? "..." : "");
      text += option.is_required ? " " + name : fmt::format(" [{}]", name);
    } else if (option.is_required) {
      text += fmt::format(" {} {}", option.name, option.placeholder);
    }
  }
  return text;
}

Rows option_rows(const Command& command, bool positional) {
  Rows rows;
  if (!positional && command.name.empty()) {
    rows = {{"-h,--help", i18n::diagnostic("cli.option.main_help")},
            {"--version", i18n::diagnostic("cli.option.version")}};
  } else if (!positional) {
    rows.emplace_back("-h,--help", i18n::diagnostic("cli.option.help"));
  }
  for (const Option& option : command.options) {
    if (option.is_positional() != positional) continue;
    rows.emplace_back(option.placeholder.empty() ? option.name : fmt::format("{} {}", option.name, option.placeholder),
                      i18n::diagnostic(option.help));
  }
  return rows;
}

void write_rows(const char* title_key, const Rows& rows, std::ostream& out) {
  constexpr size_t kTermWidth = 26;
  if (rows.empty()) return;
  out << "\n" << i18n::diagnostic(title_key) << "\n";
  for (const auto& [term, description] : rows) {
    const bool fits = term.size() <= kTermWidth;
    if (!fits) out << "  " << term << "\n";
    out << fmt::format("  {:{}}  {}\n", fits ? term : "", kTermWidth, description);
  }
}

/// Escapes text so that roff prints it literally.
std::string roff(const std::string& text) {
  std::string escaped;
  for (const char c : text) {
    switch (c) {
      case '\\': escaped += "\\e"; break;
      case '-': escaped += "\\-"; break;
      case '\'': escaped += "\\(aq"; break;
      case '`': escaped += "\\(ga"; break;
      case '~': escaped += "\\(ti"; break;
      case '.': escaped += escaped.empty() || escaped.back() == '\n' ? "\\&." : "."; break;
      default: escaped += c;
    }
  }
  return escaped;
}

void write_man_section(const Command& command, std::ostream& out) {
  out << ".B " << roff(synopsis(command)) << "\n.PP\n" << roff(i18n::diagnostic(command.summary)) << "\n";
  for (const bool positional : {true, false}) {
    for (const auto& [term, description] : option_rows(command, positional)) {
      out << ".TP\n.B " << roff(term) << "\n" << roff(description) << "\n";
    }
  }
  if (command.footer) out << ".PP\n.nf\n" << roff(command.footer()) << "\n.fi\n";
}

void write_completion_cases(const Commands& commands, const Command& command, std::ostream& out) {
  std::vector<std::string> flags = {"--help"};
  std::vector<std::string> words;
  if (command.name.empty()) {
    flags.emplace_back("--version");
    words = visible_names(commands);
  }
  for (const Option& option : command.options) {
    if (option.accepts_ids) words.emplace_back("$(\"$1\" list --ids 2>/dev/null)");
    if (option.is_positional()) continue;
    flags.push_back(option.name);
    if (option.is_flag()) continue;
    out << fmt::format("    {}:{}:*) words='{}' ;;\n", command.name, option.name, fmt::join(option.choices, " "));
  }
  out << fmt::format("    {}:*:-*) words='{}' ;;\n", command.name, fmt::join(flags, " "));
  if (!words.empty()) out << fmt::format("    {}:*) words=\"{}\" files=1 ;;\n", command.name, fmt::join(words, " "));
}

}  // namespace

void write_help(const Commands& commands, const Command& command, std::ostream& out) {
  if (!command.summary.empty()) out << i18n::diagnostic(command.summary) << "\n";
  out << i18n::diagnostic("cli.help.usage", synopsis(command)) << "\n";
  write_rows("cli.help.arguments", option_rows(command, true), out);
  write_rows("cli.help.options", option_rows(command, false), out);
  if (command.name.empty()) {
    Rows rows;
    for (const Command& other : commands) {
      if (!other.name.empty() && !other.summary.empty()) rows.emplace_back(other.name, i18n::diagnostic(other.summary));
    }
    write_rows("cli.help.commands", rows, out);
  }
  if (command.footer) out << "\n" << command.footer() << "\n";
}

void write_man_page(const Commands& commands, std::ostream& out) {
  out << ".TH LOCKSTEP 1 \"\" \"Lockstep " LOCKSTEP_VERSION "\"\n";
  out << ".SH " << i18n::diagnostic("cli.man.name") << "\nlockstep \\- " << i18n::diagnostic("cli.man.purpose") << "\n";
  out << ".SH " << i18n::diagnostic("cli.man.synopsis") << "\n";
  write_man_section(commands.front(), out);
  out << ".SH " << i18n::diagnostic("cli.man.commands") << "\n";
  for (const Command& command : commands) {
    if (command.name.empty() || command.summary.empty()) continue;
    out << ".SS " << command.name << "\n";
    write_man_section(command, out);
  }
  out << ".SH " << i18n::diagnostic("cli.man.see_also") << "\n" << i18n::diagnostic("cli.man.manual") << "\n";
}

void write_bash_completion(const Commands& commands, std::ostream& out) {
  out << R"(# Generated by `lockstep generate bash`.
_lockstep() {
  local word command= words= files=
  for word in "${COMP_WORDS[@]:1:COMP_CWORD-1}"; do
    case $word in
)";
  out << fmt::format("      {}) command=$word; break ;;\n", fmt::join(visible_names(commands), "|"));
  out << "    esac\n  done\n  case $command:$3:$2 in\n";
  for (const Command& command : commands) {
    if (!command.summary.empty()) write_completion_cases(commands, command, out);
  }
  out << R"(  esac
  mapfile -t COMPREPLY < <(compgen -W "$words" -- "$2"; [[ -z $files ]] || compgen -f -- "$2")
}
complete -o default -o filenames -F _lockstep lockstep
)";
}

}  // namespace lockstep::cli
