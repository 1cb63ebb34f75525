// `lockstep grade`: tests a user's own lock.
#include <filesystem>
#include <iostream>
#include <string>
#include <utility>

#include "cli/command_line.h"
#include "cli/commands.h"
#include "cli/grade_batch.h"
#include "cli/grade_exercise.h"
#include "cli/progress_line.h"
#include "grade/batch_report.h"
#include "grade/diagnosis/causes.h"
#include "grade/grade_run.h"
#include "i18n/messages.h"

#if LOCKSTEP_WITH_LIVE

#include "grade/starter.h"
#include "live/system/ending_signals.h"
#include "live/system/monotonic.h"
#include "platform/data_folder.h"
#include "platform/terminal.h"
#include "platform/user.h"
#endif

namespace lockstep {
namespace {

using cli::GradeFormat;

struct GradeCommand {
  grade::GradeOptions run;
  std::string starter;
  std::string batch;
  const course::ExerciseStage* stage = nullptr;
  GradeFormat format = GradeFormat::kText;
  i18n::Language language = i18n::Language::kEn;
  bool verbose = false;
};

#if LOCKSTEP_WITH_LIVE
std::string language_option(const GradeCommand& command) {
  if (command.language == locale_language()) return {};
  return command.language == i18n::Language::kEn ? " --lang en" : " --lang zh";
}

std::string options_to_repeat(const GradeCommand& command) {
  std::string options;
  if (command.stage != nullptr) options += " --chapter " + std::to_string(command.stage->chapter_number);
  for (const std::string& id : command.run.cases) options += " --case " + grade::shell_word(id);
  if (!command.run.out.empty() && command.batch.empty()) options += " --out " + grade::shell_word(command.run.out);
  return options + language_option(command);
}

int init_starter(const GradeCommand& command) {
  const auto written = grade::write_starter(command.starter, command.run.out, command.language);
  if (!written) return complain(written.problems());
  std::string next = platform::program_command() + " grade " + grade::shell_word(written.value()) + " --chapter 3";
  next += language_option(command);
  std::cout << i18n::tr(command.language, "grade.starter_written", written.value(), next) << "\n";
  return kExitDone;
}

/// Prints each result as it arrives. Returns the signal that interrupted the run, or 0.
int follow_grading(const GradeCommand& command, grade::Report& report) {
  live::EndingSignals signals;
  const grade::GradeRun run(command.run);
  size_t printed = 0;
  constexpr auto kLogInterval = std::chrono::seconds(10);
  ProgressLine progress(i18n::tr(command.language, "cli.working.grading"), kLogInterval);
  int searched = 0;
  const bool prints_cases = command.format == GradeFormat::kText && command.verbose;
  size_t printed_notes = 0;
  for (bool finished = false; !finished; live::sleep_us(50000)) {
    if (const int number = signals.arrived()) return number;
    finished = run.finished();
    report = run.report();
    const std::vector<i18n::Text>& notes = report.adaptation.notes;
    if (prints_cases && printed_notes < notes.size()) {
      const ProgressLine::Pause pause;
      for (; printed_notes < notes.size(); ++printed_notes)
        std::cout << notes[printed_notes].in(command.language) << "\n";
      std::cout << "\n" << std::flush;
    }
    for (; printed < report.cases.size(); ++printed) {
      const grade::CaseResult& result = report.cases[printed];
      if (prints_cases) {
        const ProgressLine::Pause pause;
        const std::string text = grade::case_text(result, command.language, platform::program_command());
        std::cout << (grade::shares_next_reason(report, printed) ? text.substr(0, text.find('\n') + 1) : text)
                  << std::flush;
      } else if (terminal::is_terminal(terminal::Stream::kError)) {
        progress.set(grade::label_of(result.verdict, command.language) + "  " + result.id);
      }
    }
    if (report.search.done != std::exchange(searched, report.search.done) && searched < report.search.total)
      progress.set(i18n::tr(command.language, "grade.search_progress", searched, report.search.total));
  }
  return 0;
}

/// The details of each case, with the program's output, go to a file.
void write_report(const GradeCommand& command, const grade::Report& report, std::ostream& out) {
  if (command.verbose) out << "\n";
  out << diagnosis::brief_text(report, command.language, platform::program_command());
  if (!command.verbose) {
    for (const i18n::Text& note : report.adaptation.notes) {
      const bool is_last = &note == &report.adaptation.notes.back();
      out << note.in(command.language) << (is_last ? "\n" : "  ");
    }
  }
  const std::string path = (std::filesystem::path(command.run.out) / "grade-details.txt").string();
  const auto problems = put_out(path, [&](std::ostream& file) {
    file << grade::detailed_text(report, command.language, platform::program_command());
  });
  if (problems.empty()) {
    out << i18n::tr(command.language, "grade.details", path) << "\n";
  } else {
    complain(problems);
  }
}

int grade_command(GradeCommand command) {
  const int inputs = int{!command.run.file.empty()} + int{!command.run.command.empty()} + int{!command.starter.empty()};
  if (inputs + int{!command.batch.empty()} != 1)
    return complain({{"grade", "", i18n::diagnostic("cli.grade.one_input")}});
  const grade::LockSelection& selection = command.run.selection;
  if (command.run.file.empty() && command.batch.empty() &&
      !(selection.class_name + selection.lock + selection.unlock + command.run.class_path).empty()) {
    return complain({{"grade", "", i18n::diagnostic("cli.grade.needs_file")}});
  }
  command.run.repeated_options = options_to_repeat(command);
  if (command.stage != nullptr) {
    if (!command.run.cases.empty() || !command.starter.empty())
      return complain({{"--chapter", "", i18n::diagnostic("cli.grade.chapter_conflict")}});
    command.run.cases = command.stage->cases;
  }
  if (!command.starter.empty()) return init_starter(command);
  if (command.run.out.empty()) command.run.out = "lockstep-grade";
  if (!command.batch.empty()) return cli::grade_batch(command.batch, command.run, command.format, command.language);
  if (selection.class_name == grade::kAllClasses) {
    const std::filesystem::path path = std::filesystem::absolute(command.run.file).lexically_normal();
    const std::string name = (path.has_filename() ? path.stem() : path.parent_path().filename()).string();
    return cli::grade_students({{name, command.run.file}}, command.run, command.format, command.language);
  }
  grade::Report report;
  if (const int number = follow_grading(command, report)) return 128 + number;
  if (command.format == GradeFormat::kGradescope) {
    if (const int code = cli::write_gradescope(report, command.run.out, command.language)) return code;
  }
  if (!report.problems.empty()) {
    for (const i18n::Text& note : report.adaptation.notes) {
      if (command.format == GradeFormat::kText && !command.verbose)
        std::cout << note.in(i18n::diagnostic_language()) << "\n";
    }
    const int code = complain(report.problems);
    for (const std::string& line : report.compiler_output) std::cerr << line << "\n";
    for (const std::string& line : grade::adapter_lines(report, i18n::diagnostic_language())) std::cerr << line << "\n";
    if (command.format == GradeFormat::kJunit) std::cout << grade::to_junit(report, command.language);
    return code;
  }
  const auto problems = put_out("", [&](std::ostream& out) {
    if (command.format == GradeFormat::kJson) out << grade::to_json(report, command.language);
    if (command.format == GradeFormat::kJunit) out << grade::to_junit(report, command.language);
    if (command.format != GradeFormat::kText) return;
    write_report(command, report, out);
  });
  if (!problems.empty()) return complain(problems);
  if (command.stage != nullptr) {
    std::ostream& out = command.format == GradeFormat::kText ? std::cout : std::cerr;
    return cli::finish_exercise(*command.stage, report, command.language, out);
  }
  return report.count(grade::Verdict::kFail) > 0 ? kExitFailed : kExitDone;
}
#else
int grade_command(const GradeCommand&) { return complain({missing_part("grade", Part::kLive)}); }
#endif

}  // namespace

void declare_grade(cli::Command& command) {
  command.describe("cli.grade.summary", "cli.grade.footer");
  auto& options = command.make<GradeCommand>();
  command.argument("FILE", options.run.file, "cli.grade.file");
  command.trailing = &options.run.command;
  const auto add_case = [&](const std::string& id) { options.run.cases.push_back(id); };
  command.add({"--case", "ID", "cli.grade.case", add_case}).takes_many = true;
  cli::Choices<const course::ExerciseStage*> stages;
  for (const course::ExerciseStage& stage : course::exercise_stages())
    stages.push_back({std::to_string(stage.chapter_number), &stage});
  command.choice("--chapter", options.stage, stages, "cli.grade.chapter");
  command.text("--class", "NAME", options.run.selection.class_name, "cli.grade.class");
  command.text("--lock", "METHOD", options.run.selection.lock, "cli.grade.lock");
  command.text("--unlock", "METHOD", options.run.selection.unlock, "cli.grade.unlock");
  command.text("--classpath", "PATH", options.run.class_path, "cli.grade.classpath");
  command.choice("--format", options.format,
                 {{"text", GradeFormat::kText},
                  {"json", GradeFormat::kJson},
                  {"junit", GradeFormat::kJunit},
                  {"gradescope", GradeFormat::kGradescope}},
                 "cli.grade.format");
  command.flag("--verbose", options.verbose, "cli.grade.verbose");
  command.text("--batch", "DIR", options.batch, "cli.grade.batch");
  command.number("--jobs", "N", options.run.jobs, {1, 64}, "cli.grade.jobs");
  command.text("--out", "DIR", options.run.out, "cli.grade.out");
  command.choice("--init", options.starter, cli::Choices<std::string>{{"java", "java"}, {"python", "python"}},
                 "cli.grade.init");
  command.language(options.language);
  command.run = [&] { return grade_command(options); };
}

}  // namespace lockstep
