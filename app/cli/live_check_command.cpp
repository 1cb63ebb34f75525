#include "cli/live_check_command.h"
#include "i18n/hints.h"
#include "i18n/messages.h"

#if LOCKSTEP_WITH_LIVE

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <memory>
#include <optional>
#include <sstream>
#include <thread>
#include <utility>

#include "course/authoring/live_check.h"
#include "course/catalog/shelf.h"
#include "course/lesson/scenario_claims.h"
#include "live/run/live_run.h"
#include "live/system/ending_signals.h"
#include "platform/interruption.h"
#include "trace/json.h"

namespace lockstep {
namespace {

enum class RunStatus : uint8_t { kPending, kPassed, kFailed, kSkipped, kStalled };

/// A lesson or one of its variants.
struct LessonRun {
  const course::Lesson* lesson = nullptr;
  std::optional<size_t> variant = {};
  std::unique_ptr<live::LiveRun> live = {};
  RunStatus status = RunStatus::kPending;

  std::string name(const char* separator) const {
    return variant ? lesson->id + separator + lesson->variants[*variant].id : lesson->id;
  }
};

class LiveChecker {
 public:
  LiveChecker(const LiveCheckCommand& command, const std::vector<course::Lesson>& lessons) : command_(command) {
    for (const course::Lesson& lesson : lessons) plan(lesson);
  }

  /// Returns the signal that interrupted the runs, or 0. No run is left either way.
  int run_all() {
    live::EndingSignals signals;
    int signal = 0;
    while (signal == 0 && errors_.empty() && advance()) {
      std::this_thread::sleep_for(std::chrono::milliseconds(20));
      signal = signals.arrived();
    }
    for (LessonRun& run : runs_) run.live.reset();
    return signal;
  }

  /// Prints the totals and returns the exit code.
  int conclude() {
    if (!errors_.empty()) return complain(errors_);
    std::vector<RunStatus> lessons;
    std::vector<RunStatus> variants;
    for (const LessonRun& run : runs_) {
      (run.variant ? variants : lessons).push_back(run.status);
      if (run.status == RunStatus::kFailed) lessons.back() = RunStatus::kFailed;
      if (run.status == RunStatus::kStalled && lessons.back() != RunStatus::kFailed) lessons.back() = run.status;
    }
    print("\n" + i18n::tr(command_.language, "cli.check.live_totals", totals(lessons), totals(variants)));
    const std::string stalled = stalled_lessons();
    if (!stalled.empty())
      print(i18n::tr(command_.language, "cli.check.rerun", i18n::program_name() + " check --backend live" + stalled));
    if (!errors_.empty()) return complain(errors_);
    if (std::count(lessons.begin(), lessons.end(), RunStatus::kFailed) > 0) return kExitFailed;
    return stalled.empty() ? kExitDone : kExitEnvironment;
  }

 private:
  std::string totals(const std::vector<RunStatus>& all) const {
    const auto count = [&](RunStatus status) { return std::count(all.begin(), all.end(), status); };
    std::string text = i18n::tr(command_.language, "cli.check.counts", count(RunStatus::kPassed),
                                count(RunStatus::kFailed), count(RunStatus::kSkipped));
    if (count(RunStatus::kStalled) == 0) return text;
    return i18n::tr(command_.language, "cli.check.counts_stalled", text, count(RunStatus::kStalled));
  }

  /// The lessons that have a stalled run, as command-line arguments with a space before each.
  std::string stalled_lessons() const {
    std::string arguments;
    const course::Lesson* previous = nullptr;
    for (const LessonRun& run : runs_) {
      if (run.status != RunStatus::kStalled || std::exchange(previous, run.lesson) == run.lesson) continue;
      arguments += " \"" + run.lesson->file + "\"";
    }
    return arguments;
  }

  void add_errors(const std::vector<scenario::Problem>& errors) {
    errors_.insert(errors_.end(), errors.begin(), errors.end());
  }

  void print(const std::string& line) {
    add_errors(put_out({}, [&](std::ostream& out) { out << line << "\n"; }));
  }

  void print_skipped(const std::string& name, const course::Text& reason) {
    print(i18n::tr(command_.language, "cli.check.skipped", name, reason.in(command_.language)));
  }

  /// Lists the lesson's runs, and prints what is skipped before anything starts.
  void plan(const course::Lesson& lesson) {
    for (size_t i = 0; i <= lesson.variants.size(); ++i) {
      LessonRun& run = runs_.emplace_back();
      run.lesson = &lesson;
      if (i > 0) run.variant = i - 1;
      if (const auto reason = course::why_not_live(lesson, run.variant)) {
        run.status = RunStatus::kSkipped;
        if (i == 0 || !lesson.simulated_only) print_skipped(run.name(" "), *reason);
      }
    }
    if (lesson.simulated_only) return;
    for (const course::Claim& claim : lesson.claims) {
      if (const auto reason = course::why_not_live(claim))
        print_skipped(i18n::tr(command_.language, "cli.check.claim", lesson.id, claim.id), *reason);
    }
    for (const course::Sweep& sweep : lesson.sweeps) {
      print_skipped(i18n::tr(command_.language, "cli.check.sweep", lesson.id, sweep.id),
                    i18n::both("cli.check.sweep_skipped"));
    }
  }

  /// Starts and finishes runs. Returns false once none is pending.
  bool advance() {
    int active = 0;
    for (LessonRun& run : runs_) {
      if (run.status != RunStatus::kPending) continue;
      if (++active > command_.jobs) break;
      if (!run.live) {
        const course::Lesson& lesson = *run.lesson;
        run.live = std::make_unique<live::LiveRun>(
            run.variant ? lesson.variants[*run.variant].scenario : lesson.scenario,
            live::LiveOptions{.place = {lesson.file, "/scenario"}, .private_root = true});
        run.live->stop_on_stall();
        run.live->start();
      }
      const bool finished = run.live->finished();
      run.live->poll();
      if (finished && errors_.empty()) finish(run);
    }
    return active > 0;
  }

  void finish(LessonRun& run) {
    if (const TimeUs stall_us = run.live->stall_us(); stall_us > 0) {
      run.status = RunStatus::kStalled;
      print(i18n::tr(command_.language, "cli.check.stalled", run.name(" "), stall_us / kSecond));
    } else {
      add_errors(run.live->problems());
      if (!errors_.empty()) return;
      verify(run);
    }
    if (!command_.out.empty()) {
      add_errors(put_out(command_.out + "/" + run.name("-") + ".jsonl",
                         [&](std::ostream& out) { trace::write_json_lines(run.live->trace(), out); }));
    }
    run.live.reset();
  }

  void verify(LessonRun& run) {
    const course::LiveReport report = course::check_live_run(*run.lesson, run.variant, run.live->trace());
    run.status = report.problems.empty() ? RunStatus::kPassed : RunStatus::kFailed;
    std::ostringstream text;
    text << i18n::tr(command_.language, report.problems.empty() ? "cli.check.passed" : "cli.check.failed",
                     run.name(" "), report.claims, run.lesson->claims.size(), report.steps, report.predictions);
    for (const scenario::Problem& problem : report.problems) text << "\n  " << scenario::describe(problem);
    for (const scenario::Problem& note : report.notes)
      text << "\n  " << i18n::tr(command_.language, "cli.check.note", scenario::describe(note));
    print(text.str());
  }

  const LiveCheckCommand& command_;
  std::vector<LessonRun> runs_;            // each lesson, followed by its variants
  std::vector<scenario::Problem> errors_;  // they stop the command, unlike a failed run
};

}  // namespace

int live_check_command(const LiveCheckCommand& command, const std::vector<std::string>& files) {
  std::error_code ignored;
  if (!command.out.empty() && !std::filesystem::is_directory(command.out, ignored)) {
    return complain({bad_argument(command.out, i18n::diagnostic("cli.check.not_folder"))});
  }
  std::vector<course::Lesson> lessons;
  for (const std::string& file : files) {
    const bool named = std::find(command.files.begin(), command.files.end(), file) != command.files.end();
    if (course::is_on_shelf(file)) {
      if (!named) continue;
      return complain({bad_argument(file, i18n::diagnostic("cli.check.not_lesson"))});
    }
    auto lesson = course::load_claims(file);
    if (!lesson) return complain(lesson.problems());
    lessons.push_back(std::move(lesson.value()));
  }
  if (lessons.empty()) return complain({bad_argument("--backend live", i18n::diagnostic("cli.check.no_lessons"))});
  LiveChecker checker(command, lessons);
  if (const int signal = checker.run_all()) end_by(signal);
  return checker.conclude();
}

}  // namespace lockstep

#else

int lockstep::live_check_command(const LiveCheckCommand&, const std::vector<std::string>&) {
  return complain({missing_part("--backend live", Part::kLive)});
}

#endif
