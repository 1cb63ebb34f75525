// The task table, and below it the bills that the provider has issued.
#include <algorithm>
#include <optional>
#include <utility>

#include "recipes/behavior.h"
#include "scenario/client_spec.h"
#include "scene/views/database.h"
#include "scene/views/parts.h"

namespace lockstep::views {
namespace {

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

Store task_panel(const Sheet& sheet, const char* id, i18n::Key title, scene::Glyph glyph, std::vector<Line> lines,
                 std::vector<std::string> pointers) {
  Store store = {id, std::move(pointers), {.fill = ink_of(scene::Role::kPanel), .radius_em = kFrameRadiusEm}};
  store.top.push_back(store_title(sheet, store, sheet.say(title), glyph));
  const Plate list = {.lines = std::move(lines), .hugs = true};
  store.bottom.push_back({.id = id, .pointers = store.pointers, .align = scene::Align::kCenter, .parts = {list}});
  return store;
}

}  // namespace

std::vector<Store> task_stores(const Sheet& sheet) {
  using scene::Role;
  constexpr i18n::Key kStates[] = {"picture.task.pending", "picture.task.running", "picture.task.done"};
  std::vector<Line> states;
  std::vector<Line> bills;
  std::vector<std::string> state_pointers = {"/tasks"};
  std::vector<std::string> bill_pointers;
  for (const std::string& key : sheet.scenario().resource.tasks) {
    const std::string pointer = "/tasks/" + key;
    const trace::TaskRow* task = trace::find(sheet.moment.snapshot.tasks, key);
    if (task == nullptr || (!sheet.shown.has("/tasks") && !sheet.shown.has(pointer))) continue;
    const std::string words = sheet.say(kStates[static_cast<size_t>(task->state)], key, sheet.name_of(task->worker));
    Line& state = states.emplace_back(Line{text_span(words, Role::kText, Type::kBody)});
    if (task->state == trace::TaskState::kRunning) {
      state.front().ink = sheet.hue(task->worker);
      // Once the ring is empty, another worker may take the task.
      if (const std::optional<float> share = lease_share(sheet, key, task->worker))
        state.push_back(ring_span(*share, sheet.hue(task->worker)));
    }
    Role role = task->bills == 0 ? Role::kTextDim : Role::kText;
    if (task->bills > 1 || (task->bills == 0 && task->state == trace::TaskState::kSucceeded)) role = Role::kDanger;
    bills.push_back(
        {text_span(sheet.say("scene.task_bills", key, sheet.say("scene.bills", task->bills)), role, Type::kBody)});
    state_pointers.insert(state_pointers.end(), {pointer, pointer + "/state", pointer + "/worker"});
    bill_pointers.push_back(pointer + "/bills");
  }
  if (states.empty()) return {};
  return {task_panel(sheet, kTaskTableSprite, "picture.task.table", scene::Glyph::kTasks, std::move(states),
                     std::move(state_pointers)),
          task_panel(sheet, kProviderSprite, "scene.provider", scene::Glyph::kBill, std::move(bills),
                     std::move(bill_pointers))};
}

}  // namespace lockstep::views
