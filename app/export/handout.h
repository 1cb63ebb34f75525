// Handouts: a lesson on paper, with one page for each prediction, so that no page gives away its own answer. A page has
// the narration that leads to the question, the picture at that moment, the options and the programs that it refers to.
// With the answers, the picture shows the deciding event, and each question has its explanation.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "base/problem.h"
#include "course/catalog/chapter.h"
#include "course/lesson/lesson.h"
#include "trace/formats/text.h"

namespace lockstep::picture {

/// No text on the page is smaller, in points.
constexpr double kHandoutTextMin = 8;

/// A text slide of a lecture.
struct HandoutSlide {
  i18n::Text title;
  i18n::Text text;
  size_t lessons_before = 0;
};

struct HandoutOptions {
  trace::Language language = trace::Language::kZh;
  bool answers = false;
  /// Of the lessons that others build on, by id: as far as they are known.
  std::map<std::string, scenario::Text> titles = {};
  /// They give the built-in lessons their numbers and chapter titles.
  std::vector<course::Chapter> chapters = {};
  /// Only the answers, of all lessons in a row.
  bool answer_sheet = false;
  /// The files of a lecture's lessons. Such a lesson has its questions as on their slides, and shares its pages with
  /// other lessons.
  std::set<std::string> lectured = {};
  /// A lecture's questions are numbered across its lessons. handout_of() sets these for each lesson.
  size_t questions_before = 0;
  size_t lecture_questions = 0;
  i18n::Text lecture_title = {};  ///< heads the first page
  /// Those before the first lesson open the handout. The others follow the pages of the lessons.
  std::vector<HandoutSlide> lecture_slides = {};
};

/// The bytes of a PDF (A4). A problem names the lesson whose texts are too long for a page.
scenario::Result<std::string> handout_of(const std::vector<std::shared_ptr<const course::Lesson>>& lessons,
                                         const HandoutOptions& options);

}  // namespace lockstep::picture
