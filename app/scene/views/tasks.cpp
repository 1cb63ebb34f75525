// The task table, and below it the bills that the provider has issued.
#include <algorithm>
#include <optional>
#include <utility>
#include <variant>

#include "recipes/behavior.h"
#include "scenario/client_spec.h"
#include "scene/views/parts.h"

namespace lockstep::views {
namespace {

struct TaskLine {
  std::string text;
  scene::Ink ink;
  std::optional<float> lease_left = {};  ///< the share of a running task's lease
};

/// nullopt if the task's worker claims without a lease.
std::optional<float> lease_share(const Sheet& sheet, const std::string& key, const std::string& worker) {
  const TimeUs lease_us = recipes::behavior_of(scenario::spec_of(sheet.scenario(), worker).options).lease_us;
  if (lease_us <= 0) return std::nullopt;
  const trace::Event claim = sheet.last_event(trace::EventKind::kTaskChanged, [&](const trace::Event& event) {
    return event.data.path == key && (event.data.what == "claim" || event.data.what == "take over");
  });
  if (claim.index == trace::kNoEvent) return std::nullopt;
  const TimeUs left_us = std::max<TimeUs>(0, claim.time_us + lease_us - sheet.moment.snapshot.time_us);
  return static_cast<float>(left_us) / static_cast<float>(lease_us);
}

/// Below a line of text. An empty one is amber, because another worker may now take the task.
void draw_lease_bar(const Sheet& sheet, scene::Canvas& canvas, scene::Rect row, float share, scene::Ink ink) {
  const float high = 0.28F * sheet.u;
  const scene::Rect bar = {row.x, row.bottom() - high, row.w - 0.4F * sheet.u, high};
  canvas.box(bar, high / 2, ink_of(share > 0 ? scene::Role::kLine : scene::Role::kWarn));
  if (share > 0) canvas.box({bar.x, bar.y, std::max(high, share * bar.w), high}, high / 2, ink);
}

void add_task_panel(Sheet& sheet, const char* id, i18n::Key title, scene::Rect rect, const std::vector<TaskLine>& lines,
                    std::vector<std::string> pointers) {
  using scene::Role;
  const float u = sheet.u;
  const float pitch = std::min(2.1F * u, (rect.h - 2.3F * u) / static_cast<float>(lines.size()));
  rect.h = 2.3F * u + pitch * static_cast<float>(lines.size());
  sheet.add(id, rect, std::move(pointers), [&](scene::Canvas& canvas) {
    canvas.box(rect, kFrameRadiusEm * u, ink_of(Role::kPanel), {ink_of(Role::kLine), kStrongOutlineEm * u});
    canvas.text({rect.x, rect.y + 0.3F * u, rect.w, 1.6F * u}, sheet.say(title),
                centered(sheet.bold, ink_of(Role::kTextDim)));
    scene::Rect at = {rect.x + 0.6F * u, rect.y + 2 * u, rect.w - 0.8F * u, pitch};
    for (const TaskLine& line : lines) {
      canvas.text(at, line.text, {sheet.body, line.ink});
      if (line.lease_left && pitch >= 1.6F * u) draw_lease_bar(sheet, canvas, at, *line.lease_left, line.ink);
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
    if (runs) states.back().lease_left = lease_share(sheet, key, task->worker);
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
    // The table takes the room that the lock service has elsewhere.
    const float gap = sheet.u;
    const float wide = std::clamp(sheet.look.size.w - 2 * sheet.margin - gap - column.w, column.w, 2 * column.w);
    table = {column.center().x - (wide + gap + column.w) / 2, column.y, wide, column.h};
    column.x = table.right() + gap;
  }
  add_task_panel(sheet, kTaskTableSprite, "picture.task.table", table, states, std::move(state_pointers));
  add_task_panel(sheet, kProviderSprite, "scene.provider", column, bills, std::move(bill_pointers));
}

}  // namespace lockstep::views
