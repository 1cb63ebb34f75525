// The members of an ensemble or of a Redis deployment: their roles, logs and keys, and the partitions between them.
#include <algorithm>
#include <utility>

#include "scene/views/connections.h"
#include "scene/views/parts.h"
#include "trace/quorum.h"

namespace lockstep::views {
namespace {

/// Draws one server, from the top down.
class ServerCard {
  using Role = scene::Role;
  using Rect = scene::Rect;

 public:
  ServerCard(const Sheet& sheet, scene::Canvas& canvas, size_t place, Rect rect)
      : sheet_(sheet),
        canvas_(canvas),
        model_(sheet.whole().model),
        place_(place),
        id_(model_.servers[place].id),
        row_(sheet.moment.snapshot.servers.at(id_)),
        rect_(rect),
        u_(sheet.u),
        y_(rect.y + 0.2F * u_) {}

  void draw() {
    const bool runs = row_.process == trace::Process::kRunning;
    const bool leads = runs && row_.role == trace::ServerRole::kLeading;
    canvas_.box(rect_, kCardRadiusEm * u_, ink_of(runs ? Role::kPanel : Role::kBackground),
                {ink_of(leads ? Role::kAccent : Role::kTextDim), (leads ? 0.16F : 0.06F) * u_,
                 runs ? scene::LineStyle::kSolid : scene::LineStyle::kDashed});
    draw_title(!runs ? Role::kDanger : leads ? Role::kAccent : row_.serving ? Role::kText : Role::kWarn);
    if (runs && shows("/epoch")) line(sheet_.say("scene.epoch", std::to_string(row_.epoch)));
    if (runs && shows("/vote") && !row_.vote.empty()) line(sheet_.say("scene.votes_for", row_.vote));
    if (shows("/zxid")) {
      const std::string zxid = scene::short_zxid(row_.logged);
      const std::string words = sheet_.say("picture.server.last_zxid", zxid);
      line(sheet_.look.on_phone() && sheet_.width(words, sheet_.small) > rect_.w ? "zxid " + zxid : words);
    }
    if (sheet_.shown.has("/keys") && row_.process != trace::Process::kCrashed) draw_key();
    if (leads && has_lost_followers()) line(sheet_.say("picture.server.unaware"), Role::kWarn);
    if (runs) draw_faults();
    if (shows("/logged")) draw_log();
  }

 private:
  bool shows(const char* field) const { return sheet_.shown.has_any("/servers/", field); }
  /// A leader notices only at its next check that too few servers are left. After a partition, it has other words.
  bool has_lost_followers() const {
    return sheet_.shown.has("/quorum") && model_.sides.size() == 1 && !model_.sides.front().has_quorum;
  }
  Rect next(float em) { return {rect_.x + padding_, std::exchange(y_, y_ + em * u_), rect_.w - 2 * padding_, em * u_}; }
  /// On a phone, a row of text is a little wider than the card.
  Rect plate_in(Rect row, float inset_em) const {
    const float overhang = std::max(0.0F, rect_.x + (rect_.w > 6 * u_ ? 0.2F * u_ : 0) - row.x);
    return Rect{row.x + overhang, row.y, row.w - 2 * overhang, row.h}.inset(inset_em * u_);
  }
  void line(const std::string& text, Role role = Role::kText) {
    for (const std::string& words : sheet_.wrapped(text, rect_.w - 2 * padding_))
      canvas_.text(next(sheet_.line_em(1.2F)), words, centered(sheet_.small, ink_of(role)));
  }

  i18n::Key role_words() const {
    using trace::ServerRole;
    if (row_.process != trace::Process::kRunning)
      return row_.process == trace::Process::kCrashed ? "picture.crashed" : "picture.paused";
    switch (row_.role) {
      case ServerRole::kLooking: return "picture.server.looking";
      case ServerRole::kFollowing: return "picture.server.follower";
      case ServerRole::kLeading: return "picture.server.leader";
      case ServerRole::kObserving: return "picture.server.observer";
      case ServerRole::kReplica: return "picture.server.replica";
      case ServerRole::kMaster:
        if (model_.servers.size() == 1 || scene::has_independent_servers(sheet_.scenario())) return {};
        return row_.leader == id_ ? "picture.server.master" : "scene.old_master";
      case ServerRole::kStandalone: break;
    }
    return {};
  }

  void draw_title(Role role) {
    const std::string words = role_words().empty() ? "" : sheet_.say(role_words());
    const std::string name = model_.by_redis && rect_.w > 5 * u_ ? "Redis " + id_ : id_;
    const std::string both = words.empty() ? name : name + " · " + words;
    const bool fits = rect_.w > 9 * u_ && sheet_.width(both, sheet_.bold) <= rect_.w - 0.6F * u_;
    canvas_.text(next(1.5F), fits ? both : name, centered(sheet_.bold, ink_of(role)));
    if (fits || words.empty()) return;
    const bool is_too_wide = sheet_.look.on_phone() && sheet_.width(words, sheet_.small) > rect_.w - 2 * padding_;
    if (!is_too_wide) return line(words, role);
    if (row_.process == trace::Process::kCrashed) return line("✗", role);
    constexpr size_t kAbbreviatedLetters = 3;
    const bool is_one_latin_word = std::all_of(words.begin(), words.end(), [](char c) { return c >= 'A' && c <= 'z'; });
    line(is_one_latin_word && model_.servers.size() >= 5 ? words.substr(0, kAbbreviatedLetters) + "." : words, role);
  }

  void draw_key() {
    const trace::Snapshot& snapshot = sheet_.moment.snapshot;
    const trace::KeyRow* key = trace::find(snapshot.keys, id_ + " " + sheet_.moment.run.lock_path());
    if (key == nullptr) {
      canvas_.text(next(3.7F), sheet_.say("picture.key.none"), centered(sheet_.small, ink_of(Role::kTextDim)));
      return;
    }
    const scene::Ink hue = {Role::kIdentity, sheet_.identity(key->owner)};
    const Rect plate = plate_in(next(1.9F), 0.1F);
    canvas_.box(plate, 0.4F * u_, {Role::kIdentityWash, hue.identity}, {hue, kWireEm * u_});
    draw_key_and_value(*key, plate);
    if (key->expires_us < 0) return line(sheet_.say("picture.key.no_ttl"), Role::kWarn);
    // A replica keeps an expired key until its master deletes it.
    if (sheet_.shown.is_steady && key->expires_us < snapshot.time_us)
      return line(sheet_.say("scene.state_expired"), Role::kWarn);
    const TimeUs whole_us = std::max<TimeUs>(1, key->expires_us - key->since_us);
    const TimeUs left_us = std::clamp<TimeUs>(key->expires_us - snapshot.time_us, 0, whole_us);
    const std::string left = seconds_text(std::max(left_us, kSecond / 10), sheet_.look.language);
    const std::string full = sheet_.say("picture.key.left", left);
    const float timer = (2 * kTimerRadiusEm + 0.3F) * u_;
    const std::string_view words = canvas_.first_fitting({full, left}, sheet_.small, rect_.w - timer - 0.4F * u_);
    const float wide = sheet_.width(words, sheet_.small);
    const Rect row = next(1.7F);
    const bool fits_beside = timer + wide <= rect_.w - 0.2F * u_;
    const float x = fits_beside ? row.center().x - (timer + wide) / 2 : row.center().x - kTimerRadiusEm * u_;
    draw_timer(sheet_, canvas_, {x + kTimerRadiusEm * u_, row.center().y},
               static_cast<float>(left_us) / static_cast<float>(whole_us), {hue, 0.22F * u_});
    if (!fits_beside) return line(left);
    canvas_.text({x + timer, row.y, wide, row.h}, words, {sheet_.small});
  }

  /// All clients use the same key, and its value says whose lock it is. The beginning of a random value is enough to
  /// tell two apart.
  void draw_key_and_value(const trace::KeyRow& key, Rect plate) {
    constexpr size_t kShownMax = 6;
    const std::string value = key.value.size() > kShownMax ? key.value.substr(0, kShownMax - 2) + "…" : key.value;
    const std::string name(zk::name_in(sheet_.moment.run.lock_path()));
    const std::string owned_value = sheet_.say("picture.key.owned", value, key.owner);
    const std::string whole = name + " = " + owned_value;
    const std::string_view words =
        canvas_.first_fitting({whole, owned_value, key.owner}, sheet_.bold, plate.w - 0.3F * u_);
    canvas_.text(plate, words, centered(sheet_.bold));
  }

  /// Those that no wire or partition line shows.
  void draw_faults() {
    for (const scene::RedisFaultView& fault : model_.redis.faults) {
      if (fault.server == id_ && fault.id.ends_with("/clock"))
        line(std::string(canvas_.first_fitting({fault.text, fault.brief_text}, sheet_.small, 1.6F * rect_.w)),
             Role::kDanger);
    }
    const auto side_of = [&](const std::string& server) {
      const auto place =
          std::find_if(model_.servers.begin(), model_.servers.end(), [&](const auto& one) { return one.id == server; });
      return std::count_if(model_.sides.begin(), model_.sides.end(), [&](const scene::SideView& side) {
        return std::cmp_less_equal(side.first, place - model_.servers.begin());
      });
    };
    for (const auto& [name, link] : sheet_.moment.snapshot.links) {
      if (link.to != id_ || !(link.cut || link.held)) continue;
      const trace::ServerRow* sender = trace::find(sheet_.moment.snapshot.servers, link.from);
      const bool is_unseen = sender != nullptr
                                 ? sender->process != trace::Process::kCrashed && side_of(link.from) == side_of(id_)
                                 : model_.servers.size() > 1 && scene::has_independent_servers(sheet_.scenario()) &&
                                       sheet_.shown.has_client(link.from);
      if (is_unseen)
        line(sheet_.say(link.cut ? "picture.server.cut_from" : "picture.server.delayed_from", link.from),
             Role::kDanger);
    }
  }

  /// The newest of the log. The entry that created a shown node replaces the oldest of them.
  std::vector<const scene::LogEntry*> listed_entries(size_t count) const {
    std::vector<const scene::LogEntry*> entries;
    entries.reserve(model_.log.size());
    for (const scene::LogEntry& entry : model_.log) entries.push_back(&entry);
    while (entries.size() > count) {
      const scene::LogEntry& oldest = *entries.front();
      const bool stays = oldest.operation == "create" && sheet_.shown.has("/clients/" + oldest.client + "/node") &&
                         sheet_.moment.snapshot.znodes.count(oldest.path) > 0 &&
                         zk::parent_of(oldest.path) == sheet_.moment.run.lock_path();
      entries.erase(entries.begin() + (stays ? 1 : 0));
    }
    return entries;
  }

  /// The newest entries, at the same height on every server.
  void draw_log() {
    constexpr size_t kEntries = 3;
    constexpr i18n::Key kStates[] = {"", "picture.log.proposed", "picture.log.committed", "picture.log.discarded"};
    constexpr Role kRoles[] = {Role::kLine, Role::kWarn, Role::kOk, Role::kDanger};
    const float row_em = rect_.h > 8 * u_ ? 1.55F : 1.45F;
    y_ = rect_.bottom() - (row_em * kEntries + (sheet_.look.on_phone() ? 0.35F : 0.2F)) * u_;
    const std::vector<const scene::LogEntry*> entries = listed_entries(kEntries);
    for (size_t index = 0; index < entries.size(); ++index) {
      const scene::LogEntry& entry = *entries[index];
      const scene::EntryState state = entry.states[place_];
      const Rect plate = plate_in(next(row_em), 0.08F);
      const scene::Ink ink = ink_of(kRoles[static_cast<size_t>(state)]);
      canvas_.box(plate, kPlateRadiusEm * u_, ink_of(state == scene::EntryState::kMissing ? Role::kPanel : Role::kCard),
                  {ink, kOutlineEm * u_,
                   state == scene::EntryState::kCommitted ? scene::LineStyle::kSolid : scene::LineStyle::kDashed});
      if (state == scene::EntryState::kMissing && index + kEntries == entries.size() && row_.logged < entry.zxid)
        canvas_.text(plate, sheet_.say("picture.log.ends", scene::short_zxid(row_.logged)),
                     centered(sheet_.small, ink_of(Role::kTextDim)));
      if (state == scene::EntryState::kMissing) continue;
      const std::string zxid = scene::short_zxid(entry.zxid);
      const std::string outcome = " " + sheet_.say(kStates[static_cast<size_t>(state)]);
      const i18n::Key what = entry.operation == "create"          ? "picture.node.of"
                             : entry.operation == "createSession" ? "picture.log.session"
                                                                  : "picture.log.other";
      const std::string full =
          zxid + " " + sheet_.say(what, entry.client, entry.operation).append(" ·").append(outcome);
      const std::string brief = zxid + outcome;
      canvas_.text(
          plate,
          canvas_.first_fitting({entry.client.empty() ? brief : full, brief, zxid}, sheet_.small, plate.w - 0.3F * u_),
          centered(sheet_.small, ink));
    }
  }

  const Sheet& sheet_;
  scene::Canvas& canvas_;
  const scene::StageModel& model_;
  const size_t place_;
  const std::string& id_;
  const trace::ServerRow& row_;
  const Rect rect_;
  const float u_;
  const float padding_ = sheet_.look.on_phone() ? -0.04F * rect_.w : 0.2F * u_;
  float y_;
};

constexpr float kLinkDepthEm = 0.5F;

/// A line below the servers from each follower to its leader, while it serves and both can reach each other.
void add_server_links(Sheet& sheet) {
  const trace::Snapshot& now = sheet.moment.snapshot;
  const bool gives_answer_away = std::any_of(
      sheet.shown.withheld.begin(), sheet.shown.withheld.end(),
      [](const auto& one) { return one == "/servers" || one.ends_with("/serving") || one.ends_with("/leader"); });
  if (uses_redis(now) || sheet.look.on_phone() || gives_answer_away) return;
  for (const auto& [id, row] : now.servers) {
    const trace::ServerRow* leader = trace::find(now.servers, row.leader);
    if (leader == nullptr || row.leader == id || leader->role != trace::ServerRole::kLeading || !row.serving) continue;
    if (row.process == trace::Process::kCrashed || leader->process == trace::Process::kCrashed) continue;
    if (trace::is_blocked(now, id, row.leader) || trace::is_blocked(now, row.leader, id)) continue;
    const Sprite* own_card = sheet.picture.find(region_id(ThingKind::kServer, id));
    const Sprite* leader_card = sheet.picture.find(region_id(ThingKind::kServer, row.leader));
    if (own_card == nullptr || leader_card == nullptr) continue;
    const scene::Point from = {own_card->rect.center().x, own_card->rect.bottom()};
    const scene::Point to = {leader_card->rect.center().x, from.y};
    const float depth = from.y + kLinkDepthEm * sheet.u;
    sheet.add(region_id(ThingKind::kLeaderLink, id), {from.x, from.y, 0, 0}, {}, [&](scene::Canvas& canvas) {
      canvas.path({from, {from.x, depth}, {to.x, depth}, to},
                  {ink_of(scene::Role::kAccent), kStrongOutlineEm * sheet.u}, 0.3F * sheet.u);
    });
  }
}

/// The partition line at its left, and whether it has a quorum.
void add_partition_side(Sheet& sheet, const scene::SideView& side, scene::Rect rect) {
  using scene::Role;
  const float u = sheet.u;
  if (side.first > 0) {
    sheet.add("band/partition/" + std::to_string(side.first), rect, {}, [&](scene::Canvas& canvas) {
      canvas.line({rect.x, rect.y - 0.3F * u}, {rect.x, rect.bottom()},
                  {ink_of(Role::kDanger), 0.2F * u, scene::LineStyle::kDashed});
      if (sheet.look.on_phone() && sheet.shown.has_any("/sessions/")) return;  // The clients' chips need the row.
      canvas.text({rect.x - 3 * u, rect.y - 1.6F * u, 6 * u, 1.2F * u}, sheet.say("picture.partition"),
                  centered(sheet.small, ink_of(Role::kDanger)));
    });
  }
  if (!sheet.shown.has("/quorum") || side.label.empty()) return;
  const scene::Rect line = {rect.x, rect.bottom() - 1.2F * u, rect.w, 1.4F * u};
  // The label of the queue's first watch is at the left of the same row.
  const bool is_at_right = has_ensemble_queue(sheet) && sheet.whole().model.sides.size() == 1;
  sheet.add("band/quorum/" + std::to_string(side.first), line, {"/quorum"}, [&](scene::Canvas& canvas) {
    canvas.text(line,
                canvas.first_fitting({side.label, side.brief_label, side.has_quorum ? "✓" : "✗"}, sheet.small,
                                     line.w - 0.4F * u),
                {sheet.small, ink_of(side.has_quorum ? Role::kOk : Role::kDanger),
                 is_at_right ? scene::Align::kRight : scene::Align::kCenter});
  });
}

}  // namespace

void add_servers(Sheet& sheet, scene::Rect box) {
  const scene::StageModel& model = sheet.whole().model;
  if (!sheet.shown.has("/servers") || model.servers.empty()) return;
  const float u = sheet.u;
  const auto count = static_cast<float>(model.servers.size());
  const float pitch = std::min(15 * u, box.w / count);
  box = {box.center().x - pitch * count / 2, box.y, pitch * count, box.h};
  std::vector<std::string> all = {"/servers"};
  if (sheet.shown.has("/keys") && model.by_redis) all.emplace_back("/keys");
  sheet.add(kZooKeeperSprite, box, std::move(all), [](scene::Canvas&) {});
  const float detailed_em = sheet.look.on_phone() && !sheet.shown.has("/quorum") ? 9.0F : 7.7F;
  float members_em = sheet.shown.has_any("/servers/") ? detailed_em : 5.0F;
  if (has_ensemble_queue(sheet)) members_em = 4.3F;
  const float high = std::min(box.h, (model.servers.size() == 1 ? (sheet.look.on_phone() ? 5.9F : 6.9F)
                                      : model.by_redis          ? 9.0F
                                                                : members_em) *
                                         u);
  box.h = std::min(box.h, high + 1.3F * u);
  if (!model.by_redis && !sheet.look.on_phone()) box.h += (kLinkDepthEm - 0.05F) * u;
  for (size_t place = 0; place < model.servers.size(); ++place) {
    const scene::Rect rect = {box.x + pitch * (static_cast<float>(place) + 0.03F), box.y, 0.94F * pitch, high};
    const std::string pointer = "/servers/" + model.servers[place].id;
    std::vector<std::string> pointers = {pointer, pointer + "/role", pointer + "/process"};
    for (const char* field : {"/epoch", "/vote", "/zxid", "/logged"}) {
      if (sheet.shown.has_any("/servers/", field)) pointers.push_back(pointer + field);
    }
    sheet.add(region_id(ThingKind::kServer, model.servers[place].id), rect, std::move(pointers),
              [&](scene::Canvas& canvas) { ServerCard(sheet, canvas, place, rect).draw(); });
  }
  add_server_links(sheet);
  for (const scene::SideView& side : model.sides) {
    add_partition_side(
        sheet, side,
        {box.x + pitch * static_cast<float>(side.first), box.y, pitch * static_cast<float>(side.count), box.h});
  }
}

}  // namespace lockstep::views
