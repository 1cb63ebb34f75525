// The open homework together with the folder that keeps it. The homework's controllers share it.
#pragma once

#include <cstddef>
#include <string>

#include "gui/player/homework.h"

namespace lockstep::gui {

/// The homework controller owns and publishes it.
struct StoredHomework {
  Homework state;
  assessment::HomeworkStore store;

  // NOLINTBEGIN(bugprone-unchecked-optional-access): the page sends its commands only once these are set
  const assessment::Assignment& assignment() const { return *state.assignment; }
  assessment::HandIn& work() { return *state.work; }
  // NOLINTEND(bugprone-unchecked-optional-access)
  assessment::ItemWork& work_on(size_t item) { return work().items[assignment().items[item].id]; }

  /// Shows the problem on the homework page.
  void fail(const scenario::Problem& problem);
  /// After the work has changed.
  void save();
  /// Also takes in what another window has recorded.
  void merge_with_store();
  /// Merges `current` with the saved work, saves it, and notes any problem in `noted`.
  void keep(assessment::HandIn& current, Homework& noted);
  void dismiss_read_problem();
};

}  // namespace lockstep::gui
