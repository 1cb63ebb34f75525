#include <iostream>

#include "cli/playing.h"
#include "cli/progress_line.h"
#include "cli/subject.h"
#include "i18n/messages.h"
#include "platform/interruption.h"
#include "platform/terminal.h"
#include "play/run.h"
#include "scenario/ignored_options.h"
#include "scenario/reading.h"

#if LOCKSTEP_WITH_LIVE
#include "live/run/live_run.h"
#include "live/system/credentials.h"
#endif

namespace lockstep {
namespace {

using scenario::Problem;
using scenario::Result;

#if LOCKSTEP_WITH_LIVE
void print_servers(const live::LiveServers& used, trace::Language language) {
  const bool redis = used.kind == live::ServerKind::kRedis;
  const std::string unknown = i18n::tr(language, "cli.play.unknown_version");
  for (const live::LiveServer& server : used.servers) {
    print_notice(i18n::tr(language, "cli.play.server", server.id, server.product,
                          server.version.empty() ? unknown : server.version, server.address));
  }
  if (used.private_root.empty()) return;
  print_notice(i18n::tr(language, redis ? "cli.play.private_prefix" : "cli.play.private_root", used.private_root));
}

Result<trace::Trace> play_for_real(const scenario::Scenario& scenario, const course::Opened& opened,
                                   const PlayCommand& command) {
  const LiveTarget& target = command.live;
  const Result<std::string> credentials = live::credentials_in(
      target.auth_file, target.redis.empty() ? live::ServerKind::kZookeeper : live::ServerKind::kRedis);
  if (!credentials) return credentials.problems();
  live::LiveOptions options;
  options.place = {opened.file, opened.lesson ? "/scenario" : ""};
  options.private_root = opened.lesson || opened.challenge || opened.drill;
  options.credentials = credentials.value();
  options.on_servers = [&](const live::LiveServers& used) { print_servers(used, command.language); };
  options.servers = target.servers;
  options.connect = target.connect;
  options.redis = target.redis;
  options.stops_on_stall = true;
  std::optional<ProgressLine> progress(std::in_place, i18n::tr(command.language, "cli.working.starting"));
  if (terminal::is_terminal(terminal::Stream::kError)) {
    options.on_event = [&](const trace::Trace& trace, int64_t index) {
      progress->set(trace::time_text(trace.time_at(index)) + "  " +
                    i18n::tr(command.language, "cli.play.event_count", index + 1));
    };
  }
  Result<trace::Trace> played = live::play_live(scenario, options);
  progress.reset();
  if (!played && played.problems().front().message == live::kInterrupted) {
    (void)complain({played.problems().begin() + 1, played.problems().end()});
    end_by(std::stoi(played.problems().front().file));
  }
  return played;
}
#else
Result<trace::Trace> play_for_real(const scenario::Scenario&, const course::Opened&, const PlayCommand&) {
  return missing_part("--backend live", Part::kLive);
}
#endif

/// How the run ended, where it is of interest: on a terminal, and whenever something was left undone.
void tell_end(const trace::Ending& ending, int64_t events, trace::Language language) {
  if (ending.kind == trace::EndKind::kDone && !terminal::is_terminal(terminal::Stream::kError)) return;
  print_notice(i18n::tr(language, "cli.play.ended", trace::words_of(ending, language), events));
}

}  // namespace

std::optional<Problem> misfit(const PlayCommand& command) {
  const bool live = command.backend == Backend::kLive;
  if (!command.live.connect.empty() && command.live.servers) {
    return bad_argument("--connect", i18n::diagnostic("cli.error.connect_and_servers"));
  }
  if (!live && !command.live.connect.empty())
    return bad_argument("--connect", i18n::diagnostic("cli.error.needs_real_servers"));
  if (!live && !command.live.redis.empty())
    return bad_argument("--redis", i18n::diagnostic("cli.error.needs_real_servers"));
  if (!live && command.live.servers) return bad_argument("--servers", i18n::diagnostic("cli.error.needs_real_servers"));
  if (!command.live.auth_file.empty() && command.live.connect.empty() && command.live.redis.empty())
    return bad_argument("--auth-file", i18n::diagnostic("cli.error.needs_connect"));
  if (command.live.auth_file == kStandardStream && command.file == kStandardStream)
    return bad_argument("--auth-file", i18n::diagnostic("cli.error.stdin_in_use"));
  if (command.brief && command.format != Output::kText)
    return bad_argument("--brief", i18n::diagnostic("cli.error.needs_text"));
  if (command.every_ms && command.format != Output::kCsv)
    return bad_argument("--every", i18n::diagnostic("cli.error.needs_csv"));
  if (!command.live.connect.empty() && command.tick_ms)
    return bad_argument("--tick", i18n::diagnostic("cli.error.tick_and_connect"));
  if (command.format != Output::kMermaid && !(command.from + command.to).empty())
    return bad_argument(command.from.empty() ? "--to" : "--from", i18n::diagnostic("cli.error.needs_mermaid"));
  return std::nullopt;
}

Result<trace::Trace> trace_of(course::Opened& opened, const PlayCommand& command, trace::Ending* simulated_ending) {
  if (opened.recorded) {
    if (!command.variant.empty() || command.seed || command.tick_ms || command.backend == Backend::kLive) {
      return bad_argument(opened.file, i18n::diagnostic("cli.error.trace_options"));
    }
    tell_missing(opened);
    return std::move(*opened.recorded);
  }
  Result<scenario::Scenario> scenario = course::scenario_of(opened, command.variant);
  if (!scenario) return scenario.problems();
  if (!opened.lesson && !opened.drill) {
    const ProgressLine::Pause pause;
    warn_of_ignored_options(scenario.value(), command.language, std::cerr);
  }
  if (command.seed) scenario.value().seed = *command.seed;
  if (command.tick_ms)
    scenario.value() = scenario::at_tick(std::move(scenario.value()), *command.tick_ms * kMillisecond);
  if (command.backend == Backend::kLive) {
    return play_for_real(scenario.value(), opened, command);
  }
  trace::Ending ending;
  trace::Trace trace = simulate_to_end(scenario.value(), &ending);
  tell_end(ending, trace.size(), command.language);
  if (simulated_ending != nullptr) *simulated_ending = ending;
  return trace;
}

}  // namespace lockstep
