#include "cli/command_line.h"
#include "cli/commands.h"
#include "cli/shared_options.h"
#include "cli/window.h"
#include "i18n/messages.h"

#if LOCKSTEP_WITH_CLASSROOM

#include <filesystem>
#include <iostream>
#include <memory>
#include <utility>

#include "classroom/class_run.h"
#include "classroom/classroom.h"
#include "classroom/qr_code.h"
#include "gui/model/gui.h"
#include "live/system/client_name.h"
#include "live/system/descriptor_io.h"
#include "live/system/ending_signals.h"
#include "platform/output.h"
#include "platform/terminal.h"
#include "trace/formats/text.h"
#include "trace/json.h"

namespace lockstep {
namespace {

/// So often the run is asked for what has happened.
constexpr int kPollMs = 50;
constexpr size_t kSentenceMax = 400;

/// What a teacher has to know, and what to put on the wall.
std::string invitation_text(const std::string& here, const live::Invitation& class_, trace::Language language) {
  return i18n::tr(language, "cli.servers.invitation", class_.network, class_.connect, class_.path, class_.credentials,
                  here);
}

/// The same for phones.
std::string invitation_text(const live::ClassRun& run, trace::Language language) {
  if (run.is_private()) {
    return i18n::tr(language, "cli.servers.private_link", run.link()) + "\n";
  }
  return i18n::tr(language, "cli.servers.link", run.network(), run.link()) + "\n";
}

void tell_marks(const trace::Trace& trace, int64_t more, trace::Language language) {
  for (int64_t index = trace.size() - more; index < trace.size(); ++index) {
    if (trace::is_mark(trace.kind_at(index)))
      std::cout << live::printable_with_names(trace::sentence(trace.event(index), language), kSentenceMax) << "\n";
  }
  std::cout.flush();
}

/// Until somebody ends it, or it cannot go on.
void run_class(live::ClassRun& run, live::EndingSignals& signals, trace::Language language) {
  run.run().start();
  while (signals.arrived() == 0 && !run.run().finished()) {
    tell_marks(run.run().trace(), run.run().poll(), language);
    live::wait_readable(signals.wake(), kPollMs * kMillisecond);
  }
  run.run().stop();
  tell_marks(run.run().trace(), run.run().poll(), language);
}

/// The file to record to during the class. Pipes and devices cannot be rewritten, so they only get the finished trace.
std::string recording_path(const std::string& out) {
  std::error_code error;
  return out == "-" || out.starts_with("/dev/std") || std::filesystem::is_other(out, error) ? "" : out;
}

/// A teacher is likely to repeat a command, after a crash or in the next class.
void keep_earlier_recording(ServersCommand& command) {
  std::error_code error;
  if (!std::filesystem::is_regular_file(recording_path(command.out), error)) return;
  const std::string wanted = std::exchange(command.out, scenario::free_name(command.out));
  std::cerr << i18n::tr(command.language, "cli.servers.other_name", wanted, command.out) << "\n";
}

void print_class_warning(const scenario::Problem& warning) { complain({warning}); }

/// Replaces the recording with the finished trace when the class ends, even if its window stays open.
class Keeping {
 public:
  Keeping(live::ClassRun& run, const ServersCommand& command) : run_(run), command_(command) {}

  /// Once; after that there is nothing more to keep.
  void keep() {
    if (command_.out.empty() || std::exchange(kept_, true)) return;
    run_.run().poll();
    const auto write = [&](std::ostream& out) { trace::write_json_lines(run_.run().trace(), out); };
    if (recording_path(command_.out).empty()) {
      problems_ = put_out(command_.out, write);
    } else if (const auto problem = scenario::write_lasting_file(command_.out, write)) {
      problems_ = {*problem};
    }
    if (problems_.empty() && command_.out != "-")
      std::cerr << i18n::tr(command_.language, "cli.servers.saved", command_.out) << "\n";
  }
  const std::vector<scenario::Problem>& problems() const { return problems_; }

 private:
  live::ClassRun& run_;
  const ServersCommand& command_;
  std::vector<scenario::Problem> problems_;
  bool kept_ = false;
};

int class_command(ServersCommand command) {
  if (!command.out.empty()) {
    if (const auto wrong = scenario::output_problem(command.out)) return complain({*wrong});
  }
  keep_earlier_recording(command);
  live::EndingSignals signals;
  auto opened = live::ClassRun::open({.file = command.scenario,
                                      .servers = command.count,
                                      .address = command.bind.empty() ? "127.0.0.1" : command.bind,
                                      .port = static_cast<uint16_t>(command.web.value_or(0)),
                                      .language = command.language,
                                      .recording = recording_path(command.out),
                                      .on_warning = print_class_warning});
  if (!opened) return complain(opened.problems());
  const std::shared_ptr<live::ClassRun> run = std::move(opened.value());
  std::cout << run->link() << std::endl;
  std::cerr << invitation_text(*run, command.language);
  if (terminal::is_there() && !run->is_private()) std::cerr << live::text_of(live::qr_code(run->link()));
  int code = kExitDone;
  Keeping keeping(*run, command);
  if (command.stage) {
    const auto ends = [&] {
      run->run().poll();  // Events would pile up while the window shows something else.
      if (run->run().finished()) keeping.keep();
      if (run->run().finished()) run->seats().close();
      return signals.arrived() != 0;
    };
    code = gui::window_main({.language = command.language, .class_run = run, .ends = ends});
    run->run().stop();
  } else {
    run_class(*run, signals, command.language);
  }
  auto problems = run->run().problems();
  keeping.keep();
  problems.insert(problems.end(), keeping.problems().begin(), keeping.problems().end());
  return problems.empty() ? code : complain(problems);
}

}  // namespace

int servers_command(const ServersCommand& command) {
  if (command.web || command.stage) return class_command(command);
  if (!command.out.empty()) return complain({bad_argument("--out", i18n::diagnostic("cli.servers.needs_class"))});
  const auto tell = [&](const std::string& connect, const live::Invitation* invitation) {
    std::cout << (invitation ? invitation->connect : connect) << std::endl;
    if (invitation) std::cerr << "\n" << invitation_text(connect, *invitation, command.language) << std::flush;
  };
  return exit_code_for(live::run_servers({.count = command.count, .bind = command.bind}, tell));
}

}  // namespace lockstep
#elif LOCKSTEP_WITH_LIVE
#include <iostream>

#include "live/run/local_servers.h"

int lockstep::servers_command(const ServersCommand& command) {
  if (command.web || command.stage || !command.bind.empty())
    return complain({missing_part("servers", Part::kClassroom)});
  if (!command.out.empty()) return complain({bad_argument("--out", i18n::diagnostic("cli.servers.needs_class"))});
  return exit_code_for(live::run_local_servers(command.count, [](const live::Servers& servers) {
    std::cout << servers.connect_string() << std::endl;
    return std::vector<scenario::Problem>();
  }));
}
#else
int lockstep::servers_command(const ServersCommand&) { return complain({missing_part("servers", Part::kLive)}); }
#endif

void lockstep::declare_servers(cli::Command& command) {
  command.needs_course = false;
  command.describe("cli.servers.summary", "cli.servers.footer");
  auto& options = command.make<ServersCommand>();
  command.number("--count", "N", options.count, cli::kServerCounts, "cli.servers.count");
  command.text("--bind", "ADDRESS", options.bind, "cli.servers.bind");
  command.number("--web", "PORT", options.web, {1, 65'535}, "cli.servers.web");
  command.flag("--stage", options.stage, "cli.servers.stage");
  command.text("--scenario", "FILE", options.scenario, "cli.servers.scenario");
  command.text("--out", "FILE", options.out, "cli.servers.out");
  command.language(options.language, cli::LanguageHint::kAtStart);
  command.run = [&] {
    if (options.stage) options.language = with_saved_settings(command, {.language = options.language}).language;
    return servers_command(options);
  };
}
