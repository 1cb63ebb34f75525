// `lockstep draft`: what has happened in a run, as a lesson to go on with.
#include <filesystem>
#include <iostream>

#include <nlohmann/json.hpp>

#include "cli/command_line.h"
#include "cli/commands.h"
#include "cli/progress_line.h"
#include "cli/shared_options.h"
#include "cli/subject.h"
#include "course/authoring/own_lessons.h"
#include "course/authoring/written.h"
#include "course/catalog/opening.h"
#include "platform/output.h"

namespace lockstep {
namespace {

using scenario::Problem;
using scenario::Result;

/// The number that a lesson's file begins with: "M07-pause.json".
std::string id_in(const std::string& path) {
  const std::string name = std::filesystem::path(path).filename().string();
  const auto digit = [&](size_t at) { return name[at] >= '0' && name[at] <= '9'; };
  const bool numbered = name.size() > 3 && (name[0] == 'L' || name[0] == 'M') && digit(1) && digit(2);
  return numbered ? name.substr(0, 3) : course::DraftHead().id;
}

}  // namespace

int draft_command(const DraftCommand& command) {
  if (!command.out.empty()) {
    if (const auto problem = scenario::output_problem(command.out)) return complain({*problem});
  }
  Result<course::Opened> opened = open_input(command.file);
  if (!opened) return complain(opened.problems());
  course::DraftHead head;
  if (const auto& lesson = opened.value().lesson)
    head = {.title = lesson->title, .group = lesson->group, .builds_on = {lesson->id}};
  const Result<trace::Trace> story = run_of(opened.value(), command.variant);
  if (!story) return complain(story.problems());
  const ProgressLine progress(i18n::diagnostic("cli.working.drafting"));
  const auto about_file = [&](std::vector<Problem> problems) {
    for (Problem& problem : problems) problem.file = problem.file.empty() ? command.file : problem.file;
    return complain(problems);
  };
  if (command.out.empty()) {
    const Result<std::string> kept = course::keep_draft(story.value(), head);
    if (!kept) return about_file(kept.problems());
    const ProgressLine::Pause pause;
    std::cout << kept.value() << std::endl;
    return kExitDone;
  }
  head.id = id_in(command.out);
  const Result<nlohmann::json> draft = course::draft_of(story.value(), head);
  if (!draft) return about_file(draft.problems());
  return exit_code_for(put_out(command.out, [&](std::ostream& out) { out << course::written(draft.value()); }));
}

void declare_draft(cli::Command& command) {
  command.describe("cli.draft.summary", "cli.draft.footer");
  auto& options = command.make<DraftCommand>();
  add_input(command, options.file, "cli.option.input").required();
  command.text("--variant", "ID", options.variant, "cli.option.variant");
  command.text("--out", "LESSON", options.out, "cli.draft.out");
  add_message_language(command);
  command.run = [&] { return draft_command(options); };
}

}  // namespace lockstep
