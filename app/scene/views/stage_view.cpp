// Clients in a row, each above its node in ZooKeeper's queue or above the servers, and the database beside them.
#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "scene/locks/lock_grid.h"
#include "scene/views/database.h"
#include "scene/views/parts.h"
#include "scene/views/znodes.h"
#include "trace/conditions.h"

namespace lockstep::views {
namespace {

class StageView {
  using Role = scene::Role;
  using Rect = scene::Rect;

 public:
  StageView(Sheet& sheet, float top_em)
      : sheet_(sheet),
        shown_(sheet.shown),
        snapshot_(sheet.moment.snapshot),
        u_(sheet.u),
        top_em_(top_em),
        nodes_(shown_queue(sheet)) {
    const auto columns = static_cast<float>(std::max<size_t>(1, shown_.cast.size()));
    const bool is_phone = sheet.look.on_phone();
    // A phone has no room to keep the database's place free in the steps that do not show it.
    const bool uses_column = !is_phone || shown_.has_any("/resources/") || shown_.has_any("/tasks");
    const float database = shown_.has_database && !shown_.database_is_alone && uses_column ? kDatabaseEm * u_ : 0;
    const float names = shown_.has_lock_grid ? locks::kNamesEm * u_ : 0;
    pitch_ = std::min(std::max(15.0F, (shown_.servers > 1 ? 42.0F : 22.0F) / columns) * u_,
                      (sheet.look.size.w - 2 * sheet.margin - names - database) / columns);
    left_ = (sheet.look.size.w + names - columns * pitch_ - database) / 2;
    const float lowered = top_em > 0 && is_phone && !shown_.has_any("/sessions/") ? 1 : 0;
    box_ = sheet.row(left_ - names, names + columns * pitch_, (top_em > 0 ? 11.4F : 10.2F) + lowered, 9 - lowered);
    if (is_phone && top_em == 0 && !shown_.has_lock_grid) make_room_for_chips();
    place_nodes();
  }

  void draw() {
    if (shown_.view == Kind::kServers) {
      add_servers(sheet_, box_);
    } else if (shows_zookeeper()) {
      if (shown_.has_lock_grid) {
        draw_lock_grid();
      } else {
        draw_zookeeper();
      }
      for (const auto& [id, session] : snapshot_.sessions) {
        if (shown_.has("/sessions/" + id)) draw_session(id, session);
      }
    }
    for (const std::string& client : shown_clients(sheet_)) draw_wire(client);
    for (const std::string& client : shown_clients(sheet_)) {
      add_card(sheet_, client, card_of(client));
      add_chip(sheet_, client, card_of(client));
    }
    const Rect database = database_rect();
    add_database(sheet_, database);
    add_tasks(sheet_, sheet_.row(database.x - 0.5F * u_, database.w + u_, 10.2F, 9));
    if (shown_.has("/facts/workers") && shown_.view == Kind::kStage && !shows_zookeeper())
      add_queried_database(sheet_, {box_.center().x - 5.5F * u_, box_.y, 11 * u_, database.h});
  }

  Rect database_rect() const {
    const float wide = (kDatabaseEm - 1.5F) * u_;
    const float writes = (sheet_.look.on_phone() ? 14.0F : 12.2F) * u_;
    const float x = shown_.database_is_alone
                        ? std::max(box_.center().x - wide / 2, shown_.has_any("/tasks") ? 0 : writes)
                        : box_.right() + u_;
    return sheet_.row(x, wide, 10.2F, 7.4F);
  }

 private:
  size_t column_of(const std::string& client) const {
    return static_cast<size_t>(std::find(shown_.cast.begin(), shown_.cast.end(), client) - shown_.cast.begin());
  }
  Rect cell(size_t column, float top_em, float height_em, float margin) const {
    return sheet_.row(left_ + static_cast<float>(column) * pitch_ + margin, pitch_ - 2 * margin, top_em, height_em);
  }

  Rect card_of(const std::string& client) const {
    return cell(column_of(client), top_em_, kCardEm, std::max(0.04F * pitch_, pitch_ / 2 - 7 * u_));
  }

  /// Lowers the box if a chip would cover it or the label of a wire.
  void make_room_for_chips() {
    constexpr float kWireLabelEm = 1.8F;
    constexpr float kGapEm = 0.1F;
    Sheet trial(sheet_.moment, shown_, sheet_.look);
    for (const std::string& client : shown_clients(sheet_)) {
      const bool has_label = shown_.has_any("/links/") && !wired_server(client).empty();
      box_.y = std::max(box_.y, add_chip(trial, client, card_of(client)) + (has_label ? kWireLabelEm : kGapEm) * u_);
    }
  }

  /// A node is below its client as long as that keeps the queue in order.
  void place_nodes() {
    std::vector<size_t> columns;
    for (const QueueNode& node : nodes_)
      columns.push_back(std::max(column_of(node.client), columns.empty() ? 0 : columns.back() + 1));
    const auto is_left_of = [&](const QueueNode& one, const QueueNode& other) {
      return column_of(one.client) < column_of(other.client);
    };
    const bool fits = std::is_sorted(nodes_.begin(), nodes_.end(), is_left_of) &&
                      (columns.empty() || columns.back() < shown_.cast.size());
    const float margin = std::clamp((sheet_.look.on_phone() ? 0.1F : 0.16F) * pitch_, 0.5F * u_, 0.95F * u_);
    const float pitch = std::min(pitch_, box_.w / static_cast<float>(std::max<size_t>(1, nodes_.size())));
    for (size_t i = 0; i < nodes_.size(); ++i) {
      const float x = left_ + pitch * static_cast<float>(fits ? columns[i] : i);
      node_rects_.push_back({x + margin, box_.y + 2.3F * u_, pitch - 2 * margin, 3.3F * u_});
    }
  }

  bool shows_zookeeper() const {
    return std::any_of(shown_.pointers.begin(), shown_.pointers.end(), [](const std::string& pointer) {
      return pointer.starts_with("/znodes") || pointer == "/watches" || pointer.ends_with("/node") ||
             pointer.starts_with("/sessions/") || (pointer.starts_with("/facts/") && pointer != "/facts/workers");
    });
  }

  /// The server that the step names a link to, or in the servers view the one that the client uses; empty: none.
  std::string wired_server(const std::string& client) const {
    for (const auto& [id, link] : snapshot_.links) {
      const std::string& other = link.from == client ? link.to : link.from;
      if (shown_.has("/links/" + id) && (link.from == client || link.to == client) &&
          snapshot_.servers.count(other) > 0)
        return other;
    }
    const trace::ClientRow* row = trace::find(snapshot_.clients, client);
    if (row == nullptr || !shown_.has("/servers") ||
        (snapshot_.servers.size() > 1 && scene::has_independent_servers(sheet_.scenario())))
      return {};
    return row->connection == trace::Connection::kConnected && row->process != trace::Process::kCrashed ? row->server
                                                                                                        : "";
  }

  /// A link to the database is shown by the write that is on it instead.
  void draw_wire(const std::string& client) {
    const std::string server = wired_server(client);
    if (server.empty()) return;
    std::vector<std::string> pointers;
    const trace::LinkRow* faulty = nullptr;
    const std::string ids[] = {client + ">" + server, server + ">" + client};
    for (const std::string& id : ids) {
      pointers.insert(pointers.end(), {"/links/" + id, "/links/" + id + "/cut"});
      const trace::LinkRow* link = trace::find(snapshot_.links, id);
      if (faulty == nullptr && link != nullptr && (link->cut || link->held)) faulty = link;
    }
    const Rect card = card_of(client);
    const scene::Point from = {card.center().x, card.bottom()};
    scene::Point to = {from.x, box_.y};
    Rect target = box_;
    if (const Sprite* own = sheet_.picture.find(region_id(ThingKind::kServer, server))) {
      target = own->rect;
      to.x = std::clamp(from.x, own->rect.x + 0.3F * own->rect.w, own->rect.x + 0.7F * own->rect.w);
      pointers.push_back("/clients/" + client + "/server");
    }
    sheet_.add(
        "band" + pointers.front(), {from.x - u_, from.y, 2 * u_, to.y - from.y}, pointers, [&](scene::Canvas& canvas) {
          if (faulty == nullptr)
            return canvas.path({from, to}, {{Role::kIdentity, sheet_.identity(client)}, kWireEm * u_}, 0.4F * u_);
          const scene::Ink ink = ink_of(faulty->cut ? Role::kDanger : Role::kWarn);
          const scene::Stroke dotted = {ink, kWireEm * u_, scene::LineStyle::kDotted};
          // Several wires can meet at one server, so there the client's chip has the words.
          if (shown_.is_steady && shown_.view == Kind::kServers) return canvas.path({from, to}, dotted, 0.4F * u_);
          const std::string words = link_words(sheet_, *faulty, pitch_ - u_);
          const float wide = sheet_.width(words, sheet_.small) + 0.6F * u_;
          const Rect plate = {to.x + 0.17F * (from.x - to.x) - wide / 2, to.y - 1.55F * u_, wide, 1.25F * u_};
          canvas.path({from, {plate.center().x, plate.y}}, dotted, 0.4F * u_);
          canvas.path({{plate.center().x, plate.bottom()}, to}, dotted, 0);
          target = plate;
          canvas.box(plate, kPlateRadiusEm * u_, ink_of(Role::kBackground), {ink, kOutlineEm * u_});
          canvas.text(plate, words, centered(sheet_.small, ink));
          if (faulty->cut && top_em_ == 0)
            canvas.cross({from.x + 0.2F * (to.x - from.x), from.y + 1.2F * u_}, 1.1F * u_, {ink, 0.18F * u_});
        });
    sheet_.connectors.push_back({"band" + pointers.front(), client, target});
  }

  void draw_zookeeper() {
    add_zookeeper(sheet_, box_, {"/znodes"});
    for (size_t i = 0; i < nodes_.size(); ++i) {
      add_node(sheet_, nodes_[i], node_rects_[i]);
      draw_token_source(nodes_[i], node_rects_[i]);
    }
    float right = draw_counters();
    if (shown_.has("/znodes") || shown_.has_any("/clients/", "/node")) {
      const size_t count = sheet_.picture.sprites.size();
      add_named_znodes(sheet_, {box_.x + 6.6F * u_, box_.y + 0.35F * u_, right - box_.x - 6.6F * u_, 1.5F * u_});
      if (sheet_.picture.sprites.size() > count) right = sheet_.picture.sprites[count].rect.x;
    } else {
      add_named_znodes(sheet_, {box_.x, box_.y + 2.3F * u_, box_.w, (shown_.has_any("/sessions/") ? 3.6F : 5.2F) * u_});
    }
    bool crosses_title = false;
    const auto start_at_card = [&](const std::string& client) {
      crosses_title = true;
      return card_of(client);
    };
    if (!add_watches(sheet_, nodes_, start_at_card)) return;
    if (!crosses_title) return add_watch_legend(sheet_, box_, right);
    if (!shown_.has_any("/sessions/"))
      add_watch_legend(sheet_, {box_.x - 6.9F * sheet_.bold.px, box_.bottom() - 1.9F * u_, 0, 0}, box_.right());
  }

  void draw_lock_grid() {
    add_zookeeper(sheet_, box_, {"/znodes", "/watches"});
    if (shown_.has("/facts/deadlocked")) sheet_.picture.sprites.back().pointers.emplace_back("/facts/deadlocked");
    const auto column = [&](const std::string& client) -> std::optional<locks::Column> {
      if (!shown_.has_node(client) || column_of(client) == shown_.cast.size()) return std::nullopt;
      const Rect rect = cell(column_of(client), 0, 0, 0.12F * pitch_);
      return locks::Column{rect.x, rect.w, sheet_.identity(client)};
    };
    const locks::Grid grid(snapshot_, sheet_.scenario(),
                           sheet_.row(box_.x + 0.3F * u_, box_.w - 0.6F * u_, 12.9F, 6.2F), u_, column,
                           sheet_.look.least_px);
    for (const locks::Row& row : grid.rows())
      sheet_.add(region_id(ThingKind::kLockRow, row.path), row.rect, {},
                 [&](scene::Canvas& canvas) { grid.draw_row(canvas, row); });
    for (const locks::Node& node : grid.nodes()) {
      const std::string client = "/clients/" + node.client;
      sheet_.add(region_id(ThingKind::kZnode, node.path), node.rect, {client + "/node", client + "/place"},
                 [&](scene::Canvas& canvas) { grid.draw_node(canvas, node, sheet_.look.language); });
      if (node.ahead.empty() || !shown_.has_watch(node.client)) continue;
      sheet_.add(region_id(ThingKind::kWatch, node.client), node.rect, {client + "/waits_for"},
                 [&](scene::Canvas& canvas) { grid.draw_wait(canvas, node, shown_.has("/facts/deadlocked")); });
    }
  }

  /// The czxid below a node, if that is its client's shown token and no session timer is in its place.
  void draw_token_source(const QueueNode& node, Rect above) {
    const trace::ClientRow* client = trace::find(snapshot_.clients, node.client);
    const trace::ZnodeRow* row = trace::find(snapshot_.znodes, node.path);
    if (client == nullptr || row == nullptr || client->token != row->stat.czxid) return;
    if (!shown_.has("/clients/" + node.client + "/token") || shown_.has("/sessions/" + row->owner)) return;
    if (sheet_.look.on_phone()) above = above.inset(-u_);
    Rect line = sheet_.row(above.x, above.w, 16.1F, 1.5F);
    if (sheet_.look.on_phone()) line.y = box_.y + 5.9F * u_;
    sheet_.label(region_id(ThingKind::kCzxid, node.client), line, "czxid " + std::to_string(client->token),
                 centered(sheet_.small));
  }

  /// At the right of the title. Returns where they begin.
  float draw_counters() {
    constexpr std::pair<std::string_view, i18n::Key> kCounters[] = {{"/facts/watch_events", "picture.notifications"},
                                                                    {"/facts/believers", "picture.believers"}};
    float right = box_.right() - 0.7F * u_;
    for (const auto& [pointer, key] : kCounters) {
      if (!shown_.has(pointer)) continue;
      const std::string words =
          sheet_.say(key, std::get<int64_t>(trace::value_at(snapshot_, sheet_.moment.run.lock_path(), pointer)));
      const float wide = sheet_.width(words, sheet_.bold);
      right -= wide;
      sheet_.label(std::string(pointer.substr(1)), {right, box_.y + 0.3F * u_, wide, 1.6F * u_}, words,
                   {sheet_.bold, ink_of(Role::kWarn)}, {std::string(pointer)});
      right -= u_;
    }
    return right;
  }

  /// Only if each shown session has a node, because any other timer stays in its client's column.
  bool timers_follow_nodes() const {
    return !shown_.has_lock_grid &&
           std::all_of(snapshot_.sessions.begin(), snapshot_.sessions.end(), [&](const auto& entry) {
             const auto is_own = [&](const QueueNode& node) { return node.client == entry.second.client; };
             return !shown_.has("/sessions/" + entry.first) || std::any_of(nodes_.begin(), nodes_.end(), is_own);
           });
  }

  bool heartbeats_arrive(const std::string& session, const std::string& client) const {
    const trace::ClientRow* row = trace::find(snapshot_.clients, client);
    if (row == nullptr || row->session != session || row->connection != trace::Connection::kConnected) return false;
    const trace::LinkRow* link = trace::find(snapshot_.links, client + ">" + row->server);
    return (row->process == trace::Process::kRunning || row->process == trace::Process::kHung) && link != nullptr &&
           !link->cut && !link->held;
  }

  /// In a queue that turns over, a timer stays below its node, and the others take the columns that are left.
  size_t timer_column(const std::string& client) const {
    if (!shown_.is_steady || shown_.has_lock_grid || nodes_.size() > shown_.cast.size()) return column_of(client);
    std::vector<std::string> columns(shown_.cast.size());
    const auto place_of = [&](const std::string& id) { return std::find(columns.begin(), columns.end(), id); };
    for (size_t i = 0; i < nodes_.size(); ++i) {
      const float column = std::clamp((node_rects_[i].center().x - left_) / std::max(1.0F, pitch_), 0.0F,
                                      static_cast<float>(columns.size() - 1));
      if (place_of(nodes_[i].client) == columns.end()) columns[static_cast<size_t>(column)] = nodes_[i].client;
    }
    for (const std::string& id : shown_.cast) {
      if (place_of(id) == columns.end() && place_of("") != columns.end()) *place_of("") = id;
    }
    return static_cast<size_t>(place_of(client) - columns.begin());
  }

  /// The time until the server expires the session, unless it hears from the client.
  void draw_session(const std::string& id, const trace::SessionRow& session) {
    const size_t column = timer_column(session.client);
    Rect rect = cell(column, 0, 2.3F, 0.3F * u_);
    rect.y = box_.y + (shown_.has_lock_grid ? 0.5F : 6.1F) * u_;
    const auto own = std::find_if(nodes_.begin(), nodes_.end(),
                                  [&](const QueueNode& node) { return node.client == session.client; });
    if (own != nodes_.end() && timers_follow_nodes()) {
      const Rect node = node_rects_[static_cast<size_t>(own - nodes_.begin())].inset(-0.65F * u_);
      rect = {node.x, rect.y, node.w, rect.h};
    }
    if (sheet_.look.on_phone()) rect = {std::max(0.0F, rect.x - 0.3F * u_), rect.y, rect.w + 0.6F * u_, rect.h};
    // It needs its client's name if another client's node is above it.
    bool is_displaced = own == nodes_.end() && column != column_of(session.client);
    for (size_t i = 0; i < nodes_.size() && !shown_.has_lock_grid; ++i)
      is_displaced =
          is_displaced || (nodes_[i].client != session.client && rect.contains({node_rects_[i].center().x, rect.y}));
    const std::string whose = is_displaced ? session.client + ": " : "";
    const bool lives = session.life == trace::SessionLife::kLive;
    // Between two heartbeats, a draining timer would read as a session that is about to expire.
    const bool is_steady =
        lives && !shown_.has("/sessions/" + id + "/heard_us") && heartbeats_arrive(id, session.client);
    // A server that does not run expires no session.
    const bool is_stopped = lives && only_server_process(snapshot_) != trace::Process::kRunning;
    const float share = is_steady || is_stopped ? 1 : time_left(session, snapshot_.time_us);
    const bool is_expired = session.life == trace::SessionLife::kExpired;
    const i18n::Key ended = is_expired ? "picture.session.expired" : "picture.session.closed";
    const std::string timeout = seconds_text(session.timeout_us, sheet_.look.language);
    const std::string words = whose + (lives ? sheet_.say("picture.session.timeout", timeout) : sheet_.say(ended));
    const std::string middle = whose + (lives ? sheet_.say("picture.session.brief", timeout)
                                              : sheet_.say(is_expired ? "scene.state_expired" : "scene.state_closed"));
    const std::string pointer = "/sessions/" + id;
    sheet_.add(
        region_id(ThingKind::kSession, id), rect,
        {pointer, pointer + "/life", pointer + "/timeout_us", pointer + "/heard_us"}, [&](scene::Canvas& canvas) {
          const Rect bar = {rect.x + 0.65F * u_, rect.y, rect.w - 1.3F * u_, 0.5F * u_};
          canvas.box(bar, bar.h / 2, ink_of(Role::kLine));
          canvas.box({bar.x, bar.y, bar.w * share, bar.h}, bar.h / 2,
                     {is_stopped ? Role::kTextDim : Role::kIdentity, sheet_.identity(session.client)});
          canvas.text({rect.x, rect.y + 0.8F * u_, rect.w, 1.4F * u_},
                      canvas.first_fitting({words, middle, lives ? timeout : middle}, sheet_.small, rect.w - 0.6F * u_),
                      centered(sheet_.small, ink_of(is_expired ? Role::kDanger : Role::kTextDim)));
        });
  }

  Sheet& sheet_;
  const VisibleItems& shown_;
  const trace::Snapshot& snapshot_;
  const float u_;
  const float top_em_;
  const std::vector<QueueNode> nodes_;
  std::vector<Rect> node_rects_;
  float pitch_ = 0;
  float left_ = 0;
  Rect box_;
};

}  // namespace

void draw_stage_view(Sheet& sheet, float top_em) { StageView(sheet, top_em).draw(); }

scene::Rect database_place(Sheet& sheet) { return StageView(sheet, 0).database_rect(); }

}  // namespace lockstep::views
