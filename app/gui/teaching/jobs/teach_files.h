// The work behind the Teach page's buttons. It uses nothing of the window, so it can run in another thread.
#pragma once

#include <optional>
#include <string>

#include "gui/model/taking.h"
#include "gui/teaching/jobs/teach_jobs.h"
#include "scene/palette.h"

namespace lockstep::gui {

/// A file to make from a plan.
struct LectureFile {
  TeachJobKind kind = TeachJobKind::kNotes;  ///< neither kGradebook nor kVotes
  std::string plan;
  i18n::Language language = i18n::Language::kEn;
  scene::Theme theme = scene::Theme::kDark;  ///< of slides
  std::string site = {};                     ///< to which the homework slide links
};

/// "Week-7-notes.html", after the plan's title. A built-in plan has its name in commands: "lecture-45-notes.html".
std::string lecture_file_name(const LectureFile& file);
/// What `lockstep lecture`, `draw` or `assignment` writes for the plan, or the plan itself.
[[nodiscard]] std::optional<scenario::Problem> write_lecture_file(const LectureFile& file, const std::string& path,
                                                                  const Taking::GoOn& go_on);

#if LOCKSTEP_WITH_EXPORT
/// Scores `scored.source` as `lockstep gradebook` does, and writes the table to `path` unless it has no student. The
/// scores are filled in even if the file cannot be written.
[[nodiscard]] std::optional<scenario::Problem> write_gradebook(const std::string& assignment_file,
                                                               ScoredHandIns& scored, const std::string& path,
                                                               const Taking::GoOn& go_on);
#endif

}  // namespace lockstep::gui
