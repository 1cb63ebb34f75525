#include "cli/command_line.h"
#include "cli/commands.h"
#include "cli/progress_line.h"
#include "cli/shared_options.h"
#include "i18n/messages.h"

#if LOCKSTEP_WITH_LIVE

#include <algorithm>
#include <ctime>
#include <iostream>
#include <map>
#include <nlohmann/json.hpp>
#include <set>

#include "cli/contact.h"
#include "live/system/credentials.h"
#include "live/system/descriptor_io.h"
#include "live/system/ending_signals.h"
#include "live/system/environment.h"
#include "live/system/monotonic.h"
#include "live/system/printable.h"
#include "live/zookeeper/greeting.h"
#include "live/zookeeper/refusals.h"
#include "platform/interruption.h"
#include "platform/output.h"
#include "platform/system.h"
#include "platform/terminal.h"
#include "recipes/paths.h"
#include "trace/json.h"
#include "watch/deadlock_report.h"
#include "watch/lock_tree.h"
#include "watch/lock_watch.h"
#include "watch/watch_report.h"
#include "watch/watch_trace.h"
#include "watch/watch_words.h"

namespace lockstep {
namespace {

using scenario::Problem;
using scenario::Result;

constexpr size_t kNodesInText = 40;

Result<live::LockWatchOptions> options_of(const WatchCommand& command) {
  const Result<live::ConnectString> connect = live::connect_string_of(command.connect, "CONNECT");
  if (!connect) return connect.problems();
  live::LockWatchOptions options = {.connect = connect.value()};
  for (std::string path : command.paths) {
    if (path.size() > 1 && path.back() == '/') path.pop_back();
    if (!zk::is_valid_path(path)) {
      return bad_argument(path, i18n::diagnostic("cli.watch.bad_path"));
    }
    if (std::find(options.paths.begin(), options.paths.end(), path) == options.paths.end()) {
      options.paths.push_back(path);
    }
  }
  const Result<std::string> credentials = live::credentials_in(command.auth_file);
  if (!credentials) return credentials.problems();
  options.credentials = credentials.value();
  return options;
}

std::string time_of_day() {
  const std::tm local = platform::local_time(std::time(nullptr));
  char text[16];
  return std::string(text, std::strftime(text, sizeof text, "%H:%M:%S", &local));
}

/// Where it is shown: on a terminal in place, else a line for each change.
class Display {
 public:
  Display(const live::LockWatch& watch, const WatchCommand& command)
      : watch_(watch),
        command_(command),
        in_place_(!command.once && command.format == Output::kText && terminal::is_there()) {}

  /// Shows what is new, if there is something. False: nobody can read it any more.
  bool show() {
    if (in_place_) return draw();
    const std::string now = key();
    if (now == shown_) return true;
    shown_ = now;
    return command_.format == Output::kJson
               ? put(json_of(watch_, command_.language).dump(-1, ' ', true, kReplace) + "\n")
               : put(news());
  }

  bool show_once() {
    if (command_.format == Output::kJson) {
      return put(json_of(watch_, command_.language).dump(2, ' ', true, kReplace) + "\n");
    }
    return put(joined(lines_of(watch_, {.nodes_max = kNodesInText}, command_.language), "\n"));
  }

  bool in_place() const { return in_place_; }
  const std::vector<Problem>& problems() const { return problems_; }

 private:
  static constexpr auto kReplace = nlohmann::json::error_handler_t::replace;

  static std::string joined(const std::vector<std::string>& lines, const std::string& end) {
    std::string all;
    for (const std::string& line : lines) all += line + end;
    return all;
  }

  bool put(const std::string& text) {
    if (text.empty()) return true;
    problems_ = put_out({}, [&](std::ostream& out) { out << text; });
    return problems_.empty() && std::cout.good();
  }

  bool draw() {
    const auto [columns, rows] = terminal::size();
    Page page = {.columns = columns, .nodes_max = rows};
    std::vector<std::string> lines = lines_of(watch_, page, command_.language);
    while (lines.size() >= rows && page.nodes_max > 3) {  // Sentences before nodes that wait far behind.
      --page.nodes_max;
      lines = lines_of(watch_, page, command_.language);
    }
    if (lines.size() >= rows) lines.resize(rows - 1);
    return put(frame_.over(lines));
  }

  /// All that a change is told of. Times are not in it: they pass by themselves.
  std::string key() const {
    std::string all =
        std::to_string(static_cast<int>(watch_.link())) + not_told_text(watch_.words(), command_.language);
    all += new_session_text(watch_, command_.language);
    for (size_t i = 0; i < watch_.size(); ++i) {
      all += " " + std::to_string(static_cast<int>(watch_.directory(i).presence)) + "." +
             std::to_string(watch_.changes(i));
      for (const auto& [name, text] : hints(i)) all += "," + name;
    }
    for (const watch::Deadlock& deadlock : watch_.deadlocks()) all += watch::deadlock_text(deadlock, command_.language);
    return all;
  }

  /// By what they are about, so that one whose numbers grow stays the same.
  std::map<std::string, std::string> hints(size_t index) const {
    std::map<std::string, std::string> all;
    const live::LockQueue& queue = watch_.queue(index);
    for (const live::Finding& finding :
         live::findings_of(watch_.directory(index), queue, watch_.words(), watch_.now_ms())) {
      const std::string about = finding.place < queue.places.size() ? queue.places[finding.place].name : "";
      all[std::string(live::name_of(finding.advice)) + "/" + about] =
          advice_text(finding, watch_.directory(index), queue, command_.language);
    }
    return all;
  }

  /// Lines that have not been told yet.
  std::string news() {
    std::set<std::string> now;
    std::string text;
    const auto tell = [&](const std::string& about, const std::string& line) {
      now.insert(about);
      if (told_.count(about) == 0) text += time_of_day() + "  " + line + "\n";
    };
    const std::string link = link_text(watch_.link(), command_.language);
    if (!link.empty()) tell(link, link);
    if (link.empty() && told_link_) tell("again", i18n::tr(command_.language, "cli.watch.reconnected"));
    told_link_ = !link.empty();
    if (const std::string cause = new_session_text(watch_, command_.language); !cause.empty()) tell(cause, cause);
    for (size_t i = 0; i < watch_.size(); ++i) {
      const std::string path = live::printable(watch_.directory(i).path, 200);
      const std::string state = path + "  " + state_text(watch_.directory(i), watch_.queue(i), command_.language);
      tell(state, state);
      if (const std::string assumed = assumption_text(watch_.queue(i), command_.language); !assumed.empty()) {
        if (told_assumptions_.insert(path + assumed).second) tell(path + assumed, path + "  " + assumed);
      }
      for (const auto& [about, hint] : hints(i)) tell(path + about, path + "  ! " + hint);
    }
    for (const watch::Deadlock& deadlock : watch_.deadlocks()) {
      const std::string line = "! " + watch::deadlock_text(deadlock, command_.language);
      tell(line, line);
    }
    const std::string not_told = not_told_text(watch_.words(), command_.language);
    if (!not_told.empty()) tell(not_told, not_told);
    told_ = std::move(now);
    return text;
  }

  const live::LockWatch& watch_;
  const WatchCommand& command_;
  bool in_place_;
  terminal::InPlace frame_;
  std::string shown_;
  std::set<std::string> told_;
  std::set<std::string> told_assumptions_;  // each is printed only once
  bool told_link_ = false;
  std::vector<Problem> problems_;
};

void wait_for_news(const live::LockWatch& watch, const live::EndingSignals& signals) {
  live::Polled ready[] = {{watch.wake()}, {signals.wake()}};
  live::wait_any(ready, watch.patience_us());
}

/// Where there are locks, for who does not know it.
int tell_tree(const live::LockWatchOptions& options, const WatchCommand& command) {
  live::SearchOptions search;
  if (command.max_paths) search.paths_max = static_cast<size_t>(*command.max_paths);
  std::optional<ProgressLine> progress(std::in_place, i18n::tr(command.language, "cli.working.searching"));
  search.on_progress = [&](size_t scanned, size_t remaining) {
    progress->set(i18n::tr(command.language, "cli.watch.progress", scanned, remaining));
  };
  const auto found = live::find_locks(options, search);
  progress.reset();
  if (!found) {
    const bool is_far = found.problems().front().kind == scenario::ProblemKind::kEnvironment;
    const auto why = is_far ? handshake_problems(options.connect.servers) : std::vector<Problem>();
    return complain(why.empty() ? found.problems() : why);
  }
  const live::LockTree& tree = found.value();
  std::string text;
  nlohmann::json all = nlohmann::json::array();
  for (const live::FoundLock& lock : tree.locks) {
    const std::string nodes = std::to_string(lock.queue.places.size());
    text += live::printable(lock.path, 200) + "  " +
            i18n::tr(command.language, nodes == "1" ? "cli.watch.one_node" : "cli.watch.nodes", nodes) + "  " +
            maker_text(lock.queue, command.language) + "\n";
    all.push_back({{"path", lock.path}, {"nodes", lock.queue.places.size()}, {"layout", lock.queue.layout->id}});
  }
  if (tree.locks.empty()) text = i18n::tr(command.language, "cli.watch.no_locks") + "\n";
  for (const std::string& path : tree.unrecognized) {
    text += i18n::tr(command.language, "cli.watch.unrecognized", live::printable(path, 200)) + "\n";
  }
  for (const std::string& path : tree.denied) {
    text += i18n::tr(command.language, "cli.watch.denied", live::printable(path, 200)) + "\n";
  }
  std::vector<std::string> lines;
  for (const watch::Deadlock& deadlock : tree.deadlocks) watch::add_deadlock_lines(deadlock, command.language, 0, lines);
  for (const std::string& line : lines) text += line + "\n";
  if (tree.truncated) text += i18n::tr(command.language, "cli.watch.truncated", search.paths_max, tree.unscanned) + "\n";
  if (command.format == Output::kJson) {
    const nlohmann::json report = {{"whole", tree.whole},
                                   {"locks", all},
                                   {"truncated", tree.truncated},
                                   {"unscanned", tree.unscanned},
                                   {"deadlocks", watch::deadlocks_json(tree.deadlocks, command.language)},
                                   {"denied", tree.denied},
                                   {"unrecognized", tree.unrecognized}};
    text = report.dump(2, ' ', true, nlohmann::json::error_handler_t::replace) + "\n";
  }
  return exit_code_for(put_out({}, [&](std::ostream& out) { out << text; }));
}

/// Keeps what is seen of the first directory, if somebody wants that.
class Keeper {
 public:
  Keeper(const WatchCommand& command, const live::LockWatch& watch)
      : out_(command.out), watch_(watch), seen_(watch.directory(0).path) {}

  void see() {
    if (out_.empty() || !watch_.complete()) return;
    if (began_us_ < 0) began_us_ = live::monotonic_us();
    misleading_ = misleading_ || !live::replays_same_holders(watch_.queue(0));
    seen_.see(watch_.directory(0), live::monotonic_us() - began_us_);
  }
  [[nodiscard]] std::vector<Problem> put() const {
    if (out_.empty()) return {};
    if (misleading_) {
      std::cerr << i18n::diagnostic("cli.watch.misleading_trace") << "\n";
    }
    if (seen_.trace().empty()) return {bad_argument("--out " + out_, i18n::diagnostic("cli.watch.nothing_saved"))};
    return put_out(out_, [&](std::ostream& out) {
      trace::write_json_lines(misleading_ ? live::without_holders(seen_.trace()) : seen_.trace(), out);
    });
  }

 private:
  std::string out_;
  const live::LockWatch& watch_;
  live::WatchTrace seen_;
  TimeUs began_us_ = -1;
  bool misleading_ = false;
};

/// The exit code of a single look.
int once(const live::LockWatch& watch, Display& display) {
  if (!display.show_once()) return exit_code_for(display.problems());
  for (size_t i = 0; i < watch.size(); ++i) {
    if (watch.directory(i).presence == live::Presence::kForbidden) return kExitEnvironment;
  }
  return kExitDone;
}

/// Looks until a signal comes, whose number is in `ended_by` then.
int look(const live::LockWatchOptions& options, const WatchCommand& command, int& ended_by) {
  live::EndingSignals signals;
  live::LockWatch watch(options);
  const std::vector<Problem> problems = watch.open();
  if (!problems.empty()) return complain(problems);
  Display display(watch, command);
  Keeper keeper(command, watch);
  const auto end = [&](int code) {
    const auto unkept = keeper.put();
    return unkept.empty() ? code : complain(unkept);
  };
  const TimeUs began = live::monotonic_us();
  bool complete = false;
  bool changed = false;
  TimeUs changed_us = 0;
  while ((ended_by = signals.arrived()) == 0) {
    if (!changed) changed_us = live::monotonic_us();
    changed = watch.work() || changed;
    if (watch.needs_login()) {
      return complain({live::environment(options.connect.text(), live::explain_zookeeper_error(live::kLoginRequired))});
    }
    if (watch.link() == live::LinkState::kRefused) {
      return complain(
          {{"--auth-file", "", i18n::diagnostic("cli.watch.rejected"), scenario::ProblemKind::kEnvironment}});
    }
    if (watch.link() == live::LinkState::kConnecting && live::monotonic_us() - began > kFirstContact) {
      return complain(unreachable(options.connect.servers));
    }
    complete = complete || watch.complete();
    keeper.see();
    if (command.once && watch.complete() && watch.checked_deadlocks()) return end(once(watch, display));
    // A half-read change can name the wrong holder, so give the remaining replies a moment.
    const bool settled =
        watch.complete() || watch.link() != live::LinkState::kConnected || live::monotonic_us() - changed_us > kSecond;
    const bool shows = !command.once && settled && (display.in_place() || (complete && changed));
    if (shows) changed = false;
    if (shows && !display.show()) return exit_code_for(display.problems());
    wait_for_news(watch, signals);
  }
  return end(kExitDone);
}

}  // namespace

int watch_command(const WatchCommand& command) {
  const Result<live::LockWatchOptions> options = options_of(command);
  if (!options) return complain(options.problems());
  if (command.paths.empty() && !command.out.empty())
    return complain({bad_argument("--out", i18n::diagnostic("cli.watch.needs_path"))});
  if (command.paths.empty()) return tell_tree(options.value(), command);
  if (command.max_paths) return complain({bad_argument("--max-paths", i18n::diagnostic("cli.watch.needs_search"))});
  if (!command.out.empty()) {
    if (const auto wrong = scenario::output_problem(command.out)) return complain({*wrong});
  }
  int ended_by = 0;
  const int code = look(options.value(), command, ended_by);
  if (ended_by != 0) end_by(ended_by);
  return code;
}

}  // namespace lockstep
#else
int lockstep::watch_command(const WatchCommand&) { return complain({missing_part("watch", Part::kLive)}); }
#endif

void lockstep::declare_watch(cli::Command& command) {
  command.needs_course = false;
  command.describe("cli.watch.summary", "cli.watch.footer");
  auto& options = command.make<WatchCommand>();
  command.argument("CONNECT", options.connect, "cli.watch.connect").required();
  command.argument("PATH", options.paths, "cli.watch.paths");
  command.text("--auth-file", "FILE", options.auth_file, "cli.watch.auth_file");
  command.text("--out", "FILE", options.out, "cli.watch.out");
  command.number("--max-paths", "N", options.max_paths, {1, 1'000'000'000}, "cli.watch.max_paths");
  command.flag("--once", options.once, "cli.watch.once");
  add_format(command, options.format, "cli.watch.format");
  command.language(options.language, cli::LanguageHint::kAtStart);
  command.run = [&] { return watch_command(options); };
}
