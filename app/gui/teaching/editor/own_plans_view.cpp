#include "gui/teaching/editor/own_plans_view.h"

#include "gui/sandbox/file_dialog.h"
#include "gui/teaching/editor/state.h"
#include "gui/teaching/jobs/teach_jobs.h"
#include "gui/widgets/button_row.h"
#include "gui/widgets/flow.h"

namespace lockstep::editor {

void draw_own_plans_head(const gui::Frame& frame, gui::Walk& walk) {
  const gui::Ui& ui = frame.ui;
  gap(ui, 0.8F);
  paragraph(ui, frame.word("editor.own"), gui::kTitleText);
  paragraph(ui, frame.word("editor.own_about"), gui::kDimText);
  gap(ui, 0.5F);
  {
    gui::ButtonRow row(ui, frame.presses);
    if (walk.step(ui, row.add({.id = "teach/new", .text = frame.words("editor.new"), .icon = gui::Icon::kPlus})))
      frame.ask(gui::cmd::NewPlan{});
    if (walk.step(ui, row.add({.id = "teach/open", .text = frame.words("editor.open")})))
      frame.ask(gui::cmd::ChoosePlan{});
  }
  gap(ui, 0.5F);
}

void draw_own_plan_buttons(const gui::Frame& frame, gui::Walk& walk, const std::string& id, const lecture::Plan& plan) {
  gui::ButtonRow row(frame.ui, frame.presses);
  const auto add = [&](const char* name, i18n::Key label, const gui::AnyCommand& command) {
    if (walk.step(frame.ui, row.add({.id = id + name, .text = frame.words(label)}))) frame.ask(command);
  };
  add("/edit", "editor.edit", gui::cmd::EditPlan{plan.file});
  add("/copy", "editor.copy", gui::cmd::CopyPlan{plan.file});
  add("/share", "editor.share", gui::cmd::SaveLectureFile{gui::TeachJobKind::kPlan, plan.file});
  const std::string question = i18n::tr(frame.ui.language, "editor.ask_delete", plan.title);
  add("/delete", "sandbox.delete", gui::cmd::Confirm{question, "sandbox.delete", gui::cmd::DeletePlan{plan.file}});
}

}  // namespace lockstep::editor
