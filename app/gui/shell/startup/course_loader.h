// Fills a catalog from a course that cannot have been edited, such as the one in the browser version. What the home page
// shows is read at once, and the rest file by file. Files are not validated unless reading them fails.
#pragma once

#include <array>
#include <cstdint>
#include <deque>
#include <functional>
#include <string>
#include <vector>

#include "base/problem.h"
#include "course/study/progress.h"
#include "gui/model/catalog.h"

namespace lockstep::gui {

class CourseLoader {
 public:
  /// Until list() is called, there is nothing to read.
  explicit CourseLoader(Catalog& catalog) : catalog_(catalog) {}

  /// Reads the chapters' outlines, the user's lessons, and the titles and order of the course's lessons and challenges.
  void list();

  /// Reads what else the home page needs to show this progress.
  void read_for_home(const course::Progress& progress);
  /// Reads what is shown beside a run while the sidebar is closed.
  void read_for_stage();
  void read_all();
  /// Reads one file. Requires !done().
  void read_next();
  bool done() const;

  /// The problems found since the last call.
  std::vector<scenario::Problem> take_problems();

 private:
  /// In the order of reading. The search index comes last, because it needs the others.
  enum Part : uint8_t { kCardsAndChapters, kBesideLesson, kLessonDetails, kReviews, kRest, kPartCount };
  using Problems = std::vector<scenario::Problem>;
  using Task = std::function<Problems()>;

  bool list_entries();
  void plan();
  void read(Part part);
  void read_first(std::deque<Task>& tasks);

  Catalog& catalog_;
  std::array<std::deque<Task>, kPartCount> tasks_;
  Problems problems_;
};

}  // namespace lockstep::gui
