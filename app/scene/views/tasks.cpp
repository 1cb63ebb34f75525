// The task table, and below it the bills that the provider has issued.
#include <algorithm>
#include <utility>

#include "scene/views/parts.h"

namespace lockstep::views {
namespace {

struct TaskLine {
  std::string text;
  scene::Ink ink;
};

void add_task_panel(Sheet& sheet, const char* id, i18n::Key title, scene::Rect rect, const std::vector<TaskLine>& lines,
                    std::vector<std::string> pointers) {
  using scene::Role;
  const float u = sheet.u;
  const float pitch = std::min(1.7F * u, (rect.h - 2.3F * u) / static_cast<float>(lines.size()));
  rect.h = 2.3F * u + pitch * static_cast<float>(lines.size());
  sheet.add(id, rect, std::move(pointers), [&](scene::Canvas& canvas) {
    canvas.box(rect, kFrameRadiusEm * u, ink_of(Role::kPanel), {ink_of(Role::kLine), kStrongOutlineEm * u});
    canvas.text({rect.x, rect.y + 0.3F * u, rect.w, 1.6F * u}, sheet.say(title),
                centered(sheet.bold, ink_of(Role::kTextDim)));
    scene::Rect at = {rect.x + 0.6F * u, rect.y + 2 * u, rect.w - 0.8F * u, pitch};
    for (const TaskLine& line : lines) {
      canvas.text(at, line.text, {sheet.body, line.ink});
      at.y += pitch;
    }
  });
}

}  // namespace

void add_tasks(Sheet& sheet, scene::Rect column) {
  using scene::Role;
  constexpr i18n::Key kStates[] = {"picture.task.pending", "picture.task.running", "picture.task.done"};
  std::vector<TaskLine> states;
  std::vector<TaskLine> bills;
  std::vector<std::string> state_pointers = {"/tasks"};
  std::vector<std::string> bill_pointers;
  for (const std::string& key : sheet.scenario().resource.tasks) {
    const std::string pointer = "/tasks/" + key;
    const trace::TaskRow* task = trace::find(sheet.moment.snapshot.tasks, key);
    if (task == nullptr || (!sheet.shown.has("/tasks") && !sheet.shown.has(pointer))) continue;
    const bool runs = task->state == trace::TaskState::kRunning;
    states.push_back({sheet.say(kStates[static_cast<size_t>(task->state)], key, task->worker),
                      runs ? scene::Ink{Role::kIdentity, sheet.identity(task->worker)} : ink_of(Role::kText)});
    const bool is_wrong = task->bills > 1 || (task->bills == 0 && task->state == trace::TaskState::kSucceeded);
    bills.push_back({sheet.say("scene.task_bills", key, sheet.say("scene.bills", task->bills)),
                     ink_of(is_wrong           ? Role::kDanger
                            : task->bills == 0 ? Role::kTextDim
                                               : Role::kText)});
    state_pointers.insert(state_pointers.end(), {pointer, pointer + "/state", pointer + "/worker"});
    bill_pointers.push_back(pointer + "/bills");
  }
  if (states.empty()) return;
  scene::Rect table = sheet.row(column.x, column.w, 0, 9);
  if (sheet.shown.database_is_alone) {
    table = {column.x - 0.55F * column.w, column.y, column.w, column.h};
    column.x += 0.55F * column.w;
  }
  add_task_panel(sheet, kTaskTableSprite, "picture.task.table", table, states, std::move(state_pointers));
  add_task_panel(sheet, kProviderSprite, "scene.provider", column, bills, std::move(bill_pointers));
}

}  // namespace lockstep::views
