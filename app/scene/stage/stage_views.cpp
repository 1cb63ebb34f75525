#include "scene/stage/stage_views.h"

#include <algorithm>

#include "i18n/messages.h"
#include "scene/stage/message_label.h"
#include "scene/timeline/spans.h"
#include "trace/formats/text.h"

namespace lockstep::scene {
namespace {

std::string value_label(const StageInput& input) {
  const std::string& label = input.scenario.resource.label.in(input.language == trace::Language::kZh);
  return label.empty() ? input.scenario.resource.id : label;
}

std::string value_text(const StageInput& input, int64_t value) {
  return i18n::tr(input.language, "scene.value", value_label(input), std::to_string(value));
}

/// What is added: "stock − 30".
std::string change_text(const StageInput& input, int64_t change) {
  const std::string number = std::to_string(change);
  const std::string sum = change < 0 ? "\u2212 " + number.substr(1) : "+ " + number;
  return i18n::tr(input.language, "scene.change", value_label(input), sum);
}

std::string token_or_none(int64_t token, trace::Language language) {
  return token < 0 ? std::string(i18n::message(language, "scene.none")) : trace::token_text(token);
}

std::string verdict_text(const trace::LedgerRow& row, trace::Language language) {
  if (row.repeated) return std::string(i18n::message(language, "scene.accepted_again"));
  if (row.accepted) {
    return std::string(i18n::message(language, row.stale ? "scene.accepted_stale" : "scene.accepted"));
  }
  if (row.token < 0) return std::string(i18n::message(language, "scene.refused_no_token"));
  const std::string token = trace::token_text(row.token);
  if (row.token > row.token_max_before) return i18n::tr(language, "scene.refused_unclaimed", token);
  if (row.token == row.token_max_before) return i18n::tr(language, "scene.refused_equal", token);
  return i18n::tr(language, "scene.refused", token, trace::token_text(row.token_max_before));
}

}  // namespace

i18n::Key role_word(trace::ServerRole role) {
  switch (role) {
    case trace::ServerRole::kStandalone: return "scene.standalone";
    case trace::ServerRole::kLooking: return "scene.looking";
    case trace::ServerRole::kFollowing: return "scene.following";
    case trace::ServerRole::kLeading: return "scene.leading";
    case trace::ServerRole::kObserving: return "scene.observing";
    case trace::ServerRole::kMaster: return "scene.master";
    case trace::ServerRole::kReplica: return "scene.replica";
  }
  return "scene.standalone";
}

void add_part(std::string& text, std::string_view more) {
  if (more.empty()) return;
  if (!text.empty()) text += " · ";
  text += more;
}

TimeUs now_of(const StageInput& input) {
  return input.now_us == StageInput::kSnapshotTime ? input.snapshot.time_us : input.now_us;
}

bool is_resource(const StageInput& input, std::string_view id) {
  return trace::find(input.snapshot.resources, id) != nullptr;
}

MessageView message_view(const StageInput& input, const std::string& id, const trace::MessageRow& message,
                         const trace::LinkRow& link) {
  MessageView view;
  view.id = id;
  view.with_resource = is_resource(input, link.from) || is_resource(input, link.to);
  view.blocked = link.cut || link.held;
  view.ping = message.what == "ping" || message.what == "pong";
  const TimeUs whole = std::max<TimeUs>(between(message.sent_us, message.due_us), 1);
  const TimeUs gone = between(message.sent_us, now_of(input));
  view.progress = std::clamp(static_cast<float>(gone) / static_cast<float>(whole), 0.0f, 1.0f);
  view.label = translated_message(message.what, input.language);
  if (message.what == "write")
    view.label = i18n::tr(input.language, "scene.write") + " " + value_text(input, message.value);
  if (message.what == "accepted") view.label = i18n::message(input.language, "scene.accepted");
  if (message.what == "refused") view.label = i18n::message(input.language, "scene.rejected");
  if (message.what == "add") view.label = change_text(input, message.value);
  if (view.with_resource && message.token >= 0 && !input.hidden.tokens) {
    view.second = i18n::tr(input.language, "scene.token", trace::token_text(message.token));
  }
  if (view.blocked && view.second.empty())  // With a token there is no room, and the link is labeled anyway.
    view.second = i18n::message(input.language, link.cut ? "scene.cut" : "scene.held");
  view.tooltip = message.link + "  " + view.label;
  if (!message.path.empty()) view.tooltip += "\n" + message.path;
  if (!view.second.empty()) view.tooltip += "\n" + view.second;
  return view;
}

ServerView server_view(const StageInput& input, const std::string& id, const trace::ServerRow& server) {
  ServerView view{.id = id, .up = server.process == trace::Process::kRunning, .text = id};
  add_part(view.text, i18n::message(input.language, view.up ? role_word(server.role) : "scene.server_down"));
  if (!trace::is_redis(server.role) && !input.hidden.zxids)
    add_part(view.text, i18n::tr(input.language, "scene.zxid", trace::hex_text(server.zxid)));
  return view;
}

namespace {

bool is_focused(const StageInput& input, std::string_view table, std::string_view key) {
  if (!input.focus.starts_with(table)) return false;
  const std::string_view row = std::string_view(input.focus).substr(table.size());
  return row.substr(0, row.find('/')) == key;
}

/// A table of tasks has a line for each, in the scenario's order, with what the provider has billed.
void add_tasks(const StageInput& input, const Census& census, LedgerView& view) {
  const trace::Language language = input.language;
  constexpr i18n::Key kStates[] = {"scene.task_pending", "scene.task_running", "scene.task_done"};
  const scenario::ResourceSpec& resource = input.scenario.resource;
  int64_t done = 0;
  for (const std::string& key : resource.tasks) {
    const trace::TaskRow* task = trace::find(input.snapshot.tasks, key);
    if (task == nullptr) continue;
    const bool finished = task->state == trace::TaskState::kSucceeded;
    done += finished ? 1 : 0;
    if (view.lines.size() == kLedgerLinesMax) continue;
    const Member* who = member_named(census, task->worker);
    std::string verdict(i18n::message(language, kStates[static_cast<size_t>(task->state)]));
    add_part(verdict, i18n::tr(language, "scene.bills", std::to_string(task->bills)));
    view.lines.push_back({.id = std::to_string(view.lines.size() + 1),
                          .who = task->worker,
                          .number = who ? who->number : 0,
                          .token = i18n::tr(language, "scene.claim_number", std::to_string(task->claim)),
                          .write = key,
                          .verdict = verdict,
                          .accepted = true,
                          .stale = task->bills > 1,
                          .open = !finished && task->bills <= 1,
                          .emphasised = input.event && input.event->data.path == key,
                          .focused = is_focused(input, "/tasks/", key),
                          .task = true});
  }
  view.value = i18n::tr(language, "scene.tasks_done", std::to_string(done), std::to_string(resource.tasks.size()));
  view.token_max =
      i18n::message(language, resource.bills_keys_once ? "scene.bills_keys_once" : "scene.bills_each_time");
  view.rule.clear();
}

}  // namespace

LedgerView ledger_view(const StageInput& input, const Census& census) {
  const trace::Language language = input.language;
  LedgerView view{.resource = input.scenario.resource.id};
  if (!input.snapshot.resources.empty()) {
    const auto& [id, row] = *input.snapshot.resources.begin();
    view.resource = id;
    view.value = value_text(input, row.value);
    view.token_max = i18n::tr(language, "scene.token_max", token_or_none(row.token_max, language));
    view.rule = i18n::tr(language, "scene.rule", trace::rule_label(row.rule, language));
  }
  if (input.hidden.tokens) view.token_max = view.rule = "";
  if (!input.snapshot.tasks.empty()) {
    add_tasks(input, census, view);
    return view;
  }
  const auto& ledger = input.snapshot.ledger;
  const size_t shown = std::min(ledger.size(), kLedgerLinesMax);
  view.earlier = static_cast<int64_t>(ledger.size() - shown);
  for (auto row = std::prev(ledger.end(), static_cast<std::ptrdiff_t>(shown)); row != ledger.end(); ++row) {
    const Member* who = member_named(census, row->second.client);
    view.lines.push_back(
        {.id = row->first,
         .who = row->second.client,
         .number = who ? who->number : 0,
         .token = token_or_none(row->second.token, language),
         .write = row->second.adds ? change_text(input, row->second.value) : value_text(input, row->second.value),
         .verdict = verdict_text(row->second, language),
         .accepted = row->second.accepted,
         .stale = row->second.stale || row->second.repeated,
         .emphasised = false,
         .focused = is_focused(input, "/ledger/", row->first)});
  }
  const bool just_written = input.event && (input.event->kind == trace::EventKind::kWriteAccepted ||
                                            input.event->kind == trace::EventKind::kWriteRefused);
  if (just_written && !view.lines.empty()) view.lines.back().emphasised = true;
  return view;
}

}  // namespace lockstep::scene
