#include "gui/shell/home/homework_reminder.h"

#include "base/printable.h"
#include "gui/model/commands/navigation.h"
#include "gui/player/homework.h"
#include "gui/widgets/controls.h"

namespace lockstep::home {

std::optional<Link> homework_reminder(const gui::Frame& frame) {
  const std::optional<gui::HomeworkReminder>& due = frame.model<gui::Homework>().reminder;
  if (!due) return std::nullopt;
  return Link{.id = "home/homework-due",
              .title = base::printable(due->title.in(frame.ui.language)),
              .text = frame.words(due->is_finished ? "homework.reminder.hand_in" : "homework.reminder.unfinished"),
              .commands = {gui::cmd::ShowPage{gui::Page::kHomework}}};
}

void draw_homework_reminder(const gui::Frame& frame, Links& links) {
  const std::optional<Link> link = homework_reminder(frame);
  if (!link) return;
  if (frame.model<gui::Homework>().reminder.value_or(gui::HomeworkReminder()).is_new) {
    ImGui::SetScrollY(0);  // The page is still scrolled to its Homework button.
    frame.redraw_in(0);
  }
  gui::gap(frame.ui, 0.6F);
  links.tiles(std::span(&*link, 1), ImGui::GetContentRegionAvail().x);
}

}  // namespace lockstep::home
