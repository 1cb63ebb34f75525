#include "gui/shell/home/next_step.h"

#include <algorithm>
#include <cmath>
#include <vector>

#include "course/study/lesson_marks.h"
#include "gui/interview/plan_view.h"
#include "gui/model/commands/navigation.h"
#include "gui/model/commands/path_commands.h"
#include "gui/model/commands/study.h"
#include "gui/shell/contents.h"
#include "gui/study/path/path_view.h"
#include "gui/study/path/progress_mark.h"
#include "gui/study/path/up_next.h"
#include "gui/widgets/controls.h"
#include "gui/widgets/flow.h"

namespace lockstep::home {
namespace {

std::string goal_text(const gui::Frame& frame, const course::QuickPath& path) {
  const gui::Learner& learner = frame.learner;
  const i18n::Language language = frame.ui.language;
  const course::Day days =
      learner.progress().interview.day.value_or(learner.today() - 1) - learner.today();  // -1: none
  if (days == 0) return frame.words("home.goal.interview_today");
  if (learner.has_study_plan()) {
    int32_t minutes = 0;
    for (const course::PlanEntry& entry : learner.planned_today().entries) {
      minutes += course::minutes_left(entry, learner.today(), learner.progress());
    }
    const std::string today =
        minutes > 0 ? i18n::tr(language, "home.goal.minutes", minutes) : frame.words("plan.today_done");
    return i18n::tr(language, "home.goal.interview", days) + "  ·  " + today;
  }
  if (path.following) return path.chapter->title.in(language) + "  ·  " + path_status(frame, path);
  size_t total = 0;
  size_t finished = 0;
  for (const gui::CourseEntry& entry : frame.course) {
    if (entry.number.empty() || entry.optional) continue;
    ++total;
    if (course::is_finished(learner.progress(), entry.id)) ++finished;
  }
  return frame.words("home.full_course") + "  ·  " + i18n::tr(language, "home.core_progress", finished, total);
}

/// The stop after the next one on the course's line; empty off the line.
std::string then_text(const gui::Frame& frame, const course::QuickPath& path) {
  if (frame.learner.has_study_plan() || path.following) return {};
  if (frame.learner.progress().interview.day == frame.learner.today()) return {};
  const std::string next = up_next_title(frame, frame.model<gui::UpNext>());
  for (const course::LineStop& stop : gui::stops_ahead(frame.shelf, frame.learner.progress())) {
    if (const std::string title = up_next_title(frame, gui::up_next_at(stop)); title != next)
      return frame.say("home.then", {title});
  }
  return {};
}

/// In columns from the top of `box`. Returns where it ends.
float draw_today(const gui::Frame& frame, scene::Rect box, Links& links) {
  const gui::Ui& ui = frame.ui;
  const std::vector<course::PlanEntry>& entries = frame.learner.planned_today().entries;
  constexpr size_t kWideColumns = 3;
  constexpr float kLineEm = 1.2F;
  constexpr float kIndentEm = 1.4F;  // for the progress mark
  const size_t columns = is_narrow(ui, box.w) ? 1 : kWideColumns;
  const size_t rows = entries.size() / columns + 1;
  const float width = std::floor(box.w / static_cast<float>(columns));
  scene::Point at = {box.x, box.y};
  float bottom = box.y;
  const auto add = [&](const Link& link, scene::Role role) {
    const gui::Style style = gui::small_text(role);
    const std::vector<std::string> lines = wrap_lines(ui, link.title, style, width - ui.em(2));
    const float text_height = ui.em(kLineEm) * static_cast<float>(lines.size());
    const scene::Rect cell = {at.x, at.y, width, std::max(text_height + ui.em(0.3F), ui.touch_px)};
    const float indent = ui.em(kIndentEm);
    const scene::Rect first_line = {cell.x + indent, cell.center().y - text_height / 2, width - indent, ui.em(kLineEm)};
    draw_text_lines(ui, lines, first_line, style);
    links.area(link, cell);
    at.y = cell.bottom();
    bottom = std::max(bottom, at.y);
    return cell;
  };
  for (size_t i = 0; i < entries.size(); ++i) {
    const Link link = {.id = "home/today/" + std::to_string(i + 1),
                       .title = plan_entry_title(frame, entries[i]),
                       .text = "",
                       .commands = {gui::cmd::OpenPlanEntry{entries[i]}}};
    const scene::Rect cell = add(link, entries[i].done ? scene::Role::kTextDim : scene::Role::kText);
    draw_progress_mark(ui, {cell.x, cell.y, ui.em(1), cell.h}, mark_of(frame, entries[i]));
    if ((i + 1) % rows == 0) at = {at.x + width, box.y};
  }
  const gui::cmd::ShowPage show_plan = {gui::Page::kInterview, gui::kPlanItem};
  add({"home/plan", frame.words("home.plan"), "", {show_plan}}, scene::Role::kAccent);
  return bottom;
}

}  // namespace

Link continue_link(const gui::Frame& frame, const course::QuickPath& path) {
  const course::Progress& progress = frame.learner.progress();
  const bool started = path.chapter != nullptr ? !path.suggested : !progress.lessons.empty();
  const auto& next = frame.model<gui::UpNext>();
  std::string text = up_next_title(frame, next);
  if (next.chapter != nullptr && !next.chapter->is_quick_path())
    text = i18n::tr(frame.ui.language, "gui.chapter_title", next.chapter->number, text);
  const gui::CourseEntry* lesson = frame.find_entry(next.next.id);
  if (next.chapter == nullptr && lesson != nullptr) {
    if (!next.planned && course::is_finished(progress, next.next.id)) text = frame.say("plan.again", {text});
    if (const int32_t step = course::step_to_continue(progress, next.next.id, lesson->keys); step > 0)
      text += "  ·  " + i18n::tr(frame.ui.language, "home.step", step);
  }
  return {"home/continue",
          frame.words(started ? "home.continue" : "home.start"),
          title_or_all_done(frame, text),
          {gui::cmd::Continue{}}};
}

void draw_next_step(const gui::Frame& frame, const course::QuickPath& path, const Link& next, Links& links) {
  using scene::Role;
  const gui::Ui& ui = frame.ui;
  ImDrawList& list = *ImGui::GetWindowDrawList();
  list.ChannelsSplit(2);  // The background is drawn last, when its height is known.
  list.ChannelsSetCurrent(1);
  scene::Rect card = gui::cursor_row(0);
  const scene::Rect inner = card.inset(ui.em(1));
  const bool stacks = is_narrow(ui, card.w);
  constexpr scene::Size kButtonEm = {12, 3};
  const float button_width = ui.em(kButtonEm.w);
  scene::Rect button = {inner.right() - button_width, 0, button_width, std::max(ui.em(kButtonEm.h), ui.touch_px)};
  scene::Rect line = {inner.x, inner.y, stacks ? inner.w : inner.w - button.w - ui.em(1), ui.em(1.8F)};
  const auto write = [&](const std::string& text, gui::Style style) {
    if (!text.empty()) line.y = draw_text_lines(ui, wrap_lines(ui, text, style, line.w), line, style);
  };
  write(goal_text(frame, path), {.ink = {Role::kWarn}});
  write(next.text, gui::kTitleText);
  write(then_text(frame, path), gui::kDimText);
  button.y = std::round((inner.y + line.y - button.h) / 2);
  if (stacks) button = {inner.x, line.y + ui.em(0.5F), inner.w, button.h};
  ui.fill(button, {Role::kAccent}, ui.em(0.4F));
  ui.text(next.title, button, {scene::Font::kBold, gui::Level::kTitle, {Role::kBackground}}, scene::Align::kCenter);
  float bottom = std::max(line.y, button.bottom());
  links.area(next, {card.x, card.y, card.w, bottom + ui.em(0.5F) - card.y});
  if (frame.learner.has_study_plan()) bottom = draw_today(frame, {inner.x, bottom + ui.em(0.5F), inner.w, 0}, links);
  card.h = bottom + ui.em(0.9F) - card.y;
  list.ChannelsSetCurrent(0);
  ui.fill(card, {Role::kCard}, ui.em(0.7F));
  list.ChannelsMerge();
  go_below(ui, card);
}

}  // namespace lockstep::home
