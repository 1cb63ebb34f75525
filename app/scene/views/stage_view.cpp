// Clients in a row, each above its node in ZooKeeper's queue, and the database beside them.
#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "scene/locks/lock_grid.h"
#include "scene/views/database.h"
#include "scene/views/parts.h"
#include "trace/conditions.h"

namespace lockstep::views {
namespace {

class StageView {
  using Role = scene::Role;
  using Rect = scene::Rect;

 public:
  explicit StageView(Sheet& sheet)
      : sheet_(sheet), shown_(sheet.shown), snapshot_(sheet.moment.snapshot), u_(sheet.u), nodes_(shown_queue(sheet)) {
    const auto columns = static_cast<float>(std::max<size_t>(1, shown_.cast.size()));
    const float database = shown_.has_database && !shown_.database_is_alone ? kDatabaseEm * u_ : 0;
    const float names = shown_.has_lock_grid ? locks::kNamesEm * u_ : 0;
    pitch_ = std::min(15 * u_, (sheet.look.size.w - 2 * u_ - names - database) / columns);
    left_ = (sheet.look.size.w + names - columns * pitch_ - database) / 2;
    box_ = sheet.row(left_ - names, names + columns * pitch_, 10.2F, 9);
    place_nodes();
  }

  void draw() {
    for (const std::string& pointer : shown_.pointers) {
      if (pointer.starts_with("/links/")) draw_link(pointer);
    }
    for (const std::string& client : shown_clients(sheet_)) {
      const Rect card = cell(column_of(client), 0, kCardEm, 0.04F * pitch_);
      add_card(sheet_, client, card);
      add_chip(sheet_, client, card);
    }
    if (shows_zookeeper()) shown_.has_lock_grid ? draw_lock_grid() : draw_zookeeper();
    for (const auto& [id, session] : snapshot_.sessions) {
      if (shown_.has("/sessions/" + id)) draw_session(id, session);
    }
    const float wide = (kDatabaseEm - 1.5F) * u_;
    const float x = shown_.database_is_alone ? box_.center().x - wide / 2 : box_.right() + u_;
    add_database(sheet_, sheet_.row(x, wide, 10.2F, 7.4F));
  }

 private:
  size_t column_of(const std::string& client) const {
    return static_cast<size_t>(std::find(shown_.cast.begin(), shown_.cast.end(), client) - shown_.cast.begin());
  }
  Rect cell(size_t column, float top_em, float height_em, float margin) const {
    return sheet_.row(left_ + static_cast<float>(column) * pitch_ + margin, pitch_ - 2 * margin, top_em, height_em);
  }

  /// A node is below its client as long as that keeps the queue in order.
  void place_nodes() {
    std::vector<size_t> columns;
    for (const QueueNode& node : nodes_)
      columns.push_back(std::max(column_of(node.client), columns.empty() ? 0 : columns.back() + 1));
    const bool fits = columns.empty() || columns.back() < shown_.cast.size();
    const float margin = std::clamp(0.16F * pitch_, 0.5F * u_, 0.95F * u_);
    for (size_t i = 0; i < nodes_.size(); ++i) node_rects_.push_back(cell(fits ? columns[i] : i, 12.5F, 3.3F, margin));
  }

  bool shows_zookeeper() const {
    return std::any_of(shown_.pointers.begin(), shown_.pointers.end(), [](const std::string& pointer) {
      return pointer == "/znodes" || pointer == "/watches" || pointer.ends_with("/node") ||
             pointer.starts_with("/sessions/") || pointer.starts_with("/facts/");
    });
  }

  /// Only links to ZooKeeper. A link to the database is shown by the write that is on it.
  void draw_link(const std::string& pointer) {
    const trace::LinkRow* link = trace::find(snapshot_.links, pointer.substr(std::string_view("/links/").size()));
    if (link == nullptr || link->to == sheet_.scenario().resource.id || !shown_.has_client(link->from)) return;
    const float x = cell(column_of(link->from), 0, 0, 0).center().x;
    const Rect rect = {x - u_, sheet_.y(kCardEm), 2 * u_, box_.y - sheet_.y(kCardEm)};
    sheet_.add("band" + pointer, rect, {pointer, pointer + "/cut"}, [&](scene::Canvas& canvas) {
      const scene::Ink ink =
          link->cut ? ink_of(Role::kDanger) : scene::Ink{Role::kIdentity, sheet_.identity(link->from)};
      canvas.line({x, rect.y}, {x, rect.bottom()},
                  {ink, 0.1F * u_, link->cut ? scene::LineStyle::kDotted : scene::LineStyle::kSolid});
      if (!link->cut) return;
      canvas.cross(rect.center(), 1.1F * u_, {ink, 0.18F * u_});
      const std::string words = sheet_.say("picture.cut");
      canvas.text({x + u_, rect.center().y - 0.7F * u_, sheet_.width(words, sheet_.small), 1.4F * u_}, words,
                  {sheet_.small, ink});
    });
  }

  void draw_zookeeper() {
    add_zookeeper(sheet_, box_, {"/znodes"});
    const size_t box = sheet_.picture.sprites.size() - 1;
    for (size_t i = 0; i < nodes_.size(); ++i) {
      add_node(sheet_, nodes_[i], node_rects_[i]);
      draw_token_source(nodes_[i], node_rects_[i]);
    }
    bool has_all = true;
    bool has_any = false;
    for (const auto& [id, watch] : snapshot_.watches) {
      if (!shown_.has_watch(client_of(watch.session))) continue;
      const bool is_drawn = draw_watch(watch);
      has_all = has_all && is_drawn;
      has_any = has_any || is_drawn;
    }
    if (has_all) sheet_.picture.sprites[box].pointers.emplace_back("/watches");
    const float counters = draw_counters();
    if (has_any) draw_watch_legend(counters);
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
                           sheet_.row(box_.x + 0.3F * u_, box_.w - 0.6F * u_, 12.9F, 6.2F), u_, column);
    for (const locks::Row& row : grid.rows())
      sheet_.add("band/lock" + row.path, row.rect, {}, [&](scene::Canvas& canvas) { grid.draw_row(canvas, row); });
    for (const locks::Node& node : grid.nodes()) {
      const std::string client = "/clients/" + node.client;
      sheet_.add("znode/" + node.path, node.rect, {client + "/node", client + "/place"},
                 [&](scene::Canvas& canvas) { grid.draw_node(canvas, node, sheet_.look.language); });
      if (node.ahead.empty() || !shown_.has_watch(node.client)) continue;
      sheet_.add("band/watch/" + node.client, node.rect, {client + "/waits_for"},
                 [&](scene::Canvas& canvas) { grid.draw_wait(canvas, node, shown_.has("/facts/deadlocked")); });
    }
  }

  /// The czxid below a node, if that is its client's shown token and no session timer is in its place.
  void draw_token_source(const QueueNode& node, Rect above) {
    const trace::ClientRow* client = trace::find(snapshot_.clients, node.client);
    const trace::ZnodeRow* row = trace::find(snapshot_.znodes, node.path);
    if (client == nullptr || row == nullptr || client->token != row->stat.czxid) return;
    if (!shown_.has("/clients/" + node.client + "/token") || shown_.has("/sessions/" + row->owner)) return;
    sheet_.label("czxid/" + node.client, sheet_.row(above.x, above.w, 16.1F, 1.5F),
                 "czxid " + std::to_string(client->token), centered(sheet_.small));
  }

  bool draw_watch(const trace::WatchRow& watch) {
    const std::string client = client_of(watch.session);
    const auto index_where = [&](const auto& matches) {
      return static_cast<size_t>(std::find_if(nodes_.begin(), nodes_.end(), matches) - nodes_.begin());
    };
    const size_t from = index_where([&](const QueueNode& node) { return node.client == client; });
    const size_t to = index_where([&](const QueueNode& node) { return node.path == watch.path; });
    if (from == nodes_.size() || to >= from) return false;
    const Rect& source = node_rects_[from];
    const Rect& target = node_rects_[to];
    std::vector<scene::Point> points = {{source.x, source.center().y}, {target.right(), source.center().y}};
    if (to + 1 < from) {
      // The farther a watch comes, the deeper it runs and the further left it ends, so that no two cross.
      const float share =
          static_cast<float>(from - to - 1) / static_cast<float>(std::max<size_t>(3, nodes_.size() - 1));
      const float depth = source.bottom() + (0.6F + 2.7F * share) * u_;
      const float x = target.right() - target.w * share;
      points = {{source.center().x, source.bottom()}, {source.center().x, depth}, {x, depth}, {x, target.bottom()}};
    }
    sheet_.add("band/watch/" + client, source, {"/clients/" + client + "/waits_for"}, [&](scene::Canvas& canvas) {
      canvas.path(points, {{Role::kIdentity, sheet_.identity(client)}, 0.11F * u_}, 0.4F * u_, 0.55F * u_);
    });
    return true;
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
      sheet_.label(std::string(pointer.substr(1)), sheet_.row(right, wide, 10.5F, 1.6F), words,
                   {sheet_.bold, ink_of(Role::kWarn)}, {std::string(pointer)});
      right -= u_;
    }
    return right;
  }

  void draw_watch_legend(float right) {
    const std::string words = sheet_.say("picture.watch");
    const Rect rect = sheet_.row(box_.x + 7.4F * u_, sheet_.width(words, sheet_.small) + 1.8F * u_, 10.5F, 1.6F);
    if (rect.right() > right) return;
    sheet_.add("band/legend", rect, {}, [&](scene::Canvas& canvas) {
      const scene::Ink ink = ink_of(Role::kTextDim);
      canvas.line({rect.x + 1.4F * u_, rect.center().y}, {rect.x, rect.center().y}, {ink, 0.11F * u_}, 0.55F * u_);
      canvas.text({rect.x + 1.8F * u_, rect.y, rect.w - 1.8F * u_, rect.h}, words, {sheet_.small, ink});
    });
  }

  /// The time until the server expires the session, unless it hears from the client.
  void draw_session(const std::string& id, const trace::SessionRow& session) {
    const Rect rect = cell(column_of(session.client), shown_.has_lock_grid ? 10.7F : 16.3F, 2.3F, 0.3F * u_);
    const bool lives = session.life == trace::SessionLife::kLive;
    const TimeUs whole_us = std::max<TimeUs>(1, session.expires_us - session.heard_us);
    const TimeUs left_us = lives ? std::clamp<TimeUs>(session.expires_us - snapshot_.time_us, 0, whole_us) : 0;
    const float share = static_cast<float>(left_us) / static_cast<float>(whole_us);
    const bool is_expired = session.life == trace::SessionLife::kExpired;
    const i18n::Key ended = is_expired ? "picture.session.expired" : "picture.session.closed";
    const std::string timeout = seconds_text(session.timeout_us, sheet_.look.language);
    const std::string words = lives ? sheet_.say("picture.session.timeout", timeout) : sheet_.say(ended);
    const std::string pointer = "/sessions/" + id;
    sheet_.add("session/" + id, rect, {pointer, pointer + "/life", pointer + "/timeout_us", pointer + "/heard_us"},
               [&](scene::Canvas& canvas) {
                 const Rect bar = {rect.x + 0.65F * u_, rect.y, rect.w - 1.3F * u_, 0.5F * u_};
                 canvas.box(bar, bar.h / 2, ink_of(Role::kLine));
                 canvas.box({bar.x, bar.y, bar.w * share, bar.h}, bar.h / 2,
                            {Role::kIdentity, sheet_.identity(session.client)});
                 canvas.text({rect.x, rect.y + 0.8F * u_, rect.w, 1.4F * u_},
                             canvas.first_fitting({words, lives ? timeout : words}, sheet_.small, rect.w),
                             centered(sheet_.small, ink_of(is_expired ? Role::kDanger : Role::kTextDim)));
               });
  }

  Sheet& sheet_;
  const Shown& shown_;
  const trace::Snapshot& snapshot_;
  const float u_;
  const std::vector<QueueNode> nodes_;
  std::vector<Rect> node_rects_;
  float pitch_ = 0;
  float left_ = 0;
  Rect box_;
};

}  // namespace

void draw_stage_view(Sheet& sheet) { StageView(sheet).draw(); }

}  // namespace lockstep::views
