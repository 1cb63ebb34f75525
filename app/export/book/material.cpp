#include "export/book/material.h"

#include <algorithm>
#include <filesystem>
#include <mutex>

#include <nlohmann/json.hpp>

#include "course/lesson/reading.h"
#include "course/lesson/route.h"
#include "play/run.h"
#include "scenario/reading.h"
#include "sim/sha1.h"

namespace lockstep::book {
namespace {

using Problems = std::vector<scenario::Problem>;

void add_script(BookLesson& entry, Problems& problems) {
  entry.script = course::compile_script(entry.lesson);
  if (entry.script.problem) problems.push_back(*entry.script.problem);
  entry.runs.resize(entry.lesson->variants.size() + 1);
  for (const course::ScriptRun& run : entry.script.runs) entry.runs[run.variant ? *run.variant + 1 : 0] = run.trace;
}

/// Adds a lesson file, or those in a folder. A copy of a lesson that is already there is left out.
void add_lessons(const std::string& path, bool own, std::vector<BookLesson>& lessons, Problems& problems) {
  std::error_code error;
  const scenario::Result<std::vector<std::string>> files =
      std::filesystem::is_directory(path, error) ? course::lesson_files(path) : std::vector<std::string>{path};
  if (!files) return scenario::append_problems(problems, files.problems());
  for (const std::string& file : files.value()) {
    scenario::Result<course::Lesson> loaded = course::load_lesson(file);
    if (!loaded) {
      scenario::append_problems(problems, loaded.problems());
      continue;
    }
    course::Lesson& lesson = loaded.value();
    size_t namesakes = 0;
    bool is_copy = false;
    for (const BookLesson& other : lessons) {
      if (other.lesson->id != lesson.id) continue;
      ++namesakes;
      lesson.file = other.lesson->file;
      is_copy = is_copy || lesson == *other.lesson;
    }
    if (is_copy) continue;
    lesson.file = file;
    const std::string name = lesson.id + (namesakes == 0 ? "" : "-" + std::to_string(namesakes + 1));
    lessons.push_back(
        {std::make_shared<const course::Lesson>(std::move(lesson)), name, own, own ? encoded_for_links(file) : ""});
  }
}

void sort_by_chapters(Material& material) {
  std::vector<std::string> order;
  for (const course::Chapter& chapter : material.shelf.chapters) {
    if (!chapter.is_quick_path()) order.insert(order.end(), chapter.lessons.begin(), chapter.lessons.end());
  }
  const auto place = [&](const BookLesson& entry) { return std::find(order.begin(), order.end(), entry.name); };
  std::stable_sort(material.lessons.begin(), material.lessons.end(),
                   [&](const BookLesson& left, const BookLesson& right) { return place(left) < place(right); });
}

}  // namespace

std::string encoded_for_links(const std::string& file) {
  constexpr size_t kJsonBytesMax = 45'000;  // as for a link to a sandbox scenario
  const scenario::Result<std::string> bytes = scenario::read_file(file);
  if (!bytes) return {};
  const scenario::Result<nlohmann::json> parsed = scenario::parse_json(bytes.value(), file);
  const std::string compact = parsed ? parsed.value().dump() : "";
  if (compact.size() > kJsonBytesMax) return {};
  std::string text = sim::base64(compact);
  std::replace(text.begin(), text.end(), '+', '-');
  std::replace(text.begin(), text.end(), '/', '_');
  std::erase(text, '=');
  return text;
}

const trace::Trace& BookLesson::run(std::optional<size_t> variant) {
  static std::mutex mutex;  // Several pages show the same run, and they may be made at the same time.
  const std::scoped_lock lock(mutex);
  runs.resize(lesson->variants.size() + 1);
  trace::Trace& played = runs[variant ? *variant + 1 : 0];
  if (played.empty()) played = play::play_to_end(course::scenario_of(*lesson, variant));
  return played;
}

BookLesson* Material::find(const std::string& id) {
  const auto found = std::find_if(lessons.begin(), lessons.end(),
                                  [&](const BookLesson& entry) { return !entry.own && entry.name == id; });
  return found == lessons.end() ? nullptr : &*found;
}

scenario::Result<Material> load_material(const std::vector<std::string>& own_lessons) {
  const std::string folder = scenario::data_folder() + "/lessons";
  Material material;
  Problems problems;
  material.shelf.chapters = course::load_chapters(folder, problems);
  material.numbers = course::LessonNumbers(material.shelf.chapters);
  for (const char* part : {course::kInterviewFolder, course::kGlossaryFolder, course::kDrillsFolder}) {
    const auto files = course::lesson_files(folder + "/" + part);
    if (!files) return files.problems();
    for (const std::string& file : files.value())
      scenario::append_problems(problems, course::add_file(file, material.shelf));
  }
  add_lessons(folder, false, material.lessons, problems);
  sort_by_chapters(material);
  for (const std::string& path : own_lessons) add_lessons(path, true, material.lessons, problems);
  if (!problems.empty()) return problems;
  material.index = course::index_course(problems);
  for (BookLesson& entry : material.lessons) {
    add_script(entry, problems);
    if (!entry.own) continue;
    course::Lesson named = *entry.lesson;
    named.id = entry.name;
    material.index.add(named);
  }
  scenario::append_problems(problems, material.index.prepare());
  if (!problems.empty()) return problems;
  return material;
}

}  // namespace lockstep::book
