// Commands of the player that shows two runs on one clock.
#pragma once

#include <cstddef>
#include <cstdint>

#include "gui/model/command.h"
#include "recipes/zookeeper.h"

namespace lockstep::gui::cmd {

/// Compares the open lesson's original run with the selected variant, or with the first one.
struct OpenPair {};
struct ClosePair {};
/// Where there is room for only one run, shows the other.
struct SwitchPairSide {};
/// Shows the runs although the lesson has open predictions.
struct RevealPair {};
struct PlayPair {};
struct CyclePairVariant {
  size_t side = 0;
  bool forward = true;
  bool operator==(const CyclePairVariant&) const = default;
};
struct MovePair {
  enum Target : uint8_t { kEvent, kKeyEvent, kFraction, kEnd, kDifference };
  Target target = kEvent;
  bool forward = true;
  bool operator==(const MovePair&) const = default;
};
struct SeekPair {
  TimeUs time_us = 0;
};

}  // namespace lockstep::gui::cmd
