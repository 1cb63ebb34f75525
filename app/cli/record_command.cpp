// `lockstep record`: a span of a run as a moving picture.
#include "cli/command_line.h"
#include "cli/commands.h"
#include "cli/progress_line.h"
#include "cli/shared_options.h"
#include "i18n/messages.h"

#if LOCKSTEP_WITH_EXPORT

#include <tuple>

#include "cli/lesson_steps.h"
#include "cli/subject.h"
#include "export/film.h"
#include "platform/interruption.h"
#include "platform/output.h"
#include "storyboard/clips.h"

namespace lockstep {
namespace {

using scenario::Problem;
using scenario::Result;

int write_film(const RecordCommand& command, const std::vector<storyboard::Clip>& clips) {
  if (clips.empty()) return complain({{command.file, "", i18n::diagnostic("cli.record.only_code")}});
  picture::FilmOptions film = {
      {command.size, command.font_px, command.language, command.chosen}, command.theme, command.speed, command.fps};
  ProgressLine progress(i18n::diagnostic("cli.working.writing", command.out));
  film.go_on = [&](int64_t done, int64_t all) {
    progress.set_share(done, all);
    return true;
  };
  const RemovedOnInterruption half_written(scenario::part_of(command.out));
  return exit_code_for(picture::record(clips, film, command.out));
}

Problem reversed_range(const RecordCommand& command) {
  return bad_argument("--to " + command.to, i18n::diagnostic("cli.record.reversed", command.from));
}

int record_stops(const RecordCommand& command, const course::Lesson& lesson, const course::Script& script, size_t first,
                 size_t last) {
  if (last < first) return complain({reversed_range(command)});
  const trace::Trace& run = script.runs[script.steps[script.stops[first].step].run].trace;
  if (const auto stranger = unknown_client(run, command.chosen)) return complain({*stranger});
  return write_film(command, storyboard::stop_clips(lesson, script, first, last, command.language));
}

/// The steps that --from and --to name, if they do.
struct StepBounds {
  std::optional<NamedStep> from;
  std::optional<NamedStep> to;
};

int record_run(const RecordCommand& command, const trace::Trace& run, const StepBounds& steps = {}) {
  const Result<int64_t> first =
      steps.from ? steps.from->position() : event_at(run, "--from", command.from.empty() ? "0" : command.from);
  if (!first) return complain(first.problems());
  const Result<int64_t> last = steps.to ? steps.to->position() : event_at(run, "--to", command.to);
  if (!last) return complain(last.problems());
  if (last.value() < first.value()) return complain({reversed_range(command)});
  if (const auto stranger = unknown_client(run, command.chosen)) return complain({*stranger});
  const storyboard::RunLog log(run);
  const bool has_range = command.storyboard || !(command.from + command.to).empty();
  const trace::Span span = has_range ? trace::Span{first.value() + 1, last.value()} : default_span(log);
  return write_film(command, storyboard::run_clips(log, span, command.language));
}

/// Between two steps of one script, each step has its own picture. Any other range is a part of the named step's run.
int record_steps(const RecordCommand& command, const course::Opened& opened) {
  StepBounds steps;
  for (const auto& [option, moment, step] :
       {std::tuple("--from", &command.from, &steps.from), {"--to", &command.to, &steps.to}}) {
    if (!names_step(*moment)) continue;
    const Result<NamedStep> named = named_step(opened, command.variant, option, *moment);
    if (!named) return complain(named.problems());
    *step = named.value();
  }
  const NamedStep& named = steps.from ? *steps.from : *steps.to;
  const course::Script& script = *named.script;
  const std::optional<size_t> last = steps.to ? stop_of(script, steps.to->place()) : script.stops.size() - 1;
  const bool has_time =
      (!steps.from && !command.from.empty()) || (!steps.to && !command.to.empty() && command.to != "end");
  if (last && !has_time) return record_stops(command, *opened.lesson, script, steps.from ? named.stop : 0, *last);
  if (steps.to && steps.to->place().variant != named.place().variant)
    return complain({bad_argument("--to " + command.to, i18n::diagnostic("cli.record.other_run", command.from))});
  return record_run(command, named.run(), steps);
}

int record_route(const RecordCommand& command, const course::Opened& opened) {
  if (opened.lesson == nullptr)
    return complain({bad_argument("--route", i18n::diagnostic("cli.record.no_route", command.file))});
  if (!(command.variant + command.from + command.to).empty())
    return complain({bad_argument("--route", i18n::diagnostic("cli.record.route_alone"))});
  const course::Script script = course::compile_script(opened.lesson);
  if (script.problem) return complain({*script.problem});
  if (script.stops.empty()) return write_film(command, {});
  return record_stops(command, *opened.lesson, script, 0, script.stops.size() - 1);
}

}  // namespace

int record_command(const RecordCommand& command) {
  if (const auto wrong = scenario::output_problem(command.out)) return complain({*wrong});
  if (const auto lacking = picture::film_problem(command.out)) return complain({*lacking});
  Result<course::Opened> opened = open_input(command.file);
  if (!opened) return complain(opened.problems());
  if (command.storyboard && (command.route || !(command.from + command.to).empty()))
    return complain({bad_argument("--storyboard", i18n::diagnostic("cli.record.storyboard_alone"))});
  const ProgressLine progress(i18n::diagnostic("cli.working.writing", command.out));
  if (command.route) return record_route(command, opened.value());
  if (names_step(command.from) || names_step(command.to)) return record_steps(command, opened.value());
  const Result<trace::Trace> trace = run_of(opened.value(), command.variant);
  if (!trace) return complain(trace.problems());
  return record_run(command, trace.value());
}

}  // namespace lockstep
#else
int lockstep::record_command(const RecordCommand&) { return complain({missing_part("record", Part::kExport)}); }
#endif

void lockstep::declare_record(cli::Command& command) {
  command.describe("cli.record.summary", "cli.record.footer");
  auto& options = command.make<RecordCommand>();
  add_input(command, options.file, "cli.option.input").required();
  command.text("--out", "VIDEO", options.out, "cli.record.out").required();
  command.text("--from", "MOMENT", options.from, "cli.record.from");
  command.text("--to", "MOMENT", options.to, "cli.record.to");
  command.flag("--route", options.route, "cli.record.route");
  command.flag("--storyboard", options.storyboard, "cli.record.storyboard");
  add_speed(command, options.speed);
  command.number("--fps", "N", options.fps, {1, 50}, "cli.record.fps");
  command.text("--variant", "ID", options.variant, "cli.option.variant");
  command.text("--client", "ID", options.chosen, "cli.option.client");
  add_size(command, options.size);
  add_font(command, options.font_px);
  add_theme(command, options.theme);
  command.language(options.language);
  command.run = [&] { return record_command(options); };
}
