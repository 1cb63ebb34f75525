#include "course/lecture/step_numbers.h"

#include <algorithm>
#include <vector>

#include "course/lecture/part_address.h"
#include "course/lecture/step_notes.h"
#include "course/lesson/reading.h"

namespace lockstep::lecture {
namespace {

size_t steps_before_excerpt(const course::Lesson& whole, const course::Lesson& excerpt) {
  const std::vector<std::string> all = slide_ids(whole);
  const std::vector<std::string> shown = slide_ids(excerpt);
  const size_t added = shown.front() == kSituationId ? 1 : 0;
  const auto first = std::find(all.begin(), all.end(), shown.at(added));
  return first == all.end() ? 0 : static_cast<size_t>(first - all.begin()) - added;
}

}  // namespace

size_t skipped_steps(const Part& part) {
  if (part.range.first == 0) return 0;
  return part.range.first - (slide_ids(*part.lesson).front() == kSituationId ? 1 : 0);
}

size_t skipped_steps(const std::string& file) {
  if (!is_part_address(file)) return 0;
  const auto whole = course::load_lesson(whole_of_address(file));
  if (!whole) return 0;
  const auto excerpt = course::load_lesson(file);
  return excerpt ? steps_before_excerpt(whole.value(), excerpt.value()) : 0;
}

}  // namespace lockstep::lecture
