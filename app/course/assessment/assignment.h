// An assignment: the lessons, challenges and checkpoints that a teacher sets as homework. See docs/homework.md.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "base/problem.h"
#include "course/assessment/checkpoint_lesson.h"
#include "course/assessment/scored_question.h"
#include "course/drills/challenge.h"
#include "course/lesson/lesson.h"

namespace lockstep::assessment {

enum class ItemKind : uint8_t { kLesson, kChallenge, kCheckpoint };

struct AssignmentItem {
  ItemKind kind = ItemKind::kLesson;
  std::string id;         ///< "L18", "M01", "C04" or "checkpoint:06-fencing"
  i18n::Text title;       ///< of the lesson, challenge or chapter
  std::string file = {};  ///< of the built-in lesson or challenge with this id, if today's course has it
  std::shared_ptr<const course::Lesson> lesson = {};
  std::shared_ptr<const course::Challenge> challenge = {};
  std::vector<ScoredQuestion> questions = {};                                   ///< of a lesson
  std::shared_ptr<const std::vector<course::QuestionTemplate>> templates = {};  ///< of a checkpoint
  bool is_own = false;  ///< a teacher's own lesson, which may be corrected after it was handed out

  std::string chapter() const { return id.substr(course::kCheckpointScheme.size()); }
  /// "6.1 (L18)" for a built-in lesson, otherwise the id.
  std::string number_and_id() const;
};

struct Assignment {
  std::string id;
  i18n::Text title;
  std::vector<AssignmentItem> items;
  std::string source;         ///< the content of its file, in the current format
  std::string replaces = {};  ///< a built-in assignment with the same items, whose hand-ins are scored too
};

scenario::Result<Assignment> load_assignment(const std::string& path);

/// Each of `picks` is a lesson file, a built-in challenge file or "checkpoint:CHAPTER". All of them are embedded, so
/// that every release asks the same questions. The same title and items give the same id.
scenario::Result<Assignment> make_assignment(const std::string& title, const std::vector<std::string>& picks);

/// True if a hand-in for `one` can be scored against `other` too.
bool accept_same_hand_ins(const Assignment& one, const Assignment& other);

/// The questions of a checkpoint item for one student, unless `digest` shows that the student has answered those of an
/// edition. An assignment that is made again keeps its id, but gets today's templates.
scenario::Result<course::Checkpoint> answered_checkpoint(const AssignmentItem& item, uint64_t seed,
                                                         const std::string& digest);
/// The seed of a student's checkpoint questions. It depends only on the assignment's id and student_key().
uint64_t checkpoint_seed(const Assignment& assignment, const std::string& student);

/// "Lesson 6.1: A long GC pause". `number` stands for the id of a lesson or challenge.
std::string item_label(const AssignmentItem& item, const std::string& number, i18n::Language language);

}  // namespace lockstep::assessment
