// Key events on ZooKeeper and Redis servers.
#include <utility>

#include "scene/locks/lock_grid.h"
#include "scene/motion/event_scan.h"
#include "scene/views/parts.h"
#include "scene/views/znodes.h"
#include "trace/quorum.h"

namespace lockstep::motion {

using trace::EventKind;

KeyEvent znode_write(const trace::Snapshot& now, trace::Event commit) {
  const std::string client = commit.data.peer;
  const trace::ZnodeRow* node = commit.data.what == "setData" ? trace::find(now.znodes, commit.data.path) : nullptr;
  if (node != nullptr) commit.data.peer = node->data;
  return {Happening::kChange, {std::move(commit)}, {client}, node != nullptr ? "motion.set_value" : "motion.set_data"};
}

void classify_commit(EventScan& scan, const trace::Event& event) {
  const trace::EventData& data = event.data;
  const bool is_named = views::names_znode(scan.shown, data.path);
  if (data.what == "setData" || data.what == "multi") {
    if (scan.shown.has_any("/znodes/")) scan.add(znode_write(scan.now(), event));
    return;
  }
  if ((data.what != "create" && data.what != "delete") || (!scan.shown.has_node(data.peer) && !is_named)) return;
  const bool is_in_queue = scan.shown.has_lock_grid || zk::parent_of(data.path) == scan.run.lock_path();
  if (!is_in_queue && !is_named && scan.shown.view != views::Kind::kTree) return;
  if (data.what == "create") {
    if (!views::traits_in(scan.run, data.peer).contends)
      return scan.add(Happening::kChange, event, data.peer, "motion.create_path");
    return scan.add(Happening::kCreate, event, data.peer);
  }
  const trace::Snapshot& before = scan.before();
  const trace::ZnodeRow* node = trace::find(before.znodes, data.path);
  const bool is_own = node == nullptr || views::client_of(node->owner) == data.peer;
  trace::Event deletion = event;
  if (!is_own) deletion.data.peer = views::client_of(node->owner);
  KeyEvent key = {Happening::kDelete, {deletion}, {data.peer}};
  if (!is_own) {
    key.words = node->owner.empty() ? i18n::Key("motion.delete_path") : i18n::Key("motion.delete_other");
  } else if (scan.shown.has_lock_grid) {
    key.lock = locks::name_of(scan.run.header().scenario, zk::parent_of(data.path));
  }
  scan.add(std::move(key));
}

void classify_notification(EventScan& scan, const trace::Event& event) {
  const std::string& client = event.data.peer;
  const trace::Belief belief = scan.row_of(client).belief;
  const bool cares =
      belief == trace::Belief::kWaiting || belief == trace::Belief::kAcquiring || recipes::owns_nothing(belief);
  if (!cares || !(scan.shown.has_watch(client) || (scan.shown.has_client(client) && scan.shown.has_node(client))))
    return;
  if (trace::is_blocked(scan.now(), event.lane, client))
    return scan.add(Happening::kChange, event, client, "motion.notify_blocked");
  scan.add(Happening::kNotify, event, client);
}

void classify_session_end(EventScan& scan, const trace::Event& event) {
  const bool had_node = scan.before().znodes.size() > scan.now().znodes.size();
  if (!scan.shown.has("/sessions/" + event.data.session) && !(had_node && scan.shown.has_node(event.data.peer))) return;
  const i18n::Key plain = event.kind == EventKind::kSessionExpired ? "motion.expire_plainly" : "motion.close_plainly";
  scan.add(Happening::kSessionEnd, event, event.data.peer, had_node ? "" : plain);
}

void classify_server(EventScan& scan, const trace::Event& event) {
  /// How a change of a role or a key is shown.
  struct Change {
    std::string_view what;
    i18n::Key words;
    Topic topic = Topic::kOther;
  };
  constexpr Change kChanges[] = {{"LOOKING", "motion.server.looks"},
                                 {"FOLLOWING", "motion.server.follows"},
                                 {"LEADING", "motion.server.leads"},
                                 {"set", "motion.key.set"},
                                 {"extend", "motion.key.extend", Topic::kKeyRenewal},
                                 {"delete", "motion.key.delete", Topic::kKeyDeletion},
                                 {"expire", "motion.key.expire", Topic::kKeyExpiry},
                                 {"receive", "motion.key.receive", Topic::kKeyReplication}};
  i18n::Key words;
  Topic topic = Topic::kOther;
  const bool is_change = event.kind == EventKind::kRoleChanged || event.kind == EventKind::kKeyChanged;
  for (const Change& change : kChanges) {
    if (!is_change || event.data.what != change.what) continue;
    words = change.words;
    topic = change.topic;
  }
  if (scan.shown.has_any("/servers/", "/logged")) {
    if (event.kind == EventKind::kLogged) {
      words = "motion.server.logs";
      topic = Topic::kLogEntry;
    }
    if (event.kind == EventKind::kCommitted) words = "motion.server.commits";
    if (event.kind == EventKind::kTruncated) words = "motion.server.truncates";
  }
  if (topic == Topic::kKeyDeletion) {
    const trace::Snapshot& before = scan.before();
    const trace::KeyRow* key = trace::find(before.keys, event.lane + " " + event.data.path);
    if (key != nullptr && key->owner != event.data.peer) words = "motion.key.delete_other";
  }
  if (!words.empty()) scan.found.push_back({Happening::kServer, {event}, {event.lane}, words, topic});
}

}  // namespace lockstep::motion
