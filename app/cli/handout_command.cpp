// `lockstep draw --handout`: lessons on paper.
#include "cli/commands.h"
#include "cli/progress_line.h"
#include "i18n/messages.h"

#if LOCKSTEP_WITH_EXPORT
#include <ostream>

#include "cli/lecture_command.h"
#include "course/lecture/playlist.h"
#include "export/draw.h"
#include "export/handout_files.h"
#include "platform/output.h"

namespace lockstep {

int handout_command(const HandoutCommand& command) {
  if (command.answers && command.answer_sheet)
    return complain({bad_argument("--answer-sheet", i18n::diagnostic("cli.draw.one_kind_of_answers"))});
  const scenario::Result<picture::Format> format = picture::format_of(command.out);
  if (!format || format.value() != picture::Format::kPdf)
    return complain({bad_argument("--out " + command.out, i18n::diagnostic("cli.draw.needs_pdf"))});
  if (const auto wrong = scenario::output_problem(command.out)) return complain({*wrong});
  const ProgressLine progress(i18n::diagnostic("cli.working.writing", command.out));
  const auto pdf = picture::handout_of_files(
      command.files, command.seed.value_or(lecture::kDefaultCheckpointSeed),
      {.language = command.language, .answers = command.answers, .answer_sheet = command.answer_sheet});
  if (!pdf) return complain(pdf.problems());
  for (const std::string& file : command.files) warn_about_plan(file);
  return exit_code_for(scenario::write_file(command.out, [&](std::ostream& out) { out << pdf.value(); }));
}

}  // namespace lockstep
#else
int lockstep::handout_command(const HandoutCommand&) {
  return complain({missing_part("draw --handout", Part::kExport)});
}
#endif
