// `lockstep checkpoint`: prints a chapter's checkpoint.
#include <string>
#include <string_view>

#include <nlohmann/json.hpp>

#include "cli/command_line.h"
#include "cli/commands.h"
#include "cli/shared_options.h"
#include "course/assessment/checkpoint_edition.h"
#include "course/assessment/checkpoint_report.h"
#include "i18n/messages.h"

namespace lockstep {
namespace {

struct CheckpointCommand {
  std::string chapter;
  uint64_t seed = 1;
  bool answers = false;
  std::string edition;
  Output format = Output::kText;
  trace::Language language = trace::Language::kEn;
};

scenario::Result<course::Checkpoint> requested_checkpoint(const CheckpointCommand& command) {
  if (command.edition.empty()) return course::make_checkpoint(command.chapter, command.seed);
  const course::ChapterEdition named = course::split_edition(command.chapter);
  if (!named.edition.empty() && named.edition != command.edition)
    return bad_argument("--edition", i18n::diagnostic("cli.checkpoint.two_editions"));
  return course::make_checkpoint(course::with_edition(named.chapter, command.edition), command.seed);
}

int checkpoint_command(const CheckpointCommand& command) {
  const scenario::Result<course::Checkpoint> checkpoint = requested_checkpoint(command);
  if (!checkpoint) return complain(checkpoint.problems());
  return exit_code_for(put_out("", [&](std::ostream& out) {
    if (command.format == Output::kJson) {
      out << course::checkpoint_to_json(checkpoint.value(), command.answers, command.language).dump(2) << '\n';
    } else {
      course::write_checkpoint(checkpoint.value(), command.answers, command.language, out);
    }
  }));
}

}  // namespace

void declare_checkpoint(cli::Command& command) {
  command.describe("cli.checkpoint.summary", "cli.checkpoint.footer");
  auto& options = command.make<CheckpointCommand>();
  command.argument("CHAPTER", options.chapter, "cli.checkpoint.chapter").required();
  command.number("--seed", "N", options.seed, {}, "cli.checkpoint.seed");
  command.flag("--answers", options.answers, "cli.checkpoint.answers");
  cli::Choices<std::string> editions;
  editions.reserve(course::kEditions.size());
  for (const std::string_view edition : course::kEditions) editions.emplace_back(edition, edition);
  command.choice("--edition", options.edition, editions, "cli.checkpoint.edition");
  add_format(command, options.format);
  command.language(options.language);
  command.run = [&] { return checkpoint_command(options); };
}

}  // namespace lockstep
