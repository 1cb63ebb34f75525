// The numbers that learners see in place of lesson ids: "6.1" is the first lesson of chapter 6.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "course/catalog/chapter.h"

namespace lockstep::course {

class LessonNumbers {
 public:
  LessonNumbers() = default;
  explicit LessonNumbers(const std::vector<Chapter>& chapters);

  /// Empty if no chapter lists the lesson.
  std::string of(std::string_view id) const;
  /// Replaces the ids that the text mentions: "see L22" becomes "see 6.3". Keeps those in file names and quotes,
  /// and those that follow their number, as in "6.3 (L22)".
  std::string replace_ids(std::string text) const;
  /// Removes the parentheses that only refer to lessons, such as "(L22)" and "(see L18, L22)".
  std::string without_references(std::string text) const;

 private:
  bool is_reference(std::string_view aside) const;

  std::map<std::string, std::string, std::less<>> numbers_;
};

const LessonNumbers& built_in_numbers();

/// "6.3 (L22)", for teachers, who need both. Just the id if no chapter of the built-in course lists it.
std::string number_and_id(const std::string& id);

}  // namespace lockstep::course
