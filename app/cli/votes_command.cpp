// `lockstep votes`: exports the votes of a presentation as CSV.
#include <filesystem>
#include <ostream>

#include "cli/command_line.h"
#include "cli/commands.h"
#include "i18n/messages.h"
#include "scenario/reading.h"

#if LOCKSTEP_WITH_CLASSROOM
#include "classroom/voting/vote_log.h"
#endif

namespace lockstep {
namespace {

struct VotesCommand {
  std::string file;
  std::string out;
  bool anonymous = false;
  trace::Language language = trace::Language::kEn;
};

int votes_command([[maybe_unused]] const VotesCommand& command) {
#if LOCKSTEP_WITH_CLASSROOM
  std::error_code error;
  if (std::filesystem::equivalent(command.file, command.out, error))
    return complain({bad_argument("--out", i18n::diagnostic("vote.error.overwrites_log"))});
  const auto log = scenario::read_file(command.file);
  if (!log) return complain(log.problems());
  const auto records = voting::read_log(log.value(), command.file);
  if (!records) return complain(records.problems());
  if (const auto line = records.value().incomplete_line)
    print_notice(
        scenario::describe(scenario::Problem{command.file, "", i18n::diagnostic("vote.incomplete_line", *line)}));
  const std::string csv =
      voting::votes_csv(records.value(), command.anonymous ? voting::CsvNames::kAnonymous : voting::CsvNames::kNamed);
  const bool to_file = !command.out.empty() && command.out != "-";
  return exit_code_for(
      put_out(command.out, [&](std::ostream& out) { out << (to_file ? voting::kByteOrderMark : "") << csv; }));
#else
  return complain({missing_part("votes", Part::kClassroom)});
#endif
}

}  // namespace

void declare_votes(cli::Command& command) {
  command.needs_course = false;
  command.describe("cli.votes.summary", "cli.votes.footer");
  auto& options = command.make<VotesCommand>();
  command.argument("FILE", options.file, "cli.votes.file").required();
  command.flag("--anonymous", options.anonymous, "cli.votes.anonymous");
  command.text("--out", "FILE", options.out, "cli.votes.out");
  command.language(options.language, cli::LanguageHint::kNever);
  command.run = [&] { return votes_command(options); };
}

}  // namespace lockstep
