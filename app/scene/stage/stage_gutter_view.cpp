// The labels of messages between clients and the resource.
#include "scene/stage/stage_resources.h"
#include "scene/stage/stage_views.h"

namespace lockstep::scene {
namespace {

/// The label of a read or of a message about a task; empty for other messages.
std::string resource_label(trace::Language language, const trace::MessageRow& message) {
  constexpr std::pair<std::string_view, i18n::Key> kLabels[] = {
      {"read", "scene.ask_read"},        {"value", "scene.reply_value"},       {"claim", "scene.ask_claim"},
      {"take", "scene.ask_claim"},       {"task", "scene.reply_task"},         {"no task", "scene.reply_no_task"},
      {"find bill", "scene.ask_billed"}, {"find bill yes", "scene.reply_yes"}, {"find bill no", "scene.reply_no"},
      {"bill", "scene.ask_bill"},        {"bill yes", "scene.billed"},         {"bill no", "scene.reply_ignored"},
      {"finish", "scene.ask_finish"},    {"finish yes", "scene.accepted"},     {"finish no", "scene.rejected"}};
  for (const auto& [what, key] : kLabels) {
    if (message.what == what) return i18n::tr(language, key, message.path);
  }
  return {};
}

/// Whether the lesson step is about this message of `client`. Without a step, every message counts.
bool is_step_subject(const StageInput& input, const trace::MessageRow& message, std::string_view client) {
  if (input.focus.empty() || input.focus.starts_with("/resources/")) return true;
  if (const std::string_view task = focused_row(input, "/tasks/"); !task.empty())
    return message.path.empty() || message.path == task;
  if (const trace::LedgerRow* row = trace::find(input.snapshot.ledger, focused_row(input, "/ledger/")))
    return row->client == client;
  if (input.focus.starts_with("/ledger")) return true;  // The write is still on its way.
  const std::string_view session = focused_row(input, "/sessions/");
  const std::string_view link = focused_row(input, "/links/");
  return focused_row(input, "/clients/") == client || session.substr(0, session.rfind('#')) == client ||
         link.substr(0, link.find('>')) == client || link.substr(link.find('>') + 1) == client;
}

}  // namespace

void label_resource_messages(const StageInput& input, StageModel& model) {
  for (MessageView& view : model.messages) {
    if (!view.with_resource) continue;
    const trace::MessageRow& message = *trace::find(input.snapshot.messages, view.id);
    const std::string& client = model.columns[view.column].client.id;
    const bool delayed_write = view.blocked && (message.what == "write" || message.what == "add");
    view.off_subject = !delayed_write && !is_step_subject(input, message, client);
    if (std::string label = resource_label(input.language, message); !label.empty()) view.label = std::move(label);
    if (message.token >= 0 && !model.ledger.token_head.empty())
      view.second = model.ledger.token_head + " " + trace::token_text(message.token);
    if (view.to_client) {
      view.label = i18n::tr(input.language, "scene.reply_to", client, view.label);
      continue;
    }
    view.brief_second = client;
    add_part(view.brief_second, view.second);
    std::string second = i18n::tr(input.language, "scene.request_from", client);
    add_part(second, view.second);
    view.second = std::move(second);
  }
}

}  // namespace lockstep::scene
