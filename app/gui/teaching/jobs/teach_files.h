// The work behind the Teach page's buttons. It uses nothing of the window, so it can run in another thread.
#pragma once

#include <optional>
#include <string>

#include "gui/model/taking.h"
#include "gui/teaching/jobs/teach_jobs.h"
#include "scene/palette.h"

namespace lockstep::gui {

/// "lecture-45-notes.html", for example. `kind` is neither kGradebook nor kVotes.
std::string lecture_file_name(TeachJobKind kind, const std::string& plan);
/// What `lockstep lecture`, `draw` or `assignment` writes for the plan. Only slides have a theme.
[[nodiscard]] std::optional<scenario::Problem> write_lecture_file(TeachJobKind kind, const std::string& plan,
                                                                  i18n::Language language, scene::Theme theme,
                                                                  const std::string& path, const Taking::GoOn& go_on);

#if LOCKSTEP_WITH_EXPORT
/// Scores `scored.source` as `lockstep gradebook` does, and writes the table to `path` unless it has no student. The
/// scores are filled in even if the file cannot be written.
[[nodiscard]] std::optional<scenario::Problem> write_gradebook(const std::string& assignment_file,
                                                               ScoredHandIns& scored, const std::string& path,
                                                               const Taking::GoOn& go_on);
#endif

}  // namespace lockstep::gui
