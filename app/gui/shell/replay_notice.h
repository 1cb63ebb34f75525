// A change to a long run blocks the window for seconds, so a notice about it is drawn first.
#pragma once

#include "gui/model/command.h"
#include "gui/model/workspace.h"

namespace lockstep::gui {

class ReplayNotice {
 public:
  explicit ReplayNotice(Workspace& workspace) : workspace_(workspace) {}

  /// True if the command has to wait for the notice. Later commands then wait too, to keep their order.
  bool delays(const AnyCommand& command);
  /// Call it just before a frame is drawn.
  void before_draw();
  /// Returns the delayed commands once a frame with the notice has been drawn.
  Commands take_due();
  bool is_waiting() const { return !delayed_.empty(); }

 private:
  Workspace& workspace_;
  Commands delayed_;
  bool is_drawn_ = false;
};

}  // namespace lockstep::gui
