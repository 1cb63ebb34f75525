// `lockstep present`: opens lessons in presenter mode.
#include <algorithm>
#include <memory>

#include "cli/command_line.h"
#include "cli/commands.h"
#include "cli/shared_options.h"
#include "cli/vote_options.h"
#include "cli/window.h"
#include "course/assessment/homework_link.h"
#include "course/lecture/lecture_store.h"
#include "course/lecture/playlist.h"
#include "platform/user.h"

namespace lockstep {

void declare_present(cli::Command& command) {
  command.describe("cli.present.summary", "cli.present.footer");
  auto& options = command.make<gui::GuiOptions>();
  add_input(command, options.presents, "cli.present.files").required();
  command.flag("--notes", options.notes, "cli.present.notes");
  command.flag("--loop", options.loops, "cli.present.loop");
  auto& fresh = command.make<bool>();
  command.flag("--fresh", fresh, "cli.present.fresh");
  command.text("--site", "URL", options.site, "cli.present.site");
  auto& vote = cli::add_vote_options(command);
  auto& seed = command.make<std::optional<uint64_t>>();
  command.number("--seed", "N", seed, {}, "cli.present.seed");
  command.language(options.language, cli::LanguageHint::kNever);
  add_theme(command, options.theme);
  command.run = [&] {
    if (const auto problem = assessment::site_problem(options.site); problem && !options.site.empty())
      return complain({*problem});
    options.language = with_saved_settings(command, options).language;
    const uint64_t checkpoint_seed = seed.value_or(lecture::kDefaultCheckpointSeed);
    const auto playlist = lecture::expand_playlist(options.presents, checkpoint_seed);
    if (!playlist) return complain(playlist.problems());
    // Nobody is there to resume a loop, and standard input is different each time.
    if (!options.loops && std::count(options.presents.begin(), options.presents.end(), "-") == 0) {
      options.saved_lecture = std::make_shared<lecture::LectureStore>(
          user_folder(), lecture::lecture_name(options.presents, checkpoint_seed, vote.out),
          lecture::lecture_source(options.presents, checkpoint_seed, options.site));
      if (fresh) options.saved_lecture->discard();
    }
    if (const auto& plan = playlist.value().plan) {
      options.lecture = plan->file;
      for (const std::string& warning : plan->findings.as_warnings()) print_notice(warning);
    }
    options.presents = playlist.value().files;
    options.file = options.presents.front();
    return cli::run_presentation(options, vote);
  };
}

}  // namespace lockstep
