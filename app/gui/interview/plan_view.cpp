#include "gui/interview/plan_view.h"

#include <algorithm>

#include "gui/interview/plan_settings.h"
#include "gui/model/commands/lesson.h"
#include "gui/model/commands/path_commands.h"
#include "gui/model/commands/study.h"
#include "gui/study/page/card.h"
#include "gui/study/path/progress_mark.h"
#include "gui/widgets/button_row.h"
#include "gui/widgets/controls.h"
#include "gui/widgets/flow.h"
#include "i18n/messages.h"

namespace lockstep::gui {
namespace {

using course::PlanEntry;

/// Says why the plan has fewer than its usual number of them.
void draw_mock_interviews_done(const Frame& frame) {
  const int32_t left = course::mock_interviews_left(frame.learner.progress());
  if (left == course::kPlannedMockInterviews) return;
  gap(frame.ui, 0.3F);
  const int32_t done = course::kPlannedMockInterviews - left;
  paragraph(frame.ui, i18n::tr(frame.ui.language, "plan.mocks_done", done, course::kPlannedMockInterviews), kDimText);
}

ButtonSpec known_button(const Frame& frame, const std::string& id, bool is_marked) {
  return {.id = (is_marked ? "put-back/" : "known/") + id,
          .text = frame.words(is_marked ? i18n::Key("plan.put_back") : i18n::Key("plan.known")),
          .frame = false,
          .tight = true};
}

/// Takes a lesson or a reading off the plan, or puts it back.
void draw_known_button(const Frame& frame, const PlanEntry& entry, scene::Rect rect) {
  const course::Progress& progress = frame.learner.progress();
  const bool is_marked = entry.done && progress.checked_off.contains(entry.id);
  const bool can_be_known = entry.kind == PlanEntry::Kind::kLesson || entry.kind == PlanEntry::Kind::kReading;
  if (!can_be_known || (entry.done && !is_marked)) return;
  const ImVec2 below = ImGui::GetCursorScreenPos();
  if (button(frame.ui, known_button(frame, entry.id, is_marked), rect)) {
    frame.ask(cmd::ImportProgress{is_marked ? course::undo_check_off(progress, entry.id)
                                            : course::check_off(progress, entry.id, frame.learner.today())});
  }
  ImGui::SetCursorScreenPos(below);
}

/// True if it was clicked. An entry of today has a button, and shows only the minutes that are left of it.
bool draw_plan_entry(const Frame& frame, const PlanEntry& entry, const std::string& suffix, bool is_today = false) {
  const PlanItem item = plan_item(frame, entry);
  const int32_t time = is_today && !entry.done
                           ? course::minutes_left(entry, frame.learner.today(), frame.learner.progress())
                           : entry.minutes;
  const std::string minutes = time > 0 ? frame.say("gui.minutes", {std::to_string(time)}) : "";
  const Ui& ui = frame.ui;
  const scene::Rect line = cursor_row(ui.row_height());
  const float button_width = is_today ? std::max(button_size(ui, known_button(frame, entry.id, false)).w,
                                                 button_size(ui, known_button(frame, entry.id, true)).w)
                                      : 0;
  const bool clicked = row(ui, {.id = "plan/" + item.id + (item.file.empty() ? suffix : ""),
                                .text = item.title,
                                .note = minutes,
                                .style = entry.done ? kDimText : kBodyText,
                                .indent = ui.em(1),
                                .margin = button_width});
  if (button_width > 0) draw_known_button(frame, entry, {line.right() - button_width, line.y, button_width, line.h});
  draw_progress_mark(ui, {line.x + ui.em(0.4F), line.y, ui.em(1), line.h}, mark_of(frame, entry));
  return clicked;
}

/// Those that are not in the plan's days, so that each can be put back. Returns the one that was clicked.
std::optional<PlanEntry> draw_known_lessons(const Frame& frame, const course::StudyPlan& plan) {
  std::vector<PlanEntry> known;
  for (const auto& [id, marked] : frame.learner.progress().checked_off) {
    const PlanEntry entry = {.id = id, .done = true};
    const bool is_planned = std::any_of(plan.days.begin(), plan.days.end(), [&](const course::StudyDay& day) {
      return course::index_of(day.entries, entry.id) < day.entries.size();
    });
    if (!is_planned && frame.find_entry(id) != nullptr) known.push_back(entry);
  }
  if (known.empty()) return std::nullopt;
  heading(frame.ui, frame.word("plan.known_lessons"));
  const page::Card card(frame.ui, page::Card::Content::kRows);
  std::optional<PlanEntry> chosen;
  for (const PlanEntry& entry : known) {
    if (draw_plan_entry(frame, entry, "", /*is_today=*/true)) chosen = entry;
  }
  return chosen;
}

/// Above the entries, so that a long day cannot push it out of view. Returns the next entry if it was pressed.
const PlanEntry* draw_start_button(const Frame& frame, const course::StudyDay& today, const std::string& title) {
  const Ui& ui = frame.ui;
  const auto open = std::find_if(today.entries.begin(), today.entries.end(), [](const auto& one) { return !one.done; });
  const ButtonSpec start = {.id = "interview/start", .text = frame.words("gui.start_cards"), .primary = true};
  if (open == today.entries.end()) {
    paragraph(ui, title, kHeadingText);
    paragraph(ui, frame.word("plan.today_done"), kTitleText);
    return nullptr;
  }
  ButtonRow buttons(ui, frame.presses, ButtonRow::Size::kLarge);
  const bool is_pressed = buttons.add(start, "enter");
  buttons.say(title, kDimText);
  return is_pressed ? &*open : nullptr;
}

/// Returns the chosen entry, or nullptr.
const PlanEntry* draw_plan_day(const Frame& frame, const course::StudyDay& day) {
  const Ui& ui = frame.ui;
  const bool is_today = day.day == frame.learner.today();
  if (day.entries.empty() && !is_today) return nullptr;
  const std::string name = is_today ? frame.words("plan.today") : day_text(frame, day.day);
  const std::string title = name + "  ·  " + frame.say("gui.minutes", {std::to_string(day.minutes())});
  if (!is_today) heading(ui, title);
  const PlanEntry* chosen = is_today ? draw_start_button(frame, day, title) : nullptr;
  if (is_today) gap(ui, 0.5F);
  if (day.entries.empty()) return chosen;
  const page::Card card(frame.ui, page::Card::Content::kRows);
  for (size_t i = 0; i < day.entries.size(); ++i) {
    const std::string suffix = "/" + course::date_of(day.day) + "/" + std::to_string(i + 1);
    if (draw_plan_entry(frame, day.entries[i], suffix, is_today)) chosen = &day.entries[i];
  }
  return chosen;
}

}  // namespace

std::string day_text(const Frame& frame, course::Day day) {
  const std::string names = frame.words("gui.weekdays");  // From Monday on, separated by spaces.
  size_t from = 0;
  for (int32_t i = course::weekday_of(day); i > 0; --i) from = names.find(' ', from) + 1;
  return course::date_of(day) + " " + names.substr(from, names.find(' ', from) - from);
}

void draw_revision_sheet(const Frame& frame) {
  const page::Card card(frame.ui);
  paragraph(frame.ui, frame.word("plan.sheet"), kStrongText);
  paragraph(frame.ui, frame.word("recap.sheet_note"), kDimText);
  gap(frame.ui, 0.3F);
  ButtonRow buttons(frame.ui, frame.presses);
  if (buttons.add({.id = "interview/sheet", .text = frame.words("recap.sheet")})) frame.ask(cmd::ExportRevisionSheet{});
  const std::string& path = frame.model<ExportedSheet>().path;
  if (!path.empty() &&
      buttons.add({.id = "interview/open-sheet", .text = frame.words("recap.open_sheet"), .tooltip = path}))
    frame.ask(cmd::OpenRevisionSheet{});
}

std::optional<PlanEntry> draw_study_plan(const Frame& frame, MistakesView& mistakes) {
  const course::StudyPlan& plan = frame.learner.study_plan();
  std::optional<PlanEntry> chosen;
  // On a phone, the settings would fill the first screen.
  if (!frame.ui.on_phone()) draw_plan_settings(frame);
  for (const course::StudyDay& day : plan.days) {
    if (const PlanEntry* entry = draw_plan_day(frame, day)) chosen = *entry;
    if (day.day != frame.learner.today()) continue;
    draw_mock_interviews_done(frame);
    if (frame.ui.on_phone()) draw_plan_settings(frame);
    if (std::optional<PlanEntry> mistake = mistakes.draw(frame)) chosen = std::move(mistake);
  }
  if (plan.goes_on) paragraph(frame.ui, i18n::tr(frame.ui.language, "gui.plan_horizon", plan.days.size()), kDimText);
  draw_revision_sheet(frame);
  if (std::optional<PlanEntry> known = draw_known_lessons(frame, plan)) chosen = std::move(known);
  if (!plan.unplanned.lessons.empty()) {
    heading(frame.ui, frame.word("plan.lessons_left"));
    const page::Card card(frame.ui, page::Card::Content::kRows);
    for (const std::string& id : plan.unplanned.lessons) {
      if (draw_plan_entry(frame, {.id = id}, "")) chosen = {.id = id};
    }
  }
  if (!chosen || chosen->kind == PlanEntry::Kind::kCards || chosen->kind == PlanEntry::Kind::kMockInterview)
    return chosen;
  frame.ask(cmd::OpenPlanEntry{*chosen});
  return std::nullopt;
}

}  // namespace lockstep::gui
