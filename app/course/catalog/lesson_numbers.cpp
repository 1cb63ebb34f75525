#include "course/catalog/lesson_numbers.h"

#include <algorithm>
#include <array>
#include <utility>

#include "course/lesson/letters.h"
#include "scenario/reading.h"

namespace lockstep::course {
namespace {

constexpr std::array<std::pair<std::string_view, std::string_view>, 2> kParentheses = {{{" (", ")"}, {"（", "）"}}};
/// What a reference has besides its lesson ids.
constexpr std::array<std::string_view, 5> kReferenceFillers = {"see ", "见", "、", ",", " "};

/// Whether the character at `at` makes its neighbor part of a file name, a link or a quoted value.
bool joins_id(const std::string& text, size_t at) {
  if (at >= text.size()) return false;
  if (text[at] == '.') return at + 1 < text.size() && is_word_letter(text[at + 1]);
  return std::string_view("-_/=@\"").contains(text[at]);
}

}  // namespace

LessonNumbers::LessonNumbers(const std::vector<Chapter>& chapters) {
  for (const Chapter& chapter : chapters) {
    if (chapter.is_quick_path()) continue;
    for (size_t i = 0; i < chapter.lessons.size(); ++i)
      numbers_.emplace(chapter.lessons[i], std::to_string(chapter.number) + "." + std::to_string(i + 1));
  }
}

std::string LessonNumbers::of(std::string_view id) const {
  const auto found = numbers_.find(id);
  return found == numbers_.end() ? std::string() : found->second;
}

std::string LessonNumbers::replace_ids(std::string text) const {
  for (size_t begin = 0; begin < text.size(); ++begin) {
    size_t end = begin;
    while (end < text.size() && is_word_letter(text[end])) ++end;
    const bool ends_in_digit = end > begin && text[end - 1] >= '0' && text[end - 1] <= '9';
    if (ends_in_digit && !(begin > 0 && joins_id(text, begin - 1)) && !joins_id(text, end)) {
      const std::string number = of(std::string_view(text).substr(begin, end - begin));
      if (!number.empty() && !std::string_view(text).substr(0, begin).ends_with(number + " (")) {
        text.replace(begin, end - begin, number);
        end = begin + number.size();
      }
    }
    begin = end;
  }
  return text;
}

bool LessonNumbers::is_reference(std::string_view aside) const {
  bool names_lesson = false;
  for (size_t begin = 0; begin < aside.size();) {
    size_t end = begin;
    while (end < aside.size() && is_word_letter(aside[end])) ++end;
    if (!of(aside.substr(begin, end - begin)).empty()) {
      names_lesson = true;
      begin = end;
      continue;
    }
    const auto* const filler = std::find_if(kReferenceFillers.begin(), kReferenceFillers.end(),
                                            [&](std::string_view one) { return aside.substr(begin).starts_with(one); });
    if (filler == kReferenceFillers.end()) return false;
    begin += filler->size();
  }
  return names_lesson;
}

std::string LessonNumbers::without_references(std::string text) const {
  for (const auto& [opening, closing] : kParentheses) {
    for (size_t begin = text.find(opening); begin != std::string::npos; begin = text.find(opening, begin)) {
      const size_t inside = begin + opening.size();
      const size_t end = text.find(closing, inside);
      if (end != std::string::npos && is_reference(std::string_view(text).substr(inside, end - inside))) {
        text.erase(begin, end + closing.size() - begin);
      } else {
        begin = inside;
      }
    }
  }
  return text;
}

const LessonNumbers& built_in_numbers() {
  static const LessonNumbers kNumbers = [] {
    std::vector<scenario::Problem> ignored;
    return LessonNumbers(load_chapters(scenario::data_folder() + "/lessons", ignored));
  }();
  return kNumbers;
}

std::string number_and_id(const std::string& id) {
  const std::string number = built_in_numbers().of(id);
  return number.empty() ? id : number + " (" + id + ")";
}

}  // namespace lockstep::course
