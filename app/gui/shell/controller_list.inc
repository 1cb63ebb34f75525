// The controllers, in the order in which their hooks are called. Each is defined in the file of the same name.
LOCKSTEP_CONTROLLER(shown_log_controller)
LOCKSTEP_CONTROLLER(detour_controller)  // sees what Escape is about to close
LOCKSTEP_CONTROLLER(navigation_controller)
LOCKSTEP_CONTROLLER(sandbox_controller)  // before the controllers that replace the run
LOCKSTEP_CONTROLLER(file_controller)
LOCKSTEP_CONTROLLER(long_task_controller)
LOCKSTEP_CONTROLLER(recovery_controller)
LOCKSTEP_CONTROLLER(authoring_controller)
LOCKSTEP_CONTROLLER(export_controller)
LOCKSTEP_CONTROLLER(classroom_controller)
LOCKSTEP_CONTROLLER(display_controller)
LOCKSTEP_CONTROLLER(route_controller)  // prepares the route before a live run starts
LOCKSTEP_CONTROLLER(live_controller)   // before the controllers that read new events
LOCKSTEP_CONTROLLER(analysis_controller)
LOCKSTEP_CONTROLLER(challenge_controller)
LOCKSTEP_CONTROLLER(lesson_controller)
LOCKSTEP_CONTROLLER(presenter_controller)
LOCKSTEP_CONTROLLER(resume_controller)  // after the presentation has begun
LOCKSTEP_CONTROLLER(overview_controller)
LOCKSTEP_CONTROLLER(recording_controller)  // may take back a jump before it is drawn
LOCKSTEP_CONTROLLER(homework_controller)
LOCKSTEP_CONTROLLER(denial_controller)
LOCKSTEP_CONTROLLER(hand_in_controller)
LOCKSTEP_CONTROLLER(assignment_controller)
LOCKSTEP_CONTROLLER(fairness_controller)
LOCKSTEP_CONTROLLER(visit_controller)  // after the homework has taken back a jump
LOCKSTEP_CONTROLLER(teach_jobs_controller)
LOCKSTEP_CONTROLLER(own_plans_controller)
LOCKSTEP_CONTROLLER(screen_controller)    // before the controller that draws its picture
LOCKSTEP_CONTROLLER(choice_controller)    // before the controller that draws the outcome
LOCKSTEP_CONTROLLER(turn_controller)      // decides who plays to the next stop
LOCKSTEP_CONTROLLER(play_controller)
LOCKSTEP_CONTROLLER(length_controller)  // returns to the learner's run before that is replayed
LOCKSTEP_CONTROLLER(fix_controller)
LOCKSTEP_CONTROLLER(menu_controller)
LOCKSTEP_CONTROLLER(value_controller)  // after the menu has seen what Escape is about to close
LOCKSTEP_CONTROLLER(playback_controller)  // after the controllers that start playback
#if LOCKSTEP_WITH_CLASSROOM
LOCKSTEP_CONTROLLER(vote_controller)  // after the presenter has chosen the slide
LOCKSTEP_CONTROLLER(past_votes_controller)
#endif
LOCKSTEP_CONTROLLER(picture_controller)   // after the screen is chosen
LOCKSTEP_CONTROLLER(inspector_controller)  // after a client is selected
LOCKSTEP_CONTROLLER(fault_controller)
LOCKSTEP_CONTROLLER(shown_run_controller)
LOCKSTEP_CONTROLLER(grade_controller)
LOCKSTEP_CONTROLLER(history_controller)
LOCKSTEP_CONTROLLER(lecture_controller)
LOCKSTEP_CONTROLLER(pair_controller)
LOCKSTEP_CONTROLLER(moment_controller)
LOCKSTEP_CONTROLLER(checkpoint_controller)
LOCKSTEP_CONTROLLER(answer_motion_controller)
LOCKSTEP_CONTROLLER(review_controller)
LOCKSTEP_CONTROLLER(study_controller)
LOCKSTEP_CONTROLLER(open_predictions_controller)  // after the study controller has noticed a presentation
LOCKSTEP_CONTROLLER(revision_sheet_controller)
LOCKSTEP_CONTROLLER(reading_controller)
LOCKSTEP_CONTROLLER(preview_controller)
