// `lockstep drive`: controls the window from a script.
#include "cli/command_line.h"
#include "cli/commands.h"
#include "cli/shared_options.h"
#include "gui/model/gui.h"
#include "i18n/messages.h"
#include "platform/interruption.h"

namespace lockstep {

void declare_drive(cli::Command& command) {
  command.describe("cli.drive.summary");
  auto& options = command.make<gui::DriveOptions>();
  command.footer = [] { return i18n::diagnostic("cli.drive.footer", R"({"steps": [STEP, ...]})", gui::drive_steps()); };
  command.argument("SCRIPT", options.script, "cli.drive.script").required();
  command.text("--progress", "FILE", options.progress, "cli.drive.progress");
  add_message_language(command);
  command.run = [&] {
    return run_until_interrupted([&](std::function<bool()> interrupted) {
      options.ends = std::move(interrupted);
      return gui::drive_main(options);
    });
  };
}

}  // namespace lockstep
