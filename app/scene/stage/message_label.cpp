#include "scene/stage/message_label.h"

#include <utility>

#include "i18n/messages.h"

namespace lockstep::scene {
namespace {

std::string_view translated_name(std::string_view name, trace::Language language) {
  constexpr std::pair<std::string_view, i18n::Key> kNames[] = {
      {"ping", "scene.message_ping"},
      {"pong", "scene.message_pong"},
      {"FIN", "scene.message_fin"},
      {"connect", "scene.message_connect"},
      {"reattach", "scene.message_reattach"},
      {"connected", "scene.message_connected"},
      {"session expired", "scene.message_session_expired"},
      {"notification", "scene.message_notification"},
      {"NodeCreated", "scene.message_node_created"},
      {"NodeDeleted", "scene.message_node_deleted"},
      {"NodeDataChanged", "scene.message_node_data_changed"},
      {"NodeChildrenChanged", "scene.message_node_children_changed"},
      {"read", "scene.message_read"},
      {"value", "scene.message_value"},
      {"claim", "scene.message_claim"},
      {"take", "scene.message_take"},
      {"find bill", "scene.message_find_bill"},
      {"bill", "scene.message_bill"},
      {"finish", "scene.message_finish"},
      {"task", "scene.message_task"},
      {"no task", "scene.message_no_task"},
      {"delete if mine", "scene.message_delete_if_mine"},
      {"extend if mine", "scene.message_extend_if_mine"},
      {"set and count", "scene.message_set_and_count"},
      {"not connected", "scene.message_not_connected"},
      {"connection lost", "scene.message_connection_lost"},
      {"changes", "scene.message_changes"},
      {"copy", "scene.message_copy"},
      {"ack", "scene.message_ack"},
      {"malformed frame", "scene.message_malformed_frame"},
  };
  for (const auto& [english, key] : kNames) {
    if (name == english) return i18n::message(language, key);
  }
  return name;
}

}  // namespace

std::string translated_message(std::string_view what, trace::Language language) {
  constexpr std::pair<std::string_view, i18n::Key> kOutcomes[] = {
      {" ok", "scene.message_ok"}, {" yes", "scene.message_yes"}, {" no", "scene.message_no"}};
  for (const auto& [suffix, key] : kOutcomes) {
    if (!what.ends_with(suffix)) continue;
    return i18n::tr(language, key, translated_name(what.substr(0, what.size() - suffix.size()), language));
  }
  return std::string(translated_name(what, language));
}

}  // namespace lockstep::scene
