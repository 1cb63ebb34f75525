// `lockstep assignment`: writes an assignment file.
#include <filesystem>
#include <iostream>

#include "cli/command_line.h"
#include "cli/commands.h"
#include "cli/lecture_command.h"
#include "cli/progress_line.h"
#include "cli/shared_options.h"
#include "course/assessment/assignment.h"
#include "course/assessment/homework_link.h"
#include "course/lecture/lecture.h"
#include "i18n/messages.h"

namespace lockstep {
namespace {

struct AssignmentCommand {
  std::vector<std::string> items;
  std::string title;
  std::string out;
  std::string site;
};

scenario::Result<assessment::Assignment> requested_assignment(const AssignmentCommand& command) {
  for (const std::string& item : command.items) {
    if (lecture::find_plan(item).empty()) continue;
    if (command.items.size() > 1 || !command.title.empty())
      return bad_argument(item, i18n::diagnostic("cli.assignment.plan_alone"));
    return load_named_assignment(item);
  }
  if (command.title.empty()) return bad_argument("--title", i18n::diagnostic("cli.assignment.needs_title"));
  return assessment::make_assignment(command.title, command.items);
}

bool holds_other_assignment(const std::string& file, const assessment::Assignment& assignment) {
  std::error_code error;
  if (!std::filesystem::is_regular_file(file, error)) return false;
  const auto old = assessment::load_assignment(file);
  return old && !assessment::accept_same_hand_ins(old.value(), assignment);
}

int assignment_command(const AssignmentCommand& command) {
  if (!command.site.empty()) {
    if (const auto problem = assessment::site_problem(command.site)) return complain({*problem});
    if (!command.out.ends_with(".json"))
      return complain({bad_argument("--site", i18n::diagnostic("cli.assignment.site_needs_out"))});
  }
  const ProgressLine progress(i18n::diagnostic("cli.working.lessons"));
  const auto assignment = requested_assignment(command);
  if (!assignment) return complain(assignment.problems());
  // The gradebook needs the assignment that the students received.
  if (holds_other_assignment(command.out, assignment.value()))
    return complain({bad_argument("--out " + command.out, i18n::diagnostic("cli.assignment.exists"))});
  for (const std::string& fault : own_lesson_faults(assignment.value()))
    print_notice(i18n::diagnostic("check.warning", fault));
  const auto problems = put_out(command.out, [&](std::ostream& out) { out << assignment.value().source; });
  if (!problems.empty()) return complain(problems);
  if (command.site.empty()) return kExitDone;
  print_notice(i18n::diagnostic("cli.assignment.upload", command.out));
  std::cout << assessment::homework_link(command.site, command.out) << '\n';
  return kExitDone;
}

}  // namespace

void declare_assignment(cli::Command& command) {
  command.describe("cli.assignment.summary", "cli.assignment.footer");
  auto& options = command.make<AssignmentCommand>();
  add_input(command, options.items, "cli.assignment.items").required();
  command.text("--title", "TEXT", options.title, "cli.assignment.title");
  command.text("--out", "FILE", options.out, "cli.option.out");
  command.text("--site", "URL", options.site, "cli.assignment.site");
  add_message_language(command);
  command.run = [&] { return assignment_command(options); };
}

}  // namespace lockstep
