// Grades a folder of submissions, several at a time.
#pragma once

#include <deque>
#include <list>
#include <string>
#include <vector>

#include "grade/grade_run.h"

namespace lockstep::grade {

struct Student {
  std::string name;             ///< unique, and usable as a file name
  std::string path;             ///< anything that GradeOptions::file accepts
  std::string class_name = {};  ///< one of several locks in the submission; empty: as the options say
};

/// As the name of a class, grades each of the candidates.
constexpr const char* kAllClasses = "all";

struct Submissions {
  std::vector<Student> students;     ///< sorted by name
  std::vector<std::string> ignored;  ///< files that are no program, such as a roster
};

struct StudentResult {
  Student student;
  Report report;
};

/// One student per source file, archive or folder in `input`, which is a folder or a zip. Hidden entries and the results
/// in `out` are left out.
scenario::Result<Submissions> find_submissions(const std::string& input, const std::string& out);
/// Where a student's reports and traces go.
std::string report_folder(const std::string& out, const Student& student);

/// Destroying it cancels the runs in progress.
class BatchRun {
 public:
  /// `options` apply to every student, apart from `file`. Its `jobs` are shared between them.
  BatchRun(std::vector<Student> students, GradeOptions options);

  /// Starts further runs, and returns the results that are new. Never waits.
  std::vector<StudentResult> poll();
  /// The number of results. It grows if a submission has several classes that are all to be graded.
  size_t size() const { return students_.size() - replaced_; }
  bool finished() const { return next_ == students_.size() && running_.empty(); }

 private:
  struct Running {
    Running(const Student& graded, const GradeOptions& options) : student(graded), run(options) {}

    const Student& student;
    GradeRun run;
  };

  std::deque<Student> students_;
  size_t replaced_ = 0;  // Students whose classes are graded one by one.
  GradeOptions options_;
  size_t students_at_once_ = 1;
  size_t next_ = 0;
  std::list<Running> running_;
};

}  // namespace lockstep::grade
