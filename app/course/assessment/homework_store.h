// Keeps opened assignments and unfinished work between sessions, apart from the learner's progress.
#pragma once

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "course/assessment/assignment.h"
#include "course/assessment/hand_in.h"

namespace lockstep::assessment {

struct StoredAssignment {
  std::string file;
  i18n::Text title;
  i18n::Text lecture = {};  ///< the title of the built-in lecture that sets it
};

struct KeptWork {
  std::optional<scenario::Problem> save_problem = {};
  /// Why the work that was saved before could not be read, with the file that it was moved to. Every keep() repeats
  /// it, also in a later session, until dismiss_read_problem().
  std::optional<scenario::Problem> read_problem = {};
};

/// Each assignment has a subfolder, with a copy of its file and one hand-in per student.
class HomeworkStore {
 public:
  /// With an empty folder, nothing is kept.
  explicit HomeworkStore(std::string folder) : folder_(std::move(folder)) {}

  /// Unreadable files are left out of both lists.
  std::vector<StoredAssignment> assignments() const;
  std::vector<std::string> students(const std::string& assignment) const;

  /// Empty if the assignment with this id has not been kept.
  std::string file_of(const std::string& assignment) const;

  [[nodiscard]] std::optional<scenario::Problem> keep(const Assignment& assignment) const;
  /// Adds what was saved before, possibly by another window, to `work` and saves the result.
  [[nodiscard]] KeptWork keep(HandIn& work) const;
  /// The file that could not be read stays.
  void dismiss_read_problem(const HandIn& work) const;

 private:
  std::string work_file(const HandIn& work) const;
  std::optional<scenario::Problem> make_folder(const std::string& assignment) const;

  std::string folder_;
};

}  // namespace lockstep::assessment
