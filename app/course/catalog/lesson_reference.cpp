#include "course/catalog/lesson_reference.h"

#include "course/catalog/lesson_numbers.h"
#include "platform/data_folder.h"

namespace lockstep::course {

bool is_lesson_number(std::string_view text) {
  const auto is_digits = [](std::string_view part) {
    return !part.empty() && part.find_first_not_of("0123456789") == std::string_view::npos;
  };
  const size_t dot = text.find('.');
  return dot != std::string_view::npos && is_digits(text.substr(0, dot)) && is_digits(text.substr(dot + 1));
}

std::string referenced_id(const std::string& reference) {
  if (!is_lesson_number(reference)) return reference;
  std::vector<scenario::Problem> ignored;
  const std::vector<Chapter> chapters = load_chapter_outlines(platform::data_folder() + "/lessons", ignored);
  const LessonNumbers numbers(chapters);
  for (const Chapter& chapter : chapters) {
    for (const std::string& id : chapter.lessons) {
      if (numbers.of(id) == reference) return id;
    }
  }
  return reference;
}

std::vector<std::string> referenced_ids(std::vector<std::string> references) {
  for (std::string& reference : references) reference = referenced_id(reference);
  return references;
}

}  // namespace lockstep::course
