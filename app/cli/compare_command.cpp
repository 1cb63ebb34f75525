// `lockstep compare`: checks a live run against the simulator.
#include <ostream>

#include "cli/command_line.h"
#include "cli/commands.h"
#include "cli/playing.h"
#include "cli/progress_line.h"
#include "cli/shared_options.h"
#include "cli/subject.h"
#include "compare/comparison.h"
#include "i18n/messages.h"
#include "platform/output.h"
#include "scenario/passwords.h"
#include "trace/json.h"

namespace lockstep {
namespace {

using scenario::Result;

/// A recording of a live run: one that the file holds, or one that is made now.
Result<trace::Trace> recording_of(course::Opened& opened, const PlayCommand& live) {
  if (!opened.recorded) return trace_of(opened, live);
  if (opened.recorded->header().source != trace::Source::kLive) {
    return bad_argument(opened.file, i18n::diagnostic("cli.error.not_live_trace"));
  }
  if (!live.variant.empty() || live.tick_ms || live.live.servers || !live.live.connect.empty()) {
    return bad_argument(opened.file, i18n::diagnostic("cli.error.recording_options"));
  }
  tell_missing(opened);
  return std::move(*opened.recorded);
}

/// What was compared; where the worlds part, the recording's event beside what the simulator could have done.
void write_comparison(const play::Comparison& comparison, const trace::Trace& recorded, trace::Language language,
                      std::ostream& out) {
  const std::string matched = std::to_string(comparison.matched);
  const std::string all = std::to_string(comparison.observations);
  if (comparison.agrees) {
    out << i18n::tr(language, "cli.compare.match", all) << "\n";
    return;
  }
  const trace::Event event = recorded.event(comparison.event);
  out << i18n::tr(language, "cli.compare.diverge", matched, all) << "\n";
  out << "  " << event.index + 1 << "  " << trace::time_text(event.time_us) << "  " << event.lane << "  "
      << trace::sentence(event, language) << "\n";
  out << i18n::tr(language, "cli.compare.alternatives") << "\n";
  for (const std::string& choice : comparison.enabled) out << "  " << choice << "\n";
  if (comparison.gave_up) {
    out << i18n::tr(language, "cli.compare.incomplete") << "\n";
  }
}

}  // namespace

int compare_command(const CompareCommand& command) {
  const PlayCommand live = {.file = command.file,
                            .variant = command.variant,
                            .tick_ms = command.tick_ms,
                            .backend = Backend::kLive,
                            .live = command.live,
                            .language = command.language};
  if (const auto problem = misfit(live)) return complain({*problem});
  if (!command.out.empty()) {
    if (const auto problem = scenario::output_problem(command.out)) return complain({*problem});
  }
  Result<course::Opened> opened = open_input(command.file);
  if (!opened) return complain(opened.problems());
  const Result<trace::Trace> recorded = recording_of(opened.value(), live);
  if (!recorded) return complain(recorded.problems());
  if (!command.out.empty()) {
    const auto problems =
        put_out(command.out, [&](std::ostream& out) { trace::write_json_lines(recorded.value(), out); });
    if (!problems.empty()) return complain(problems);
  }
  if (scenario::uses_redis(recorded.value().header().scenario)) {
    return complain({bad_argument(command.file, i18n::diagnostic("cli.error.compare_redis"))});
  }
  if (scenario::has_masked_hash(recorded.value().header().scenario)) {
    return complain({bad_argument(command.file, i18n::diagnostic("cli.error.compare_masked"))});
  }
  const ProgressLine progress(i18n::diagnostic("cli.working.comparing"));
  const play::Comparison comparison = play::compare(recorded.value());
  const auto problems =
      put_out({}, [&](std::ostream& out) { write_comparison(comparison, recorded.value(), command.language, out); });
  if (!problems.empty()) return complain(problems);
  return comparison.agrees ? kExitDone : kExitFailed;
}

void declare_compare(cli::Command& command) {
  command.describe("cli.compare.summary", "cli.compare.footer");
  auto& options = command.make<CompareCommand>();
  add_input(command, options.file, "cli.compare.file").required();
  command.text("--variant", "ID", options.variant, "cli.option.variant");
  add_tick(command, options.tick_ms);
  command.number("--servers", "N", options.live.servers, cli::kServerCounts, "cli.option.servers");
  command.text("--connect", "HOST:PORT,...", options.live.connect, "cli.option.connect");
  command.text("--auth-file", "FILE", options.live.auth_file, "cli.compare.auth_file");
  command.text("--out", "FILE", options.out, "cli.compare.out");
  command.language(options.language);
  command.run = [&] { return compare_command(options); };
}

}  // namespace lockstep
