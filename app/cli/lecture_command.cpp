// `lockstep lecture`: lists the lecture plans, or prints the speaker notes of one.
#include "cli/lecture_command.h"
#include "cli/progress_line.h"
#include "course/assessment/homework_link.h"

#include <filesystem>

#include "base/printable.h"
#include "cli/command_line.h"
#include "cli/commands.h"
#include "course/assessment/checkpoint_lesson.h"
#include "course/assessment/teaching_file.h"
#include "course/authoring/check.h"
#include "course/catalog/ids.h"
#include "course/catalog/lesson_reference.h"
#include "course/lecture/plan_ids.h"
#include "course/lecture/plan_notes.h"
#include "course/lecture/playlist.h"
#include "course/lesson/reading.h"
#include "i18n/messages.h"
#include "platform/data_folder.h"
#if LOCKSTEP_WITH_EXPORT
#include "export/notes_pictures.h"
#endif

namespace lockstep {
namespace {

struct LectureCommand {
  std::string plan;
  std::string ids;
  std::optional<uint64_t> seed;
  std::string out;
  i18n::Language language = i18n::Language::kEn;
};

std::string plan_line(const lecture::Plan& plan, i18n::Language language) {
  return base::printable(std::filesystem::path(plan.file).stem().string() + "  " + plan.title.in(language));
}

scenario::Result<std::string> plan_list(i18n::Language language) {
  std::string text;
  for (const std::string& file : lecture::plan_files(platform::data_folder() + "/lessons")) {
    const auto plan = lecture::load_plan(file);
    if (!plan) return plan.problems();
    text += plan_line(plan.value(), language) + "\n";
  }
  return text;
}

scenario::Result<std::string> plan_notes(const LectureCommand& command) {
  const std::string file = lecture::find_plan(command.plan);
  std::error_code error;
  if (file.empty() && !std::filesystem::exists(command.plan, error))
    return bad_argument(command.plan, i18n::diagnostic("cli.lecture.unknown"));
  const bool html = command.out.ends_with(".html");
  lecture::DrawSteps draw_steps;
#if LOCKSTEP_WITH_EXPORT
  if (html) draw_steps = picture::notes_pictures;
#endif
  const auto lines = lecture::notes_of_plan_file(file.empty() ? command.plan : file, command.language, draw_steps);
  if (!lines) return lines.problems();
  warn_about_plan(file);
  return html ? lecture::notes_html(lines.value(), command.language) : lecture::notes_text(lines.value());
}

scenario::Result<std::string> plan_ids(const LectureCommand& command) {
  if (command.ids.starts_with(course::kCheckpointScheme)) {
    const auto paper = course::make_checkpoint(command.ids.substr(course::kCheckpointScheme.size()),
                                               command.seed.value_or(lecture::kDefaultCheckpointSeed));
    if (!paper) return paper.problems();
    return lecture::checkpoint_ids_text(paper.value(), command.language);
  }
  const std::vector<std::string> files = course::files_with_id(course::referenced_id(command.ids));
  const auto lesson = course::load_lesson(files.size() == 1 ? files.front() : command.ids);
  if (!lesson) return lesson.problems();
  return lecture::lesson_ids_text(lesson.value(), command.language);
}

scenario::Result<std::string> lecture_text(const LectureCommand& command) {
  if (command.seed && !command.ids.starts_with(course::kCheckpointScheme))
    return bad_argument("--seed", i18n::diagnostic("cli.lecture.seed_alone"));
  if (command.ids.empty()) return command.plan.empty() ? plan_list(command.language) : plan_notes(command);
  if (!command.plan.empty()) return bad_argument(command.plan, i18n::diagnostic("cli.lecture.ids_alone"));
  return plan_ids(command);
}

int lecture_command(const LectureCommand& command) {
  const ProgressLine progress(i18n::diagnostic("cli.working.lessons"));
  const auto text = lecture_text(command);
  if (!text) return complain(text.problems());
  return exit_code_for(put_out(command.out, [&](std::ostream& out) { out << text.value(); }));
}

void check_plan_file(const std::string& file, i18n::Language language, TeachingFileReport& report) {
  const auto plan = lecture::load_plan(file);
  if (!plan) {
    report.unreadable.insert(report.unreadable.end(), plan.problems().begin(), plan.problems().end());
    return;
  }
  const lecture::Findings findings = lecture::check_plan(plan.value());
  report.unreadable.insert(report.unreadable.end(), findings.broken.begin(), findings.broken.end());
  if (!findings.broken.empty()) return;
  const std::vector<scenario::Problem>& problems = findings.errors;
  report.passed = report.passed && problems.empty();
  report.text += i18n::tr(language, problems.empty() ? "cli.check.plan_passes" : "cli.check.plan_fails",
                          plan_line(plan.value(), language)) +
                 "\n";
  for (const scenario::Problem& problem : problems) report.text += "  " + describe(problem) + "\n";
  for (const scenario::Problem& warning : findings.warnings)
    report.text += "  " + i18n::tr(language, "check.warning", describe(warning)) + "\n";
}

void check_assignment_file(const std::string& file, i18n::Language language, TeachingFileReport& report) {
  const auto assignment = assessment::load_assignment(file);
  if (!assignment) {
    report.unreadable.insert(report.unreadable.end(), assignment.problems().begin(), assignment.problems().end());
    return;
  }
  const std::vector<std::string> faults = own_lesson_faults(assignment.value());
  for (const std::string& fault : faults) report.text += base::printable(file) + ": " + fault + "\n";
  if (faults.empty()) report.text += i18n::tr(language, "cli.check.assignment_opens", base::printable(file)) + "\n";
  report.passed = report.passed && faults.empty();
}

}  // namespace

std::vector<std::string> own_lesson_faults(const assessment::Assignment& assignment) {
  std::vector<std::string> faults;
  for (const assessment::AssignmentItem& item : assignment.items) {
    if (!item.is_own) continue;
    for (scenario::Problem& problem : course::check_lesson(*item.lesson).problems) {
      problem.file = item.id;
      faults.push_back(describe(problem));
    }
  }
  return faults;
}

void warn_about_plan(const std::string& word) {
  const std::string file = lecture::find_plan(word);
  if (file.empty()) return;
  const auto plan = lecture::load_plan(file);
  if (!plan) return;  // A command that needs the plan's lessons fails with this problem.
  for (const std::string& warning : plan.value().findings.as_warnings()) print_notice(warning);
}

scenario::Result<assessment::Assignment> load_named_assignment(const std::string& word) {
  const std::string file = lecture::find_plan(word);
  if (file.empty()) {
    const std::string built_in = assessment::built_in_assignment(word);
    std::error_code error;
    const bool names_file = built_in.empty() || std::filesystem::is_regular_file(word, error);
    return assessment::load_assignment(names_file ? word : built_in);
  }
  const auto assignment = assessment::assignment_of_plan(file);
  if (!assignment) return assignment.problems();
  warn_about_plan(file);
  return assessment::load_assignment(assignment.value());
}

TeachingFileReport check_teaching_files(std::vector<std::string> given, std::vector<std::string>& files,
                                        i18n::Language language) {
  TeachingFileReport report;
  if (given.empty()) given.push_back(platform::data_folder() + "/lessons");
  for (const std::string& folder : given) {
    for (const std::string& file : lecture::plan_files(folder)) check_plan_file(file, language, report);
  }
  std::vector<std::string> others;
  for (const std::string& file : files) {
    if (const std::string plan = lecture::find_plan(file); !plan.empty()) {
      check_plan_file(plan, language, report);
    } else if (assessment::kind_of_file(file) == course::FileKind::kAssignment) {
      check_assignment_file(file, language, report);
    } else {
      others.push_back(file);
    }
  }
  files = others;
  return report;
}

void declare_lecture(cli::Command& command) {
  command.describe("cli.lecture.summary", "cli.lecture.footer");
  auto& options = command.make<LectureCommand>();
  command.argument("PLAN", options.plan, "cli.lecture.plan");
  command.text("--ids", "LESSON", options.ids, "cli.lecture.ids");
  command.number("--seed", "N", options.seed, {}, "cli.present.seed");
  command.text("--out", "FILE", options.out, "cli.lecture.out");
  command.language(options.language);
  command.run = [&] { return lecture_command(options); };
}

}  // namespace lockstep
