#include "scene/motion/player.h"

#include <algorithm>
#include <utility>

#include "scene/thing.h"
#include "scene/views/database.h"
#include "scene/views/parts.h"

namespace lockstep::motion {
namespace {

/// The point of `rect` that is nearest to `to`.
scene::Point nearest_point(const scene::Rect& rect, scene::Point to) {
  return {std::clamp(to.x, rect.x, rect.right()), std::clamp(to.y, rect.y, rect.bottom())};
}

/// Where a message leaves or reaches `own`, on its way to or from `other`.
scene::Point port_of(const views::Sprite& own, const views::Sprite& other) {
  if (own.id == views::kZooKeeperSprite) return nearest_point(own.rect, other.rect.center());
  const scene::Point center = own.rect.center();
  if (other.rect.y >= own.rect.bottom()) return {center.x, own.rect.bottom()};
  return other.rect.bottom() <= own.rect.y ? scene::Point{center.x, own.rect.y}
                                           : nearest_point(own.rect, other.rect.center());
}

float part_between(float share, float from, float to) { return std::clamp((share - from) / (to - from), 0.0F, 1.0F); }

/// The sprite of the flight's write, if that is waiting in front of the database already.
const views::Sprite* waiting_write(const views::Picture& picture, const Flight& flight) {
  if (!scene::stands_for(flight.to, scene::ThingKind::kResource) || !flight.reply.empty()) return nullptr;
  const auto found = std::find_if(picture.sprites.begin(), picture.sprites.end(), [&](const views::Sprite& one) {
    return one.id.starts_with(views::kWriteSprite) && one.pointers.front().starts_with("/links/" + flight.client + ">");
  });
  return found == picture.sprites.end() ? nullptr : &*found;
}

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
  trace::Snapshot snapshot = run_->snapshot(position);
  snapshot.time_us = time_us;
  return views::compose({*run_, position, snapshot}, passing_, look_, now.caption);
}

views::Picture Player::with_flights(size_t shot, float share) const {
  constexpr size_t kLabelledMax = 3;
  const Shot& now = motion_.shots[shot];
  const views::Picture& before = picture_after(shot - 1);
  const views::Picture& after = picture_after(shot);
  const views::Moment moment = {*run_, now.position, now.after};
  views::Sheet sheet(moment, passing_, look_);
  sheet.picture = before;
  const auto sprite = [&](const std::string& id) {
    return before.find(id) != nullptr ? before.find(id) : after.find(id);
  };
  for (const Flight& flight : now.flights) {
    const views::Sprite* waiting = waiting_write(before, flight);
    const views::Sprite* from = waiting != nullptr ? waiting : sprite(flight.from);
    const views::Sprite* to = sprite(flight.to);
    if (from == nullptr || to == nullptr) continue;
    const bool returns = !flight.reply.empty() && share > 0.5F;
    const float way = eased(flight.reply.empty() ? share : returns ? 2 - 2 * share : 2 * share);
    const scene::Point start = port_of(*from, *to);
    const scene::Point end = waiting != nullptr ? to->rect.center() : port_of(*to, *from);
    const scene::Point at = {start.x + (end.x - start.x) * way, start.y + (end.y - start.y) * way};
    const scene::Ink hue = {scene::Role::kIdentity, sheet.identity(flight.client)};
    const float radius = 0.5F * sheet.u;
    const std::string& label = returns ? flight.reply : flight.label;
    const views::Sprite* listing = before.find(scene::region_id(scene::ThingKind::kCodePanel));
    const float wide = sheet.width(label, sheet.small) + sheet.u;
    const bool covers_code =
        listing != nullptr && views::intersects(listing->rect, {at.x - wide / 2, at.y - radius, wide, 2 * radius});
    sheet.add(scene::region_id(scene::ThingKind::kMessage,
                               scene::stands_for(flight.to, scene::ThingKind::kServer) ? flight.to : flight.client),
              {at.x - radius, at.y - radius, 2 * radius, 2 * radius}, {}, [&](scene::Canvas& canvas) {
                if (now.flights.size() > kLabelledMax || (covers_code && look_.on_phone()))
                  return canvas.circle(at, radius, hue);
                views::draw_pill(sheet, canvas, at, label, hue);
              });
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
