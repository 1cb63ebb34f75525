// What the Teach page saves and scores: the commands, and the state that their controller publishes.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "course/assessment/gradebook_report.h"
#include "course/assessment/homework_store.h"

namespace lockstep::gui {

enum class TeachJobKind : uint8_t {
  kNotes,
  kHandout,
  kAfterClassHandout,
  kAnswerSheet,
  kSlides,
  kAssignment,
  kPlan,
  kGradebook,
  kVotes
};

/// A file that the page is making or has made.
struct TeachJob {
  TeachJobKind kind = TeachJobKind::kNotes;
  std::string plan = {};                      ///< the file of its lecture; empty for a gradebook and for votes
  bool is_running = true;                     ///< or waits for its turn
  float share = 0;                            ///< of the work that is done, from 0 to 1
  std::string saved = {};                     ///< the file's path, once it is written
  std::string problem = {};                   ///< why it was not
  std::vector<std::string> other_files = {};  ///< the lessons and the assignment to send with a saved plan
};

/// One line of the table of scores.
struct StudentScore {
  std::string student;
  assessment::ItemScore total;
};

/// A gradebook, as the page shows it.
struct ScoredHandIns {
  std::string source;  ///< the folder or file of hand-ins
  std::vector<StudentScore> students = {};
  std::vector<std::string> warnings = {};
  std::map<i18n::Language, std::vector<assessment::MissedEntry>> missed = {};
};

/// At most one job runs at a time.
struct TeachJobs {
  std::deque<TeachJob> lecture_files;  ///< the latest, and those that it had to wait for
  std::optional<TeachJob> gradebook;
  std::vector<assessment::StoredAssignment> assignments;  ///< that can be scored: the built-in ones, then the user's
  size_t selected = 0;                                    ///< in `assignments`
  std::optional<ScoredHandIns> scored;                    ///< for the selected assignment
  uint64_t scorings = 0;                                  ///< how many have ended

  bool is_busy() const {
    // They end in order.
    return (!lecture_files.empty() && lecture_files.back().is_running) || (gradebook && gradebook->is_running);
  }
};

namespace cmd {

/// Saves a file of a lecture, such as its notes, in the user's documents. It waits for earlier jobs.
struct SaveLectureFile {
  TeachJobKind kind = TeachJobKind::kNotes;
  std::string plan;
};
struct OpenSavedFile {
  std::string path;
  bool shows_folder = false;
};
struct SelectScoredAssignment {
  size_t index = 0;
};
struct ChooseScoredAssignment {};
/// Asks for a folder or file of hand-ins, and scores it.
struct ChooseHandIns {};

}  // namespace cmd

}  // namespace lockstep::gui
