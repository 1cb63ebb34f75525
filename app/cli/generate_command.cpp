// `lockstep generate man|bash` (hidden): prints the man page or the bash completion.
#include "cli/command_line.h"
#include "cli/commands.h"
#include "cli/options/help.h"
#include "i18n/hints.h"

namespace lockstep {

void declare_generate(cli::Command& command) {
  command.needs_course = false;
  auto& write = command.make<decltype(&cli::write_man_page)>();
  command
      .choice("KIND", write, {{"man", cli::write_man_page}, {"bash", cli::write_bash_completion}}, "cli.generate.kind")
      .required();
  command.language(command.make<i18n::Language>(), cli::LanguageHint::kNever);
  command.run = [&] {
    i18n::set_program_name("lockstep");  // These files are for an installed copy.
    cli::Commands commands;
    declare_commands(commands);
    return exit_code_for(put_out({}, [&](std::ostream& out) { write(commands, out); }));
  };
}

}  // namespace lockstep
