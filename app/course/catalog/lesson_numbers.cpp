#include "course/catalog/lesson_numbers.h"

#include <algorithm>
#include <array>
#include <utility>

#include "course/lesson/letters.h"
#include "i18n/messages.h"
#include "scenario/reading.h"

namespace lockstep::course {
namespace {

/// The opening and the closing parenthesis of an aside.
std::pair<std::string, std::string> parentheses_in(i18n::Language language) {
  const std::string aside = i18n::tr(language, "common.with_note", "", "|");
  const size_t inside = aside.find('|');
  return {aside.substr(0, inside), aside.substr(inside + 1)};
}

/// What a reference has besides its lesson ids.
std::vector<std::string> reference_fillers() {
  const i18n::Text see = i18n::both("lecture.see_lesson");
  const i18n::Text separator = i18n::both("common.list_separator");
  return {see.en, see.zh, separator.en, separator.zh, " "};
}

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
  static const std::vector<std::string> kFillers = reference_fillers();
  bool names_lesson = false;
  for (size_t begin = 0; begin < aside.size();) {
    size_t end = begin;
    while (end < aside.size() && is_word_letter(aside[end])) ++end;
    if (!of(aside.substr(begin, end - begin)).empty()) {
      names_lesson = true;
      begin = end;
      continue;
    }
    const auto is_next = [&](const std::string& filler) { return aside.substr(begin).starts_with(filler); };
    const auto filler = std::find_if(kFillers.begin(), kFillers.end(), is_next);
    if (filler == kFillers.end()) return false;
    begin += filler->size();
  }
  return names_lesson;
}

std::string LessonNumbers::without_references(std::string text) const {
  static const std::array kParentheses = {parentheses_in(i18n::Language::kEn), parentheses_in(i18n::Language::kZh)};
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
