#include "storyboard/overview.h"

#include <algorithm>
#include <set>
#include <string>

#include "i18n/messages.h"
#include "scenario/client_spec.h"
#include "scenario/locks.h"
#include "scene/views/database.h"
#include "scene/views/folded_cast.h"
#include "scene/views/parts.h"
#include "scene/views/sheet.h"
#include "storyboard/shown.h"
#include "trace/damage.h"
#include "trace/summary/harms.h"

namespace lockstep::storyboard {
namespace {

bool is_about_writes(explore::Property goal) {
  return std::any_of(explore::kProperties.begin(), explore::kProperties.end(), [&](const explore::PropertyRow& row) {
    return row.property == goal && row.name.contains("write");
  });
}

constexpr size_t kClientsInTree = 3;
constexpr size_t kClientsWithDetails = 5;
constexpr size_t kClientsWithDetailsAboveServers = 3;
/// With more, the number of notifications is of interest.
constexpr size_t kClientsWithoutHerd = 4;

/// Chooses what to show of one moment. A steady overview is for a run that plays on.
class OverviewMaker {
 public:
  OverviewMaker(const views::Moment& moment, bool is_steady, ClientOrder order = ClientOrder::kArrival)
      : run_(moment.run),
        played_(run_.header().scenario),
        snapshot_(moment.snapshot),
        is_steady_(is_steady),
        order_(order),
        position_(moment.position) {
    int64_t position = position_;
    while (position >= 0 && run_.kind_at(position) != trace::EventKind::kLine) --position;
    if (position >= 0) last_active_ = run_.lane_at(position);
    if (order == ClientOrder::kStarted) remove_unstarted_clients();
    if (is_steady) add_later_clients();
  }

  void add_details(std::string selected) {
    is_detailed_ = true;
    shown_.selected = std::move(selected);
  }

  views::VisibleItems make(i18n::Language language, const course::Challenge* challenge) {
    if (played_.clients.empty() || played_.servers.empty()) return only_nodes();
    choose_view();
    if (challenge == nullptr || is_about_writes(challenge->goal)) add_resource();
    shown_.resource_label = played_.resource.label.in(language);
    const size_t room = shown_.view == views::Kind::kTree ? kClientsInTree : views::kUsualFold.most;
    const bool can_fold = shown_.view != views::Kind::kTree && !scenario::has_own_locks(played_);
    if (can_fold && order_ == ClientOrder::kQueue) return in_queue_order();
    if (can_fold && played_.clients.size() > room) return folded(client_ids(), views::kUsualFold, challenge != nullptr);
    std::vector<scenario::ClientSpec> clients = played_.clients;
    // Nothing has happened yet to a client whose watch is still set, so a full tree leaves it out first.
    if (shown_.view == views::Kind::kTree && clients.size() > room)
      std::stable_partition(clients.begin(), clients.end(), [&](const auto& client) { return !has_watch(client.id); });
    if (clients.size() > room && is_detailed_)
      std::stable_partition(clients.begin(), clients.end(),
                            [&](const auto& client) { return client.id == shown_.selected; });
    for (size_t index = 0; index < std::min(room, clients.size()); ++index)
      add_client(clients[index], challenge != nullptr);
    if (played_.clients.size() > room)
      shown_.notes.push_back({"", i18n::tr(language, "picture.more_clients", played_.clients.size() - room), true});
    const views::VisibleItems whole = shown_;
    assign_places(shown_, whole, played_);
    // In the order of their arrival, clients stand above their own nodes.
    const auto start_of = [&](const std::string& id) { return scenario::spec_of(played_, id).start_us; };
    std::stable_sort(shown_.cast.begin(), shown_.cast.end(),
                     [&](const auto& one, const auto& other) { return start_of(one) < start_of(other); });
    return shown_;
  }

 private:
  void add(const std::string& pointer) { shown_.pointers.push_back(pointer); }

  /// For a recording that knows of no clients or no servers.
  views::VisibleItems only_nodes() {
    shown_.view = views::Kind::kTree;
    add("/znodes");
    return shown_;
  }

  std::vector<std::string> client_ids() const {
    std::vector<std::string> ids;
    ids.reserve(played_.clients.size());
    for (const scenario::ClientSpec& client : played_.clients) ids.push_back(client.id);
    return ids;
  }

  /// The first client stands in while no client takes part.
  views::VisibleItems in_queue_order() {
    std::vector<std::string> ids = views::active_clients({run_, position_, snapshot_}, client_ids());
    if (ids.empty()) ids.push_back(played_.clients.front().id);
    return folded(ids, views::kClassFold, false);
  }

  views::VisibleItems folded(const std::vector<std::string>& ids, views::FoldLimit limit, bool messages) {
    views::FoldedCast cast = views::fold_cast({run_, position_, snapshot_}, ids, limit, shown_.selected);
    for (const std::string& client : cast.shown) add_client(scenario::spec_of(played_, client), messages);
    const views::VisibleItems whole = shown_;
    assign_places(shown_, whole, played_);
    shown_.cast = std::move(cast.shown);
    shown_.folded = std::move(cast.folded);
    return shown_;
  }

  /// Keeps them all while none has started.
  void remove_unstarted_clients() {
    const auto is_unstarted = [&](const scenario::ClientSpec& client) {
      const trace::ClientRow* row = trace::find(snapshot_.clients, client.id);
      return row == nullptr || row->process == trace::Process::kNotStarted;
    };
    if (!std::all_of(played_.clients.begin(), played_.clients.end(), is_unstarted))
      std::erase_if(played_.clients, is_unstarted);
  }

  /// Those that were added during the run.
  void add_later_clients() {
    if (played_.clients.empty()) return;
    const std::vector<std::string> ids = scenario::ids_of(run_.header().scenario.clients);
    const std::set<std::string_view> known(ids.begin(), ids.end());
    for (const auto& [id, row] : snapshot_.clients) {
      if (known.contains(id)) continue;
      scenario::ClientSpec spec = played_.clients.back();
      spec.id = id;
      played_.clients.push_back(std::move(spec));
    }
  }

  bool has_watch(const std::string& client) const {
    return std::any_of(snapshot_.watches.begin(), snapshot_.watches.end(),
                       [&](const auto& entry) { return entry.second.session.starts_with(client + "#"); });
  }

  /// What a client has read in an earlier round would mislead.
  bool shows_read(const scenario::ClientSpec& client) const {
    if (client.job.sum != recipes::Sum::kByClient) return false;
    if (!is_steady_) return true;
    const int64_t last = trace::precedes_grant(run_, position_) ? position_ + 1 : position_;
    for (int64_t index = last; index >= 0; --index) {
      const trace::EventKind kind = run_.kind_at(index);
      if (kind == trace::EventKind::kAcquired && run_.lane_at(index) == client.id) return false;
      if (kind == trace::EventKind::kResourceRead && run_.event(index).data.peer == client.id) return true;
    }
    return true;
  }

  size_t count_with(bool recipes::Traits::* trait) const {
    return static_cast<size_t>(std::count_if(played_.clients.begin(), played_.clients.end(), [&](const auto& client) {
      return recipes::traits_of(client.options).*trait;
    }));
  }

  void choose_view() {
    const std::string lock = views::pointer_of_znode(run_.lock_path());
    if (views::uses_redis(snapshot_) || played_.servers.size() > 1) {
      shown_.view = views::Kind::kServers;
      shown_.pointers = {"/servers", views::uses_redis(snapshot_) ? "/keys" : "/quorum"};
      // Zxids would take the queue's room, which matters more where the lock guards a resource.
      if (!views::uses_redis(snapshot_) && !is_steady_ && !is_written())
        add("/servers/" + played_.servers.front().id + "/zxid");
    } else if (count_with(&recipes::Traits::follows) > 0) {
      shown_.pointers = {lock + "/data", lock + "/stat/version"};
    } else if (count_with(&recipes::Traits::is_console) == played_.clients.size()) {
      shown_.view = views::Kind::kTree;
      add("/znodes");
      for (const auto& [path, node] : snapshot_.znodes) {
        if (!node.data.empty()) add(views::pointer_of_znode(path) + "/data");
        if (node.stat.version > 0) add(views::pointer_of_znode(path) + "/stat/version");
      }
    } else if (count_with(&recipes::Traits::contends) > 0) {
      add("/facts/deadlocked");
      if (played_.clients.size() > kClientsWithoutHerd && !is_steady_) add("/facts/watch_events");
      const bool may_be_herd =
          played_.clients.size() > kClientsWithoutHerd || snapshot_.counters.woken_by_last_release > 1;
      if (is_steady_ && may_be_herd && snapshot_.counters.last_release != trace::kNoEvent &&
          !scenario::has_own_locks(played_))
        add("/facts/woken_by_last_release");
      const auto watches_parent = [&](const auto& entry) { return entry.second.path == run_.lock_path(); };
      if (std::any_of(snapshot_.watches.begin(), snapshot_.watches.end(), watches_parent)) add(lock);
    }
  }

  bool is_written() const {
    return std::any_of(played_.clients.begin(), played_.clients.end(),
                       [](const auto& client) { return !client.job.writes.empty(); });
  }

  void add_resource() {
    has_resource_ = is_written() || !played_.resource.tasks.empty();
    if (!played_.resource.tasks.empty()) return add("/tasks");
    if (!is_written()) return;
    const std::string resource = "/resources/" + played_.resource.id;
    add(resource);
    const trace::ResourceRow* row = trace::find(snapshot_.resources, played_.resource.id);
    has_tokens_ = row != nullptr && row->rule != scenario::RegisterRule::kNone;
    // Each lock has its own highest token, and the trace keeps only the latest request's.
    if (has_tokens_ && !scenario::has_different_locks(played_)) add(resource + "/token_max");
    // A cache or a device cannot check tokens itself.
    const bool can_check = views::is_database(played_.resource) || (played_.resource.has_gateway && has_tokens_);
    if ((has_tokens_ || is_steady_) && can_check) add(resource + "/rule");
    add_writes();
  }

  /// The requests on their way to the resource, and in the remaining rows its latest writes.
  void add_writes() {
    constexpr int64_t kRows = 4;
    constexpr int64_t kSteadyRows = 2;
    int64_t free_rows = is_steady_ ? kSteadyRows : kRows;
    for (const auto& [number, message] : snapshot_.messages) {
      if (!message.link.ends_with(">" + played_.resource.id)) continue;
      const trace::LinkRow* link = trace::find(snapshot_.links, message.link);
      const bool is_blocked_write = link != nullptr && (link->held || link->cut) && views::is_write(message.what);
      if (is_steady_ && !is_blocked_write && !(is_detailed_ && views::is_write(message.what))) continue;
      add("/links/" + message.link);
      --free_rows;
    }
    // In a run that plays on, only a harmful write is shown with the one before it.
    const trace::LedgerRow* last = trace::find(snapshot_.ledger, std::to_string(snapshot_.ledger.size()));
    if (is_steady_ && last != nullptr && !trace::damage_by(run_, *last)) free_rows = std::min<int64_t>(free_rows, 1);
    // Of the few before the latest, a rejected write gives way to an accepted one, which has changed the value.
    std::vector<std::string> latest;
    for (size_t number = snapshot_.ledger.size(); number > 0 && std::ssize(latest) <= kRows; --number)
      latest.push_back(std::to_string(number));
    if (!is_steady_ && !latest.empty())
      std::stable_partition(latest.begin() + 1, latest.end(),
                            [&](const std::string& number) { return snapshot_.ledger.at(number).accepted; });
    for (int64_t row = 0; row < std::min<int64_t>(free_rows, std::ssize(latest)); ++row)
      add("/ledger/" + latest[static_cast<size_t>(row)]);
  }

  /// Its blocked links, and its session while that is in question.
  void add_faults(const std::string& client, const trace::ClientRow& row) {
    bool has_fault = is_steady_ ? row.process > trace::Process::kRunning : row.stops > 0;
    for (const auto& [id, link] : snapshot_.links) {
      if ((link.from != client && link.to != client) || !(link.cut || link.held)) continue;
      // A chip has a line of text for each link, and both directions would read the same.
      const bool is_in_chip = shown_.view == views::Kind::kTree || (is_steady_ && shown_.view == views::Kind::kServers);
      if (is_in_chip && shown_.has("/links/" + link.to + ">" + link.from)) continue;
      const std::string& server = row.server.empty() ? played_.servers.front().id : row.server;
      if (played_.servers.size() < 2 || link.from == played_.resource.id ||
          (is_steady_ && (link.from == server || link.to == server)))
        add("/links/" + id);
      has_fault = has_fault || link.from == row.server || link.to == row.server;
    }
    const std::string session_id = row.session.empty() ? client + "#1" : row.session;
    const trace::SessionRow* session = trace::find(snapshot_.sessions, session_id);
    const bool is_all_there_is = played_.clients.size() == 1 && !has_resource_ && shown_.view == views::Kind::kStage;
    if (is_steady_ && shown_.view == views::Kind::kStage && !scenario::has_own_locks(played_)) has_fault = true;
    if (session != nullptr && (has_fault || is_all_there_is || session->life == trace::SessionLife::kExpired))
      add("/sessions/" + session_id);
  }

  void add_client(const scenario::ClientSpec& client, bool messages) {
    const std::string own = "/clients/" + client.id;
    const recipes::Traits traits = recipes::traits_of(client.options);
    const trace::ClientRow* row = trace::find(snapshot_.clients, client.id);
    add(own);
    // The watch that a client leaves behind would look as if it were still waiting.
    if (row == nullptr || (row->belief != trace::Belief::kTimedOut && row->belief != trace::Belief::kCancelled))
      add(own + "/waits_for");
    if (count_with(&recipes::Traits::contends) > 0) add(own + "/node");
    if (row == nullptr || (played_.clients.size() > kClientsWithDetails && !is_steady_)) return;
    add_faults(client.id, *row);
    if (row->process == trace::Process::kCrashed) return;
    if (messages || (is_detailed_ && played_.clients.size() <= kClientsWithDetails)) add(own + "/messages");
    const bool has_received_list = !row->listed.empty() && row->belief != trace::Belief::kReleased &&
                                   played_.clients.size() <= kClientsWithDetails;
    if (has_received_list || (messages && row->belief != trace::Belief::kHolding)) add(own + "/list");
    // Above the servers, a chip also has the node, the session and the network, and there is room for four lines.
    const bool is_crowded =
        shown_.view == views::Kind::kServers &&
        (played_.clients.size() > kClientsWithDetailsAboveServers || shown_.has_any("/sessions/" + client.id + "#"));
    const bool has_details = !is_steady_ || (row->works && !is_crowded);
    if (has_tokens_ && has_details) add(own + "/token");
    if ((shows_read(client) || (is_steady_ && traits.elects)) && has_details) add(own + "/works");
    // A holder that has noticed it says so on its card.
    const bool is_disconnected = row->connection == trace::Connection::kConnecting && !row->session.empty() &&
                                 row->belief != trace::Belief::kSuspended;
    if (is_steady_ && is_disconnected && shown_.view == views::Kind::kStage &&
        played_.clients.size() <= kClientsWithDetails)
      add(own + "/connection");
    if (is_steady_ && row->pid != 0 && !is_crowded && order_ != ClientOrder::kQueue) add(own + "/pid");
    if (row->hold_count > 1) add(own + "/hold_count");
    if (row->call_site != trace::CallSite::kNone) add(own + "/call_site");
    const bool has_room = shown_.view != views::Kind::kTree || played_.clients.size() < kClientsInTree ||
                          (client.id == last_active_ && snapshot_.counters.sessions_expired == 0);
    if ((traits.is_console || traits.follows) && has_room) add(own + "/reply");
  }

  const trace::Trace& run_;
  scenario::Scenario played_;  // with the clients that were added
  const trace::Snapshot& snapshot_;
  const bool is_steady_;
  const ClientOrder order_;
  const int64_t position_;
  views::VisibleItems shown_;
  std::string last_active_;
  bool is_detailed_ = false;
  bool has_resource_ = false;
  bool has_tokens_ = false;
};

}  // namespace

views::VisibleItems overview_of(const trace::Trace& run, int64_t position, i18n::Language language,
                                const course::Challenge* challenge) {
  const trace::Snapshot snapshot = run.snapshot(position);
  views::VisibleItems shown = OverviewMaker({run, position, snapshot}, false).make(language, challenge);
  if (shown.has_any("/resources/")) {
    const views::WholeStage whole({run, position, snapshot}, language);
    shown.damage = scene::latest_damage(whole.input, whole.census);
  }
  return shown;
}

views::VisibleItems steady_overview_of(const views::Moment& moment, i18n::Language language, ClientOrder order) {
  views::VisibleItems shown = OverviewMaker(moment, true, order).make(language, nullptr);
  shown.is_steady = true;
  shown.time_flows = true;
  shown.has_history = shown.view != views::Kind::kTree && !shown.has_lock_grid && shown.has_any("/clients/", "/node");
  shown.has_writes = shown.has_any("/resources/");
  return shown;
}

views::VisibleItems detailed_overview_of(const views::Moment& moment, i18n::Language language,
                                         const std::string& selected, ClientOrder order) {
  OverviewMaker maker(moment, true, order);
  maker.add_details(selected);
  views::VisibleItems shown = maker.make(language, nullptr);
  shown.is_steady = true;
  shown.time_flows = true;
  shown.has_writes = shown.has_any("/resources/");
  return shown;
}

views::Picture figure_picture(const course::Lesson& lesson, std::optional<size_t> variant, const std::string& step,
                              const views::Moment& moment, views::Look look) {
  views::VisibleItems shown = overview_of(moment.run, moment.position, look.language);
  for (size_t segment = 0; segment < lesson.route.segments.size(); ++segment) {
    for (const course::Beat& beat : lesson.route.segments[segment].steps) {
      const bool has_slider = turn_of(beat) != nullptr && turn_of(beat)->kind == script::TurnKind::kVary;
      if (beat.id == step && beat.direction && !has_slider && lesson.route.segments[segment].variant == variant)
        shown = shown_of(lesson, segment, *beat.direction, look.language);
    }
  }
  look.captioned = false;
  return views::compose(moment, shown, look);
}

}  // namespace lockstep::storyboard
