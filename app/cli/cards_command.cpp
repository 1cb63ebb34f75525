// `lockstep cards`: exports the interview questions.
#include "cli/command_line.h"
#include "cli/commands.h"
#include "cli/subject.h"
#include "course/study/cards_text.h"

namespace lockstep {

int cards_command(const CardsCommand& command) {
  const scenario::Result<std::vector<course::Topic>> topics = read_topics();
  if (!topics) return complain(topics.problems());
  return exit_code_for(put_out(command.out, [&](std::ostream& out) {
    course::write_cards(topics.value(), command.format, command.language == trace::Language::kZh, out);
  }));
}

void declare_cards(cli::Command& command) {
  command.describe("cli.cards.summary", "cli.cards.footer");
  auto& options = command.make<CardsCommand>();
  command.choice("--format", options.format,
                 {{"markdown", course::CardsFormat::kMarkdown}, {"anki", course::CardsFormat::kAnki}},
                 "cli.cards.format");
  command.text("--out", "FILE", options.out, "cli.option.out");
  command.language(options.language);
  command.run = [&] { return cards_command(options); };
}

}  // namespace lockstep
