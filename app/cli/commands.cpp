#include <cerrno>
#include <iostream>
#include <system_error>

#include "cli/commands.h"
#include "cli/progress_line.h"
#include "i18n/messages.h"
#include "platform/interruption.h"
#include "platform/output.h"

namespace lockstep {

using scenario::Problem;

Problem bad_argument(const std::string& argument, const std::string& message) {
  Problem problem;
  problem.file = argument;
  problem.message = message;
  return problem;
}

std::vector<Problem> put_out(const std::string& path, const std::function<void(std::ostream&)>& write) {
  if (!path.empty() && path != kStandardStream) {
    const ProgressLine progress(i18n::diagnostic("cli.working.writing", path));
    const RemovedOnInterruption half_written(scenario::part_of(path));
    const std::optional<Problem> problem = scenario::write_file(path, write);
    return problem ? std::vector<Problem>{*problem} : std::vector<Problem>{};
  }
  const ProgressLine::Pause pause;
  errno = 0;
  write(std::cout);
  std::cout.flush();
  if (std::cout || errno == EPIPE) return {};  // Whoever reads may have seen enough, as `head` has.
  Problem problem{i18n::diagnostic("cli.error.stdout"), "", i18n::diagnostic("cli.error.unwritable"),
                  scenario::ProblemKind::kEnvironment};
  if (errno != 0) problem.message += ": " + std::generic_category().message(errno);
  return {problem};
}

int complain(const std::vector<Problem>& problems) {
  constexpr size_t kTold = 10;  // More would push the first ones, which mostly cause the others, out of sight.
  const ProgressLine::Pause pause;
  int code = kExitInput;
  for (size_t i = 0; i < problems.size(); ++i) {
    if (i < kTold) std::cerr << "lockstep: " << scenario::describe(problems[i]) << "\n";
    if (problems[i].kind == scenario::ProblemKind::kEnvironment) code = kExitEnvironment;
  }
  if (problems.size() > kTold) print_notice(i18n::diagnostic("cli.error.more", problems.size() - kTold));
  return code;
}

int exit_code_for(const std::vector<Problem>& problems) { return problems.empty() ? kExitDone : complain(problems); }
int exit_code_for(const std::optional<Problem>& problem) { return problem ? complain({*problem}) : kExitDone; }

void print_notice(const std::string& text) {
  const ProgressLine::Pause pause;
  std::cerr << "lockstep: " << text << "\n";
}

Problem missing_part(const std::string& what, Part part) {
  constexpr const char* kKeys[] = {"cli.missing.live", "cli.missing.classroom", "cli.missing.export"};
  return {what, "", i18n::diagnostic(kKeys[static_cast<size_t>(part)]), scenario::ProblemKind::kEnvironment};
}

}  // namespace lockstep
