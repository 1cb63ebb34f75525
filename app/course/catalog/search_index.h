// Finds what one types in the whole course: lessons, challenges, interview cards, the notes' claims and the glossary, in
// both languages at once.
//
// What is typed are words, and all of them must be there: in a title, or in one text together. Chinese ones are found
// anywhere; others where a word begins, also within one as NodeDeleted, capital or not. A whole title goes before a part
// of one, and that before a text; what is as good stands in the order of the course.
#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "course/catalog/shelf.h"
#include "course/drills/challenge.h"
#include "course/lesson/lesson.h"

namespace lockstep::course {

enum class Source : uint8_t { kLesson, kChallenge, kEntry, kCard, kClaim, kChapter, kReview, kSources_ };

struct Hit {
  Source source = Source::kLesson;
  std::string id;  ///< "L18", "token", "Q29"
  Text title;
  std::string line;  ///< what stands round the place, in the language in which it was found
  size_t beat = 0;   ///< of a lesson: the part of its story that says it; of a chapter: the block
};

/// What was typed, word by word, in small letters.
std::vector<std::string> typed_words(const std::string& typed);

/// Where these words stand in a text: bytes from, to; in order, none within another.
std::vector<std::pair<size_t, size_t>> places_of(const std::vector<std::string>& words, const std::string& text);

class SearchIndex {
 public:
  void add(const Lesson& lesson);
  void add(const Challenge& challenge);
  void add(const Shelf& shelf);
  /// Lets a lesson that was added also be found by its number ("6.1").
  void set_number(const std::string& lesson, const std::string& number);

  /// Best first, those of one source together. `chinese`: of what both languages say, that is shown.
  std::vector<Hit> find(const std::string& typed, bool chinese) const;

 private:
  struct Line {
    std::string text;
    std::string small = {};  ///< the same in small letters; empty while `text` still has its markup
    bool chinese = false;
    size_t beat = 0;
  };
  /// What can be found, and opened.
  struct Item {
    Source source = Source::kLesson;
    std::string id;
    Text title;
    std::vector<Line> titles;         ///< the title in both languages, the id, other words for it
    std::vector<std::string> wholes;  ///< each of them as it would be typed
    std::vector<Line> lines;
    std::vector<std::string> lessons = {};  ///< that teach a glossary term

    void call(const std::string& name, bool chinese);
    void say(const Text& text, size_t beat = 0);
    /// Left to the first search, so that the window starts sooner.
    void remove_markup();
    /// Whether one sees this one of the titles beside what was found: a title in one language and the id, an entry's word in both.
    bool shows(size_t number, bool chinese_shown) const;
  };
  struct Found {
    const Item* item = nullptr;
    const Line* line = nullptr;
    int32_t rank = 0;  ///< less is better
  };

  Item& item(Source source, const std::string& id, const Text& title);
  static size_t count_in(const Line& line, const std::vector<std::string>& words);
  static Found look(const Item& item, const std::vector<std::string>& words, bool chinese);

  mutable std::vector<Item> items_;
};

}  // namespace lockstep::course
