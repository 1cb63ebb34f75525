// Everything that the book is made from.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "course/catalog/lesson_numbers.h"
#include "course/catalog/search_index.h"
#include "course/catalog/shelf.h"
#include "course/lesson/script.h"
#include "trace/trace.h"

namespace lockstep::book {

struct BookLesson {
  std::shared_ptr<const course::Lesson> lesson;
  std::string name;  ///< of its page: the id, with a suffix if an earlier lesson has the same
  bool own = false;
  std::string encoded = {};             ///< an own lesson's JSON in base64url, for links; empty if it is too large
  std::vector<trace::Trace> runs = {};  ///< the lesson's own scenario, then its variants; empty until first needed
  course::Script script = {};

  /// Simulates the run when it is first asked for.
  const trace::Trace& run(std::optional<size_t> variant);
};

struct Material {
  course::Shelf shelf;  ///< only chapters, cards, drills and the glossary
  course::LessonNumbers numbers;
  std::vector<BookLesson> lessons;  ///< in reading order, the user's own last
  course::SearchIndex index = {};

  /// Only built-in lessons; nullptr if there is none with this id.
  BookLesson* find(const std::string& id);
};

/// A JSON file in base64url; empty if it is unreadable or too large for a link.
std::string encoded_for_links(const std::string& file);
scenario::Result<Material> load_material(const std::vector<std::string>& own_lessons);

}  // namespace lockstep::book
