#include "grade/grade_run.h"

#include <filesystem>
#include <utility>

#include "grade/adapt/arguments.h"
#include "grade/adapt/submission.h"
#include "grade/case_pool.h"
#include "i18n/messages.h"
#include "live/system/folder.h"
#include "platform/data_folder.h"
#include "platform/system.h"

namespace lockstep::grade {
namespace {

/// What a client did when it failed alone, without a verdict.
std::vector<std::string> evidence_of(const CaseResult& failure) {
  std::vector<std::string> lines;
  for (const SourceLocation& location : failure.locations) {
    if (location.kind == SourceLocation::Kind::kChange) continue;
    for (std::string& line : lines_of(location, i18n::diagnostic_language())) lines.push_back(std::move(line));
  }
  for (const std::string& line : failure.output) {
    if (!line.starts_with("lockstep:")) lines.push_back("| " + line);
  }
  return lines;
}

/// Without a finding, the case that shortens waits must say which ones it could not shorten.
void mention_unrouted_lines(CaseResult& result, const adapt::Words& lines) {
  if (lines.empty() || result.id != "wait-timeout" || !result.client.empty() || result.skip == Skip::kOverloaded)
    return;
  result.skip = Skip::kLongerWait;
  result.why =
      i18n::both("grade.two_sentences", result.why, i18n::both("grade.unrouted_lines", adapt::join(lines, ", ")));
}

}  // namespace

using scenario::Problem;

GradeRun::GradeRun(GradeOptions options) : options_(std::move(options)) {
  thread_ = std::thread([this] {
    std::vector<Problem> problems = run();
    const std::lock_guard lock(mutex_);
    if (!cancel_) report_.problems = std::move(problems);
    report_.could_not_run = !report_.problems.empty() && !does_not_compile_;
    finished_ = true;
  });
}

GradeRun::~GradeRun() {
  cancel();
  thread_.join();
}

Report GradeRun::report() const {
  const std::lock_guard lock(mutex_);
  return report_;
}

void GradeRun::publish(CaseResult result, bool left_children) {
  const std::lock_guard lock(mutex_);
  Adaptation& chosen = report_.adaptation;
  if (result.is_repeated && !chosen.is_repeated && !chosen.guesses_waiting && !chosen.class_name.empty()) {
    chosen.is_repeated = true;
    chosen.notes.push_back(i18n::both("adapt.note.repeated", shown_code(chosen.lock)));
  }
  if (!chosen.class_name.empty() && result.skip == Skip::kNoLockAgain)
    result.why = i18n::both("grade.skip.single_use", shown_code(chosen.unlock));
  if (!chosen.class_name.empty() && result.skip == Skip::kNoTryLock)
    result.why = i18n::both("grade.skip.no_timed_method");
  if (chosen.is_repeated && result.id == "busy-wait" && result.verdict == Verdict::kWarn) {
    result = {
        .id = result.id, .why = i18n::both("grade.skip.repeated"), .lesson = result.lesson, .trace = result.trace};
  }
  report_.cases.push_back(std::move(result));
  report_.left_children = report_.left_children || left_children;
}

scenario::Result<live::CommandLine> GradeRun::build(adapt::Submission& submission) {
  if (options_.command.empty()) {
    auto built = submission.build(options_.file, options_.selection, options_.class_path);
    const std::lock_guard lock(mutex_);
    report_.compiler_output = submission.compiler_output();
    does_not_compile_ = submission.does_not_compile();
    report_.candidates = submission.candidates();
    if (built) report_.adaptation = submission.adaptation();
    return built;
  }
  live::CommandLine command = options_.command;
  std::string& program = command.front();
  const bool is_path = std::filesystem::path(program).has_parent_path();
  program = is_path ? live::program_file(program) : live::program_on_path(program);
  std::error_code error;
  if (!std::filesystem::is_directory(program, error) && platform::can_execute(program)) return command;
  return Problem{options_.command.front(), "", i18n::diagnostic("grade.no_command")};
}

void GradeRun::write_adapter(const adapt::Submission& submission) {
  AdapterFile adapter = submission.write_adapter(options_.out);
  if (adapter.path.empty()) return;
  adapter.command = platform::program_command() + " grade " + shell_word(adapter.path);
  adapter.command += options_.repeated_options;
  if (!options_.class_path.empty()) adapter.command += " --classpath " + shell_word(options_.class_path);
  const std::lock_guard lock(mutex_);
  report_.adapter = std::move(adapter);
}

std::vector<Problem> GradeRun::run() {
  const auto cases = select_cases(options_.cases);
  if (!cases) return cases.problems();
  const auto folder = live::Folder::make();
  if (!folder) return folder.problems();
  adapt::Submission submission(folder.value().path(), cancel_);
  const auto command = build(submission);
  if (!command) {
    if (!does_not_compile_) write_adapter(submission);
    return command.problems();
  }
  std::error_code error;
  std::filesystem::create_directories(options_.out, error);
  if (error) return {{options_.out, "", i18n::diagnostic("grade.no_folder", error.message())}};

  PoolOptions pool = {.command = command.value(),
                      .folder = folder.value().path(),
                      .out = options_.out,
                      .jobs = options_.jobs,
                      .publish =
                          [&](CaseResult result, bool left_children) {
                            mention_unrouted_lines(result, submission.unrouted_lines());
                            publish(std::move(result), left_children);
                          },
                      .locate = [&](const CaseResult& result) { return submission.locate(result); },
                      .inner_command = submission.inner_command(),
                      .inner_class = submission.inner_class(),
                      .timed_command = submission.timed_command(),
                      .on_progress =
                          [this](SearchProgress progress) {
                            const std::lock_guard lock(mutex_);
                            report_.search = progress;
                          }};
  pool.may_share = submission.may_share();
  pool.class_command = submission.class_command();
  pool.called_class = submission.called_class();
  pool.called_class.guesses_waiting = submission.adaptation().guesses_waiting;
  if (!submission.adaptation().class_name.empty()) pool.other_commands = adapt::with_own_names(pool.command);
  pool.on_other_guess = [this] {
    const std::lock_guard lock(mutex_);
    report_.adaptation.notes.push_back(i18n::both("adapt.note.own_names"));
  };
  std::vector<Problem> unusable;
  if (!submission.guesses(false).empty()) {
    pool.goes_on_after = [&](const CaseOutcome& failure) {
      const adapt::Words guesses = submission.guesses(failure.connected);
      if (guesses.empty()) return true;
      unusable.push_back(
          {options_.file, "",
           i18n::diagnostic("adapt.wrong_guess", adapt::join(guesses, i18n::diagnostic("adapt.guess.separator")))});
      write_adapter(submission);
      const std::lock_guard lock(mutex_);
      report_.compiler_output = evidence_of(failure.result);
      return false;
    };
  }
  const std::vector<Problem> problems = run_cases(cases.value(), pool, cancel_);
  return unusable.empty() ? problems : unusable;
}

}  // namespace lockstep::grade
