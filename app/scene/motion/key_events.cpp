#include "scene/motion/key_events.h"

#include <algorithm>
#include <utility>

namespace lockstep::motion {
namespace {

/// Whether several of these, by different clients, can play at once.
bool plays_together(Happening what) { return what <= Happening::kNotify; }

bool says_same(const KeyEvent& later, const KeyEvent& earlier) {
  return (later.what <= Happening::kSilence || later.topic == Topic::kRenewalRejected) && later.what == earlier.what &&
         later.words == earlier.words && later.clients == earlier.clients;
}

/// Of neighbours that say the same, the later one stays.
void join_repeats(std::vector<KeyEvent>& keys) {
  keys.erase(keys.begin(), std::unique(keys.rbegin(), keys.rend(), says_same).base());
}

/// Drops those of the least important kind, from the first on, while there are too many. Joins the new neighbors.
void drop_least_important(std::vector<KeyEvent>& keys) {
  const auto is_less_important = [](const KeyEvent& one, const KeyEvent& other) { return one.what < other.what; };
  const Happening least = std::min_element(keys.begin(), keys.end(), is_less_important)->what;
  size_t count = keys.size();
  std::vector<KeyEvent> kept;
  for (KeyEvent& key : keys) {
    for (; !kept.empty() && says_same(key, kept.back()); --count) kept.pop_back();
    if (key.what == least && count > kKeyEventsMax) {
      --count;
    } else {
      kept.push_back(std::move(key));
    }
  }
  keys = std::move(kept);
}

}  // namespace

bool is_chatter(const KeyEvent& key) {
  return key.what == Happening::kList || key.topic == Topic::kWaiting || key.topic == Topic::kKeyRenewal ||
         key.topic == Topic::kDeletionRejected || key.topic == Topic::kKeyReplication;
}

std::vector<KeyEvent> key_events(const std::vector<KeyEvent>& events) {
  std::vector<KeyEvent> keys;
  for (const KeyEvent& event : events) {
    const std::string& client = event.clients.front();
    const auto same = std::find_if(keys.rbegin(), keys.rend(), [&](const KeyEvent& key) {
      const bool is_same_change = event.what != Happening::kServer ||
                                  (key.events.back().data.zxid == event.events.front().data.zxid &&
                                   key.events.back().data.peer == event.events.front().data.peer) ||
                                  event.events.front().kind == trace::EventKind::kRoleChanged;
      return key.what == event.what && key.words == event.words && is_same_change;
    });
    const bool repeats = same != keys.rend() && std::count(same->clients.begin(), same->clients.end(), client) > 0;
    if (repeats && (event.what == Happening::kHeartbeat || event.topic == Topic::kKeyRenewal)) continue;
    // Joining would move that key event behind something that it has caused.
    const auto depends = [&](const KeyEvent& later) {
      return !plays_together(later.what) &&
             std::count(same->clients.begin(), same->clients.end(), later.clients.front()) > 0;
    };
    if (same == keys.rend() || repeats || !plays_together(event.what) || std::any_of(keys.rbegin(), same, depends)) {
      keys.push_back(event);
      continue;
    }
    same->events.push_back(event.events.front());
    same->clients.push_back(client);
  }
  std::stable_sort(keys.begin(), keys.end(), [](const KeyEvent& one, const KeyEvent& other) {
    return one.events.back().index < other.events.back().index;
  });
  const auto is_routine = [](const KeyEvent& key) { return key.topic == Topic::kKeyRenewal; };
  if (std::any_of(keys.begin(), keys.end(), [](const KeyEvent& key) { return key.what > Happening::kServer; }))
    std::erase_if(keys, is_routine);
  join_repeats(keys);
  while (keys.size() > kKeyEventsMax) drop_least_important(keys);
  return keys;
}

}  // namespace lockstep::motion
