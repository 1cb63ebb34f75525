#include "cli/slides_command.h"

#include "cli/progress_line.h"
#include "i18n/messages.h"

#if LOCKSTEP_WITH_EXPORT
#include <filesystem>
#include <ostream>

#include "cli/lecture_command.h"
#include "course/assessment/homework_link.h"
#include "export/draw.h"
#include "export/slide_deck.h"
#include "platform/output.h"

#if LOCKSTEP_WITH_CLASSROOM
#include "classroom/qr_code.h"
#endif

namespace lockstep {

int slides_command(const DrawCommand& command, const std::string& site) {
  if (const auto problem = assessment::site_problem(site); problem && !site.empty()) return complain({*problem});
  const scenario::Result<picture::Format> format = picture::format_of(command.out);
  if (!format || format.value() != picture::Format::kPdf)
    return complain({bad_argument("--out " + command.out, i18n::diagnostic("cli.draw.needs_pdf"))});
  if (const auto wrong = scenario::output_problem(command.out)) return complain({*wrong});
  const std::string file = lecture::find_plan(command.file);
  std::error_code error;
  if (file.empty() && !std::filesystem::exists(command.file, error))
    return complain({bad_argument(command.file, i18n::diagnostic("cli.lecture.unknown"))});
  const ProgressLine progress(i18n::diagnostic("cli.working.writing", command.out));
  const auto plan = lecture::load_plan(file.empty() ? command.file : file);
  if (!plan) return complain(plan.problems());
  picture::DeckOptions options = {.language = command.language, .theme = command.theme, .site = site};
#if LOCKSTEP_WITH_CLASSROOM
  options.encode_link = [](const std::string& link) {
    const live::QrCode code = live::qr_code(link);
    return picture::LinkCode{code.size, code.dark};
  };
#endif
  const auto pdf = picture::slide_deck_of(plan.value(), options);
  if (!pdf) return complain(pdf.problems());
  warn_about_plan(file);
  return exit_code_for(scenario::write_file(command.out, [&](std::ostream& out) { out << pdf.value(); }));
}

}  // namespace lockstep
#else
int lockstep::slides_command(const DrawCommand& /*command*/, const std::string& /*site*/) {
  return complain({missing_part("draw --slides", Part::kExport)});
}
#endif
