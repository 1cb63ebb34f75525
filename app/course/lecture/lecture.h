// A lecture plan: the lessons to present, with timings, speaker notes and votes. See docs/presenting.md.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "base/problem.h"
#include "course/assessment/scored_question.h"
#include "course/lecture/excerpt.h"
#include "course/lecture/plays.h"

namespace lockstep::lecture {

inline constexpr int32_t kMinutesMax = 600;  ///< of a plan or a part, as in the schema

enum class Votes : uint8_t { kNone, kOnce, kTwice };  ///< the value is the number of rounds

struct StepNote {
  size_t step = 0;  ///< from 1, as the presenter counts
  Votes votes = Votes::kNone;
  i18n::Text notes;
  bool holds_counts = false;  ///< of the first vote
  Plays plays = {};
};

/// Steps of a lesson or a sandbox run, a text slide, a stretch without slides, or a question of a checkpoint, whose
/// minutes it shares. Its lesson has only the steps that are presented, and a file that no other part has.
struct Part {
  i18n::Text title;
  int32_t start = 0;  ///< minutes since the lecture began
  int32_t minutes = 0;
  i18n::Text notes;
  std::shared_ptr<const course::Lesson> lesson = {};
  std::vector<assessment::ScoredQuestion> questions = {};
  std::vector<StepNote> steps = {};
  std::string label = {};               ///< of the lesson: "6.5 (L19)", or only the id of a user's lesson
  std::optional<i18n::Text> text = {};  ///< of a text slide, with the markup of a lesson's steps
  bool shows_homework = false;          ///< the text slide says how to get the plan's assignment
  size_t entry = 0;                     ///< its index in the file's `parts`
  bool is_estimated = false;            ///< the file does not give its minutes

  std::shared_ptr<const course::Lesson> whole = {};  ///< the lesson or run that `lesson` is taken from
  StepRange range = {};                              ///< in `whole`
  std::optional<scenario::Problem> problem = {};     ///< why it cannot be read; it has no slides then

  bool has_slides() const { return lesson != nullptr || text.has_value(); }
  /// nullptr if the step asks nothing.
  const assessment::ScoredQuestion* question_at(size_t step) const;
};

/// What is wrong with a plan that can still be presented.
struct Findings {
  std::vector<scenario::Problem> broken = {};    ///< why parts cannot be read
  std::vector<scenario::Problem> errors = {};    ///< mistakes in the plan
  std::vector<scenario::Problem> warnings = {};  ///< what an edit of a lesson can cause

  /// One line for each of them, for a command that uses the plan anyway.
  std::vector<std::string> as_warnings() const;
};

struct Plan {
  std::string file;
  i18n::Text title;
  int32_t minutes = 0;
  std::string assignment;  ///< the path of its file; may be empty
  std::vector<Part> parts;
  Findings findings = {};  ///< about its notes, votes and plays

  std::optional<size_t> part_with_lesson(const std::string& lesson_file) const;
  /// The nearest part with slides after or before this one.
  std::optional<size_t> after(size_t part) const;
  std::optional<size_t> before(size_t part) const;
  /// When the last part ends.
  int32_t end() const { return parts.empty() ? 0 : parts.back().start + parts.back().minutes; }
  /// Names a part in saved files, so that it is found again after the plan has been edited.
  std::string name_of(size_t part) const;
};

/// An estimate for the parts of one entry.
int32_t minutes_needed(std::span<const Part> parts);

/// Fails unless it has a lesson to present.
scenario::Result<Plan> load_plan(const std::string& path);

/// The plans in the `lectures` folder beside the lessons in `folder`.
std::vector<std::string> plan_files(const std::string& folder);
/// The file that a word on the command line names: a plan's file, or a built-in plan such as "lecture-45".
/// Empty if it names no plan.
std::string find_plan(const std::string& word);

/// The parts that one entry of the file has become.
std::span<const Part> parts_of_entry(const Plan& plan, size_t entry);
/// An estimate for a projector of 1280x720.
bool fits_on_slide(const i18n::Text& markdown);

/// Adds to the plan's own findings: whether the minutes add up and suffice, texts fit, and the assignment opens.
Findings check_plan(const Plan& plan);

}  // namespace lockstep::lecture
