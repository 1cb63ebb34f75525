#include "gui/interview/plan_settings.h"

#include <array>
#include <optional>
#include <string>

#include "gui/interview/plan_view.h"
#include "gui/model/commands/study.h"
#include "gui/study/page/card.h"
#include "gui/widgets/button_row.h"
#include "gui/widgets/flow.h"
#include "i18n/messages.h"

namespace lockstep::gui {
namespace {

void draw_usual_dates(const Frame& frame) {
  constexpr std::array<course::Day, 4> kUsualDays = {3, 7, 14, 30};
  paragraph(frame.ui, frame.word("gui.interview_date_about"), kDimText);
  gap(frame.ui, 0.5F);
  ButtonRow row(frame.ui, frame.presses);
  for (const course::Day days : kUsualDays) {
    const std::string number = std::to_string(days);
    if (row.add({.id = "interview/in/" + number, .text = frame.say("gui.in_days", {number})}))
      frame.ask(cmd::SetInterviewDay{frame.learner.today() + days});
  }
}

void draw_date_choice(const Frame& frame) {
  const course::Day today = frame.learner.today();
  const std::optional<course::Day>& date = frame.learner.progress().interview.day;
  if (!date || *date < today) return draw_usual_dates(frame);
  const auto set = [&](std::optional<course::Day> day) { frame.ask(cmd::SetInterviewDay{day}); };
  ButtonRow row(frame.ui, frame.presses);
  if (row.add({.id = "interview/earlier", .icon = Icon::kMinus, .enabled = *date > today})) set(*date - 1);
  if (row.add({.id = "interview/later", .icon = Icon::kPlus})) set(*date + 1);
  const i18n::Key words = *date == today ? i18n::Key("gui.interview_is_today") : i18n::Key("gui.interview_in");
  row.say(frame.say(words, {std::to_string(*date - today), day_text(frame, *date)}), kStrongText);
  if (row.add({.id = "interview/no-date", .text = frame.words("gui.no_interview_date")})) set(std::nullopt);
}

void draw_minutes_choice(const Frame& frame) {
  gap(frame.ui, 0.3F);
  ButtonRow buttons(frame.ui, frame.presses);
  buttons.say(frame.words("plan.minutes_per_day"), kBodyText);
  for (const int32_t minutes : course::kDailyMinutesChoices) {
    const std::string number = std::to_string(minutes);
    const bool on = minutes == course::daily_minutes(frame.learner.progress());
    if (buttons.add({.id = "interview/minutes/" + number, .text = number, .on = on}))
      frame.ask(cmd::SetDailyMinutes{minutes});
  }
}

i18n::Key focus_label(course::Focus focus) {
  switch (focus) {
    case course::Focus::kNone: break;
    case course::Focus::kRedis: return "plan.focus.redis";
    case course::Focus::kZooKeeper: return "plan.focus.zookeeper";
    case course::Focus::kDesign: return "plan.focus.design";
  }
  return "plan.focus.none";
}

void draw_focus_choice(const Frame& frame) {
  gap(frame.ui, 0.3F);
  ButtonRow buttons(frame.ui, frame.presses);
  buttons.say(frame.words("plan.focus"), kBodyText);
  for (const course::Focus focus : course::kFocuses) {
    if (buttons.add({.id = "interview/focus/" + std::string(course::name_of(focus)),
                     .text = frame.words(focus_label(focus)),
                     .on = focus == frame.learner.progress().interview.focus}))
      frame.ask(cmd::SetFocus{focus});
  }
}

void draw_unplanned_summary(const Frame& frame, const course::StudyPlan& plan) {
  const course::Unplanned& left = plan.unplanned;
  gap(frame.ui, 0.5F);
  if (left.empty()) return paragraph(frame.ui, frame.word("plan.fits"), kDimText);
  std::string list;
  const auto add = [&](i18n::Key what, int32_t count) {
    if (count > 0)
      list += (list.empty() ? "" : frame.words("common.list_separator")) + i18n::tr(frame.ui.language, what, count);
  };
  add("plan.left.lessons", static_cast<int32_t>(left.lessons.size()));
  add("plan.left.cards", left.cards);
  add("plan.left.reviews", left.reviews);
  add("plan.left.mock_interviews", left.mock_interviews);
  paragraph(frame.ui, frame.say("plan.left", {list}), {.ink = {.role = scene::Role::kWarn}});
  paragraph(frame.ui,
            plan.enough_minutes > 0 ? i18n::tr(frame.ui.language, "plan.enough", plan.enough_minutes)
                                    : frame.words("plan.never_enough"),
            kDimText);
}

/// A setting changes the length of the list above it. This scrolls along, so that the buttons stay under the finger.
void keep_settings_in_place(const Frame& frame) {
  ImGuiStorage& storage = *ImGui::GetStateStorage();
  const ImGuiID key = ImGui::GetID("plan settings");
  const float top = ImGui::GetCursorPosY();
  const float last_top = storage.GetFloat(key, top);
  storage.SetFloat(key, top);
  const bool was_in_view = last_top < ImGui::GetScrollY() + ImGui::GetWindowHeight();
  if (top == last_top || !was_in_view || ImGui::GetScrollY() == 0) return;
  ImGui::SetScrollY(ImGui::GetScrollY() + top - last_top);
  frame.redraw_in(0);
}

}  // namespace

void draw_interview_date(const Frame& frame) {
  const page::Card card(frame.ui);
  paragraph(frame.ui, frame.word("gui.interview_date"), kStrongText);
  draw_date_choice(frame);
}

void draw_plan_settings(const Frame& frame) {
  keep_settings_in_place(frame);
  const page::Card card(frame.ui);
  draw_date_choice(frame);
  draw_minutes_choice(frame);
  draw_focus_choice(frame);
  if (const course::StudyPlan& plan = frame.learner.study_plan(); !plan.goes_on) draw_unplanned_summary(frame, plan);
}

}  // namespace lockstep::gui
