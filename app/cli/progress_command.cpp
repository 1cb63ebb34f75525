// `lockstep progress`: shows, exports, imports or resets learning progress.
#include <iostream>

#include <nlohmann/json.hpp>

#include "cli/command_line.h"
#include "cli/commands.h"
#include "cli/subject.h"
#include "course/assessment/mastery.h"
#include "course/catalog/ids.h"
#include "course/catalog/shelf.h"
#include "course/drills/challenge.h"
#include "course/lesson/reading.h"
#include "course/review/review_catalog.h"
#include "course/study/exercise.h"
#include "course/study/lesson_marks.h"
#include "course/study/path.h"
#include "course/study/progress_file.h"
#include "course/study/progress_import.h"
#include "course/study/study_plan.h"
#include "gui/model/catalog.h"
#include "gui/shell/resume/resume_file.h"
#include "i18n/messages.h"
#include "platform/data_folder.h"
#include "platform/user.h"
#include "scenario/reading.h"

namespace lockstep {
namespace {

using course::Progress;
using scenario::Problem;
using scenario::Result;

std::vector<std::string> lesson_files_in(const std::string& folder) {
  const auto files = course::lesson_files(scenario::data_folder() + "/lessons" + folder);
  return files ? files.value() : std::vector<std::string>();
}

/// Lists the finished lessons of the course under "Passed" and "Viewed".
void write_marks(const Progress& progress, trace::Language language, std::ostream& out) {
  std::string passed;
  std::string viewed;
  for (const auto& [id, studied] : progress.lessons) {
    if (!studied.finished) continue;
    const auto lesson = course::load_lesson(course::file_of_lesson(id, scenario::data_folder() + "/lessons/"));
    if (!lesson) continue;
    const course::Completion completion = course::mark_in(studied, course::keys_of_lesson(lesson.value())).completion;
    (completion == course::Completion::kPassed ? passed : viewed) += " " + id;
  }
  if (!passed.empty()) out << i18n::tr(language, "cli.progress.passed", passed) << "\n";
  if (!viewed.empty()) out << i18n::tr(language, "cli.progress.viewed", viewed) << "\n";
}

std::string interview_text(const Progress& progress, trace::Language language) {
  const std::optional<course::Day>& day = progress.interview.day;
  if (!day || *day < today()) return i18n::tr(language, "cli.progress.no_date");
  if (*day == today()) return i18n::tr(language, "cli.progress.interview_today", course::date_of(*day));
  return i18n::tr(language, "cli.progress.days_left", course::date_of(*day), *day - today());
}

/// As in the window, where a study plan decides them.
size_t cards_due(const Progress& progress, const std::vector<course::Topic>& topics) {
  if (course::has_study_plan(today(), progress)) {
    gui::Catalog catalog;
    static_cast<void>(catalog.load());  // `check` reports damaged files.
    return course::planned_cards(today(), catalog.outline(), progress, topics).cards.size();
  }
  return course::cards_for(today(), progress, topics).cards.size();
}

void write_summary(const Progress& progress, const std::vector<course::Topic>& topics, trace::Language language,
                   std::ostream& out) {
  size_t finished = 0;
  size_t asked = 0;
  size_t right = 0;
  for (const auto& [id, lesson] : progress.lessons) {
    if (course::built_in_file(id).empty()) continue;
    if (lesson.finished) ++finished;
    asked += lesson.answers.size();
    for (const auto& [question, was_right] : lesson.answers) right += was_right ? 1 : 0;
  }
  size_t solved = 0;
  for (const auto& [id, moves] : progress.challenges) solved += course::built_in_file(id).empty() ? 0 : 1;
  size_t cards = 0;
  for (const course::Topic& topic : topics) cards += topic.cards.size();
  const std::string due = std::to_string(cards_due(progress, topics));
  const auto line = [&](const char* key, const auto&... values) { out << i18n::tr(language, key, values...) << "\n"; };
  line("cli.progress.lessons", finished, lesson_files_in("").size());
  line("cli.progress.predictions", right, asked);
  line("cli.progress.challenges", solved, lesson_files_in(std::string("/") + course::kChallengesFolder).size());
  std::vector<Problem> unreadable;  // `check` reports them.
  const auto reviews = course::load_reviews(scenario::data_folder() + "/lessons", unreadable);
  line("cli.progress.reviews", course::passed_reviews(progress, reviews), reviews.size());
  course::Shelf shelf;
  for (const std::string& file : lesson_files_in(std::string("/") + course::kDrillsFolder))
    course::add_file(file, shelf);
  size_t diagnosed = 0;
  size_t faults = 0;
  for (const course::Drill& drill : shelf.drills) {
    diagnosed += course::diagnosed_faults(progress, drill);
    faults += drill.faults.size();
  }
  line("cli.progress.drills", diagnosed, faults);
  line("cli.progress.questions", progress.cards.size(), cards, due);
  line("cli.progress.interview", interview_text(progress, language));
  if (const auto& mocks = progress.mock_interviews; !mocks.empty())
    line("cli.progress.mock_interviews", mocks.size(), course::date_of(mocks.rbegin()->day));
  for (const course::ExerciseStage& stage : course::exercise_stages()) {
    if (progress.exercise.count(stage.chapter) > 0)
      line("cli.progress.exercise", course::exercise_status(progress, stage, language));
  }
  std::string mastered;
  for (const std::string& chapter : course::checkpoint_chapters()) {
    if (course::checkpoint_progress_of(progress, chapter).is_mastered()) mastered += " " + chapter;
  }
  write_marks(progress, language, out);
  if (!mastered.empty()) line("cli.progress.mastered", mastered);
}

/// What is asked for beside the summary; only one of it at a time.
std::optional<Problem> too_much_asked(const ProgressCommand& command) {
  const int asked =
      (command.export_to.empty() ? 0 : 1) + (command.import_from.empty() ? 0 : 1) + (command.reset ? 1 : 0);
  if (asked < 2) return {};
  return bad_argument("lockstep progress", i18n::diagnostic("cli.progress.one_action"));
}

int reset(course::ProgressFile& file, trace::Language language) {
  const Result<std::string> kept = file.reset();
  if (!kept) return complain(kept.problems());
  if (const auto problem = gui::resume::forget_place(resume_file())) return complain({*problem});
  const std::string& name = kept.value();
  print_notice(name.empty() ? i18n::tr(language, "cli.progress.nothing_to_reset")
                            : i18n::tr(language, "cli.progress.was_reset", name, platform::program_command()));
  return kExitDone;
}

/// A damaged file does not stand in the way, since an import is how users repair one. It is kept as a backup.
std::vector<Problem> import_into(course::ProgressFile& file, const std::string& source) {
  const Result<Progress> imported = course::load_progress(source);
  if (!imported) return imported.problems();
  if (const auto problem = file.read()) {
    if (!file.take_backup()) return {*problem};
    print_notice(scenario::describe(*problem));
  }
  if (const auto problem = file.add(course::with_imported(file.progress(), imported.value()))) return {*problem};
  return {};
}

}  // namespace

int progress_command(const ProgressCommand& command) {
  const trace::Language language = command.language;
  if (const auto problem = too_much_asked(command)) return complain({*problem});
  const std::string path = progress_file();
  if (path.empty())
    return complain({{"HOME", "", i18n::diagnostic("cli.progress.no_home"), scenario::ProblemKind::kEnvironment}});
  course::ProgressFile file(path);
  if (command.reset) return reset(file, language);
  if (!command.import_from.empty()) {
    if (const std::vector<Problem> problems = import_into(file, command.import_from); !problems.empty())
      return complain(problems);
  } else if (const auto problem = file.read()) {
    return complain({*problem});
  }
  if (!command.export_to.empty()) {
    const std::string text = course::progress_to_json(file.progress()).dump(1) + "\n";
    return exit_code_for(put_out(command.export_to, [&](std::ostream& out) { out << text; }));
  }
  const Result<std::vector<course::Topic>> topics = read_topics();
  if (!topics) return complain(topics.problems());
  return exit_code_for(
      put_out({}, [&](std::ostream& out) { write_summary(file.progress(), topics.value(), language, out); }));
}

void declare_progress(cli::Command& command) {
  command.describe("cli.progress.summary", "cli.progress.footer");
  auto& options = command.make<ProgressCommand>();
  command.text("--export", "FILE", options.export_to, "cli.progress.export");
  command.text("--import", "FILE", options.import_from, "cli.progress.import");
  command.flag("--reset", options.reset, "cli.progress.reset");
  command.language(options.language);
  command.run = [&] { return progress_command(options); };
}

}  // namespace lockstep
