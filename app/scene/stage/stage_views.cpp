#include "scene/stage/stage_views.h"

#include <algorithm>

#include "i18n/messages.h"
#include "scene/stage/message_label.h"
#include "scene/stage/stage_resources.h"
#include "trace/time_math.h"
#include "trace/formats/text.h"

namespace lockstep::scene {
namespace {

std::string value_label(const StageInput& input) {
  const std::string& label = input.scenario.resource.label.in(input.language == trace::Language::kZh);
  return label.empty() ? input.scenario.resource.id : label;
}

}  // namespace

std::string value_text(const StageInput& input, int64_t value) {
  return i18n::tr(input.language, "scene.value", value_label(input), std::to_string(value));
}

std::string change_text(const StageInput& input, int64_t change) {
  const std::string number = std::to_string(change);
  const std::string sum = change < 0 ? "\u2212 " + number.substr(1) : "+ " + number;
  return i18n::tr(input.language, "scene.change", value_label(input), sum);
}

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
  view.node = trace::short_name(message.path);
  view.with_resource = is_resource(input, link.from) || is_resource(input, link.to);
  view.blocked = link.cut || link.held;
  view.ping = message.what == "ping" || message.what == "pong";
  const TimeUs whole = std::max<TimeUs>(trace::between(message.sent_us, message.due_us), 1);
  const TimeUs gone = trace::between(message.sent_us, now_of(input));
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

}  // namespace lockstep::scene
