// Hidden commands with which Lockstep starts its own child processes.
#include "cli/command_line.h"
#include "cli/commands.h"

#if LOCKSTEP_WITH_CLASSROOM
#include "classroom/joiner.h"
#endif
#if LOCKSTEP_WITH_LIVE
#include "live/worker/entry_points.h"
#endif

namespace lockstep {

void declare_client(cli::Command& command) {
  command.needs_course = false;
#if LOCKSTEP_WITH_LIVE
  command.trailing = &command.make<std::vector<std::string>>();
  command.run = [&] { return live::run_client(*command.trailing); };
#else
  command.run = [&] { return complain({missing_part(command.name, Part::kLive)}); };
#endif
}

void declare_resource(cli::Command& command) {
  command.needs_course = false;
#if LOCKSTEP_WITH_LIVE
  command.run = live::resource_main;
#else
  command.run = [&] { return complain({missing_part(command.name, Part::kLive)}); };
#endif
}

void declare_joiner(cli::Command& command) {
  command.needs_course = false;
#if LOCKSTEP_WITH_CLASSROOM
  command.run = live::joiner_main;
#else
  command.run = [&] { return complain({missing_part(command.name, Part::kClassroom)}); };
#endif
}

}  // namespace lockstep
