#include "scene/motion/player.h"

#include <algorithm>
#include <memory>
#include <utility>
#include <variant>

#include "scene/motion/flight_ways.h"
#include "scene/thing.h"
#include "scene/views/database.h"
#include "scene/views/layout.h"
#include "scene/views/parts.h"

namespace lockstep::motion {
namespace {

float part_between(float share, float from, float to) { return std::clamp((share - from) / (to - from), 0.0F, 1.0F); }

/// A step cannot name a node, watch or write in flight that is gone at its stop, but each must be seen to go.
void show_until_gone(views::VisibleItems& shown, const trace::Snapshot& start, const trace::Snapshot& end,
                     const std::optional<views::Picture>& previous) {
  if (shown.view == views::Kind::kTimeline) return;
  const auto was_drawn = [&](const std::string& pointer) { return previous && previous->draws(pointer); };
  const bool has_queue = shown.has_any("/clients/", "/node");
  for (const auto& [client, row] : start.clients) {
    const std::string node = "/clients/" + client + "/node";
    const bool goes = start.znodes.count(row.node) > 0 && end.znodes.count(row.node) == 0;
    if (goes && shown.has_client(client) && (has_queue || (shown.view == views::Kind::kStage && was_drawn(node))))
      shown.pointers.push_back(node);
  }
  for (const auto& [id, watch] : start.watches) {
    const std::string pointer = "/clients/" + views::client_of(watch.session) + "/waits_for";
    if (end.watches.count(id) == 0 && was_drawn(pointer)) shown.pointers.push_back(pointer);
  }
  for (const auto& [id, session] : end.sessions) {
    if (shown.has("/sessions/" + id) && session.life != trace::SessionLife::kLive)
      shown.pointers.push_back("/clients/" + session.client + "/node");
  }
  for (const auto& [number, message] : start.messages) {
    if (views::is_write(message.what) && end.messages.count(number) == 0)
      shown.pointers.push_back("/links/" + message.link);
  }
}

bool has_table(const views::Picture& picture, const std::vector<std::vector<std::string>>& table) {
  for (size_t row = 0; row < table.size(); ++row) {
    const views::Sprite* sprite = picture.find(scene::region_id(scene::ThingKind::kTableRow, std::to_string(row)));
    if (sprite == nullptr) return false;
    std::string words;
    for (const scene::Shape& shape : sprite->shapes) {
      if (const auto* text = std::get_if<scene::Text>(&shape)) words += text->text + " ";
    }
    const auto is_drawn = [&](const std::string& cell) { return words.contains(cell); };
    if (!std::all_of(table[row].begin(), table[row].end(), is_drawn)) return false;
  }
  return true;
}

/// In a run that plays on, the card of the write before goes when a new write leaves its client.
void clear_way_for_write(views::Sheet& sheet, const Flight& flight) {
  const bool is_write = scene::stands_for(flight.from, scene::ThingKind::kClient) &&
                        scene::stands_for(flight.to, scene::ThingKind::kResource) && flight.reply.empty();
  const auto is_waiting = [](const views::Sprite& one) {
    return scene::stands_for(one.id, scene::ThingKind::kWrite) && one.pointers.front().starts_with("/links/");
  };
  std::vector<views::Sprite>& sprites = sheet.picture.sprites;
  if (!is_write || !sheet.shown.is_steady || std::any_of(sprites.begin(), sprites.end(), is_waiting)) return;
  std::erase_if(sprites, [](const views::Sprite& one) {
    return scene::stands_for(one.id, scene::ThingKind::kWrite) ||
           scene::stands_for(one.id, scene::ThingKind::kWriteWay);
  });
}

/// How much of its way to the gate a rejected write has behind it, at `share` of its time. It is fastest at the gate.
float bounced(float share) {
  constexpr float kHitShare = 0.65F;
  constexpr float kReboundShare = 0.5F;  // of the way
  if (share < kHitShare) return (share / kHitShare) * (share / kHitShare);
  const float left = (1 - share) / (1 - kHitShare);
  return 1 - kReboundShare * (1 - left * left);
}

/// A write that waits in front of the gate has no room to fly, so its own card is pushed against the gate.
void bounce_card(views::Sprite& write, const std::vector<scene::Point>& way, float share) {
  if (way.empty()) return;
  const scene::Point at = point_on(way, bounced(share));
  const scene::Point by = {at.x - way.front().x, at.y - way.front().y};
  scene::Scene card;
  card.shapes = std::move(write.shapes);
  scene::Scene moved;
  scene::append(moved, card, by);
  write.shapes = std::move(moved.shapes);
  write.rect = {write.rect.x + by.x, write.rect.y + by.y, write.rect.w, write.rect.h};
}

/// Where the middle of a message is at `share` of its time. It reaches `half` ahead of that.
scene::Point message_point(const Flight& flight, const std::vector<scene::Point>& way, float share, float half) {
  if (flight.bounces) return point_on(way, bounced(share) * std::max(0.0F, 1 - half / std::max(1.0F, length_of(way))));
  if (flight.reply.empty()) return point_on(way, eased(share));
  return point_on(way, eased(2 * std::min(share, 1 - share)));
}

/// At `share` of its time. `count` messages fly together.
void add_message(views::Sheet& sheet, const Flight& flight, const std::vector<scene::Point>& way, float share,
                 std::ptrdiff_t count) {
  constexpr std::ptrdiff_t kLabelledMax = 3;
  constexpr float kLeastRunUpEm = 1;
  if (way.empty()) return;
  const bool returns = !flight.reply.empty() && share > 0.5F;
  const bool is_notification = flight.from == views::kZooKeeperSprite;
  scene::Ink hue = flight.client.empty() ? views::ink_of(scene::Role::kAccent) : sheet.hue(flight.client);
  if (is_notification) hue = views::ink_of(scene::Role::kWarn);
  std::string name = scene::stands_for(flight.to, scene::ThingKind::kServer) ? flight.to : flight.client;
  if (flight.client.empty()) name += "/" + flight.from;
  const std::string id = scene::region_id(scene::ThingKind::kMessage, name);
  const views::Plates pill = {{.id = id, .lines = {{views::badge_span(returns ? flight.reply : flight.label, hue)}}}};
  const float wide = views::widths_of(sheet, pill).natural;
  // A phone's wires are too short for a label, and so may be the way to the gate.
  const bool is_cramped = flight.bounces && length_of(way) < wide / 2 + kLeastRunUpEm * sheet.u;
  if (count > kLabelledMax || sheet.look.is_narrow() || is_cramped) {
    const float radius = views::kRingRadiusEm * sheet.u / (is_notification ? 1.0F : 2.0F);
    const scene::Point at = message_point(flight, way, share, radius);
    return sheet.add(id, scene::Rect{at.x, at.y, 0, 0}.inset(-radius), {}, [&](scene::Canvas& canvas) {
      canvas.circle(at, radius, hue);
      if (is_notification)
        views::draw_icon(canvas, scene::Glyph::kBell, at, sheet.small.px, views::ink_of(scene::Role::kBackground));
    });
  }
  const scene::Point at = message_point(flight, way, share, wide / 2);
  views::draw_plates(sheet, pill, {std::max(0.0F, std::min(at.x - wide / 2, sheet.look.size.w - wide)), at.y, wide, 0});
}

}  // namespace

float eased(float share) { return share * share * (3 - 2 * share); }

Player::Player(const trace::Trace& run, Motion motion, views::VisibleItems shown, const views::Look& look,
               std::optional<views::Picture> previous)
    : run_(&run),
      motion_(std::move(motion)),
      shown_(std::move(shown)),
      passing_(shown_),
      look_(look),
      previous_(std::move(previous)) {
  if (look_.shared.is_empty()) {  // Then every frame gets the layout of the last one.
    const auto layouts = std::make_shared<views::SharedLayouts>(run);
    look_.shared = {layouts, layouts->add(motion_.shots.back().position, motion_.shots.back().after, shown_)};
  }
  if (previous_ && motion_.shots.front().ms == 0) {
    std::erase_if(pictures_.emplace_back(*previous_).sprites, [](const views::Sprite& one) { return one.is_leaving; });
    return;
  }
  passing_.hide_results();
  passing_.controls.clear();
  passing_.horizon = {motion_.shots.back().position, motion_.shots.back().after.time_us};
  // A new table below the stage tells what the motion leads to.
  if (shown_.view != views::Kind::kTable && !shown_.table.empty())
    passing_.hides_table_values = !previous_ || !has_table(*previous_, shown_.table);
  show_until_gone(passing_, motion_.shots.front().after, motion_.shots.back().after, previous_);
  look_.shared.passing = std::make_shared<views::PassingLayouts>();
  picture_after(motion_.shots.size() - 1);  // So every layout is solved before the motion plays.
}

const views::Picture& Player::picture_after(size_t shot) const {
  while (pictures_.size() <= shot) {
    const Shot& next = motion_.shots[pictures_.size()];
    const bool is_last = pictures_.size() + 1 == motion_.shots.size();
    views::Look look = look_;
    if (is_last) look.shared.passing = nullptr;  // It must equal the stop's still.
    pictures_.push_back(views::compose({*run_, next.position, next.after}, is_last ? shown_ : passing_, look,
                                       is_last ? motion_.caption() : next.caption));
  }
  return pictures_[shot];
}

const views::Picture* Player::picture_at_firing(size_t shot) const {
  const auto [entry, is_new] = firings_.try_emplace(shot);
  std::optional<views::Picture>& picture = entry->second;
  const Shot& before = motion_.shots[shot - 1];
  const Shot& now = motion_.shots[shot];
  const bool notifies = is_new && now.flights.front().from == views::kZooKeeperSprite;
  const std::string path = notifies ? scene::thing_of(now.flights.front().node).id : "";
  for (int64_t index = before.position + 1; before.after.znodes.contains(path) && index <= now.position; ++index) {
    if (run_->kind_at(index) != trace::EventKind::kWatchFired || run_->event(index).data.path != path) continue;
    const trace::Snapshot snapshot = run_->snapshot(index - 1);
    if (!snapshot.znodes.contains(path))
      picture = views::compose({*run_, index - 1, snapshot}, passing_, look_, now.flying_caption);
    break;
  }
  return picture ? &*picture : nullptr;
}

views::Picture Player::countdown(size_t shot, float share) const {
  const Shot& before = motion_.shots[shot - 1];
  const Shot& now = motion_.shots[shot];
  const TimeUs time_us =
      before.after.time_us + static_cast<TimeUs>(static_cast<double>(now.after.time_us - before.after.time_us) * share);
  const int64_t position = std::clamp(run_->index_at(time_us), before.position, now.position);
  // Replayed heartbeats change the state without moving in the run.
  trace::Snapshot snapshot = before.position == now.position ? before.after : run_->snapshot(position);
  snapshot.time_us = time_us;
  views::VisibleItems flowing = passing_;
  flowing.time_flows = true;
  return views::compose({*run_, position, snapshot}, flowing, look_, now.caption);
}

views::Picture Player::with_flights(size_t shot, float share) const {
  const Shot& now = motion_.shots[shot];
  const views::Picture& after = picture_after(shot);
  const views::Moment moment = {*run_, now.position, now.after};
  const views::Picture* firing = picture_at_firing(shot);
  const views::Picture& start = firing != nullptr ? *firing : picture_after(shot - 1);
  views::Sheet sheet(moment, passing_, look_, start.densities);
  sheet.picture = start;
  if (firing != nullptr) {  // The node goes first, and only then do its watches fire.
    constexpr float kDeletionShare = 0.25F;
    if (share < kDeletionShare)
      sheet.picture = views::blend(picture_after(shot - 1), start, eased(share / kDeletionShare));
    share = (share - kDeletionShare) / (1 - kDeletionShare);
  }
  views::draw_caption(sheet, now.flying_caption);
  if (share < 0) return std::move(sheet.picture);
  const auto followers =
      std::count_if(now.flights.begin(), now.flights.end(), [](const Flight& one) { return one.follows; });
  const bool is_second_half = followers > 0 && share > 0.5F;
  const auto flying = is_second_half ? followers : std::ssize(now.flights) - followers;
  if (followers > 0) share = is_second_half ? 2 * share - 1 : 2 * share;
  for (const Flight& flight : now.flights) clear_way_for_write(sheet, flight);
  std::vector<views::Sprite>& sprites = sheet.picture.sprites;
  for (const Flight& flight : now.flights) {
    if (flight.follows != is_second_half) continue;
    const std::vector<scene::Point> way = way_of(flight, sheet, after);
    if (const views::Sprite* write = waiting_write(sheet.picture, flight); write != nullptr && flight.bounces) {
      bounce_card(sprites[static_cast<size_t>(write - sprites.data())], way, share);
    } else {
      add_message(sheet, flight, way, share, flying);
    }
  }
  // A write that has waited becomes its message, and a watch that has fired becomes its notification.
  for (const Flight& flight : now.flights) {
    if (const views::Sprite* write = waiting_write(sheet.picture, flight); write != nullptr && !flight.bounces)
      sprites.erase(sprites.begin() + (write - sprites.data()));
    const std::string watch = scene::region_id(scene::ThingKind::kWatch, flight.client);
    if (flight.from == views::kZooKeeperSprite && share > 0.5F)
      std::erase_if(sprites, [&](const views::Sprite& one) { return one.id == watch; });
  }
  return std::move(sheet.picture);
}

views::Picture Player::at(double ms, bool stills) const {
  size_t shot = 0;
  for (; shot + 1 < motion_.shots.size() && ms >= motion_.shots[shot].ms; ++shot) ms -= motion_.shots[shot].ms;
  const Shot& now = motion_.shots[shot];
  const float share = std::clamp(static_cast<float>(ms / now.ms), 0.0F, 1.0F);
  const views::Picture& after = picture_after(shot);
  if (stills || (shot == 0 && !previous_)) return after;
  if (now.caption.empty())
    return views::blend(shot == 0 && previous_ ? *previous_ : picture_after(shot - 1), after, eased(share));
  if (now.counts_down) return countdown(shot, share);
  const float arrival = now.arrival_share();
  if (share < arrival) return with_flights(shot, share / arrival);
  const views::Picture before = now.flights.empty() ? picture_after(shot - 1) : with_flights(shot, 1);
  return views::blend(before, after, eased(part_between(share, arrival, now.settled_share())));
}

}  // namespace lockstep::motion
