#include "cli/grade_batch.h"

#if LOCKSTEP_WITH_LIVE

#include <algorithm>
#include <filesystem>
#include <iostream>
#include <optional>
#include <utility>
#include <vector>

#include "cli/commands.h"
#include "grade/batch_report.h"
#include "grade/score.h"
#include "i18n/messages.h"
#include "live/system/ending_signals.h"
#include "live/system/monotonic.h"
#include "live/system/printable.h"
#include "platform/output.h"

namespace lockstep::cli {
namespace {

std::optional<scenario::Problem> save_report(const std::filesystem::path& path, const std::string& text) {
  std::error_code error;
  std::filesystem::create_directories(path.parent_path(), error);
  if (error)
    return scenario::Problem{path.parent_path().string(), "", i18n::diagnostic("grade.no_folder", error.message())};
  return scenario::write_file(path.string(), [&](std::ostream& out) { out << text; });
}

std::optional<scenario::Problem> save_student(const grade::StudentResult& result, const std::string& out,
                                              GradeFormat format, i18n::Language language) {
  const grade::Report& report = result.report;
  const std::filesystem::path folder = grade::report_folder(out, result.student);
  if (auto problem = save_report(folder / "report.txt", grade::student_text(report, language))) return problem;
  if (auto problem = save_report(folder / "report.json", grade::student_json(result, language))) return problem;
  if (format == GradeFormat::kGradescope)
    return save_report(folder / "results.json", grade::to_gradescope(report, language));
  if (format != GradeFormat::kJunit) return std::nullopt;
  return save_report(folder / "report.xml", grade::to_junit(report, language));
}

void print_student(const grade::StudentResult& result, size_t done, size_t total, i18n::Language language) {
  const grade::Report& report = result.report;
  const std::string name = live::printable(result.student.name, 80);
  std::string outcome = i18n::tr(language, "grade.incomplete");
  if (!report.problems.empty()) {
    outcome = scenario::describe(report.problems.front());
  } else if (grade::has_score(report)) {
    outcome = i18n::tr(language, "grade.batch.score", grade::score_of(report).percent(),
                       grade::summary_of(report, language).front());
  }
  if (!report.adapter.path.empty())
    outcome += "\n      " + i18n::tr(language, "grade.batch.adapter", report.adapter.command);
  std::cout << "[" << done << "/" << total << "] " << name << "  " << outcome << "\n" << std::flush;
}

int exit_code_of(const grade::Report& report) {
  if (grade::lacks_tools(report)) return kExitEnvironment;
  return report.problems.empty() && report.count(grade::Verdict::kFail) == 0 ? kExitDone : kExitFailed;
}

}  // namespace

int grade_batch(const std::string& folder, const grade::GradeOptions& options, GradeFormat format,
                i18n::Language language) {
  if (const auto cases = grade::select_cases(options.cases); !cases) return complain(cases.problems());
  const auto found = grade::find_submissions(folder, options.out);
  if (!found) return complain(found.problems());
  for (const std::string& name : found.value().ignored)
    std::cerr << i18n::tr(language, "grade.batch.ignored", live::printable(name, 200)) << "\n";
  return grade_students(found.value().students, options, format, language);
}

int grade_students(const std::vector<grade::Student>& students, const grade::GradeOptions& options, GradeFormat format,
                   i18n::Language language) {
  const auto cases = grade::select_cases(options.cases);
  if (!cases) return complain(cases.problems());
  const std::filesystem::path table = std::filesystem::path(options.out) / "scores.csv";
  std::vector<grade::StudentResult> results;
  // Saved now and after each student, so that a bad --out is noticed early and an interrupted batch keeps its scores.
  const auto save_table = [&] { return save_report(table, grade::to_csv(results, cases.value())); };
  if (const auto problem = save_table()) return complain({*problem});
  std::cerr << i18n::tr(language, "grade.batch.unsandboxed", students.size()) << "\n" << std::flush;

  live::EndingSignals signals;
  int code = kExitDone;
  for (grade::BatchRun batch(students, options); !batch.finished(); live::sleep_us(50000)) {
    if (const int number = signals.arrived()) return 128 + number;
    for (grade::StudentResult& finished : batch.poll()) {
      const grade::StudentResult& result = results.emplace_back(std::move(finished));
      print_student(result, results.size(), batch.size(), language);
      code = std::max(code, exit_code_of(result.report));
      if (const auto problem = save_student(result, options.out, format, language))
        code = std::max(code, complain({*problem}));
      if (const auto problem = save_table()) return complain({*problem});
    }
  }
  std::cout << "\n" << i18n::tr(language, "grade.batch.written", table.string()) << "\n";
  const auto unscored =
      std::count_if(results.begin(), results.end(), [](const auto& one) { return !grade::has_score(one.report); });
  if (unscored > 0) std::cout << i18n::tr(language, "grade.batch.unscored", unscored) << "\n";
  return code;
}

int write_gradescope(const grade::Report& report, const std::string& out, i18n::Language language) {
  const std::string json = grade::to_gradescope(report, language);
  if (const auto problem = save_report(std::filesystem::path(out) / "results.json", json)) return complain({*problem});
  return exit_code_for(put_out("", [&](std::ostream& stream) { stream << json; }));
}

}  // namespace lockstep::cli
#endif
