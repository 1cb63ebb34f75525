#include "cli/command_line.h"
#include "i18n/hints.h"
#include "live/system/folder.h"
#include "platform/arguments.h"
#include "platform/large_pages.h"
#include "platform/terminal.h"
#include "platform/typed_command.h"

int main(int argc, char** argv) {
  const std::vector<std::string> arguments = lockstep::platform::take_arguments({argv + 1, argv + argc});
  lockstep::use_large_pages();
  lockstep::terminal::prepare_standard_streams();
#if defined(_WIN32) && LOCKSTEP_WITH_LIVE
  if (argc == 3 && argv[1] == lockstep::live::kFolderGuardArgument) return lockstep::live::guard_folder(argv[2]);
#endif
  lockstep::i18n::set_program_name(lockstep::platform::typed_program(argv[0]));
  return lockstep::run_command_line(arguments);
}
