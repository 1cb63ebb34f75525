
#include "gui/controllers/controller.h"

namespace lockstep::gui {

// Each is defined in the file of the same name.
ControllerFactory analysis_controller;
ControllerFactory authoring_controller;
ControllerFactory challenge_controller;
ControllerFactory checkpoint_controller;
ControllerFactory classroom_controller;
ControllerFactory display_controller;
ControllerFactory export_controller;
ControllerFactory fault_controller;
ControllerFactory file_controller;
ControllerFactory grade_controller;
ControllerFactory history_controller;
ControllerFactory homework_controller;
ControllerFactory lecture_controller;
ControllerFactory lesson_controller;
ControllerFactory live_controller;
ControllerFactory moment_controller;
ControllerFactory navigation_controller;
ControllerFactory overview_controller;
ControllerFactory pair_controller;
ControllerFactory playback_controller;
ControllerFactory presenter_controller;
ControllerFactory reading_controller;
ControllerFactory recovery_controller;
ControllerFactory resume_controller;
ControllerFactory review_controller;
ControllerFactory route_controller;
ControllerFactory sandbox_controller;
ControllerFactory screen_controller;
ControllerFactory study_controller;
ControllerFactory turn_controller;
ControllerFactory vote_controller;

std::vector<std::unique_ptr<Controller>> all_controllers(Workspace& workspace, const GuiOptions& options) {
  std::vector<std::unique_ptr<Controller>> controllers;
  const auto add = [&](ControllerFactory& make) { controllers.push_back(make(workspace, options)); };
  add(navigation_controller);
  add(sandbox_controller);  // before the controllers that replace the run
  add(file_controller);
  add(recovery_controller);
  add(authoring_controller);
  add(export_controller);
  add(classroom_controller);
  add(display_controller);
  add(route_controller);  // prepares the route before a live run starts
  add(live_controller);   // before the controllers that read new events
  add(analysis_controller);
  add(challenge_controller);
  add(lesson_controller);
  add(presenter_controller);
  add(resume_controller);  // after the presentation has begun
  add(overview_controller);
  add(screen_controller);    // before the controller that draws its picture
  add(turn_controller);      // decides who plays to the next stop
  add(playback_controller);  // after the controllers that start playback
#if LOCKSTEP_WITH_CLASSROOM
  add(vote_controller);  // after the presenter has chosen the slide
#endif
  add(fault_controller);
  add(grade_controller);
  add(history_controller);
  add(homework_controller);
  add(lecture_controller);
  add(pair_controller);
  add(moment_controller);
  add(checkpoint_controller);
  add(review_controller);
  add(study_controller);
  add(reading_controller);
  return controllers;
}

}  // namespace lockstep::gui
