// `lockstep doctor`: reports what works on this computer.
#include <iostream>

#include "cli/command_line.h"
#include "cli/commands.h"
#include "cli/doctor/checks.h"
#include "cli/doctor/private_paths.h"
#include "i18n/messages.h"
#include "platform/system_name.h"

namespace lockstep {
namespace {

int doctor_command() {
  std::cout << "Lockstep " LOCKSTEP_VERSION ", " << platform::system_name() << "\n" << std::flush;
  int code = kExitDone;
  for (const doctor::Check& check : doctor::checks()) {
    const doctor::Finding finding = check.run();
    const bool works = finding.remedy.empty();
    const i18n::Key line = works               ? "doctor.line.works"
                           : check.is_optional ? "doctor.line.optional"
                                               : "doctor.line.problem";
    std::cout << i18n::diagnostic(line, i18n::diagnostic(check.name), doctor::without_private_paths(finding.text))
              << "\n";
    if (!works) std::cout << i18n::diagnostic("doctor.line.remedy", finding.remedy) << "\n";
    std::cout.flush();
    if (!works && !check.is_optional) code = kExitEnvironment;
  }
  return code;
}

}  // namespace

void declare_doctor(cli::Command& command) {
  command.describe("cli.doctor.summary", "cli.doctor.footer");
  command.needs_course = false;
  command.language(command.make<i18n::Language>(), cli::LanguageHint::kNever);
  command.run = doctor_command;
}

}  // namespace lockstep
