// `lockstep play`: runs a file without a window.
#include <ostream>

#include "cli/command_line.h"
#include "cli/commands.h"
#include "cli/lesson_steps.h"
#include "cli/playing.h"
#include "cli/shared_options.h"
#include "cli/subject.h"
#include "i18n/messages.h"
#include "platform/output.h"
#include "play/run.h"
#include "trace/formats/mermaid.h"
#include "trace/formats/shiviz.h"
#include "trace/json.h"
#include "trace/metrics/metrics_csv.h"
#include "trace/summary/summary_text.h"

namespace lockstep {
namespace {

using scenario::Result;

/// The event that --from or --to names. A lesson's step must be one of the run that is played.
Result<int64_t> bound_at(const course::Opened& opened, const trace::Trace& trace, const PlayCommand& command,
                         const std::string& option, const std::string& moment) {
  if (!names_step(moment)) return event_at(trace, option, moment);
  const Result<NamedStep> step = named_step(opened, command.variant, option, moment);
  if (!step) return step.problems();
  const course::StepPlace& place = step.value().place();
  if (place.variant != course::variant_named(*opened.lesson, command.variant)) {
    return bad_argument(option + " " + moment,
                        i18n::diagnostic("cli.play.other_run", course::variant_id(*opened.lesson, place.variant)));
  }
  const course::Script played = course::compile_run(opened.lesson, place, trace);
  const std::optional<size_t> stop = stop_of(played, place);
  return stop ? played.stops[*stop].at : trace.size() - 1;
}

/// The part of a run that a diagram is to show.
Result<trace::Span> span_of(const course::Opened& opened, const trace::Trace& trace, const PlayCommand& command) {
  if (command.format != Output::kMermaid) return trace::Span();
  if (command.from.empty() && command.to.empty()) return default_span(storyboard::RunLog(trace));
  trace::Span span;
  if (!command.from.empty()) {
    const Result<int64_t> from = bound_at(opened, trace, command, "--from", command.from);
    if (!from) return from.problems();
    span.first = from.value();
  }
  const Result<int64_t> to = bound_at(opened, trace, command, "--to", command.to);
  if (!to) return to.problems();
  span.last = names_step(command.to) ? storyboard::end_of_moment(trace, to.value()) : to.value();
  return span;
}

void write_events(const trace::Trace& trace, const PlayCommand& command, std::ostream& out) {
  if (!command.brief) return trace::write_text(trace, command.language, out);
  trace::write_key_events(trace, command.language, out, storyboard::repetitions_in(storyboard::RunLog(trace)));
}

/// A simulated trace does not record why it ended, but repeating its scenario shows it if the run is the same.
trace::Ending replayed_ending(const trace::Trace& saved) {
  play::Run run(saved.header().scenario);
  while (run.trace().size() <= saved.size() && run.simulate_step()) continue;
  return run.trace().size() == saved.size() && run.trace().last() == saved.last() ? run.ending() : trace::Ending{};
}

std::string ending_text(const trace::Trace& trace, trace::Ending ending, bool truncated, trace::Language language) {
  if (truncated) return i18n::tr(language, "summary.truncated");
  if (!trace.empty() && trace.kind_at(trace.size() - 1) == trace::EventKind::kEnded) {
    return trace::words_of_end(trace.event(trace.size() - 1).data.what, language);
  }
  const trace::Source source = trace.header().source;
  if (source == trace::Source::kExplored) return i18n::tr(language, "summary.counterexample");
  if (ending.kind == trace::EndKind::kNotYet && source == trace::Source::kSimulated) ending = replayed_ending(trace);
  if (ending.kind != trace::EndKind::kNotYet) return trace::words_of(ending, language);
  return i18n::tr(language, "summary.unknown_ending");
}

/// Unless the user has chosen a language, a lesson that has only one is played in it.
int play_in_language(PlayCommand command, bool language_chosen) {
  if (const auto problem = misfit(command)) return complain({*problem});
  if (!command.out.empty() && command.out != kStandardStream) {
    if (const auto problem = scenario::output_problem(command.out)) return complain({*problem});
  }
  Result<course::Opened> opened = open_input(command.file);
  if (!opened) return complain(opened.problems());
  if (const auto& lesson = opened.value().lesson; lesson && !language_chosen)
    command.language = lesson->only_language.value_or(command.language);
  trace::Ending ending;
  const Result<trace::Trace> trace = trace_of(opened.value(), command, &ending);
  if (!trace) return complain(trace.problems());
  const Result<trace::Span> span = span_of(opened.value(), trace.value(), command);
  if (!span) return complain(span.problems());
  return exit_code_for(put_out(command.out, [&](std::ostream& out) {
    switch (command.format) {
      case Output::kText:
        write_events(trace.value(), command, out);
        trace::write_summary(trace.value(),
                             ending_text(trace.value(), ending, opened.value().missing_events > 0, command.language),
                             command.language, out);
        return;
      case Output::kJson: trace::write_json_lines(trace.value(), out); return;
      case Output::kMermaid: trace::write_mermaid(trace.value(), command.language, out, span.value()); return;
      case Output::kShiviz: trace::write_shiviz(trace.value(), command.language, out); return;
      case Output::kCsv:
        trace::write_metrics_csv(trace.value(), command.every_ms.value_or(0) * kMillisecond, out);
        return;
    }
  }));
}

}  // namespace

void declare_play(cli::Command& command) {
  command.describe("cli.play.summary", "cli.play.footer");
  auto& options = command.make<PlayCommand>();
  add_input(command, options.file, "cli.option.input").required();
  command.text("--variant", "ID", options.variant, "cli.option.variant");
  command.flag("--brief", options.brief, "cli.play.brief");
  command.number("--seed", "N", options.seed, {}, "cli.play.seed");
  add_tick(command, options.tick_ms);
  add_backend(command, options.backend);
  command.number("--servers", "N", options.live.servers, cli::kServerCounts, "cli.option.servers");
  command.text("--connect", "HOST:PORT,...", options.live.connect, "cli.option.connect");
  command.text("--redis", "HOST:PORT,...", options.live.redis, "cli.play.redis");
  command.text("--auth-file", "FILE", options.live.auth_file, "cli.play.auth_file");
  command.choice("--format", options.format,
                 {{"text", Output::kText},
                  {"json", Output::kJson},
                  {"mermaid", Output::kMermaid},
                  {"shiviz", Output::kShiviz},
                  {"csv", Output::kCsv}},
                 "cli.play.format");
  command.text("--from", "MOMENT", options.from, "cli.play.from");
  command.text("--to", "MOMENT", options.to, "cli.play.to");
  command.number("--every", "MS", options.every_ms, {1, 3'600'000}, "cli.play.every");
  command.text("--out", "FILE", options.out, "cli.option.out");
  command.language(options.language);
  command.run = [&] { return play_in_language(options, command.given("--lang")); };
}

}  // namespace lockstep
