// `lockstep draw --handout`: lessons on paper.
#include "cli/commands.h"
#include "i18n/messages.h"

#if LOCKSTEP_WITH_EXPORT
#include <algorithm>
#include <filesystem>
#include <ostream>

#include "course/assessment/checkpoint_lesson.h"
#include "course/catalog/chapter.h"
#include "course/catalog/ids.h"
#include "course/lecture/playlist.h"
#include "course/lesson/reading.h"
#include "export/draw.h"
#include "export/handout.h"
#include "platform/data_folder.h"
#include "platform/output.h"

namespace lockstep {
namespace {

using scenario::Problem;
using scenario::Result;
using LectureVotes = decltype(picture::HandoutOptions::lecture_votes);
using Lessons = std::vector<std::shared_ptr<const course::Lesson>>;

/// Lessons that no chapter lists come last, and keep their order.
void sort_by_chapter(Lessons& lessons, const std::vector<course::Chapter>& chapters) {
  std::vector<std::string> order;
  for (const course::Chapter& chapter : chapters)
    order.insert(order.end(), chapter.members.begin(), chapter.members.end());
  std::map<const course::Lesson*, ptrdiff_t> ranks;
  for (const auto& lesson : lessons) {
    const std::string key = course::progress_key(lesson->id, lesson->file);
    ranks[lesson.get()] = std::find(order.begin(), order.end(), key) - order.begin();
  }
  std::stable_sort(lessons.begin(), lessons.end(),
                   [&](const auto& a, const auto& b) { return ranks.at(a.get()) < ranks.at(b.get()); });
}

Result<std::vector<std::string>> files_named(const std::string& word, uint64_t seed, LectureVotes& votes) {
  const auto playlist = lecture::expand_playlist({word}, seed);
  if (!playlist) return playlist.problems();
  for (const lecture::Part& part : playlist.value().plan.value_or(lecture::Plan()).parts) {
    if (part.lesson == nullptr) continue;
    std::vector<size_t>& steps = votes[part.lesson->file];
    for (const lecture::StepNote& note : part.steps) {
      if (note.votes != lecture::Votes::kNone && part.question_at(note.step) != nullptr) steps.push_back(note.step);
    }
  }
  return playlist.value().files;
}

/// Files keep the order in which they are given, and a folder's lessons follow the chapters.
Result<Lessons> read_lessons(const HandoutCommand& command, const std::vector<course::Chapter>& chapters,
                             LectureVotes& votes) {
  Lessons lessons;
  std::vector<Problem> problems;
  for (std::string path : command.files) {
    std::error_code error;
    if ((path == "lessons" || path == "lessons/") && !std::filesystem::exists(path, error))
      path = platform::data_folder() + "/lessons";
    const bool folder = std::filesystem::is_directory(path, error);
    const Result<std::vector<std::string>> files =
        folder ? course::lesson_files(path)
               : files_named(path, command.seed.value_or(lecture::kDefaultCheckpointSeed), votes);
    if (!files) return files.problems();
    Lessons within;
    for (const std::string& file : files.value()) {
      Result<course::Lesson> lesson =
          file.starts_with(course::kCheckpointScheme) ? course::checkpoint_lesson(file) : course::load_lesson(file);
      if (lesson) within.push_back(std::make_shared<const course::Lesson>(std::move(lesson.value())));
      if (!lesson) problems.insert(problems.end(), lesson.problems().begin(), lesson.problems().end());
    }
    if (folder) sort_by_chapter(within, chapters);
    lessons.insert(lessons.end(), within.begin(), within.end());
  }
  if (!problems.empty()) return problems;
  return lessons;
}

/// Of what the lessons build on.
std::map<std::string, scenario::Text> titles_for(const Lessons& lessons) {
  std::map<std::string, scenario::Text> titles;
  for (const auto& lesson : lessons) {
    for (const std::string& id : lesson->builds_on) {
      if (titles.count(id) > 0) continue;
      const std::string file = course::file_of_lesson(id, lesson->file);
      const Result<course::Lesson> earlier = course::load_lesson(file);
      if (earlier) titles[id] = earlier.value().title;
    }
  }
  return titles;
}

}  // namespace

int handout_command(const HandoutCommand& command) {
  if (command.answers && command.answer_sheet)
    return complain({bad_argument("--answer-sheet", i18n::diagnostic("cli.draw.one_kind_of_answers"))});
  const Result<picture::Format> format = picture::format_of(command.out);
  if (!format || format.value() != picture::Format::kPdf)
    return complain({bad_argument("--out " + command.out, i18n::diagnostic("cli.draw.needs_pdf"))});
  if (const auto wrong = scenario::output_problem(command.out)) return complain({*wrong});
  std::vector<Problem> broken;
  const std::vector<course::Chapter> chapters = course::load_chapters(platform::data_folder() + "/lessons", broken);
  if (!broken.empty()) return complain(broken);
  LectureVotes votes;
  const Result<Lessons> lessons = read_lessons(command, chapters, votes);
  if (!lessons) return complain(lessons.problems());
  const Result<std::string> pdf = picture::handout_of(lessons.value(), {.language = command.language,
                                                                        .answers = command.answers,
                                                                        .titles = titles_for(lessons.value()),
                                                                        .chapters = chapters,
                                                                        .answer_sheet = command.answer_sheet,
                                                                        .lecture_votes = votes});
  if (!pdf) return complain(pdf.problems());
  return exit_code_for(scenario::write_file(command.out, [&](std::ostream& out) { out << pdf.value(); }));
}

}  // namespace lockstep
#else
int lockstep::handout_command(const HandoutCommand&) {
  return complain({missing_part("draw --handout", Part::kExport)});
}
#endif
