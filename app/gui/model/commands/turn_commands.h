// What the learner does in a step's picture.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "gui/model/command.h"
#include "recipes/zookeeper.h"

namespace lockstep::gui::cmd {

/// Presses a button of an act or a pick. One without an outcome continues the lesson.
struct PressControl {
  size_t index = 0;
};
/// Opens the outcome of an option of the shown step, without answering its question.
struct OpenOutcome {
  size_t option = 0;
  bool plays = false;  ///< its motion comes first
};
struct MoveSlider {
  size_t slider = 0;
  int64_t position = 0;
};
/// Moves the sliders to these positions, the first of them slowly.
struct SweepSliders {
  std::vector<size_t> positions;
};
/// Shows an earlier moment of the stop's run, which stays where it is. The stop's own time or a later one ends that.
struct LookBack {
  TimeUs time_us = 0;
  bool fades = false;
};
/// Puts the shown step's sliders back after a restart. See TurnState::slider_history().
struct RestoreSliders {
  std::vector<std::vector<size_t>> history;
};
/// Comes before the lesson continues. Sets `taken` if the picture has used the key instead.
struct OfferContinue {
  bool& taken;
};
/// Closes whatever has replaced the step's picture, and undoes the learner's own faults.
struct ReturnToPicture {};
struct ReplayMotion {};
struct ToggleReducedMotion {};

}  // namespace lockstep::gui::cmd
