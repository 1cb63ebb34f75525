// The way from one stop of a lesson to the next, as a list of timed shots. See "Motion" in docs/directing-lessons.md.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "scene/motion/key_events.h"
#include "scene/views/view.h"

namespace lockstep::motion {

constexpr int32_t kStepMsMax = 8000;
/// How long it takes one picture to turn into another.
constexpr int32_t kFadeMs = 400;

/// A message, between the sprites with these ids.
struct Flight {
  std::string from;
  std::string to;
  std::string label;
  std::string client;
  std::string reply = {};  ///< if set, the message returns with this label
  std::string node = {};   ///< the sprite of the znode at which it ends, or whose watch it comes from
  bool bounces = false;    ///< off the database's gate
  bool follows = false;    ///< it leaves once the other messages of its shot have arrived
};

/// Its messages fly first, and then the picture turns into that of `after`.
struct Shot {
  int64_t position = trace::kNoEvent;
  trace::Snapshot after;
  int32_t ms = kFadeMs;
  std::string caption = {};  ///< empty: set-up or idle time
  std::vector<Flight> flights = {};
  bool counts_down = false;         ///< time passes evenly instead
  bool continues = false;           ///< belongs to the key event of the shot before
  std::string flying_caption = {};  ///< while its messages fly; it gives no result
  bool is_incidental = false;       ///< its caption does not stay when the motion has ended

  /// The share of `ms` after which its messages have arrived.
  float arrival_share() const { return flights.empty() ? 0 : 0.55F; }
  /// The share of `ms` after which the picture shows more of `after` than of what was before.
  float turning_share() const { return (arrival_share() + settled_share()) / 2; }
  /// The share of `ms` after which the picture shows `after`, unless it counts down or has no caption.
  float settled_share() const { return flights.empty() ? 0.4F : 0.75F; }
};

struct Motion {
  /// The first only changes the picture to the step's own, and the last ends at the stop.
  std::vector<Shot> shots;

  int32_t ms() const;
  /// That of the last key event, unless it is incidental.
  std::string caption() const;
};

/// Such a step plays the run's next heartbeats if it has none of its own.
inline bool is_about_heartbeats(const views::VisibleItems& shown) { return shown.has_any("/sessions/", "/heard_us"); }
/// From just after event `from` to just after `to`.
Motion direct(const trace::Trace& run, int64_t from, int64_t to, const views::VisibleItems& shown,
              i18n::Language language);
/// Plays them on the picture that is on screen, which stays at `position`. Without shots if the run has none.
Motion next_heartbeats(const trace::Trace& run, int64_t position, const views::VisibleItems& shown,
                       i18n::Language language);
/// One shot for each key event, in order. An empty shot comes first, so the motion starts from the picture on screen.
Motion direct_events(const trace::Trace& run, const std::vector<KeyEvent>& keys, int64_t to,
                     const views::VisibleItems& shown, i18n::Language language);

}  // namespace lockstep::motion
