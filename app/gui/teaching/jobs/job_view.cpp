#include "gui/teaching/jobs/job_view.h"

#include <filesystem>

#include "gui/model/saved_message.h"
#include "gui/widgets/button_row.h"
#include "gui/widgets/flow.h"

namespace lockstep::gui {
namespace {

void draw_open_buttons(const Frame& frame, Walk& walk, const TeachJob& job) {
  std::string id = "teach/saved/";
  if (job.kind == TeachJobKind::kGradebook) id = "teach/gradebook/";
  if (job.kind == TeachJobKind::kVotes) id = "teach/votes/saved/";
  ButtonRow row(frame.ui, frame.presses);
  const auto add = [&](const char* name, i18n::Key label, bool shows_folder) {
    if (walk.step(frame.ui, row.add({.id = id + name, .text = frame.words(label)})))
      frame.ask(cmd::OpenSavedFile{job.saved, shows_folder});
  };
  const bool is_only_sent_on = job.kind == TeachJobKind::kAssignment || job.kind == TeachJobKind::kPlan;
  if (!is_only_sent_on) add("open", "teach.open_file", /*shows_folder=*/false);
  add("folder", "exercise.open_folder", /*shows_folder=*/true);
}

void draw_job_status(const Frame& frame, const TeachJob& job) {
  const Ui& ui = frame.ui;
  gap(ui, 0.4F);
  if (job.is_running) {
    paragraph(ui, frame.word(job.kind == TeachJobKind::kGradebook ? "teach.scoring" : "teach.preparing"), kDimText);
    return progress_bar(ui, job.share);
  }
  if (job.saved.empty()) return paragraph(ui, job.problem, {.ink = {scene::Role::kDanger}});
  paragraph(ui, saved_message(ui.language, job.saved), {.ink = {scene::Role::kOk}});
  if (job.kind == TeachJobKind::kAssignment) paragraph(ui, frame.word("teach.hand_out_note"), kDimText);
  if (job.other_files.empty()) return;
  paragraph(ui, frame.word("teach.needs_other_files"), {.ink = {scene::Role::kWarn}});
  for (const std::string& file : job.other_files) paragraph(ui, file, kDimText);
}

}  // namespace

void draw_lecture_files(const Frame& frame, Walk& walk, const std::string& plan, bool has_homework) {
  {
    const std::string id = "teach/" + std::filesystem::path(plan).stem().string() + "/";
    ButtonRow row(frame.ui, frame.presses);
    const auto add = [&](const char* name, i18n::Key label, TeachJobKind kind) {
      if (walk.step(frame.ui, row.add({.id = id + name, .text = frame.words(label)})))
        frame.ask(cmd::SaveLectureFile{kind, plan});
    };
    add("notes", "teach.notes", TeachJobKind::kNotes);
#if LOCKSTEP_WITH_EXPORT
    add("handout", "teach.handout", TeachJobKind::kHandout);
    add("after-class", "teach.handout_with_answers", TeachJobKind::kAfterClassHandout);
    add("answers", "teach.answer_sheet", TeachJobKind::kAnswerSheet);
    add("slides", "teach.slides", TeachJobKind::kSlides);
#endif
    if (has_homework) add("homework", "teach.hand_out", TeachJobKind::kAssignment);
  }
  draw_lecture_jobs(frame, walk, plan);
}

void draw_lecture_jobs(const Frame& frame, Walk& walk, const std::string& plan) {
  const std::deque<TeachJob>& jobs = frame.model<TeachJobs>().lecture_files;
  for (const TeachJob& job : jobs) {
    if (job.plan != plan) continue;
    if (&job == &jobs.back()) {
      draw_teach_job(frame, walk, job);
    } else {
      draw_job_status(frame, job);
    }
  }
}

void draw_teach_job(const Frame& frame, Walk& walk, const TeachJob& job) {
  draw_job_status(frame, job);
  if (job.saved.empty() || platform::host().downloads(job.saved)) return;
  gap(frame.ui, 0.3F);
  draw_open_buttons(frame, walk, job);
}

}  // namespace lockstep::gui
