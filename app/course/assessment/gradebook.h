// Scores a folder of hand-ins by replaying them.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "course/assessment/assignment.h"
#include "course/assessment/hand_in_folder.h"
#include "course/assessment/item_score.h"

namespace lockstep::assessment {

struct GradebookRow {
  std::string student;
  std::vector<std::string> files;      ///< relative to the folder
  uint64_t seed = 0;                   ///< of the student's checkpoints
  std::vector<ItemScore> scores = {};  ///< by item
  int32_t hints = 0;
  std::vector<std::string> notes = {};
  std::vector<std::string> checkpoint_commands = {};  ///< which print the student's papers
};

/// A lesson's question, one kind of checkpoint question, or a challenge.
struct MissedQuestion {
  size_t item = 0;
  ScoredQuestion question;  ///< of a checkpoint: one that a student missed; of a challenge: only its title
  int32_t missed = 0;
  int32_t asked = 0;             ///< how often it was answered or skipped
  i18n::Text common_wrong = {};  ///< only for a lesson's question
  int32_t common_wrong_count = 0;
  int32_t skipped = 0;  ///< of the misses: those without an answer
};

struct Gradebook {
  std::vector<GradebookRow> rows;           ///< sorted by name
  std::vector<MissedQuestion> missed;       ///< most misses first
  std::vector<scenario::Problem> problems;  ///< damaged, duplicate and unrelated files
};

/// Receives how many students of how many are scored. If it returns false, the gradebook ends there.
using ScoringProgress = std::function<bool(int64_t done, int64_t all)>;

/// Includes subfolders and zips. `folder` can be a zip too. Fails if it, or the replaced assignment, cannot be read.
scenario::Result<Gradebook> make_gradebook(const Assignment& assignment, const std::string& folder,
                                           const FoldName& fold = {}, const ScoringProgress& progress = {});

}  // namespace lockstep::assessment
