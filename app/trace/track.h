// How one state has changed over a run, sorted by time, so that any part of a long run is found without reading all of it.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <vector>

#include "trace/event.h"

namespace lockstep::trace {

/// The part of a run from `from_us` to `to_us`, without the events after `last_event`.
struct Interval {
  TimeUs from_us = 0;
  TimeUs to_us = 0;
  int64_t last_event = kNoEvent;
};

/// A stretch of time in which a state stayed the same.
template <class State>
struct Stretch {
  State state;
  TimeUs from_us = 0;
  TimeUs to_us = 0;
  int64_t event = kNoEvent;  ///< that began it
  bool is_whole = false;     ///< it begins and ends in its period
  bool is_open = false;      ///< it still lasts at the end of its period
};

/// A default State means that there is nothing to show, and a track starts with it.
template <class State>
class Track {
 public:
  /// Requires that events come in order.
  void follow(const State& state, int64_t event, TimeUs time_us) {
    if (state != latest()) changes_.push_back({state, event, time_us});
  }

  const State& latest() const { return changes_.empty() ? nothing_ : changes_.back().state; }

  /// Just after the event.
  const State& at(int64_t event) const {
    const auto next = after(event);
    return next == changes_.begin() ? nothing_ : std::prev(next)->state;
  }

  bool has_changed_by(int64_t event) const { return after(event) != changes_.begin(); }

  /// The stretches in the period that have something to show, cut to it. If the period has more than `most` changes,
  /// it is divided into that many parts, and only one stretch begins in each. That is often the longest kind, so a part
  /// also keeps one stretch that `matters`.
  std::vector<Stretch<State>> within(const Interval& period, size_t most,
                                     bool (*matters)(const State&) = nullptr) const {
    const auto first_from = [](Position begin, Position end, TimeUs time_us) {
      return std::partition_point(begin, end, [&](const Change& one) { return one.time_us < time_us; });
    };
    const auto end = std::partition_point(changes_.begin(), after(period.last_event),
                                          [&](const Change& one) { return one.time_us <= period.to_us; });
    auto change = first_from(changes_.begin(), end, period.from_us);
    if (change != changes_.begin()) --change;
    const bool is_crowded = static_cast<size_t>(end - change) > most;
    const TimeUs part_us = is_crowded ? (period.to_us - period.from_us) / static_cast<TimeUs>(most) + 1 : 0;
    std::vector<Stretch<State>> stretches;
    while (change != end) {
      const auto next = std::next(change);
      if (change->state == nothing_) {
        change = next;
        continue;
      }
      const TimeUs from_us = std::max(change->time_us, period.from_us);
      const bool is_open = next == end;
      stretches.push_back({change->state, from_us, is_open ? period.to_us : next->time_us, change->event,
                           !is_open && change->time_us >= period.from_us, is_open});
      // What lasts into the next part is kept too, since it may be long.
      const auto last = is_crowded ? std::max(next, std::prev(first_from(next, end, from_us + part_us))) : next;
      const auto is_wanted = [&](const Change& one) { return matters(one.state); };
      change = matters == nullptr || is_wanted(*change) ? last : std::find_if(next, last, is_wanted);
    }
    return stretches;
  }

 private:
  struct Change {
    State state;
    int64_t event = kNoEvent;
    TimeUs time_us = 0;
  };
  using Position = typename std::vector<Change>::const_iterator;

  Position after(int64_t event) const {
    return std::partition_point(changes_.begin(), changes_.end(),
                                [&](const Change& one) { return one.event <= event; });
  }

  std::vector<Change> changes_;
  State nothing_ = {};
};

}  // namespace lockstep::trace
