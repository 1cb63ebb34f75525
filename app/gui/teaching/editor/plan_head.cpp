#include "gui/teaching/editor/plan_head.h"

#include <imgui_internal.h>

#include <algorithm>
#include <cmath>
#include <utility>
#include <vector>

#include "course/lecture/plan_edits.h"
#include "gui/model/commands/navigation.h"
#include "gui/study/page/links.h"
#include "gui/teaching/jobs/job_view.h"
#include "gui/teaching/lecture/resume.h"
#include "gui/widgets/flow.h"
#include "gui/widgets/glyph.h"
#include "gui/widgets/main_button.h"

namespace lockstep::editor {
namespace {

constexpr const char* kPlanTitleField = "editor/title";
constexpr float kHeadButtonGapEm = 0.5F;  // as in a ButtonRow

struct HeadButton {
  gui::ButtonSpec spec;
  gui::AnyCommand command;
};

float head_buttons_width(const gui::Ui& ui, const std::vector<HeadButton>& buttons, float room) {
  float width = 0;
  for (const HeadButton& one : buttons) {
    width += one.spec.primary ? main_button_size(ui, one.spec, room).w : button_size(ui, one.spec).w;
    width += ui.em(kHeadButtonGapEm);
  }
  return width - ui.em(kHeadButtonGapEm) + 1;
}

void add_head_buttons(const Editing& editing, gui::ButtonRow& row, const std::vector<HeadButton>& buttons) {
  for (const HeadButton& one : buttons) {
    if (editing.button(row, one.spec)) editing.frame.ask(one.command);
  }
}

/// They work from the file, so they wait until it has the last change.
std::vector<HeadButton> lecture_buttons(const Editing& editing) {
  const gui::Frame& frame = editing.frame;
  const lecture::Plan& plan = editing.draft.plan();
  const bool is_ready = editing.draft.can_present();
  std::vector<HeadButton> buttons;
#if LOCKSTEP_WITH_EXPORT
  buttons.push_back({{.id = "editor/print-handout", .text = frame.words("teach.handout"), .enabled = is_ready},
                     gui::cmd::SaveLectureFile{gui::TeachJobKind::kHandout, plan.file}});
#endif
  buttons.push_back({{.id = "editor/print-notes", .text = frame.words("teach.notes"), .enabled = is_ready},
                     gui::cmd::SaveLectureFile{gui::TeachJobKind::kNotes, plan.file}});
#if LOCKSTEP_WITH_CLASSROOM
  buttons.push_back({{.id = "editor/voting", .text = frame.words("teach.present_with_voting"), .enabled = is_ready},
                     gui::cmd::PresentLecture{plan.file, /*with_voting=*/true}});
#endif
  buttons.push_back(
      {{.id = "editor/present", .text = frame.words("editor.present"), .enabled = is_ready, .primary = true},
       gui::cmd::PresentLecture{plan.file}});
  return buttons;
}

void draw_plan_title_field(const Editing& editing, scene::Rect box) {
  const i18n::Language language = editing.ui.language;
  ImGui::SetCursorScreenPos({box.x, std::round(box.center().y - editing.ui.em(gui::kFieldEm) / 2)});
  float& right = ImGui::GetCurrentWindow()->ContentRegionRect.Max.x;
  const float usual_right = std::exchange(right, box.right());
  const Field field = {kPlanTitleField, editing.draft.plan().title.in(language)};
  const std::optional<std::string> typed = editing.fields.draw(editing.frame, editing.walk, field);
  right = usual_right;
  if (!typed) return;
  const std::string title = typed->empty() ? editing.frame.words("editor.untitled") : *typed;
  const auto rename = [title, language](nlohmann::json& root) { lecture::set_text(root, "title", language, title); };
  editing.frame.ask(gui::cmd::ChangePlan{{.apply = rename, .field = kPlanTitleField}});
}

/// A click on the title makes it a field.
void draw_plan_title(const Editing& editing, scene::Rect box) {
  const gui::Ui& ui = editing.ui;
  const gui::ButtonSpec back = {
      .id = "page/close", .text = "←", .tooltip = editing.frame.words("editor.back"), .frame = false};
  const scene::Size size = button_size(ui, back);
  if (editing.walk.step(ui, button(ui, back, {box.x, std::round(box.center().y - size.h / 2), size.w, size.h})))
    editing.frame.ask(gui::cmd::Close{});
  box.x += size.w + ui.em(0.3F);
  box.w -= size.w + ui.em(0.3F);
  if (editing.fields.has_keyboard(kPlanTitleField)) return draw_plan_title_field(editing, box);

  const gui::Style style = ui.on_phone() ? gui::kTitleText : gui::kPageTitleText;
  const std::string& title = editing.draft.plan().title.in(ui.language);
  const float pencil = ui.em(2);
  box.w = std::min(box.w, std::ceil(ui.width(title, style)) + 1 + pencil);
  ui.text(title, {box.x, box.y, box.w - pencil, box.h}, style);
  const gui::Touched touched = touch(ui, {.id = "page/title", .rect = box, .text = title});
  draw_glyph(ui, scene::Glyph::kPencil, {box.right() - pencil, box.y, pencil, box.h},
             touched.hovered ? scene::Role::kAccent : scene::Role::kTextDim);
  if (editing.walk.step(ui, touched.clicked)) editing.fields.focus(kPlanTitleField);
}

void draw_plan_status(const Editing& editing, float width) {
  const lecture::Plan& plan = editing.draft.plan();
  const i18n::Language language = editing.ui.language;
  const nlohmann::json& entries = editing.draft.entries();
  const auto is_slide = [](const nlohmann::json& entry) { return entry_kind(entry) == EntryKind::kText; };
  const auto slides = static_cast<size_t>(std::count_if(entries.begin(), entries.end(), is_slide));
  const std::string length = i18n::tr(language, "editor.length", entries.size() - slides, slides, plan.end());
  std::vector<gui::FlowRun> runs = {{length, gui::kDimText}};
  if (plan.end() > plan.minutes)
    runs.push_back({i18n::tr(language, "editor.over", plan.end() - plan.minutes), {.ink = {scene::Role::kWarn}}});
  if (const auto& problem = editing.draft.save_problem()) {
    runs.push_back({i18n::tr(language, "editor.not_saved", problem->message), {.ink = {scene::Role::kDanger}}});
  } else {
    runs.push_back({i18n::tr(language, "editor.saved"), gui::kDimText});
  }
  flow(editing.ui, runs, {.width = width});
}

/// The status, and beside or below it the length of the class and undo.
void draw_plan_tools(const Editing& editing, bool is_narrow) {
  const gui::Frame& frame = editing.frame;
  const gui::Ui& ui = editing.ui;
  const lecture::PlanDraft& draft = editing.draft;
  std::vector<HeadButton> buttons = {
      {{.id = "editor/undo", .text = frame.words("gui.undo"), .tooltip = "Ctrl+Z", .enabled = draft.can_undo()},
       gui::cmd::UndoPlanChange{}},
      {{.id = "editor/redo", .text = frame.words("editor.redo"), .tooltip = "Ctrl+Y", .enabled = draft.can_redo()},
       gui::cmd::RedoPlanChange{}}};
  if (draft.save_problem())
    buttons.push_back({{.id = "editor/save", .text = frame.words("editor.save_again")}, gui::cmd::SavePlanAgain{}});
  const int32_t minutes = draft.plan().minutes;
  const std::string label = i18n::tr(ui.language, "editor.class_minutes", minutes);
  scene::Rect room = gui::cursor_row(0);
  const float width = editing.minutes_width(label) + head_buttons_width(ui, buttons, room.w);
  draw_plan_status(editing, is_narrow ? room.w : room.w - width - ui.em(1));
  const float status_bottom = ImGui::GetCursorScreenPos().y;
  ImGui::SetCursorScreenPos(is_narrow ? ImVec2(room.x, status_bottom + ui.em(kHeadButtonGapEm))
                                      : ImVec2(room.right() - width, room.y));
  {
    gui::ButtonRow row(ui, frame.presses);
    if (const int32_t wanted = editing.minutes(row, "editor/length", label, minutes); wanted != minutes)
      frame.ask(gui::cmd::ChangePlan{{[wanted](nlohmann::json& root) { root["minutes"] = wanted; }}});
    add_head_buttons(editing, row, buttons);
  }
  room.h = std::max(status_bottom, ImGui::GetCursorScreenPos().y) - room.y;
  page::go_below(ui, room, 0);
}

}  // namespace

void draw_plan_head(const Editing& editing) {
  const gui::Ui& ui = editing.ui;
  gap(ui, page::kPaddingEm);
  scene::Rect top = gui::cursor_row(main_button_height(ui));
  const bool is_narrow = page::is_narrow(ui, top.w);
  std::vector<HeadButton> buttons = lecture_buttons(editing);
  if (is_narrow) std::reverse(buttons.begin(), buttons.end());
  const float width = is_narrow ? 0 : head_buttons_width(ui, buttons, top.w);
  draw_plan_title(editing, {top.x, top.y, top.w - width - ui.em(page::kSpacingEm), top.h});
  ImGui::SetCursorScreenPos(is_narrow ? ImVec2(top.x, top.bottom()) : ImVec2(top.right() - width, top.y));
  {
    gui::ButtonRow row(ui, editing.frame.presses, gui::ButtonRow::Size::kLarge);
    add_head_buttons(editing, row, buttons);
  }
  top.h = ImGui::GetCursorScreenPos().y - top.y;
  page::go_below(ui, top, page::kSpacingEm);
  draw_plan_tools(editing, is_narrow);
  draw_lecture_jobs(editing.frame, editing.walk, editing.draft.plan().file);
  gap(ui, page::kPaddingEm);
}

}  // namespace lockstep::editor
