#include "cli/vote_options.h"

#include <ctime>
#include <iostream>
#include <utility>

#include "cli/commands.h"
#include "cli/window.h"
#include "course/lecture/lecture_store.h"
#include "i18n/messages.h"
#include "platform/user.h"

#if LOCKSTEP_WITH_CLASSROOM
#include "classroom/phone_addresses.h"
#include "classroom/voting/vote_session.h"
#endif

namespace lockstep::cli {

VoteArguments& add_vote_options(Command& command) {
  auto& arguments = command.make<VoteArguments>();
  command.flag("--vote", arguments.vote, "cli.present.vote");
  command.text("--bind", "ADDRESS", arguments.bind, "cli.present.bind");
  command.number("--web", "PORT", arguments.port, {1, 65'535}, "cli.present.web");
  command.text("--out", "FILE", arguments.out, "cli.present.out");
  return arguments;
}

int run_presentation(gui::GuiOptions window, const VoteArguments& arguments) {
  const std::shared_ptr<lecture::LectureStore> store = window.saved_lecture;
  if (store != nullptr) {
    for (const i18n::Text& warning : store->warnings()) print_notice(warning.in(i18n::diagnostic_language()));
    if (store->found()) print_notice(i18n::diagnostic("cli.present.resuming"));
  }
  if (!arguments.vote && arguments.bind.empty() && !arguments.port && arguments.out.empty())
    return run_window(std::move(window));
#if LOCKSTEP_WITH_CLASSROOM
  if (arguments.out == "-") return complain({bad_argument("--out", i18n::diagnostic("vote.error.stdout"))});
  const bool is_new = store != nullptr && !store->found() && !store->has_voting();
  const auto opened =
      voting::VoteSession::open({.address = arguments.bind.empty() ? "127.0.0.1" : arguments.bind,
                                 .port = static_cast<uint16_t>(arguments.port.value_or(0)),
                                 .log = arguments.out.empty() ? voting::default_log_path(user_folder()) : arguments.out,
                                 .saved = store == nullptr ? "" : store->voting_file()});
  if (!opened) return complain(opened.problems());
  voting::VoteSession& session = *opened.value();
  // Phones can join before the window has saved a slide. The window reports a failure to save.
  if (store != nullptr && !store->found()) static_cast<void>(store->save({.started = std::time(nullptr)}));
  std::cout << session.link() << '\n' << std::flush;
  for (const i18n::Text& warning : session.warnings()) print_notice(warning.in(i18n::diagnostic_language()));
  if (session.is_private()) {
    const std::vector<live::PhoneAddress> addresses = live::phone_addresses();
    print_notice(i18n::diagnostic("cli.present.private") +
                 (addresses.empty()
                      ? ""
                      : i18n::diagnostic("cli.present.such_as", addresses.front().address, addresses.front().adapter)));
  }
  print_notice(i18n::diagnostic("cli.present.saving", session.log_path()));
  window.voting = opened.value();
  const int code = run_window(std::move(window));
  if (is_new && code != kExitDone && session.room().tally().participants == 0) store->discard();
  const auto unsaved = session.room().log_problem();
  return unsaved ? complain({*unsaved}) : code;
#else
  return complain({missing_part("--vote", Part::kClassroom)});
#endif
}

}  // namespace lockstep::cli
