#include "scene/motion/player.h"

#include <algorithm>
#include <utility>
#include <variant>

#include "scene/motion/flight_ways.h"
#include "scene/thing.h"
#include "scene/views/database.h"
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

/// In the row in which `after` has its caption.
void replace_caption(views::Sheet& sheet, const views::Picture& after, const std::string& text) {
  const std::string id = scene::region_id(scene::ThingKind::kCaption);
  std::erase_if(sheet.picture.sprites, [&](const views::Sprite& one) { return one.id == id; });
  const views::Sprite* next = after.find(id);
  if (next != nullptr) sheet.footer_bottom_em = (next->rect.y - sheet.y(0)) / sheet.u - 0.1F;
  sheet.caption(text);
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

/// At `share` of its time. `count` messages fly together.
void add_message(views::Sheet& sheet, const Flight& flight, const std::vector<scene::Point>& way, float share,
                 std::ptrdiff_t count) {
  constexpr std::ptrdiff_t kLabelledMax = 3;
  if (way.empty()) return;
  const bool returns = !flight.reply.empty() && share > 0.5F;
  scene::Point at = point_on(way, eased(flight.reply.empty() ? share : returns ? 2 - 2 * share : 2 * share));
  at.y = std::max(at.y, 0.85F * sheet.u);
  const scene::Ink hue = flight.client.empty() ? views::ink_of(scene::Role::kAccent)
                                               : scene::Ink{scene::Role::kIdentity, sheet.identity(flight.client)};
  const float radius = 0.5F * sheet.u;
  const std::string& label = returns ? flight.reply : flight.label;
  const views::Sprite* listing = sheet.picture.find(scene::region_id(scene::ThingKind::kCodePanel));
  const float wide = sheet.width(label, sheet.small) + sheet.u;
  const bool covers_code =
      listing != nullptr && views::intersects(listing->rect, {at.x - wide / 2, at.y - radius, wide, 2 * radius});
  std::string name = scene::stands_for(flight.to, scene::ThingKind::kServer) ? flight.to : flight.client;
  if (flight.client.empty()) name += "/" + flight.from;
  sheet.add(scene::region_id(scene::ThingKind::kMessage, name), {at.x - radius, at.y - radius, 2 * radius, 2 * radius},
            {}, [&](scene::Canvas& canvas) {
              if (count > kLabelledMax || (covers_code && sheet.look.on_phone())) return canvas.circle(at, radius, hue);
              views::draw_pill(sheet, canvas, at, label, hue);
            });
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
  if (previous_ && motion_.shots.front().ms == 0) {
    std::erase_if(pictures_.emplace_back(*previous_).sprites, [](const views::Sprite& one) { return one.is_leaving; });
    return;
  }
  passing_.hide_results();
  passing_.controls.clear();
  // A new table below the stage tells what the motion leads to.
  if (shown_.view != views::Kind::kTable && !shown_.table.empty())
    passing_.hides_table_values = !previous_ || !has_table(*previous_, shown_.table);
  show_until_gone(passing_, motion_.shots.front().after, motion_.shots.back().after, previous_);
}

const views::Picture& Player::picture_after(size_t shot) const {
  while (pictures_.size() <= shot) {
    const Shot& next = motion_.shots[pictures_.size()];
    const bool is_last = pictures_.size() + 1 == motion_.shots.size();
    pictures_.push_back(views::compose({*run_, next.position, next.after}, is_last ? shown_ : passing_, look_,
                                       is_last ? motion_.caption() : next.caption));
  }
  return pictures_[shot];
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
  views::Sheet sheet(moment, passing_, look_);
  sheet.picture = picture_after(shot - 1);
  replace_caption(sheet, after, now.flying_caption);
  const auto followers =
      std::count_if(now.flights.begin(), now.flights.end(), [](const Flight& one) { return one.follows; });
  const bool is_second_half = followers > 0 && share > 0.5F;
  const auto flying = is_second_half ? followers : std::ssize(now.flights) - followers;
  if (followers > 0) share = is_second_half ? 2 * share - 1 : 2 * share;
  for (const Flight& flight : now.flights) clear_way_for_write(sheet, flight);
  for (const Flight& flight : now.flights) {
    if (flight.follows == is_second_half) add_message(sheet, flight, way_of(flight, sheet, after), share, flying);
  }
  // A write that has waited becomes its message, and a watch that has fired becomes its notification.
  for (const Flight& flight : now.flights) {
    if (const views::Sprite* write = waiting_write(sheet.picture, flight))
      sheet.picture.sprites.erase(sheet.picture.sprites.begin() + (write - sheet.picture.sprites.data()));
    const std::string watch = scene::region_id(scene::ThingKind::kWatch, flight.client);
    if (flight.from == views::kZooKeeperSprite && share > 0.5F)
      std::erase_if(sheet.picture.sprites, [&](const views::Sprite& one) { return one.id == watch; });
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
