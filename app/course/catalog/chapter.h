// The chapters of the course: lessons/chapters/NN-slug.en.md and NN-slug.zh.md. See docs/dev/chapters.md for the format.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "course/catalog/article.h"

namespace lockstep::course {

/// Where a link in a chapter leads.
struct ChapterLink {
  enum class Kind : uint8_t { kLesson, kChallenge, kDrill, kCard, kChapter, kExample, kOther, kReview };

  Kind kind = Kind::kOther;
  std::string id = {};    ///< "L18", "Q29", "06-fencing", "FairLock.java"
  std::string file = {};  ///< relative to the chapter; for kOther possibly a URL
  size_t step = 0;        ///< of a lesson, from 1; 0: none given
  std::string variant = {};
  std::string at = {};  ///< the id of a lesson's step, instead of `step`

  bool names_step() const { return step > 0 || !at.empty(); }

  bool operator==(const ChapterLink&) const = default;
};

/// Classifies a link by its path, without reading any file.
scenario::Result<ChapterLink> parse_chapter_link(const std::string& target);

/// The id of the lesson if the block is a list item that begins with a link to one; otherwise empty.
std::string listed_lesson(const Block& block);

struct Chapter {
  std::string id;  ///< "06-fencing"
  std::string folder;
  int32_t number = 0;
  scenario::Text title;
  std::vector<Block> zh;  ///< without the title
  std::vector<Block> en;
  std::vector<std::string> members;       ///< ids of the lessons, challenges, drills and cards in its last section
  std::vector<std::string> lessons = {};  ///< ids of the lessons in its last section, in teaching order
  size_t core_lessons = 0;                ///< how many of them are under the first heading; the rest are optional

  const std::vector<Block>& blocks(bool chinese) const { return chinese ? zh : en; }
  /// The 30-minute path borrows lessons from other chapters and has no members.
  bool is_quick_path() const { return number == 0; }
  bool is_optional(const std::string& lesson) const;
  std::string path_of(const ChapterLink& link) const;
};

scenario::Result<Chapter> parse_chapter(const std::string& folder, const std::string& id,
                                        const scenario::Text& markdown);
/// The chapters beside the lessons in `lessons_folder`, in order. A broken one is left out and added to `problems`.
std::vector<Chapter> load_chapters(const std::string& lessons_folder, std::vector<scenario::Problem>& problems);
/// Much faster than load_chapters(), for chapters that are known to be valid. Their blocks stay empty.
std::vector<Chapter> load_chapter_outlines(const std::string& lessons_folder, std::vector<scenario::Problem>& problems);

/// The chapter with this id, or the one that has this member; nullptr if there is none.
const Chapter* find_chapter(const std::vector<Chapter>& chapters, const std::string& id);

}  // namespace lockstep::course
