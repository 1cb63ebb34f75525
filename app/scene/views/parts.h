// What several views need to know about a moment.
#pragma once

#include <string>
#include <vector>

#include "recipes/traits.h"
#include "scene/views/sheet.h"

namespace lockstep::views {

constexpr const char* kZooKeeperSprite = "band/zookeeper";
constexpr const char* kTaskTableSprite = "tasks/table";
constexpr const char* kProviderSprite = "tasks/provider";

/// The shown clients, in the cast's order. The lowest densities leave out those that are only context.
std::vector<std::string> shown_clients(const Sheet& sheet);
/// The client that a session's id belongs to.
inline std::string client_of(const std::string& session) { return session.substr(0, session.rfind('#')); }
/// The defaults for a client that is not in the run.
recipes::Traits traits_in(const trace::Trace& run, const std::string& client);
bool uses_redis(const trace::Snapshot& snapshot);
/// Whether it was played on real servers.
bool is_real(const trace::Trace& run);
/// kRunning for an ensemble, whose servers are drawn one by one.
trace::Process only_server_process(const trace::Snapshot& snapshot);
/// "paused" or the like; empty while the process runs.
i18n::Key stopped_word(trace::Process process);
/// The number at the end of a node's name, without leading zeros; empty if it has none.
std::string node_number(const std::string& path);
/// "lock-…3"
std::string abridged_name(const std::string& path);
/// ZooKeeper's name of the state, such as "Disconnected"; empty if there is no connection to speak of.
std::string connection_words(trace::Connection connection, i18n::Language language);
/// The share of its timer that has not run down.
float time_left(const trace::SessionRow& session, TimeUs now_us);
/// Of a link that is cut or held.
i18n::Key link_fault(const trace::Snapshot& snapshot, const trace::LinkRow& link);
/// The label of a client's link that is cut or held.
std::string link_words(const Sheet& sheet, const trace::LinkRow& link);
/// What the client cannot reach in this snapshot, in which its link to `peer` is cut. Empty: any of its links.
std::string cut_words(const Sheet& sheet, const trace::Snapshot& snapshot, const std::string& client, std::string peer);
trace::Event last_fired_watch(const Sheet& sheet, const std::string& client);
/// True from a notification until the client sets another watch or releases the lock.
bool was_woken(const Sheet& sheet, const std::string& client);
/// Whether the step is about the load on the database behind a cache, and this client adds to it.
bool queries_database(const Sheet& sheet, const std::string& client);

void draw_lock(scene::Canvas& canvas, scene::Point center, float size, scene::Ink ink);

}  // namespace lockstep::views
