// `lockstep check`: verifies claims.
#include <filesystem>
#include <map>
#include <mutex>
#include <ostream>
#include <variant>

#include "base/place.h"
#include "cli/command_line.h"
#include "cli/commands.h"
#include "cli/lecture_command.h"
#include "cli/live_check_command.h"
#include "cli/parallel_tasks.h"
#include "cli/progress_line.h"
#include "cli/shared_options.h"
#include "course/authoring/check.h"
#include "course/authoring/report_table.h"
#include "course/catalog/opening.h"
#include "course/catalog/shelf.h"
#include "course/lesson/reading.h"
#include "course/review/review_catalog.h"
#include "i18n/messages.h"
#include "scenario/reading.h"
#include "storyboard/labels.h"
#include "storyboard/rules.h"
#include "trace/conditions.h"
#include "trace/formats/text.h"

namespace lockstep {
namespace {

using scenario::Result;

/// The given files, with the lessons of each folder among them; of none, those of the course.
Result<std::vector<std::string>> lessons_of(std::vector<std::string> given, bool with_reviews) {
  if (given.empty()) given.push_back(scenario::data_folder() + "/lessons");
  std::vector<std::string> files;
  for (const std::string& one : given) {
    std::error_code error;
    if (!std::filesystem::is_directory(one, error)) {
      files.push_back(one);
      continue;
    }
    const Result<std::vector<std::string>> within = course::lesson_files(one);
    const std::vector<std::string> beside = course::shelf_files(one);
    if (!within && beside.empty()) return within.problems();
    if (within) files.insert(files.end(), within.value().begin(), within.value().end());
    const std::vector<std::string> reviews = with_reviews ? course::review_files(one) : std::vector<std::string>();
    files.insert(files.end(), reviews.begin(), reviews.end());
    files.insert(files.end(), beside.begin(), beside.end());
  }
  return files;
}

void write_scenario_report(const course::LessonReport& report, trace::Language language, std::ostream& out) {
  out << report.file << "\n";
  for (const course::ClaimRow& claim : report.claims) {
    const std::string& text = claim.text.in(language);
    out << "  " << i18n::tr(language, claim.passed ? "cli.check.claim_holds" : "cli.check.claim_fails", claim.id)
        << (text.empty() ? "" : "  ") << text << "\n";
  }
  for (const scenario::Problem& problem : report.problems) out << "  " << describe(problem) << "\n";
}

/// The first value at `pointer` in the run; monostate if there never is one.
scenario::Value first_value_at(const trace::Trace& played, const std::string& pointer) {
  trace::Cursor cursor(played);
  for (int64_t index = trace::kNoEvent; index < played.size(); ++index) {
    cursor.seek(index);
    scenario::Value value = trace::value_at(cursor.snapshot(), played.lock_path(), pointer);
    if (value != scenario::Value{}) return value;
  }
  return {};
}

void warn_of_mixed_types(const scenario::Condition& condition, const trace::Trace& played, const scenario::Place& place,
                         trace::Language language, std::vector<std::string>& warnings) {
  const scenario::Value found = first_value_at(played, condition.at);
  const scenario::Value operand = condition.test == scenario::Test::kSameAs
                                      ? first_value_at(played, std::get<std::string>(condition.operand))
                                      : condition.operand;
  if (found == scenario::Value{} || operand == scenario::Value{} || found.index() == operand.index()) return;
  warnings.push_back(describe(place.problem(
      i18n::tr(language, "cli.check.mixed_types", condition.at, trace::to_text(found), trace::to_text(operand)))));
}

/// A plain scenario has no variants to show that its claims can fail, so they may hold by accident.
void warn_of_vacuous_claims(const course::Lesson& lesson, const trace::Trace& played, const trace::Ending& ending,
                            trace::Language language, std::vector<std::string>& warnings) {
  const std::string& file = lesson.file;
  if (ending.step > 0) {
    const scenario::Place step = scenario::Place{file, "/steps"}.at(static_cast<size_t>(ending.step - 1));
    warnings.push_back(
        describe(step.problem(i18n::tr(language, "cli.check.step_never_ran", trace::words_of(ending, language)))));
  }
  for (int64_t index = 0; index < played.size(); ++index) {
    if (played.kind_at(index) != trace::EventKind::kIntervened) continue;
    const trace::Event action = played.event(index);
    if (action.data.error != trace::kNotPossible) continue;
    warnings.push_back(describe(scenario::Place{file, "/steps"}.problem(
        i18n::tr(language, "cli.check.action_skipped", action.data.what, trace::time_text(action.time_us)))));
  }
  const std::vector<course::Claim>& claims = lesson.claims;
  for (size_t i = 0; i < claims.size(); ++i)
    warn_of_mixed_types(claims[i].condition, played, scenario::Place{file, "/claims"}.at(i), language, warnings);
}

bool is_built_in_review(const std::string& file) {
  const std::filesystem::path folder = std::filesystem::absolute(file).lexically_normal().parent_path();
  return folder.filename() == course::kReviewsFolder && course::is_built_in_lesson(folder.string());
}

/// They fail a built-in lesson or review, and are warnings in a user's.
void add_picture_problems(course::LessonReport& report) {
  if (report.directed == nullptr) return;
  const bool is_built_in = course::is_built_in_lesson(report.file) || is_built_in_review(report.file);
  auto& list = is_built_in ? report.problems : report.warnings;
  for (scenario::Problem& problem : storyboard::check_pictures(*report.directed, storyboard::EstimatedMeasure()))
    list.push_back(std::move(problem));
}

course::CourseReport check_files(const std::vector<std::string>& files, trace::Language language,
                                 std::vector<std::string>& warnings) {
  std::mutex mutex;
  std::map<std::string, std::vector<std::string>> warnings_by_file;
  const auto on_scenario = [&](const course::Lesson& lesson, const trace::Trace& played, const trace::Ending& ending) {
    std::vector<std::string> own;
    warn_of_vacuous_claims(lesson, played, ending, language, own);
    const std::scoped_lock lock(mutex);
    warnings_by_file[lesson.file] = std::move(own);
  };
  course::CourseReport report =
      course::check_all(files, on_scenario, parallel_runner(i18n::diagnostic("cli.working.claims")));
  for (const course::LessonReport& checked : report.scenarios) {
    const std::vector<std::string>& own = warnings_by_file[checked.file];
    warnings.insert(warnings.end(), own.begin(), own.end());
  }
  const base::TaskRunner run_tasks = parallel_runner(i18n::diagnostic("cli.working.pictures"));
  run_tasks(report.lessons.size(), [&](size_t index) { add_picture_problems(report.lessons[index]); });
  return report;
}

}  // namespace

int check_command(const CheckCommand& command) {
  Result<std::vector<std::string>> files = lessons_of(command.files, command.backend != Backend::kLive);
  if (!files) return complain(files.problems());
  i18n::set_diagnostic_language(command.language);  // The problems in these files are part of the results.
  if (command.backend == Backend::kLive) {
    return live_check_command({command.files, command.language, command.jobs.value_or(1), command.out}, files.value());
  }
  if (command.jobs || !command.out.empty()) {
    return complain({bad_argument(command.jobs ? "--jobs" : "--out", i18n::diagnostic("cli.error.needs_live"))});
  }
  std::vector<std::string> warnings;
  std::optional<ProgressLine> progress(std::in_place, i18n::diagnostic("cli.working.claims"));
  const TeachingFileReport teaching = check_teaching_files(command.files, files.value(), command.language);
  const course::CourseReport report = check_files(files.value(), command.language, warnings);
  progress.reset();
  const auto problems = put_out({}, [&](std::ostream& out) {
    out << teaching.text;
    for (const course::LessonReport& one : report.scenarios) write_scenario_report(one, command.language, out);
    if (!report.lessons.empty() || report.showings > 0 || !report.drills.empty() || !report.not_shown.empty()) {
      course::write_report(report, command.language, out);
    }
  });
  if (!problems.empty()) return complain(problems);
  for (const course::LessonReport& lesson : report.lessons) {
    for (const scenario::Problem& late : lesson.warnings)
      warnings.push_back(i18n::diagnostic("check.warning", describe(late)));
  }
  for (const std::string& warning : warnings) print_notice(warning);
  if (!report.unreadable.empty()) return complain(report.unreadable);
  if (!teaching.unreadable.empty()) return complain(teaching.unreadable);
  return report.passed() && teaching.passed ? kExitDone : kExitFailed;
}

void declare_check(cli::Command& command) {
  command.describe("cli.check.summary");
  auto& options = command.make<CheckCommand>();
  add_input(command, options.files, "cli.check.files");
  add_backend(command, options.backend);
  command.number("--jobs", "N", options.jobs, {1, 16}, "cli.check.jobs");
  command.text("--out", "FOLDER", options.out, "cli.check.out");
  command.language(options.language);
  command.run = [&] { return check_command(options); };
}

}  // namespace lockstep
