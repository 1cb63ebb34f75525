#include "export/handout_files.h"

#include <algorithm>
#include <filesystem>

#include "course/assessment/checkpoint_lesson.h"
#include "course/catalog/chapter.h"
#include "course/catalog/ids.h"
#include "course/lecture/playlist.h"
#include "course/lesson/reading.h"
#include "platform/data_folder.h"

namespace lockstep::picture {
namespace {

using HandoutLessons = std::vector<std::shared_ptr<const course::Lesson>>;

/// Lessons that no chapter lists come last, and keep their order.
void sort_by_chapter(HandoutLessons& lessons, const std::vector<course::Chapter>& chapters) {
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

scenario::Result<std::vector<std::string>> handout_files_named(const std::string& word, uint64_t seed,
                                                               HandoutOptions& options) {
  const auto playlist = lecture::expand_playlist({word}, seed);
  if (!playlist) return playlist.problems();
  if (const auto& plan = playlist.value().plan) options.lecture_title = plan->title;
  size_t lessons_before = 0;
  for (const lecture::Part& part : playlist.value().plan.value_or(lecture::Plan()).parts) {
    if (part.text && !part.shows_homework) options.lecture_slides.push_back({part.title, *part.text, lessons_before});
    if (part.lesson == nullptr) continue;
    ++lessons_before;
    options.lectured.insert(part.lesson->file);
  }
  return playlist.value().files;
}

/// Files keep the order in which they are given, and a folder's lessons follow the chapters.
scenario::Result<HandoutLessons> read_handout_lessons(const std::vector<std::string>& words, uint64_t seed,
                                                      HandoutOptions& options) {
  HandoutLessons lessons;
  std::vector<scenario::Problem> problems;
  for (std::string path : words) {
    std::error_code error;
    if ((path == "lessons" || path == "lessons/") && !std::filesystem::exists(path, error))
      path = platform::data_folder() + "/lessons";
    const bool folder = std::filesystem::is_directory(path, error);
    const scenario::Result<std::vector<std::string>> files =
        folder ? course::lesson_files(path) : handout_files_named(path, seed, options);
    if (!files) return files.problems();
    HandoutLessons within;
    for (const std::string& file : files.value()) {
      scenario::Result<course::Lesson> lesson =
          file.starts_with(course::kCheckpointScheme) ? course::checkpoint_lesson(file) : course::load_lesson(file);
      if (lesson) within.push_back(std::make_shared<const course::Lesson>(std::move(lesson.value())));
      if (!lesson) problems.insert(problems.end(), lesson.problems().begin(), lesson.problems().end());
    }
    if (folder) sort_by_chapter(within, options.chapters);
    lessons.insert(lessons.end(), within.begin(), within.end());
  }
  if (!problems.empty()) return problems;
  return lessons;
}

/// Of what the lessons build on.
std::map<std::string, scenario::Text> earlier_lesson_titles(const HandoutLessons& lessons) {
  std::map<std::string, scenario::Text> titles;
  for (const auto& lesson : lessons) {
    for (const std::string& id : lesson->builds_on) {
      if (titles.count(id) > 0) continue;
      const std::string file = course::file_of_lesson(id, lesson->file);
      const scenario::Result<course::Lesson> earlier = course::load_lesson(file);
      if (earlier) titles[id] = earlier.value().title;
    }
  }
  return titles;
}

}  // namespace

scenario::Result<std::string> handout_of_files(const std::vector<std::string>& words, uint64_t seed,
                                               HandoutOptions options) {
  std::vector<scenario::Problem> broken;
  options.chapters = course::load_chapters(platform::data_folder() + "/lessons", broken);
  if (!broken.empty()) return broken;
  const auto lessons = read_handout_lessons(words, seed, options);
  if (!lessons) return lessons.problems();
  options.titles = earlier_lesson_titles(lessons.value());
  return handout_of(lessons.value(), options);
}

}  // namespace lockstep::picture
