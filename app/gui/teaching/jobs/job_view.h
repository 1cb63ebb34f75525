// The Teach page's buttons for a lecture's files, and how it reports a job.
#pragma once

#include <string>

#include "gui/model/panel.h"
#include "gui/teaching/jobs/teach_jobs.h"
#include "gui/widgets/walk.h"

namespace lockstep::gui {

/// The buttons that save the notes, slides and other files of the plan in this file, and their jobs.
void draw_lecture_files(const Frame& frame, Walk& walk, const std::string& plan, bool has_homework);
/// A line for each of the plan's jobs. Only the latest job has buttons.
void draw_lecture_jobs(const Frame& frame, Walk& walk, const std::string& plan);

/// Its progress, its problem, or the saved file with buttons that open it.
void draw_teach_job(const Frame& frame, Walk& walk, const TeachJob& job);

}  // namespace lockstep::gui
