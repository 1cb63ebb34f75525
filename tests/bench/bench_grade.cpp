// bench_grade [SUBMISSIONS]: the 17 cases of version 0.2.0 on the Java example, beside the first eleven run one after
// another, the default run with the search, and a batch. LOCKSTEP_BASELINE may name a released program, to run it too.
#include <sys/resource.h>
#include <unistd.h>

#include <array>
#include <cstdio>
#include <cstdlib>
#include <string>
#include <utility>
#include <vector>

#include "bench/measure.h"
#include "grade/batch.h"
#include "grade/cases.h"
#include "live/external/program.h"
#include "live/system/folder.h"
#include "live/system/monotonic.h"
#include "platform/data_folder.h"

namespace lockstep::bench {
namespace {

using Reports = std::vector<grade::Report>;

constexpr size_t kSequentialCases = 11;
constexpr size_t kReleasedCases = 17;

std::vector<std::string> first_cases(size_t count) {
  std::vector<std::string> ids(count);
  for (size_t i = 0; i < count; ++i) ids[i] = grade::all_cases()[i].id;
  return ids;
}

int report_problem(const scenario::Problem& problem) {
  std::fprintf(stderr, "bench_grade: %s\n", scenario::describe(problem).c_str());
  return 3;
}

std::string example(const std::string& name) { return platform::data_folder() + "/recipes/examples/" + name; }

Reports grade_one(const grade::GradeOptions& options) {
  const grade::GradeRun run(options);
  while (!run.finished()) usleep(20000);
  return {run.report()};
}

/// Counts its verdicts in its text report.
Reports grade_with(const std::string& program, const grade::GradeOptions& options) {
  grade::Report report;
  live::ExternalProgram baseline;
  report.problems = baseline.start({program, "grade", "--lang", "en", "--out", options.out, options.file});
  for (; baseline.running(); usleep(20000)) {
    for (const std::string& line : baseline.poll()) {
      for (const grade::Verdict verdict : {grade::Verdict::kPass, grade::Verdict::kFail, grade::Verdict::kSkipped}) {
        if (line.starts_with(grade::label_of(verdict, i18n::Language::kEn))) report.cases.push_back({line, verdict});
      }
    }
  }
  return {report};
}

/// Half of the class has bugs, which cost more time, because a stuck client has to be waited for.
Reports grade_class(size_t size, const std::string& out) {
  const std::array files = {"FairLock.java", "NaiveLock.java", "CuratorLock.java", "NaiveLock.java"};
  std::vector<grade::Student> students(size);
  for (size_t i = 0; i < size; ++i) students[i] = {std::to_string(i), example(files[i % files.size()])};
  Reports reports;
  for (grade::BatchRun batch(students, {.cases = first_cases(kReleasedCases), .out = out}); !batch.finished();
       usleep(20000)) {
    for (grade::StudentResult& result : batch.poll()) reports.push_back(std::move(result.report));
  }
  return reports;
}

int measure_grading(size_t submissions) {
  const auto folder = live::Folder::make();
  if (!folder) return report_problem(folder.problems().front());
  Table table({"Grading", "tests/bench/run grade"},
              {"run", "passed", "failed", "skipped", "s", "/ first row", "own CPU s", "own peak MB"});
  double first_s = 0;
  std::vector<scenario::Problem> problems;
  const auto measure = [&](const std::string& name, const auto& run) {
    const TimeUs start_us = live::monotonic_us();
    const double start_cpu = cpu_seconds();
    const Reports reports = run();
    const double seconds = static_cast<double>(live::monotonic_us() - start_us) / kSecond;
    if (first_s == 0) first_s = seconds;
    grade::Report all;
    for (const grade::Report& report : reports) {
      all.cases.insert(all.cases.end(), report.cases.begin(), report.cases.end());
      problems.insert(problems.end(), report.problems.begin(), report.problems.end());
    }
    rusage usage = {};
    getrusage(RUSAGE_SELF, &usage);
    table.add({name, std::to_string(all.count(grade::Verdict::kPass)), std::to_string(all.count(grade::Verdict::kFail)),
               std::to_string(all.count(grade::Verdict::kSkipped)), in_figures(seconds), in_figures(seconds / first_s),
               in_figures(cpu_seconds() - start_cpu), in_figures(static_cast<double>(usage.ru_maxrss) / 1024)});
  };
  const grade::GradeOptions whole = {.file = example("FairLock.java"), .out = folder.value().path()};
  grade::GradeOptions sequential = whole;
  sequential.jobs = 1;
  sequential.cases = first_cases(kSequentialCases);
  grade::GradeOptions released = whole;
  released.cases = first_cases(kReleasedCases);
  if (const char* baseline = std::getenv("LOCKSTEP_BASELINE"))
    measure("FairLock.java, the baseline's default run", [&] { return grade_with(baseline, whole); });
  measure("FairLock.java, 17 cases", [&] { return grade_one(released); });
  measure("FairLock.java, 11 cases in turn", [&] { return grade_one(sequential); });
  measure("FairLock.java, the default run", [&] { return grade_one(whole); });
  if (submissions > 0) {
    measure(std::to_string(submissions) + " submissions, 17 cases",
            [&] { return grade_class(submissions, whole.out); });
  }
  if (!problems.empty()) return report_problem(problems.front());
  table.print();
  return 0;
}

}  // namespace
}  // namespace lockstep::bench

// NOLINTNEXTLINE(bugprone-exception-escape): Result::problems() throws only for a result that has a value.
int main(int count, char** arguments) {
  return lockstep::bench::measure_grading(count > 1 ? std::strtoul(arguments[1], nullptr, 10) : 40);
}
