// `lockstep list`: prints the ids that commands accept in place of a file.
#include <ostream>

#include "cli/command_line.h"
#include "cli/commands.h"
#include "course/catalog/ids.h"
#include "course/catalog/lesson_numbers.h"
#include "i18n/messages.h"
#include "platform/terminal.h"
#include "scenario/reading.h"

namespace lockstep {
namespace {

struct ListCommand {
  bool ids_only = false;
  trace::Language language = trace::Language::kZh;
};

i18n::Key heading_of(const course::Listed& entry) {
  if (!entry.built_in) return "cli.list.own";
  switch (entry.id.front()) {
    case 'C': return "course.group.challenges";
    case 'D': return "gui.drills";
    case 'R': return "review.title";
    default: return "cli.list.lessons";
  }
}

int list_command(const ListCommand& command) {
  std::vector<scenario::Problem> unreadable;
  course::LessonNumbers numbers;
  if (!command.ids_only)
    numbers = course::LessonNumbers(course::load_chapters(scenario::data_folder() + "/lessons", unreadable));
  // Scripts read one entry per line.
  const bool has_headings = !command.ids_only && terminal::is_terminal(terminal::Stream::kOutput);
  i18n::Key heading;
  const auto problems = put_out({}, [&](std::ostream& out) {
    for (const course::Listed& entry : course::list_course(unreadable)) {
      if (has_headings && heading != heading_of(entry))
        out << (heading.empty() ? "" : "\n") << i18n::tr(command.language, heading_of(entry)) << "\n";
      heading = heading_of(entry);
      out << entry.id;
      if (const std::string number = numbers.of(entry.id); entry.built_in && !number.empty()) out << "  " << number;
      if (!command.ids_only) out << "  " << entry.title.in(command.language);
      if (!command.ids_only && !entry.built_in) out << "  (" << entry.file << ")";
      out << "\n";
    }
  });
  if (!problems.empty()) return complain(problems);
  return exit_code_for(unreadable);
}

}  // namespace

void declare_list(cli::Command& command) {
  command.describe("cli.list.summary", "cli.list.footer");
  auto& options = command.make<ListCommand>();
  command.flag("--ids", options.ids_only, "cli.list.ids");
  command.language(options.language);
  command.run = [&] { return list_command(options); };
}

}  // namespace lockstep
