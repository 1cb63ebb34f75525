// `lockstep gradebook`: scores a folder of hand-ins.
#include <filesystem>
#include <iostream>

#include "cli/command_line.h"
#include "cli/commands.h"
#include "cli/lecture_command.h"
#include "cli/progress_line.h"
#include "course/assessment/gradebook_report.h"
#include "export/unicode_folding.h"
#include "i18n/messages.h"
#include "platform/output.h"

namespace lockstep {
namespace {

struct GradebookCommand {
  std::string assignment;
  std::string folder;
  std::string out;
  i18n::Language language = i18n::Language::kEn;
};

scenario::Result<assessment::Gradebook> score_hand_ins(const assessment::Assignment& assignment,
                                                       const std::string& folder) {
  assessment::FoldName fold;
#if LOCKSTEP_WITH_EXPORT
  fold = picture::folded_text;
#endif
  ProgressLine progress(i18n::diagnostic("cli.working.scoring"));
  return assessment::make_gradebook(assignment, folder, fold, [&](int64_t done, int64_t all) {
    progress.set_share(done, all);
    return true;
  });
}

int gradebook_command(const GradebookCommand& command) {
  const auto assignment = load_named_assignment(command.assignment);
  if (!assignment) return complain(assignment.problems());
  const auto book = score_hand_ins(assignment.value(), command.folder);
  if (!book) return complain(book.problems());
  for (const scenario::Problem& problem : book.value().problems) {
    std::error_code error;
    if (!std::filesystem::equivalent(problem.file, command.assignment, error)) print_notice(describe(problem));
  }
  // The teacher may have added marks to an earlier table.
  const std::string path = command.out.empty() ? scenario::free_name("gradebook.csv") : command.out;
  const auto problems =
      put_out(path, [&](std::ostream& out) { out << gradebook_csv(assignment.value(), book.value()); });
  if (!problems.empty()) return complain(problems);
  const std::string missed = most_missed_text(assignment.value(), book.value(), command.language);
  if (path == kStandardStream) {
    std::cerr << missed;
    return kExitDone;
  }
  return exit_code_for(put_out("", [&](std::ostream& out) {
    out << i18n::tr(command.language, "gradebook.written", book.value().rows.size(), path) << "\n"
        << lesson_columns_text(assignment.value(), command.language)
        << checkpoint_command_text(book.value(), command.language) << missed;
  }));
}

}  // namespace

void declare_gradebook(cli::Command& command) {
  command.describe("cli.gradebook.summary", "cli.gradebook.footer");
  auto& options = command.make<GradebookCommand>();
  command.argument("ASSIGNMENT", options.assignment, "cli.gradebook.assignment").required();
  command.argument("DIR", options.folder, "cli.gradebook.folder").required();
  command.text("--out", "FILE", options.out, "cli.gradebook.out");
  command.language(options.language);
  command.run = [&] { return gradebook_command(options); };
}

}  // namespace lockstep
